package replay

import (
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
)

func yuan(n int64) *domain.Money { return &domain.Money{Minor: 100 * n, Currency: "CNY"} }

func TestQuotaChanges(t *testing.T) {
	t.Parallel()
	approval := domain.PayoutApproved{Excess: []domain.Failure{
		{Rule: domain.RuleQuotaExceeded, Name: "per_payout", Limit: "50.00"},
		{Rule: domain.RuleQuotaExceeded, Name: "daily_count", Limit: "3"},
		{Rule: domain.RuleOrderAmountExceeded, Name: "approval_percent", Limit: "20.00"},
	}}
	for name, c := range map[string]struct {
		quota *domain.Quota
		want  []QuotaChange
	}{
		"no quota":  {},
		"unchanged": {quota: &domain.Quota{PerPayout: yuan(50), DailyCount: 3, DailyAmount: yuan(900)}},
		"changed":   {&domain.Quota{PerPayout: yuan(100)}, []QuotaChange{{Name: "per_payout", Limit: "100.00"}, {Name: "daily_count"}}},
	} {
		if diff := cmp.Diff(c.want, quotaChanges(approval, &domain.Account{Quota: c.quota})); diff != "" {
			t.Errorf("%s: %s", name, diff)
		}
	}
}

func TestQuotaChangeHasTheTimeSinceWhichItHolds(t *testing.T) {
	t.Parallel()
	s := &Story{Decision: Decision{By: "agent/amy"}, Steps: []Step{{Revision: 6, Quota: []QuotaChange{{Name: "per_payout", Limit: "100.00"}}}}}
	minute := func(n int64) time.Time { return time.Date(2026, 3, 1, 9, int(n), 0, 0, time.UTC) }
	for i, set := range []domain.QuotaSet{
		{Agent: "amy", PerPayout: yuan(100)},
		{Agent: "amy", PerPayout: yuan(70)},
		{Agent: "amy", PerPayout: yuan(100)}, // this one
		{Agent: "bob", PerPayout: yuan(5)},
		{Agent: "amy", PerPayout: yuan(100), DailyCount: 9},
		{Agent: "amy", PerPayout: yuan(100)},
		{Agent: "amy", PerPayout: yuan(100)},
		{Agent: "amy", PerPayout: yuan(5)}, // after the approval
	} {
		rec := eventstore.Recorded{Revision: int64(i)}
		stored, err := domain.Encode(set, domain.Meta{Actor: domain.Actor{Role: domain.RoleOwner}, EffectiveAt: minute(rec.Revision)}, 0, 1)
		if err != nil {
			t.Fatal(err)
		}
		rec.Type, rec.Version, rec.Data, rec.Meta = stored.Type, stored.Version, stored.Data, stored.Meta
		if err := s.DateQuotaChanges(&rec); err != nil {
			t.Fatal(err)
		}
	}
	if got := s.Steps[0].Quota[0].At; !got.Equal(minute(2)) {
		t.Errorf("the limit holds since %s, want %s", got, minute(2))
	}
}

// An earlier release must not take the new member for a forgery, and its own files must keep their form.
func TestFormOfEvidenceWithAQuotaChange(t *testing.T) {
	t.Parallel()
	changed := []Step{{Revision: 6, Quota: []QuotaChange{{Name: "per_payout"}}}}
	for _, c := range []struct {
		steps []Step
		scope *Scope
		want  int
	}{{changed, &Scope{Sandbox: true}, FormQuota}, {nil, &Scope{}, FormOrder}, {changed, nil, FormOrderHistory}} {
		s := Story{Form: FormOrderHistory, Steps: c.steps}
		s.Attest(c.scope, nil)
		if s.Form != c.want {
			t.Errorf("%+v: the form is %d", c, s.Form)
		}
	}
}
