package purchase_test

import (
	"strings"
	"testing"

	"github.com/amends-ledger/amends/api/types"
)

func TestOnlyAStatedTotalOfARegisteredMerchantHasAnotherCurrency(t *testing.T) {
	t.Parallel()
	w := open(t)
	for merchant, want := range map[string]struct{ single, bulk string }{"m1": {"total.currency", "STATED"}, "unregistered": {}} {
		s := w.seller(merchant)
		_, err := s.Put(w.ctx, s.feed(), "SINGLE", new(sale("a", inDollars)))
		expect(t, merchant, kindOf(err), want.single)
		done := s.store(
			order("YUAN"),
			order("STATED", inDollars),
			merging(order("KEPT", inDollars), types.OrderMerge{Keep: []string{"total"}}),
			merging(order("UNREADABLE", inDollars), types.OrderMerge{Unreadable: []string{"total"}}),
		)
		expect(t, merchant+", in bulk", strings.Join(done.OtherCurrency, " "), want.bulk)
	}
}
