package refusals_test

import (
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"github.com/google/uuid"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/dev/test/projtest"
	"github.com/amends-ledger/amends/projections"
	"github.com/amends-ledger/amends/projections/records"
	"github.com/amends-ledger/amends/projections/refusals"
)

// Releases up to 0.5.0 stored no remedy with a refusal.
func TestStoredRefusalCountsUnderThePolicyOfItsTime(t *testing.T) {
	refused := func(no string) domain.Event {
		return domain.PayoutRefused{Payout: no, PayoutTerms: domain.PayoutTerms{Money: domain.Money{Minor: 90_00, Currency: "CNY"}}, Failures: []domain.Failure{
			{Rule: domain.RulePayeeNotOnOrder, Name: "added"},
			{Rule: domain.RuleOrderAmountExceeded, Name: "order_percent_max", Unit: "CNY", Limit: "80.00", Used: "0.00", Asked: "90.00"},
		}}
	}
	adopted := func(mode string) domain.Event {
		return domain.PolicyAdopted{Name: "standard", Policy: domain.Policy{PayeeNotOnOrder: mode}}
	}
	log, db := projtest.NewLog(), projtest.SQLite(t)(t, projections.Options{})
	views := []*projections.View{refusals.View(), records.View()}
	at := time.Date(2026, 3, 1, 8, 0, 0, 0, time.UTC)
	for _, e := range []domain.Event{adopted(domain.PayeeRequireApproval), refused("P1"), refused("P2"), adopted(domain.PayeeForbid), refused("P3")} {
		data, err := domain.AppendData(nil, e)
		if err != nil {
			t.Fatal(err)
		}
		meta, err := domain.AppendMeta(nil, &domain.Meta{ID: uuid.New(), Actor: domain.Actor{Role: domain.RoleAgent, ID: "amy"}, EffectiveAt: at}, 0, 1)
		if err != nil {
			t.Fatal(err)
		}
		stored := eventstore.Event{ID: uuid.New(), Type: domain.TypeName(e), Version: 1, RecordedAt: at, Data: data, Meta: meta}
		if _, err := log.Append(t.Context(), eventstore.Write{Stream: domain.MerchantStream("m1"), Expect: eventstore.Expect{Kind: eventstore.Any}, Events: []eventstore.Event{stored}}); err != nil {
			t.Fatal(err)
		}
		projtest.Run(t, log, db, views, projections.RunnerOptions{}) // so the policy comes from the table
	}
	got, _, err := refusals.ByRule(t.Context(), db, refusals.Filter{})
	want := []refusals.Total{
		{Rule: "ORDER_AMOUNT_EXCEEDED", Currency: "CNY", Decided: 2, Listed: 3, Asked: 180_00},
		{Rule: "PAYEE_NOT_ON_ORDER", Currency: "CNY", Decided: 1, Listed: 3, Asked: 90_00},
	}
	if diff := cmp.Diff(want, got); err != nil || diff != "" {
		t.Errorf("%v (-want +got):\n%s", err, diff)
	}
	page, err := records.Find(t.Context(), db, records.Filter{DecidingRule: "ORDER_AMOUNT_EXCEEDED"}, projections.PageOptions{})
	if err != nil || len(page.Rows) != 2 || page.Rows[0].FailureCode != "PAYEE_NOT_ON_ORDER" {
		t.Errorf("the records: %+v, %v", page.Rows, err)
	}
}
