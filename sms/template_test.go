package sms_test

import (
	"testing"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/sms"
)

func TestAmountIsAllThatTheCodeAuthorizes(t *testing.T) {
	m := sms.Message{
		Money: domain.Money{Minor: 600, Currency: "CNY"},
		Cover: domain.CoverLimit{Total: domain.Money{Minor: 50_000, Currency: "CNY"}, Minutes: 240},
	}
	for value, want := range map[string]string{"amount": "500.00", "amount_number": "500.00", "payout_amount": "6.00", "cover_minutes": "240"} {
		if got := m.Text(value); got != want {
			t.Errorf("%s is %q, want %q", value, got, want)
		}
	}
}
