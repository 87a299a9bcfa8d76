package promise

import (
	"errors"
	"testing"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
)

func TestFoldNeedsNoEarlierState(t *testing.T) {
	t.Parallel()
	money := domain.Money{Minor: 20_00, Currency: "CNY"}
	var log []eventstore.Recorded
	for i, e := range []domain.Event{
		domain.PayoutRequested{Payout: "P1", PayoutTerms: domain.PayoutTerms{Money: money, OrderNo: "o1"}},
		domain.SMSSent{Payout: "P1"}, // its challenge is not among the events
		domain.PayoutSubmitted{Payout: "P1", Money: money},
		domain.PayoutPaid{Payout: "P1", Money: money},
		domain.DisputeOpened{Payout: "P1", Dispute: "P1-D1"},
		domain.DisputeResolved{Payout: "P1", Dispute: "P1-D1", Outcome: domain.DisputeUpheld, Recovered: &money},
		domain.WalletDebited{Payout: "P1", Reference: "P1-D1", Money: domain.Money{Minor: 18_00, Currency: "CNY"}},
	} {
		stored, err := domain.Encode(e, domain.Meta{Actor: domain.Actor{Role: domain.RoleAgent, ID: "amy"}}, 0, 1)
		if err != nil {
			t.Fatal(err)
		}
		log = append(log, eventstore.Recorded{Revision: int64(10 * (i + 1))})
		log[i].Type, log[i].Version, log[i].Data, log[i].Meta = stored.Type, stored.Version, stored.Data, stored.Meta
	}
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
