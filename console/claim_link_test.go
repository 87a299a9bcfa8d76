package console

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/api/apitest"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/ledger"
)

func testClaimURL(_, payout string, number int) string {
	return fmt.Sprintf("https://pay.example/claim/%s-%d", payout, number)
}

// awaitClaim opens the shop under a policy that shows links to staff, with an agent's payout that
// waits for its customer.
func (s *formSite) awaitClaim() {
	ctx, limits := s.t.Context(), domain.DefaultPolicy("CNY")
	s.openShop()
	limits.ClaimLinksToStaff, limits.OrderRequired, limits.CustomerRequired = true, false, false
	policy, err := json.Marshal(limits)
	s.must(nil, err)
	s.must(s.As(apitest.Platform).PublishPolicy(ctx, "standard", policy))
	receipt, err := s.ledger.Do(ctx, ledger.Request{
		Merchant: "m1", Key: "claim", Actor: domain.Actor{Role: domain.RoleAgent, ID: "amy"},
		Command: domain.RequestPayout{PayoutTerms: domain.PayoutTerms{Money: domain.Money{Minor: 500, Currency: "CNY"}, Reason: "shipping", Entry: "api", Claim: domain.ClaimAccount}},
	})
	s.must(nil, err)
	s.must(s.owner().Payout(ctx, receipt.Payout(), client.MinPosition(int64(receipt.Position))))
	s.payouts = append(s.payouts, receipt.Payout())
}

func TestClaimLinkPage(t *testing.T) {
	s := newFormSite(t, ledgerState{"claim", (*formSite).awaitClaim})
	s.refusal.Store(nil)
	no, amy := s.payouts[0], s.session(apitest.Agent)
	at := "/console/records/" + no + "/link"
	for _, path := range []string{"/console/todo", "/console/records/" + no, "/console/pay/" + no} {
		amy.get(path).has(t, english("todo.claim"))
	}
	amy.get("/console/records").has(t, english("claimlink.badge"))
	if page := amy.get(at); strings.Contains(page.html, "pay.example") {
		t.Error("the link is shown without being asked for")
	}
	amy.post(at, "do", "show", "key", "k1").has(t, testClaimURL("m1", no, 1), "data:image/png")
	amy.post(at, "do", "revoke", "key", "k2").has(t, english("claimlink.revoked"))
	if page := amy.post(at, "do", "show", "key", "k1"); strings.Contains(page.html, "pay.example") {
		t.Error("a repeated form shows the revoked link")
	}
	amy.post(at, "do", "reissue", "key", "k3")
	amy.post(at, "do", "show", "key", "k4").has(t, testClaimURL("m1", no, 2))
}
