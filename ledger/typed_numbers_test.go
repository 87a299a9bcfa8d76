package ledger

import (
	"slices"
	"testing"

	"github.com/amends-ledger/amends/domain"
)

func TestTypedNumbersAreReadOnlyWhileAPolicyAllowsTyping(t *testing.T) {
	h := newHarness(t)
	h.merchant("m", 10_000_00, 20_00)
	want := func(numbers ...string) {
		t.Helper()
		if got, err := h.TypedNumbers(t.Context(), "m"); err != nil || !slices.Equal(got, numbers) {
			t.Errorf("got %v, %v; want %v", got, err, numbers)
		}
	}
	h.do(Request{Key: "on", Actor: platform, Command: domain.PublishPolicy{Name: "test", Policy: domain.Policy{TypedOrders: true}}})
	want()
	order := &domain.OrderFacts{ID: "7001", Total: cny(100_00), Refunded: cny(0), Supplied: domain.OrderSupply{By: "agent/amy"}}
	terms := domain.PayoutTerms{Money: cny(5_00), Reason: "shipping", Entry: "cli", Order: order}
	h.do(Request{Merchant: "m", Key: "typed", Actor: owner, Command: domain.RequestPayout{PayoutTerms: terms}})
	want("7001")
	h.do(Request{Key: "off", Actor: platform, Command: domain.PublishPolicy{Name: "test"}})
	want()
}
