package swarm

// action is one thing that a person, a program or a machine does.
type action struct {
	name   string
	weight int
	do     func(*world)
	// always: every seed has it.
	always bool
	// early: it also runs on the earlier release, whose known faults the other actions would find.
	early bool
	// recent: release 0.4.0 lacks it.
	recent bool
	// limit is how often a seed may do it, for actions that are costly. Zero is no limit.
	limit int
}

func actions() []action {
	all := []action{
		{name: "request in the panel", weight: 6, do: (*world).requestInPanel, early: true},
		{name: "request by MCP", weight: 10, do: (*world).requestByMCP, early: true},
		{name: "request a batch", weight: 5, do: (*world).requestBatch, early: true},
		{name: "request with an old key", weight: 10, do: (*world).reuseKey},
		{name: "request with an old token", weight: 4, do: (*world).reuseToken},
		{name: "request and lose the response", weight: 5, do: (*world).loseResponse},
		{name: "leave a form open", weight: 8, do: (*world).leaveFormOpen},
		{name: "send a request again", weight: 30, do: (*world).retry, always: true},
		{name: "read a code", weight: 10, do: func(w *world) { w.readCode(w.payout(awaitsCode)) }, early: true},
		{name: "enter an old code", weight: 20, do: (*world).enterOldCode},
		{name: "resend a code", weight: 4, do: (*world).resend},
		{name: "get a link", weight: 40, do: (*world).getLink, always: true, early: true},
		{name: "claim", weight: 30, do: (*world).claim, always: true, early: true},
		{name: "claim with an old link", weight: 20, do: (*world).claimWithOldLink},
		{name: "replace a link", weight: 5, do: (*world).replaceLink},

		{name: "change an order's account", weight: 10, do: (*world).changeAccount},
		{name: "cancel or refund an order", weight: 6, do: (*world).endOrder},
		{name: "hire an agent", weight: 6, do: (*world).replaceAgent, always: true},
		{name: "remove an agent", weight: 5, do: (*world).removeAgent, limit: 3},
		{name: "revoke a token", weight: 6, do: (*world).revokeToken},
		{name: "change a quota", weight: 8, do: (*world).changeQuota},
		{name: "change the policy", weight: 6, do: (*world).changePolicy},
		{name: "change the exemption", weight: 3, do: (*world).changeExemption},
		{name: "top up", weight: 15, do: (*world).topUpSome, always: true, early: true},
		{name: "stop a shop", weight: 4, do: (*world).stopShop},
		{name: "resume a shop", weight: 30, do: (*world).resumeShop, always: true},

		{name: "browse", weight: 6, do: (*world).browse, limit: 2},
		{name: "read a conclusion", weight: 8, do: (*world).readConclusion},
		{name: "read the feed", weight: 10, do: (*world).readFeed, early: true},
		{name: "wait for the bank", weight: 4, do: (*world).waitForBank, limit: 2},

		{name: "pay again in the console", weight: 14, do: (*world).payAgainInConsole, recent: true, limit: 4},
		{name: "pay again by API", weight: 14, do: (*world).payAgainByAPI, recent: true, always: true, limit: 8},
		{name: "request the same again on top", weight: 14, do: (*world).requestTwin, recent: true, always: true, limit: 6},
		{name: "repeat an unpaid payout", weight: 14, do: (*world).repeatSilently, recent: true, always: true, limit: 4},
		{name: "repeat a slow transfer", weight: 12, do: (*world).repeatSlowTransfer, recent: true, always: true, limit: 1},
		{name: "repay undeclared and pay again", weight: 6, do: (*world).repayUndeclared, recent: true, limit: 1},
		{name: "cancel a replacement", weight: 8, do: (*world).cancelReplacement, recent: true, limit: 1},
		{name: "repay on a main order and pay again", weight: 6, do: (*world).repayOnMainOrder, recent: true, limit: 1},
		{name: "request with a stale copy of an order", weight: 8, do: (*world).requestWithStaleCopy, recent: true, limit: 1},
		{name: "repay while a request waits", weight: 6, do: (*world).repayWhileWaiting, recent: true, limit: 1},
		{name: "cancel a removed agent's payout", weight: 5, do: (*world).cancelForRemovedAgent, recent: true, limit: 1},
		{name: "correct an account and cancel", weight: 5, do: (*world).cancelForCorrectedAccount, recent: true, limit: 1},
		{name: "pay again as return postage", weight: 6, do: (*world).replaceWithPostage, recent: true, limit: 1},
		{name: "close an unpaid payout", weight: 4, do: (*world).closeUnpaid, recent: true},
		{name: "close a refused payout", weight: 5, do: (*world).closeRefused, recent: true, limit: 1},
		{name: "close a pending transfer", weight: 5, do: (*world).closePending, recent: true, limit: 1},
		{name: "repeat a closed payout", weight: 5, do: (*world).repeatClosed, recent: true, limit: 1},
		{name: "repeat a closed transfer that failed", weight: 5, do: (*world).repeatClosedPending, recent: true, limit: 1},
		{name: "repeat a payout in doubt", weight: 5, do: (*world).repeatInDoubt, recent: true, limit: 1},
		{name: "correct a customer and pay again", weight: 5, do: (*world).correctCustomer, recent: true, limit: 1},
		{name: "follow up, then return the original", weight: 5, do: (*world).returnAfterFollowUp, recent: true, limit: 1},
		{name: "uphold a wrong payee", weight: 5, do: (*world).upholdWrongPayee, recent: true, limit: 1},
		{name: "uphold by mistake, then record the arrival", weight: 5, do: (*world).upholdByMistake, recent: true, limit: 1},
		{name: "change how customers are paid", weight: 3, do: (*world).changePayeeSource, recent: true, limit: 2},
		{name: "import a statement", weight: 3, do: (*world).importStatement, recent: true, limit: 1},
		{name: "withdraw a statement", weight: 10, do: (*world).withdrawStatement, recent: true},
		{name: "import and withdraw a wrong file", weight: 8, do: (*world).importWrongFile, recent: true, limit: 2},
		{name: "repay return postage", weight: 10, do: (*world).repayPostage, recent: true, limit: 5},
		{name: "mark or unmark a customer", weight: 8, do: (*world).toggleMark, recent: true, limit: 4},
		{name: "pay after a red packet", weight: 8, do: (*world).payAfterRedPacket, recent: true, limit: 1},
		{name: "read the report", weight: 10, do: (*world).readReport, recent: true},

		{name: "pass a night", weight: 5, do: (*world).passNight, always: true, limit: 2},
		{name: "pass a weekend", weight: 3, do: (*world).passWeekend, limit: 1},
		{name: "pass a month's end", weight: 5, do: (*world).passMonthEnd, limit: 1},
		{name: "request and confirm at once", weight: 20, do: (*world).payAtOnce, always: true, limit: 6},
		{name: "end a pending transfer", weight: 12, do: (*world).endPendingTransfer},
		{name: "return a transfer", weight: 8, do: (*world).returnTransfer, always: true, limit: 3},
		{name: "pay a failed transfer", weight: 12, do: (*world).payFailedTransfer, limit: 2},
		{name: "call back late", weight: 6, do: (*world).callBackLate},
		{name: "resolve by hand", weight: 15, do: (*world).resolveByHand},
		{name: "fail a transfer by hand", weight: 20, do: (*world).failByHand, limit: 2},

		{name: "go live", weight: 9, do: (*world).goLive, always: true},
		{name: "switch the order source", weight: 1, do: (*world).switchOrderSource, limit: 1},
		{name: "switch the bank account", weight: 2, do: (*world).switchBankAccount, limit: 1},
		{name: "close and replace a rail", weight: 12, do: (*world).replaceRail, always: true, recent: true, limit: 2},
		{name: "lose or deliver the bank's responses", weight: 4, do: (*world).toggleBankResponses},
		{name: "delay or deliver an upload", weight: 6, do: (*world).toggleUpload, limit: 4},
		{name: "kill", weight: 2, do: (*world).kill, limit: 1},
		{name: "download the recovery key", weight: 10, do: (*world).downloadKey, limit: 1},
		{name: "back up", weight: 10, do: (*world).backUp, limit: 1},
		{name: "restore", weight: 5, do: (*world).restore, always: true, limit: 1},
		{name: "start the old server", weight: 25, do: (*world).startOldServer, limit: 1},
		{name: "upgrade", weight: 10, do: (*world).upgrade, always: true, early: true},
	}
	for _, verb := range []struct {
		name   string
		weight int
		do     func(*world, channel)
	}{
		{"request", 27, (*world).request},
		{"confirm", 42, (*world).confirm},
		{"approve", 42, (*world).approve},
		{"reject", 3, (*world).reject},
		{"cancel", 5, (*world).cancel},
	} {
		for _, c := range []channel{byAPI, byBackend, byConsole, byCLI} {
			a := action{name: verb.name + " " + string(c), weight: verb.weight / 3, early: true, do: func(w *world) { verb.do(w, c) }}
			switch c {
			case byAPI:
				a.weight, a.always = verb.weight, true
			case byConsole:
				a.limit = 3
			case byCLI:
				a.weight, a.limit = 1, 1
			}
			all = append(all, a)
		}
	}
	return all
}

// channel is how a person reaches the ledger.
type channel string

const (
	byAPI     channel = "by API"
	byBackend channel = "through the backend"
	byConsole channel = "in the console"
	byCLI     channel = "by CLI"
)
