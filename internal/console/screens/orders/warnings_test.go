package orders

import (
	"testing"

	"github.com/amends-ledger/amends/domain"
)

func TestChangeOfAnOrder(t *testing.T) {
	t.Parallel()
	e := &domain.OrdersChanged{AccountsAdded: domain.OrderList{Count: 1, Orders: []string{"a"}}, AccountsReplaced: domain.OrderList{Count: 2, Orders: []string{"b"}}}
	for order, want := range map[string]string{"a": "added", "b": "replaced", "c": "unlisted"} {
		if got := changeOf(e, order); got != want {
			t.Errorf("order %s: %q, want %q", order, got, want)
		}
	}
	if e.AccountsReplaced.Count = 1; changeOf(e, "c") != "" {
		t.Error("complete lists include another order")
	}
}
