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

func testClaimURL(_, payout string, number int) string {
	return fmt.Sprintf("https://pay.example/claim/%s-%d", payout, number)
}

// awaitClaim opens the shop under a policy that shows links to staff, with an agent's payout that
// waits for its customer.
func (s *formSite) awaitClaim() {
	ctx, limits := s.t.Context(), testpolicy.Plain("CNY")
	s.openShop()
	limits.ClaimLinksToStaff, limits.OrderRequired, limits.CustomerRequired = true, false, false
	policy := testpolicy.JSON(limits)
	s.must(s.As(apitest.Platform).PublishPolicy(ctx, "standard", policy))
	receipt, err := s.ledger.Do(ctx, ledger.Request{
		Merchant: "m1", Key: "claim", Actor: domain.Actor{Role: domain.RoleAgent, ID: "amy"},
		Command: domain.RequestPayout{PayoutTerms: domain.PayoutTerms{Money: domain.Money{Minor: 500, Currency: "CNY"}, Reason: "shipping", Entry: "api", Claim: domain.ClaimAccount}},
	})
	s.must(nil, err)
	s.payouts = append(s.payouts, receipt.Payout())
}

func TestClaimLinkPage(t *testing.T) {
	t.Parallel()
	s := newFormSite(t, ledgerState{"claim", (*formSite).awaitClaim})
	s.refusal.Store(nil)
	no, amy := s.payouts[0], s.session(apitest.Agent)
	at := "/console/records/" + no
	amy.get(todoAddress).has(t, english("todo.claim.send"), english("todo.until"))
	amy.get(at).has(t, english("claimlink.send"), english("claimlink.until"))
	amy.get("/console/records").has(t, english("claimlink.badge"))
	if page := amy.get(at); strings.Contains(page.html, "pay.example") {
		t.Error("the link is shown without being asked for")
	}
	amy.post(at, "do", "show", "key", "k1").has(t, testClaimURL("m1", no, 1), "data:image/png")
	amy.post(at, "do", "revoke", "key", "k1").has(t, english("claimlink.revoked")) // after Back, from the same page
	for _, path := range []string{"/console/todo", at} {
		page := amy.get(path)
		page.has(t, english("todo.claim.revoked"), english("todo.claim.revoked.why"))
		if strings.Contains(page.html, english("todo.claim")) || strings.Contains(page.html, english("todo.others")) {
			t.Errorf("%s still waits for the customer", path)
		}
	}
	if page := amy.post(at, "do", "show", "key", "k1"); strings.Contains(page.html, "pay.example") {
		t.Error("a repeated form shows the revoked link")
	}
	amy.post(at, "do", "reissue", "key", "k1")
	amy.post(at, "do", "show", "key", "k4").has(t, testClaimURL("m1", no, 2))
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
	s := &formSite{site: newSiteWith(t, nil, func(o *Options) { o.API = openingClaims(t, o.API) })}
	s.openShop()
	owner := s.session(apitest.Owner)
	owner.post("/console/pay", "key", "k1", "do", "check", "order", "o1", "amount", "1.00", "reason", "shipping").has(t, english("pay.judged.claim"))
	owner.post("/console/pay", "key", "k1", "do", "ask", "order", "o1", "amount", "1.00", "reason", "shipping").has(t, english("confirm.pay_claim.effect", "amount", "¥1.00"))
}

func TestPayNamesTheLimitOfAClaim(t *testing.T) {
	t.Parallel()
	v := &visit{deciding: &domain.Policy{
		PayeeSource: domain.PayeeSourceClaim, ClaimLinksToStaff: true, PayeeNotOnOrder: domain.PayeeRequireApproval,
		PayeeReviewMax: &domain.Money{Minor: 200_00, Currency: "CNY"},
	}}
	v.caller.Role = string(domain.RoleAgent)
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
	s := newFormSite(t, ledgerState{"claim", (*formSite).awaitClaim})
	s.refusal.Store(nil)
	cny := func(minor int64) domain.Money { return domain.Money{Minor: minor, Currency: "CNY"} }
	order := domain.OrderFacts{ID: "r1", State: domain.OrderCompleted, Total: cny(30000)}
	for reason, minor := range map[string]int64{"shipping": 300, "quality": 400} {
		terms := domain.PayoutTerms{Money: cny(minor), Reason: reason, Entry: "api", Claim: domain.ClaimAccount, OrderNo: order.ID, Order: &order}
		receipt, err := s.ledger.Do(t.Context(), ledger.Request{
			Merchant: "m1", Key: reason, Actor: domain.Actor{Role: domain.RoleAgent, ID: "amy"}, Command: domain.RequestPayout{PayoutTerms: terms},
		})
		s.must(nil, err)
		s.awaitStatus(receipt.Payout(), "AUTHORIZED")
	}
	s.session(apitest.Agent).get(todoAddress).has(t, english("todo.other_payouts", "money", "¥3.00"), english("todo.other_payouts", "money", "¥4.00"))
}
