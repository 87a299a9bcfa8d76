package payout

import (
	"testing"

	"github.com/amends-ledger/amends/domain"
)

func TestTypedPayoutIsReplacedAfterItsOrderArrivesInAnotherSpelling(t *testing.T) {
	for typed, stored := range map[string]string{"7001": "#007001", "007002": "7002", "Ab12": "AB12", "#7003": "7003", "#70-04": "70-04"} {
		t.Run(typed, func(t *testing.T) {
			s := newShop(t)
			s.policy.TypedOrders = true
			s.publish()
			typing := s.stating(typed, sale("lily", ""))
			typing.Order.Typed = true
			failed := s.submitted(typing)
			s.give(processor, domain.RecordFailed{Payout: failed, Code: "X"})
			booked := s.world.State("m1").Payouts[failed].Order
			s.put(stored, sale("lily", ""))

			again := asking(booked, 5_00, "quality")
			again.Terms.Replaces = failed
			s.paid(again)
			expect(t, "parts of a later request", domain.Each(s.command(asking(stored, 9_00, "other")).Order.Parts), []string{booked})
			expect(t, "later steps find the order", s.StoredOrder(s.ctx, "m1", booked) != nil, true)
			expect(t, "the review finds the order", s.Purchases.Counting(s.ctx, "m1", booked) != nil, true)
		})
	}
}
