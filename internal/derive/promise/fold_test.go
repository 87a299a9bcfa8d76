package promise

import (
	"errors"
	"slices"
	"testing"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
)

func logOf(t *testing.T, events ...domain.Event) (log []eventstore.Recorded) {
	t.Helper()
	for i, e := range events {
		stored, err := domain.Encode(e, domain.Meta{Actor: domain.Actor{Role: domain.RoleAgent, ID: "amy"}}, 0, 1)
		if err != nil {
			t.Fatal(err)
		}
		log = append(log, eventstore.Recorded{Revision: int64(10 * (i + 1))})
		log[i].Type, log[i].Version, log[i].Data, log[i].Meta = stored.Type, stored.Version, stored.Data, stored.Meta
	}
	return log
}

func TestFoldNeedsNoEarlierState(t *testing.T) {
	t.Parallel()
	money := domain.Money{Minor: 20_00, Currency: "CNY"}
	log := logOf(t,
		domain.PayoutRequested{Payout: "P1", PayoutTerms: domain.PayoutTerms{Money: money, OrderNo: "o1"}},
		domain.SMSSent{Payout: "P1"}, // its challenge is not among the events
		domain.PayoutSubmitted{Payout: "P1", Money: money},
		domain.PayoutPaid{Payout: "P1", Money: money},
		domain.DisputeOpened{Payout: "P1", Dispute: "P1-D1"},
		domain.DisputeResolved{Payout: "P1", Dispute: "P1-D1", Outcome: domain.DisputeUpheld, Recovered: &money},
		domain.WalletDebited{Payout: "P1", Reference: "P1-D1", Money: domain.Money{Minor: 18_00, Currency: "CNY"}},
	)
	if got, err := Fold("P1", log); err != nil || got.Standing != domain.StandingPaid || got.Received.Minor != 18_00 {
		t.Errorf("got %+v, %v", got, err)
	}
	if _, err := Fold("P2", log); !errors.Is(err, ErrNoPromise) {
		t.Errorf("a payout without a request: %v", err)
	}
	if _, err := Fold("P1", log[1:]); err == nil {
		t.Error("events without their request were folded")
	}
}

func TestFoldAppliesBreaks(t *testing.T) {
	t.Parallel()
	money := domain.Money{Minor: 30_00, Currency: "CNY"}
	paid := []domain.Event{
		domain.PayoutRequested{Payout: "P1", PayoutTerms: domain.PayoutTerms{Money: money, OrderNo: "o1"}},
		domain.PayoutSubmitted{Payout: "P1", Money: money},
		domain.PayoutPaid{Payout: "P1", Money: money},
	}
	for want, then := range map[domain.Result][]domain.Event{
		domain.ResultInDoubt: {
			domain.PayoutReturned{Payout: "P1", Money: money, Evidence: "a call"},
			domain.BreakOpened{Payout: "P1", Break: "P1-B1", Kind: domain.BreakStateDiffers, Outcome: string(domain.ProviderPending)},
		},
		domain.ResultReceived: {
			domain.BreakOpened{
				Payout: "P1", Break: "S1-B1", Statement: "S1", Kind: domain.BreakStateDiffers,
				Ours: money, State: domain.Paid, Theirs: money, Outcome: domain.LineReturned,
			},
			domain.DeliveryChanged{Payout: "P1", Money: money, Delivery: domain.DeliveryCredited},
			domain.BreakClosed{Payout: "P1", Break: "S1-B1", Resolution: domain.ResolvedWithdrawn},
		},
	} {
		got, err := Fold("P1", logOf(t, slices.Concat(paid, then)...))
		if err != nil || got.Payouts[0].Result != want {
			t.Errorf("got %+v, %v; want %s", got, err, want)
		}
	}
}
