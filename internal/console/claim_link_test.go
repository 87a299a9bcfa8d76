package console

import (
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/dev/test/testpolicy"
	"github.com/amends-ledger/amends/ledger"
)

// TestClaimURL is the claim link of tests.
func TestClaimURL(_, payout string, number int) string {
	return fmt.Sprintf("https://pay.example/claim/%s-%d", payout, number)
}

// AwaitClaim opens the shop under a policy that shows links to staff, with an agent's payout that
// waits for its customer.
func (s *FormSite) AwaitClaim() {
	ctx, limits := s.T.Context(), testpolicy.Plain("CNY")
	s.OpenShop()
	limits.ClaimLinksToStaff, limits.OrderRequired, limits.CustomerRequired = true, false, false
	policy := testpolicy.JSON(limits)
	s.Must(s.As(apitest.Platform).PublishPolicy(ctx, "standard", policy))
	receipt, err := s.Ledger.Do(ctx, ledger.Request{
		Merchant: "m1", Key: "claim", Actor: domain.Actor{Role: domain.RoleAgent, ID: "amy"},
		Command: domain.RequestPayout{PayoutTerms: domain.PayoutTerms{Money: domain.Money{Minor: 500, Currency: "CNY"}, Reason: "shipping", Entry: "api", Claim: domain.ClaimAccount}},
	})
	s.Must(nil, err)
	s.Payouts = append(s.Payouts, receipt.Payout())
}

func TestClaimLinkPage(t *testing.T) {
	t.Parallel()
	s := NewFormSite(t, LedgerState{Name: "claim", SetUp: (*FormSite).AwaitClaim})
	s.Refusal.Store(nil)
	no, amy := s.Payouts[0], s.Session(apitest.Agent)
	at := "/console/records/" + no
	amy.Get(TodoAddress).Has(t, English("todo.claim.send"), English("todo.until"))
	amy.Get(at).Has(t, English("claimlink.send"), English("claimlink.until"))
	amy.Get("/console/records").Has(t, English("claimlink.badge"))
	if page := amy.Get(at); strings.Contains(page.HTML, "pay.example") {
		t.Error("the link is shown without being asked for")
	}
	amy.Post(at, "do", "show", "key", "k1").Has(t, TestClaimURL("m1", no, 1), "data:image/png")
	amy.Post(at, "do", "revoke", "key", "k1").Has(t, English("claimlink.revoked")) // after Back, from the same page
	for _, path := range []string{"/console/todo", at} {
		page := amy.Get(path)
		page.Has(t, English("todo.claim.revoked"), English("todo.claim.revoked.why"))
		if strings.Contains(page.HTML, English("todo.claim")) || strings.Contains(page.HTML, English("todo.others")) {
			t.Errorf("%s still waits for the customer", path)
		}
	}
	if page := amy.Post(at, "do", "show", "key", "k1"); strings.Contains(page.HTML, "pay.example") {
		t.Error("a repeated form shows the revoked link")
	}
	amy.Post(at, "do", "reissue", "key", "k1")
	amy.Post(at, "do", "show", "key", "k4").Has(t, TestClaimURL("m1", no, 2))
}

// openingClaims makes accepted dry runs end as they do on a node with claims enabled.
func openingClaims(t *testing.T, next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if !strings.HasSuffix(r.URL.Path, "/payouts:check") {
			next.ServeHTTP(w, r)
			return
		}
		got := httptest.NewRecorder()
		next.ServeHTTP(got, r)
		w.Header().Set("Content-Type", got.Header().Get("Content-Type"))
		w.WriteHeader(got.Code)
		var receipt types.PayoutReceipt
		if got.Code != http.StatusOK || json.Unmarshal(got.Body.Bytes(), &receipt) != nil {
			_, _ = got.Body.WriteTo(w) // the client reports a broken response
			return
		}
		receipt.Events = append(receipt.Events, types.Event{Type: "ClaimOpened", Version: 1, Data: json.RawMessage("{}")})
		if err := json.NewEncoder(w).Encode(receipt); err != nil {
			t.Error(err)
		}
	})
}

func TestExemptClaimIsConfirmedAsReserved(t *testing.T) {
	t.Parallel()
	s := &FormSite{Site: NewSiteWith(t, nil, func(o *Options) { o.API = openingClaims(t, o.API) })}
	s.OpenShop()
	owner := s.Session(apitest.Owner)
	owner.Post("/console/pay", "key", "k1", "do", "check", "order", "o1", "amount", "1.00", "reason", "shipping").Has(t, English("pay.judged.claim"))
	owner.Post("/console/pay", "key", "k1", "do", "ask", "order", "o1", "amount", "1.00", "reason", "shipping").Has(t, English("confirm.pay_claim.effect", "amount", "¥1.00"))
}

func TestPayNamesTheLimitOfAClaim(t *testing.T) {
	t.Parallel()
	v := &Visit{Deciding: &domain.Policy{
		PayeeSource: domain.PayeeSourceClaim, ClaimLinksToStaff: true, PayeeNotOnOrder: domain.PayeeRequireApproval,
		PayeeReviewMax: &domain.Money{Minor: 200_00, Currency: "CNY"},
	}}
	v.Caller.Role = string(domain.RoleAgent)
	for most, want := range map[string]bool{"200.00": false, "200.01": true} {
		r := &room{Most: new(apitest.CNY(most))}
		r.ClaimReview = claimReview(v, &types.Order{}, r)
		if help := r.Help("en"); strings.Contains(help, "a claim above ¥200.00") != want {
			t.Errorf("up to %s: %s", most, help)
		}
	}
}

func TestClaimTaskShowsTheOrdersOtherPayouts(t *testing.T) {
	t.Parallel()
	s := NewFormSite(t, LedgerState{Name: "claim", SetUp: (*FormSite).AwaitClaim})
	s.Refusal.Store(nil)
	cny := func(minor int64) domain.Money { return domain.Money{Minor: minor, Currency: "CNY"} }
	order := domain.OrderFacts{ID: "r1", State: domain.OrderCompleted, Total: cny(30000)}
	for reason, minor := range map[string]int64{"shipping": 300, "quality": 400} {
		terms := domain.PayoutTerms{Money: cny(minor), Reason: reason, Entry: "api", Claim: domain.ClaimAccount, OrderNo: order.ID, Order: &order}
		receipt, err := s.Ledger.Do(t.Context(), ledger.Request{
			Merchant: "m1", Key: reason, Actor: domain.Actor{Role: domain.RoleAgent, ID: "amy"}, Command: domain.RequestPayout{PayoutTerms: terms},
		})
		s.Must(nil, err)
		s.AwaitStatus(receipt.Payout(), "AUTHORIZED")
	}
	s.Session(apitest.Agent).Get(TodoAddress).Has(t, English("todo.other_payouts", "money", "¥3.00"), English("todo.other_payouts", "money", "¥4.00"))
}
