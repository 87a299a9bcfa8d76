package domain

import "testing"

// sentTo is a payout that a rail has.
func (w chainWorld) sentTo(rail string) string {
	no := w.payoutIn("authorized")
	w.do(SubmitPayout{Payout: no, Rail: rail}, byProcessor)
	return no
}

func TestSubmissionWaitsUntilOpenTransfersAreAskedAbout(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		first, rail string
		want        PayoutState
	}{
		{"sent", "sandbox", Authorized},
		{"unknown", "sandbox", Authorized},
		{"unanswered", "sandbox", Authorized},
		{"notfound", "sandbox", Authorized},
		{"failed", "sandbox", Submitted},
		{"returned", "sandbox", Submitted},
		{"expired", "sandbox", Submitted},
		{"unanswered", "bank", Submitted}, // the sandbox has paid nobody
	} {
		w := newChainWorld(t, Policy{})
		second := w.payoutIn("authorized", replacing(w.payoutIn(c.first)))
		w.do(SubmitPayout{Payout: second, Rail: c.rail, Unasked: true}, byProcessor)
		expect(t, c.first+", before asking", w.stateOf(second), c.want)
		w.do(SubmitPayout{Payout: second, Rail: c.rail}, byProcessor)
		expect(t, c.first+", after asking", w.stateOf(second), Submitted)
	}
}

func TestEveryOpenTransferOfAPromiseIsListed(t *testing.T) {
	t.Parallel()
	w := newChainWorld(t, Policy{})
	a := w.sentTo("bank")
	b := w.payoutIn("failed", replacing(a))
	c := w.payoutIn("authorized", replacing(b))
	w.do(SubmitPayout{Payout: c, Rail: "wechat"}, byProcessor)
	d := w.payoutIn("authorized", replacing(c))
	w.recallAll()
	listed := ""
	for _, open := range w.m.OpenTransfersBeside(w.m.Payouts[d], "bank") {
		listed += open.Reference
	}
	expect(t, "open transfers", listed, a+c)
}

func TestFailureThatAStatementDoubtsIsAnOpenTransfer(t *testing.T) {
	t.Parallel()
	w := newChainWorld(t, Policy{})
	first := w.payoutIn("failed")
	second := w.payoutIn("authorized", replacing(first))
	w.recallAll()
	expect(t, "after the provider's failure", len(w.m.OpenTransfersBeside(w.m.Payouts[second], "sandbox")), 0)
	w.m.noteDelivery(w.m.Payouts[first], DeliveryUnconfirmed)
	expect(t, "in doubt", len(w.m.OpenTransfersBeside(w.m.Payouts[second], "sandbox")), 1)
}

func TestReturnThatTheProviderDoesNotKnowNeedsAnApproval(t *testing.T) {
	t.Parallel()
	const asks = "ask REPLACEMENT_AT_RISK/provider:A"
	for _, c := range []struct {
		rail     string
		provider ProviderState
		want     string
	}{
		{"bank", ProviderPaid, asks},
		{"bank", ProviderFailed, "yes"}, // it reports the return
		{"bank", ProviderNoAnswer, "yes"},
		{"sandbox", ProviderPaid, "yes"},
	} {
		for _, wasPaid := range []bool{true, false} {
			w := newChainWorld(t, Policy{})
			no := w.sentTo(c.rail)
			if wasPaid {
				w.report(no, "paid")
			}
			w.do(RecordReturned{Payout: no, Evidence: "a letter", Provider: c.provider}, byPlatform)
			expect(t, "standing", w.standing(no), StandingUnpaid)
			w.advance(w.wantAnswer(c.want, []string{no}, replacing(no)), "paid")
		}
	}
}

func TestDoubtAboutAReturnEnds(t *testing.T) {
	t.Parallel()
	for step, inDoubt := range map[string]bool{"provider": false, "reversed": false, "repeated": true} {
		w := newChainWorld(t, Policy{})
		no := w.sentTo("bank")
		w.report(no, "paid")
		w.do(RecordReturned{Payout: no, Evidence: "a letter", Provider: ProviderPaid}, byPlatform)
		switch step {
		case "provider":
			w.report(no, "returned")
		case "reversed":
			w.do(ReverseReturn{Payout: no, Evidence: "a call", Provider: ProviderNoAnswer}, byPlatform)
		case "repeated":
			w.do(RecordReturned{Payout: no, Evidence: "a second letter"}, byPlatform)
		}
		w.recallAll()
		expect(t, step, w.m.Payouts[no].MayStillBePaid(), inDoubt)
	}
}
