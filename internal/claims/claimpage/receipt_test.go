package claimpage

import (
	"strings"
	"testing"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/claims"
)

func TestReceiptShowsNoAccountThatLacksTheMoney(t *testing.T) {
	s := newSite(t)
	b := s.browser("Mozilla/5.0")
	for _, tt := range []struct {
		status      claims.Status
		own, other  domain.Result
		state       string
		showsItsOwn bool
	}{
		{claims.Replaced, domain.ResultReturned, domain.ResultReceived, "paid_by_another", false},
		{claims.Replaced, domain.ResultReturned, domain.ResultWaiting, "replaced", true},
		{claims.Paid, domain.ResultReceived, domain.ResultNotSent, "paid", true},
	} {
		s.with(func() {
			v := &s.view
			v.Status, v.AccountKind, v.Account = tt.status, "bank", "bank:****0013"
			v.Promise.Promised, v.Promise.Received = v.Money, v.Money
			v.Promise.Payouts = []domain.PromisePayout{{No: v.Payout, Money: v.Money, Result: tt.own}, {No: "other", Money: v.Money, Result: tt.other}}
		})
		got := b.get(link)
		if got.attribute("data-state") != tt.state || strings.Contains(got.body, "****0013") != tt.showsItsOwn {
			t.Errorf("%+v: %s", tt, got.body)
		}
	}
}
