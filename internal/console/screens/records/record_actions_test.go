package records

import (
	"strings"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/console/parts"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
)

func TestMoneyPaidBackIsRecordedInOneStep(t *testing.T) {
	t.Parallel()
	s := consoletest.NewSite(t)
	no, admin := s.Pay("o1", "12.30"), s.BrowserAs(apitest.Platform)
	admin.Confirmed(admin.Act(shell.PayoutAddress(no), "paid_back", "paid_back", "3", "repaid_by", "customer")).Has(t, `id="recovered"`, "¥3.00")
	s.BrowserAs(apitest.Owner).Get(shell.Root+"/records").Has(t, consoletest.English("report.recovered")+" <b>¥3.00")
	rest := admin.Confirmed(admin.Act(shell.PayoutAddress(no), "paid_back", "paid_back", "9.30", "repaid_by", "customer"))
	if strings.Contains(rest.HTML, `id="paid-back"`) {
		t.Error("more than the payout can be paid back")
	}
}

func TestReturnIsTakenBackOnItsPage(t *testing.T) {
	t.Parallel()
	s := consoletest.NewSite(t)
	no, admin := s.Pay("o1", "12.30"), s.BrowserAs(apitest.Platform)
	admin.Confirmed(admin.Act(shell.PayoutAddress(no), "returned", "evidence", "a letter"))
	admin.Confirmed(admin.Act(shell.PayoutAddress(no), "not_returned", "evidence", "it was about another payout"))
	if p, err := s.As(apitest.Owner).Merchant("m1").Payout(t.Context(), no); err != nil || p.Status != "PAID" || p.UnpaidSince != nil {
		t.Errorf("%+v, %v", p, err)
	}
}

func TestArrivalIsRecordedOnItsPage(t *testing.T) {
	t.Parallel()
	s := consoletest.NewSite(t)
	no, admin, platform := s.Pay("o1", "12.30"), s.BrowserAs(apitest.Platform), s.As(apitest.Platform).Merchant("m1")
	const button = `value="arrived"`
	admin.Get(shell.PayoutAddress(no)).Lacks(t, button)
	if _, err := platform.Contest(t.Context(), no, types.DisputeOpen{Kind: domain.DisputeNotReceived}); err != nil {
		t.Fatal(err)
	}
	admin.Act(parts.CaseAddress(domain.DisputeID(no, 1)), "uphold", "reason", "not on her statement")
	admin.Get(shell.PayoutAddress(no)).Has(t, button)
	admin.Confirmed(admin.Act(shell.PayoutAddress(no), "arrived", "evidence", "she found it")).Lacks(t, button)
	admin.Get(shell.PayoutAddress(no)).Has(t, "she found it")
	if p, err := platform.Payout(t.Context(), no); err != nil || p.Misdirected || p.UnpaidSince != nil {
		t.Errorf("%+v, %v", p, err)
	}
}
