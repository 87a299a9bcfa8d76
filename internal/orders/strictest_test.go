package orders

import (
	"testing"

	"github.com/amends-ledger/amends/domain"
)

func TestStrictestStateIsTheSameFromEitherSide(t *testing.T) {
	t.Parallel()
	allowsLocks := &domain.Policy{OrderStatesDenied: []string{"refunded"}}
	for _, c := range []struct {
		weaker, stricter string
		policy           *domain.Policy
	}{
		{"paid", "refunded", nil},
		{"paid", "locked", nil},
		{"refunded", "locked", nil},
		{"locked", "cancelled", nil},
		{"refunded", "cancelled", nil},
		{"refund_open", "refunded", nil},
		{"locked", "refunded", allowsLocks},
	} {
		a, b := &domain.OrderFacts{State: c.weaker}, &domain.OrderFacts{State: c.stricter}
		if stated, stored := Strictest(a, b, c.policy).State, Strictest(b, a, c.policy).State; stated != c.stricter || stored != c.stricter {
			t.Errorf("%+v: got %s and %s", c, stated, stored)
		}
	}
}

func TestCopyAddsPartsOnlyToItsOwnSale(t *testing.T) {
	t.Parallel()
	files(t, func(t *testing.T, f *File) {
		copied := request("", 0, "").and(withHigherTotal)
		for no, c := range map[string]struct {
			copied message
			found  int
		}{"same": {copied, 1}, "another": {copied.and(ofCustomerY), 0}} {
			update("paid", 0, "").send(t, f, no)
			c.copied.and(withParts(no+"-1")).send(t, f, no)
			if all, _, err := f.Purchases(t.Context(), "m", no+"-1"); len(all) != c.found || err != nil {
				t.Errorf("%s customer: %v, %v", no, all, err)
			}
		}
	})
}
