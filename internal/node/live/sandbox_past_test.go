package live

import (
	"testing"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/audit"
	"github.com/amends-ledger/amends/internal/dev/test/projtest"
	"github.com/amends-ledger/amends/ledger"
)

func TestATestThatARealCustomerPursuesMayHaveBeenMeant(t *testing.T) {
	t.Parallel()
	type events = []domain.Event
	no := payoutNo("test")
	var (
		live      = domain.RailWentLive{Rail: "http"}
		complaint = domain.DisputeOpened{Payout: no, Kind: domain.DisputeNotReceived}
		next      = requested("next", "api")
		replaced  = domain.PayoutReplaced{Payout: no, By: payoutNo("next")}
	)
	inAddition := func(more int64) domain.Event {
		e := next.(domain.PayoutRequested)
		e.AdditionalTo, e.Money.Minor = &[]string{no}, e.Money.Minor+more
		return e
	}
	for name, c := range map[string]struct {
		then events
		want bool
	}{
		"left alone":                 {events{live}, false},
		"practice complaint":         {events{complaint, next, submitted("next", "http"), live}, false},
		"dismissed since":            {events{complaint, live, domain.DisputeResolved{Payout: no, Outcome: domain.DisputeDismissed}}, false},
		"upheld since":               {events{complaint, live, domain.DisputeResolved{Payout: no, Outcome: domain.DisputeUpheld}}, true},
		"joined since":               {events{complaint, live, domain.DisputeJoined{Payout: no}}, true},
		"real complaint":             {events{live, complaint}, true},
		"live, but recorded late":    {events{next, submitted("next", "http"), complaint, live}, true},
		"paid in addition":           {events{live, complaint, inAddition(0)}, false},
		"another amount in addition": {events{live, complaint, inAddition(1)}, true},
		"practice resend":            {events{next, replaced, submitted("next", "sandbox"), live}, false},
		"voided resend":              {events{next, replaced, live, domain.PayoutVoided{Payout: replaced.By, Money: yuan(5)}}, false},
		"real resend":                {events{live, next, replaced}, true},
		"resend that is not voided":  {events{next, replaced, live}, true},
	} {
		log := newWrittenLog("shop")
		log.add("shop", requested("test", "api"), submitted("test", "sandbox"), paid("test", "sandbox"))
		log.add("shop", c.then...)
		recorded := must(ReadRecorded(t.Context(), log))
		past := newSandboxPast("shop", recorded.boundaryOf("shop"))
		must(0, past.read(t.Context(), log))
		got := past.requests(byPlatform("shop"), recorded.first)[0].Command.(domain.VoidPayout)
		if got.Payout != no || got.MaybeMeant != c.want {
			t.Errorf("%s: got %+v", name, got)
		}
	}
}

// The story's later half is left as it is, with its complaints and resends.
func TestVoidingBesideLaterPayoutsPassesTheAudit(t *testing.T) {
	t.Parallel()
	for seed := range uint64(5) {
		ctx, log := t.Context(), projtest.NewLog()
		story := must(projtest.NewStory(seed, log, 1))
		must(0, story.Play(400))
		end := boundary{position: must(log.Tail(ctx)) + 1}
		must(0, story.Play(400))
		l := must(ledger.Open(ctx, ledger.Options{Store: log, Codes: noCodes{}}))
		for _, m := range story.Merchants() {
			must(voidTests(ctx, log, l, byPlatform(m.ID), end, end.position))
		}
		must(0, l.Close())
		if found := must(audit.Check(ctx, log, audit.CheckOptions{})); !found.Good() {
			t.Errorf("seed %d: the audit found %v", seed, found.First)
		}
	}
}
