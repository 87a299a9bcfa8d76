package replay_test

import (
	"testing"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/audit/replay"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
)

var six = domain.Money{Minor: 600, Currency: "CNY"}

func requestFor(no, customer, replaces string) domain.PayoutRequested {
	terms := domain.PayoutTerms{Money: six, OrderNo: "o1", Customer: &domain.Subject{Pseudonym: customer}, Replaces: replaces}
	return domain.PayoutRequested{Payout: no, PayoutTerms: terms}
}

// totalsOfEvidence summarizes the order of P1 as a verifier does.
func totalsOfEvidence(t *testing.T, scope replay.Scope, events ...domain.Event) *types.CompensationTotals {
	t.Helper()
	at := time.Date(2026, 3, 1, 9, 0, 0, 0, time.UTC)
	var log []eventstore.Recorded
	for i, e := range events {
		stored, err := domain.Encode(e, domain.Meta{Actor: domain.Actor{Role: domain.RoleOwner}, EffectiveAt: at}, 0, 1)
		if err != nil {
			t.Fatal(err)
		}
		rec := eventstore.Recorded{Revision: int64(i + 1)}
		rec.Type, rec.Version, rec.Data, rec.Meta = stored.Type, stored.Version, stored.Data, stored.Meta
		log = append(log, rec)
	}
	scope.Orders, scope.Numbers = []string{"o1"}, []string{"P1", "P2", "E1"}
	proved, err := scope.Withhold(log)
	if err != nil {
		t.Fatal(err)
	}
	c, err := (&replay.Story{Payout: "P1", Scope: &scope}).Summarize(proved, at)
	if err != nil {
		t.Fatal(err)
	}
	return c.Totals
}

func TestWithheldRecordKeepsItsCustomer(t *testing.T) {
	t.Parallel()
	for _, note := range []string{"", "a red packet"} {
		got := totalsOfEvidence(t, replay.Scope{},
			requestFor("P1", "cu_1", ""), domain.PayoutCancelled{Payout: "P1", Money: six},
			domain.PaidElsewhereRecorded{Number: "E1", OrderNo: "o1", Money: six, Customer: "cu_2", Note: note},
			requestFor("P2", "cu_2", "P1"), domain.PayoutReplaced{Payout: "P1", By: "P2", State: domain.Cancelled})
		if got.Elsewhere.Amount != "6.00" {
			t.Errorf("with the remark %q, %s is paid elsewhere, want 6.00", note, got.Elsewhere.Amount)
		}
	}
}

func TestSimulatedPayoutIsReceivedOnlyInAStatedSandbox(t *testing.T) {
	t.Parallel()
	for sandbox, want := range map[bool]string{true: "6.00", false: "0.00"} {
		got := totalsOfEvidence(t, replay.Scope{Sandbox: sandbox}, requestFor("P1", "cu_1", ""),
			domain.PayoutSubmitted{Payout: "P1", Money: six, Rail: types.SandboxRail}, domain.PayoutPaid{Payout: "P1", Money: six, Rail: types.SandboxRail})
		if got.Received.Amount != want {
			t.Errorf("sandbox %t: received %s, want %s", sandbox, got.Received.Amount, want)
		}
	}
}
