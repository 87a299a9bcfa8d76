package raildispatch

import (
	"context"
	"iter"
	"slices"
	"testing"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/rails"
)

type railWithToken struct{ rails.Rail }

func (railWithToken) OrderSettings() string                { return "current" }
func (railWithToken) SameCredentials(settings string) bool { return settings == "current" }

// history is a merchant's stream, which is read backwards.
type history struct {
	eventstore.Store
	f      *fixture
	events []domain.Event
}

func (h history) ReadStream(context.Context, string, int64, eventstore.ReadOptions) iter.Seq2[eventstore.Recorded, error] {
	h.f.trace = append(h.f.trace, "search")
	return func(yield func(eventstore.Recorded, error) bool) {
		for _, e := range slices.Backward(h.events) {
			if !yield(h.f.work(e).Event, nil) {
				return
			}
		}
	}
}

func sentWith(t *testing.T, settings string, earlier ...domain.Event) *fixture {
	f := newFixture(t)
	f.Rail, f.Store = railWithToken{f.Rail}, history{f: f, events: earlier}
	f.submitted.Settings = settings
	return f
}

const unproven = "RecordUnknown !OTHER_CREDENTIALS again"

func TestUnprovenAccountIsNotPaidFromAgain(t *testing.T) {
	f := sentWith(t, "current")
	f.expect(f.first(), "pay RecordUnknown again", errDown)
	f.expect(f.retry(), "query pay RecordPaid done", isMissing, isPaid)

	f = sentWith(t, "former")
	f.expect(f.first(), "query search "+unproven, isMissing)
	f.expect(f.retry(), "query "+unproven, isMissing)

	// An earlier release recorded no credentials, so they may have changed too.
	f = sentWith(t, "")
	f.expect(f.first(), "pay RecordUnknown again", errDown)
	f.expect(f.retry(), "query search "+unproven, isMissing)
}

func TestEarlierPaymentProvesTheAccount(t *testing.T) {
	submitted := func(payout, rail, source, settings string) domain.Event {
		return domain.PayoutSubmitted{Payout: payout, Reference: payout, Money: fiveYuan, Rail: rail, Source: source, Settings: settings}
	}
	paid := func(payout string) domain.Event { return domain.PayoutPaid{Payout: payout, Money: fiveYuan} }
	f := sentWith(t, "former",
		submitted("Proof", "bank", "", "former"), paid("Proof"),
		submitted("Unpaid", "bank", "", "former"),
		submitted("OtherRail", "other", "", "former"), paid("OtherRail"),
		submitted("OtherSource", "bank", "other", "former"), paid("OtherSource"),
		submitted("OtherToken", "bank", "", "current"), paid("OtherToken"),
		domain.ServiceResumed{},
	)
	f.expect(f.retry(), "query search query:Proof "+unproven, isMissing, isMissing)
	f.expect(f.retry(), "query query:Proof RecordUnknown again", isMissing, errDown)
	f.expect(f.retry(), "query query:Proof pay RecordPaid done", isMissing, isPaid, isPaid)
	equal(t, "settings of the order", f.payment.Settings, "current")
}

func TestQueriedPaymentProvesTheAccount(t *testing.T) {
	f := sentWith(t, "former")
	f.expect(f.retry(), "query again", isPending)
	f.submitted.Reference = "P2"
	f.expect(f.retry(), "query query:P1 pay RecordPaid done", isMissing, isPending, isPaid)
}
