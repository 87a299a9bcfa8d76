package team

import (
	"net/http"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
)

func TestOwnerRaisesWhatStopsAnAgentBelowHerQuota(t *testing.T) {
	t.Parallel()
	const amy = shell.Root + "/team/amy"
	s := consoletest.NewClearingSite(t)
	typedLimit := consoletest.English("team.tighter.payee_review_max", "amount", "¥50.00")
	payTyped := func(account string) domain.PayoutState {
		t.Helper()
		order := "for-" + account
		facts := types.OrderFacts{State: domain.OrderCompleted, Customer: "buyer-" + account, Total: types.Money{Amount: "400", Currency: "CNY"}}
		s.Must(s.As(apitest.Platform).Merchant("m1").PutOrders(t.Context(), []types.OrderPut{{OrderNo: order, OrderFacts: facts}}))
		asked := s.Amy.Act(shell.Root+"/pay", "ask", "order", order, "amount", "80", "reason", "shipping", "payee_kind", "alipay", "payee", account, "payee_name", "Li Lei")
		if consoletest.ReadDocument(t, asked).Find("name", "code") != nil {
			s.EnterCode(s.Amy, asked)
		} else { // her code covers it
			asked = s.Amy.Confirmed(asked)
		}
		payout, err := s.Owner().Payout(t.Context(), consoletest.PayoutAt(asked))
		s.Must(nil, err)
		return domain.PayoutState(payout.Status)
	}

	s.Wang.Act(amy, "quota", "per_payout", "50").Lacks(t, typedLimit)
	page := s.Wang.Act(amy, "quota", "per_payout", "100")
	page.Has(t, typedLimit, `name="payee_review_max"`)
	page.Lacks(t, `name="amount_max"`)
	s.Wang.Get(shell.Root+"/team").Has(t, typedLimit)
	s.Amy.Get(amy).Lacks(t, `name="payee_review_max"`)
	if state := payTyped("13812340001"); state != domain.AwaitingApproval {
		t.Errorf("above the limit for typed accounts, the payout is %s", state)
	}

	s.Wang.PressOn(page, "limits", "payee_review_max", "much").HasStatus(t, http.StatusUnprocessableEntity)
	want := s.LatestPolicy()
	want.PayeeReviewMax.Minor = 100_00
	saved := s.Wang.Confirmed(s.Wang.PressOn(page, "limits", "payee_review_max", "100"))
	s.Wang.Expect(saved, amy, `class="saved"`)
	saved.Lacks(t, `name="payee_review_max"`)
	if diff := cmp.Diff(want, s.LatestPolicy()); diff != "" {
		t.Errorf("policy (-want +got):\n%s", diff)
	}
	if state := payTyped("13812340002"); state == domain.AwaitingApproval {
		t.Error("within her quota, the payout still needs approval")
	}
}

func TestCountLimitsKeepThePolicyValid(t *testing.T) {
	t.Parallel()
	s := consoletest.NewClearingSite(t)
	for _, step := range []struct {
		count string
		days  int
	}{{"", 0}, {"5", 30}} {
		s.Wang.Confirmed(s.Wang.Act(consoletest.StandardPolicy, "limits", "customer_count_max", step.count))
		if p := s.LatestPolicy(); p.CustomerCountDays != step.days {
			t.Errorf("a count of %q has a period of %d days", step.count, p.CustomerCountDays)
		}
	}
	s.Wang.PressOn(s.Wang.Get(consoletest.StandardPolicy), "limits", "payee_customers_max", "").Has(t, `id="e-payee_customers_max"`)
}
