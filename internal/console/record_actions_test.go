package console

import (
	"strings"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/apitest"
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

func TestArrivalIsRecordedOnItsPage(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	no, admin, platform := s.pay("o1", "12.30"), s.as(apitest.Platform), s.As(apitest.Platform).Merchant("m1")
	const button = `value="arrived"`
	admin.get(payoutAddress(no)).lacks(t, button)
	if _, err := platform.Contest(t.Context(), no, types.DisputeOpen{Kind: domain.DisputeNotReceived}); err != nil {
		t.Fatal(err)
	}
	admin.act(caseAddress(domain.DisputeID(no, 1)), answerUphold, "reason", "not on her statement")
	admin.get(payoutAddress(no)).has(t, button)
	admin.confirmed(admin.act(payoutAddress(no), "arrived", "evidence", "she found it")).lacks(t, button)
	admin.get(payoutAddress(no)).has(t, "she found it")
	if p, err := platform.Payout(t.Context(), no); err != nil || p.Misdirected || p.UnpaidSince != nil {
		t.Errorf("%+v, %v", p, err)
	}
}
