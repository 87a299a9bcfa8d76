package console

import (
	"strings"
	"testing"

	"github.com/amends-ledger/amends/api/apitest"
)

func TestMoneyPaidBackIsRecordedInOneStep(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	no, admin := s.pay("o1", "12.30"), s.as(apitest.Platform)
	admin.confirmed(admin.act(payoutAddress(no), "paid_back", "paid_back", "3", "repaid_by", "customer")).has(t, `id="recovered"`, "¥3.00")
	s.as(apitest.Owner).get(Root+"/records").has(t, english("report.recovered")+" <b>¥3.00")
	rest := admin.confirmed(admin.act(payoutAddress(no), "paid_back", "paid_back", "9.30", "repaid_by", "customer"))
	if strings.Contains(rest.html, `id="paid-back"`) {
		t.Error("more than the payout can be paid back")
	}
}

func TestReturnIsTakenBackOnItsPage(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	no, admin := s.pay("o1", "12.30"), s.as(apitest.Platform)
	admin.confirmed(admin.act(payoutAddress(no), "returned", "evidence", "a letter"))
	admin.confirmed(admin.act(payoutAddress(no), "not_returned", "evidence", "it was about another payout"))
	if p, err := s.As(apitest.Owner).Merchant("m1").Payout(t.Context(), no); err != nil || p.Status != "PAID" || p.UnpaidSince != nil {
		t.Errorf("%+v, %v", p, err)
	}
}
