package console

import (
	"net/http"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/apitest"
)

func TestOwnerRaisesWhatStopsAnAgentBelowHerQuota(t *testing.T) {
	t.Parallel()
	const amy = Root + "/team/amy"
	s := newClearingSite(t)
	typedLimit := english("team.tighter.payee_review_max", "amount", "¥50.00")
	payTyped := func(account string) domain.PayoutState {
		t.Helper()
		order := "for-" + account
		facts := types.OrderFacts{State: domain.OrderCompleted, Customer: "buyer-" + account, Total: types.Money{Amount: "400", Currency: "CNY"}}
		s.must(s.As(apitest.Platform).Merchant("m1").PutOrders(t.Context(), []types.OrderPut{{OrderNo: order, OrderFacts: facts}}))
		asked := s.amy.act(Root+"/pay", "ask", "order", order, "amount", "80", "reason", "shipping", "payee_kind", "alipay", "payee", account, "payee_name", "Li Lei")
		if readDocument(t, asked).find("name", "code") != nil {
			s.enterCode(s.amy, asked)
		} else { // her code covers it
			asked = s.amy.confirmed(asked)
		}
		payout, err := s.owner().Payout(t.Context(), payoutAt(asked))
		s.must(nil, err)
		return domain.PayoutState(payout.Status)
	}

	s.wang.act(amy, "quota", "per_payout", "50").lacks(t, typedLimit)
	page := s.wang.act(amy, "quota", "per_payout", "100")
	page.has(t, typedLimit, `name="payee_review_max"`)
	page.lacks(t, `name="amount_max"`)
	s.wang.get(Root+"/team").has(t, typedLimit)
	s.amy.get(amy).lacks(t, `name="payee_review_max"`)
	if state := payTyped("13812340001"); state != domain.AwaitingApproval {
		t.Errorf("above the limit for typed accounts, the payout is %s", state)
	}

	s.wang.pressOn(page, "limits", "payee_review_max", "much").hasStatus(t, http.StatusUnprocessableEntity)
	want := s.latestPolicy()
	want.PayeeReviewMax.Minor = 100_00
	saved := s.wang.confirmed(s.wang.pressOn(page, "limits", "payee_review_max", "100"))
	s.wang.expect(saved, amy, `class="saved"`)
	saved.lacks(t, `name="payee_review_max"`)
	if diff := cmp.Diff(want, s.latestPolicy()); diff != "" {
		t.Errorf("policy (-want +got):\n%s", diff)
	}
	if state := payTyped("13812340002"); state == domain.AwaitingApproval {
		t.Error("within her quota, the payout still needs approval")
	}
}

func TestCountLimitsKeepThePolicyValid(t *testing.T) {
	t.Parallel()
	s := newClearingSite(t)
	for _, step := range []struct {
		count string
		days  int
	}{{"", 0}, {"5", 30}} {
		s.wang.confirmed(s.wang.act(standardPolicy, "limits", "customer_count_max", step.count))
		if p := s.latestPolicy(); p.CustomerCountDays != step.days {
			t.Errorf("a count of %q has a period of %d days", step.count, p.CustomerCountDays)
		}
	}
	s.wang.pressOn(s.wang.get(standardPolicy), "limits", "payee_customers_max", "").has(t, `id="e-payee_customers_max"`)
}
