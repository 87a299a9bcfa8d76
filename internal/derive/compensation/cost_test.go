package compensation

import (
	"cmp"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
)

func TestLossIsWhatNobodyPaidBack(t *testing.T) {
	t.Parallel()
	stranger := append(paid("P1", 40), upheld("P1", domain.DisputeWrongPayee, 0)...)
	for name, c := range map[string]struct {
		steps []events
		lost  string
	}{
		"received":           {[]events{paid("P1", 40)}, "0.00"},
		"only disputed":      {[]events{paid("P1", 40), complaint("P1", domain.DisputeWrongPayee, 0)}, "0.00"},
		"kept":               {[]events{stranger}, "40.00"},
		"partly paid back":   {[]events{stranger, repaid("P1-D2", "account_holder", 25)}, "15.00"},
		"made good by staff": {[]events{stranger, repaid("P1-D2", "staff", 40)}, "0.00"},
	} {
		got := summary(t, "P1", c.steps...)
		want(t, name, got.Totals.Lost.Amount, c.lost)
		want(t, name+", a row has a loss", got.Rows[0].Lost != nil, c.lost != "0.00")
		want(t, name+", for the customer", ForCustomer(got, "P1").Totals.Lost.Amount, "0.00")
	}
	want(t, "another customer's", summary(t, "P2", stranger, paid("P2", 5, of("cu_2"))).Totals.Lost.Amount, "0.00")
	simulated := summary(t, "P1", stranger)
	simulated.Rows[0].Simulated = true
	DiscountSimulated(simulated)
	want(t, "simulated on a live ledger", simulated.Totals.Lost.Amount, "0.00")
}

func TestOpenCaseSaysWhatWasPaidTowardIt(t *testing.T) {
	t.Parallel()
	open := append(paid("P1", 40), complaint("P1", domain.DisputeUnderpaid, 12)...)
	for name, c := range map[string]struct {
		then events
		paid string
		full bool
	}{
		"under way": {sent("P2", 12, onTopOf("P1")), "", false},
		"unrelated": {paid("P2", 12), "", false},
		"a part":    {paid("P2", 5, onTopOf("P1")), "5.00", false},
		"all":       {paid("P2", 12, onTopOf("P1")), "12.00", true},
	} {
		got := summary(t, "P1", open, c.then)
		want(t, name, cmp.Or(got.Cases[0].PaidSince, &types.Money{}).Amount, c.paid)
		want(t, name+", in full", got.Cases[0].PaidInFull, c.full)
		DropTotals(got)
		want(t, name+", without the whole order", got.Cases[0].PaidSince, nil)
	}
}
