package merchants

import (
	"testing"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/projections"
	"github.com/amends-ledger/amends/projections/quota"
)

func TestTheSmallestAmountOfAQuotaIsComparedWithThePolicy(t *testing.T) {
	t.Parallel()
	p := &domain.Policy{AmountMax: &domain.Money{Minor: 100_00, Currency: "CNY"}}
	same, more := projections.Null{V: 100_00, Valid: true}, projections.Null{V: 100_01, Valid: true}
	for want, quotas := range [][]quota.Account{
		{{PerPayout: same}, {PerPayout: more, DailyAmount: same}, {MonthlyAmount: same}},
		{{}, {PerPayout: more}},
	} {
		for _, q := range quotas {
			if got := *tighterLimits(p, &quota.Standing{Account: q}); len(got) != want {
				t.Errorf("%+v: got %+v, want %d limits", q, got, want)
			}
		}
	}
}
