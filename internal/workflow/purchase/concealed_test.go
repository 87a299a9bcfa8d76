package purchase_test

import (
	"context"
	"testing"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/orders"
)

// A waiting payout may have overruled a stored refund or stop. What the platform says afterwards still counts.
func TestOverruledRefundOrStopHidesNothingFromAWaitingPayout(t *testing.T) {
	t.Parallel()
	m := openMarket(t, nil)
	says := func(refund int, state string, date int) details {
		return details{buyer, wholeTotal, refund, state, date}
	}
	report := func(d details) step { return step{do: doRefuse, number: ownNo, says: d, amount: 1} }
	update := func(d details) step { return step{do: doUpdate, number: ownNo, says: d} }
	ofPlatform := func(d details) step { return step{do: doUpdate, number: ownNo, says: d, byPlatform: true} }
	cancelled, refunded := says(omitted, "cancelled", 0), says(190, "completed", 0)
	locked, partlyRefunded := says(omitted, "locked", 0), says(150, "completed", 0)
	type steps = []step
	for name, c := range map[string]struct {
		feed   feed
		stored details
		later  steps
		paid   bool
	}{
		"a lock behind the owner's cancellation": {fromOwner, cancelled, steps{report(locked)}, false},
		"a request confirms the cancellation":    {fromOwner, cancelled, steps{report(cancelled)}, false},
		"an update confirms the cancellation":    {fromOwner, cancelled, steps{ofPlatform(cancelled)}, false},
		"the owner repeats the cancellation":     {fromOwner, cancelled, steps{update(cancelled)}, true},
		"a request without a stop":               {fromOwner, cancelled, steps{report(says(10, "shipped", 0))}, true},
		"a lower refund behind the owner's":      {fromOwner, refunded, steps{report(partlyRefunded)}, false},
		"a request confirms the refund":          {fromOwner, refunded, steps{report(refunded)}, false},
		"an update confirms the refund":          {fromOwner, refunded, steps{ofPlatform(refunded)}, false},
		"a request repeats the payout's refund":  {fromOwner, refunded, steps{report(says(10, "completed", 0))}, true},
		"an update confirms only the stop":       {fromOwner, says(190, "cancelled", 0), steps{ofPlatform(cancelled)}, false},
		"an update confirms only the state":      {fromOwner, refunded, steps{ofPlatform(says(omitted, "completed", 0))}, true},
		"the owner repeats the refund":           {fromOwner, refunded, steps{update(refunded)}, true},

		"a lock behind the platform's cancellation": {fromPlatform, cancelled, steps{report(locked)}, false},
		"that lock with a date":                     {fromPlatform, cancelled, steps{report(says(omitted, "locked", 4))}, false},
		"that lock, and the cancellation again":     {fromPlatform, cancelled, steps{report(locked), update(cancelled)}, false},
		"the platform repeats its cancellation":     {fromPlatform, cancelled, steps{update(cancelled)}, true},
		"a lower refund behind the platform's":      {fromPlatform, refunded, steps{report(partlyRefunded)}, false},
		"that refund, and the higher one again":     {fromPlatform, refunded, steps{report(partlyRefunded), update(refunded)}, false},
		"a newer request repeats that refund":       {fromPlatform, refunded, steps{report(says(190, "completed", 4))}, false},
		"a newer request repeats that cancellation": {fromPlatform, cancelled, steps{report(says(omitted, "cancelled", 4))}, false},
		"the platform repeats its refund":           {fromPlatform, refunded, steps{update(refunded)}, true},
	} {
		for _, number := range []numbering{ownNo, shortNo} {
			for _, refund := range []int{0, 10} {
				waits := step{do: doWait, number: number, says: says(refund, "completed", 0), amount: 120}
				if c.feed == fromPlatform { // only a date overrules the platform
					waits.says.date = 3
				}
				isNews := c.later[0].says.refund == 10 && refund == 0
				s := orderStory{steps: append(steps{update(c.stored), waits}, c.later...), feed: c.feed, prefix: "#"}
				if got := m.play(s)[1]; got.paid() != (c.paid && !isNews) {
					t.Errorf("%s, under the %s number and with a refund of %d: %v", name, number, refund, got)
				}
			}
		}
	}
}

func TestEarlierReportIsNoNewsToAWaitingPayout(t *testing.T) {
	t.Parallel()
	m := openMarket(t, nil)
	says := func(who party, refund int, state string) details { return details{who, wholeTotal, refund, state, 0} }
	locked := []step{
		{do: doUpdate, number: ownNo, says: says(buyer, omitted, "completed")},
		{do: doRefuse, number: ownNo, says: says(buyer, omitted, "locked"), amount: 1},
	}
	overruled := []step{
		{do: doUpdate, number: ownNo, says: says(buyer, 190, "completed")},
		{do: doWait, number: ownNo, says: says(buyer, 0, "completed"), amount: 50},
	}
	for name, c := range map[string]struct {
		feed   feed
		before []step
		number numbering
		says   details
	}{
		"a part's copy ignores a lock":           {fromPlatform, locked, part1No, says(buyer, omitted, "completed")},
		"another customer's copy ignores a lock": {fromPlatform, locked, ownNo, says(stranger, omitted, "completed")},
		"its own refund stops another payout":    {fromOwner, overruled, ownNo, says(buyer, 10, "completed")},
	} {
		s := orderStory{feed: c.feed}.with(c.before, []step{{do: doWait, number: c.number, says: c.says, amount: 60}})
		if got := m.play(s)[2]; got.party != c.says.party {
			t.Errorf("%s: %v", name, got)
		}
	}
}

func TestStateThatThePolicyIgnoresIsNotConcealed(t *testing.T) {
	t.Parallel()
	w := open(t)
	w.publish(domain.Policy{})
	s := w.seller("m1")
	update, copied := order("A", refunded(70), inState("packed")), order("A", refunded(5), inState("handed over"), atVersion("3"))
	s.store(update)
	s.remember(copied)
	before := supersededBy(w, s, copied)
	s.store(update)
	expect(t, "after the same update", supersededBy(w, s, copied), before)
}

type reportCounter struct {
	*orders.File
	reads int
}

func (c *reportCounter) WithReports(ctx context.Context, merchant string, stated *domain.OrderFacts, now time.Time, policy *domain.Policy) (*domain.OrderFacts, error) {
	c.reads++
	return c.File.WithReports(ctx, merchant, stated, now, policy)
}

func TestOnlyAnOrderWithARefundOrStopIsReadAgainForItsReport(t *testing.T) {
	t.Parallel()
	w := open(t)
	for reads, o := range []types.OrderPut{order("A"), order("A", refunded(5))} {
		s, counter := w.newSeller(o), &reportCounter{File: w.file()}
		s.Orders = counter
		supersededBy(w, s, o)
		expect(t, "reads", counter.reads, reads)
	}
}

func supersededBy(w *world, s *seller, stated types.OrderPut) string {
	st, known := s.statement(stated)
	facts, err := s.Latest(w.ctx, s.merchant, st, known)
	w.check(err)
	return facts.Supersedes
}
