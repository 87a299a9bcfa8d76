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
		{claims.Replaced, domain.ResultReturned, domain.ResultWaiting, "returned_replaced", true},
		{claims.Replaced, domain.ResultFailed, domain.ResultWaiting, "replaced", true},
		{claims.Failed, domain.ResultReturned, domain.ResultNotSent, "returned", true},
		{claims.Failed, domain.ResultFailed, domain.ResultNotSent, "failed", true},
		{claims.Failed, domain.ResultCredited, domain.ResultNotSent, "failed", true},
		{claims.Paid, domain.ResultReceived, domain.ResultNotSent, "paid", true},
	} {
		s.with(func() {
			v := &s.view
			v.Status, v.AccountKind, v.Account = tt.status, "bank", "bank:****0013"
			v.Promise.Promised, v.Promise.Received = v.Money, v.Money
			v.Promise.Payouts = []domain.PromisePayout{{No: v.Payout, Money: v.Money, Result: tt.own}, {No: "other", Money: v.Money, Result: tt.other}}
		})
		got := b.get(link)
		if got.attribute("data-state") != tt.state || strings.Contains(got.body, "****0013") != tt.showsItsOwn || strings.Contains(got.body, "claimpage.") {
			t.Errorf("%+v: %s", tt, got.body)
		}
	}
}

// Nothing happens to a replacement until the customer has filled in its form.
func TestOpenReplacementIsNotSaidToBeInProgress(t *testing.T) {
	s := newSite(t)
	b := s.browser("Mozilla/5.0")
	s.with(func() {
		v := &s.view
		v.Status, v.Promise.Standing, v.Promise.Promised = claims.Open, domain.StandingUnderWay, v.Money
		v.Promise.Payouts = []domain.PromisePayout{
			{No: "first", Money: v.Money, Result: domain.ResultReturned}, {No: v.Payout, Money: v.Money, Result: domain.ResultWaiting},
		}
	})
	for lang, inProgress := range map[string]string{"en": "being processed", "zh-Hans": "处理中", "zh-Hant": "處理中"} {
		b.get(link + "?lang=" + lang)
		got := b.get(link)
		if got.attribute("lang") != lang || !strings.Contains(got.body, `id="promise"`) || strings.Contains(got.body, inProgress) {
			t.Errorf("%s: %s", lang, got.body)
		}
	}
}
