package records

import (
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
	"github.com/amends-ledger/amends/ledger"
)

func TestClaimLinkPage(t *testing.T) {
	t.Parallel()
	s := consoletest.NewFormSite(t, consoletest.LedgerState{Name: "claim", SetUp: (*consoletest.FormSite).AwaitClaim})
	s.Refusal.Store(nil)
	no, amy := s.Payouts[0], s.Session(apitest.Agent)
	at := "/console/records/" + no
	amy.Get(shell.TodoAddress).Has(t, consoletest.English("todo.claim.send"), consoletest.English("todo.until"))
	amy.Get(at).Has(t, consoletest.English("claimlink.send"), consoletest.English("claimlink.until"))
	amy.Get("/console/records").Has(t, consoletest.English("claimlink.badge"))
	if page := amy.Get(at); strings.Contains(page.HTML, "pay.example") {
		t.Error("the link is shown without being asked for")
	}
	amy.Post(at, "do", "show", "key", "k1").Has(t, consoletest.TestClaimURL("m1", no, 1), "data:image/png")
	amy.Post(at, "do", "revoke", "key", "k1").Has(t, consoletest.English("claimlink.revoked")) // after Back, from the same page
	for _, path := range []string{"/console/todo", at} {
		page := amy.Get(path)
		page.Has(t, consoletest.English("todo.claim.revoked"), consoletest.English("todo.claim.revoked.why"))
		if strings.Contains(page.HTML, consoletest.English("todo.claim")) || strings.Contains(page.HTML, consoletest.English("todo.others")) {
			t.Errorf("%s still waits for the customer", path)
		}
	}
	if page := amy.Post(at, "do", "show", "key", "k1"); strings.Contains(page.HTML, "pay.example") {
		t.Error("a repeated form shows the revoked link")
	}
	amy.Post(at, "do", "reissue", "key", "k1")
	amy.Post(at, "do", "show", "key", "k4").Has(t, consoletest.TestClaimURL("m1", no, 2))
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
	s := &consoletest.FormSite{Site: consoletest.NewSiteWith(t, nil, func(o *shell.Options) { o.API = openingClaims(t, o.API) })}
	s.OpenShop()
	owner := s.Session(apitest.Owner)
	owner.Post("/console/pay", "key", "k1", "do", "check", "order", "o1", "amount", "1.00", "reason", "shipping").Has(t, consoletest.English("pay.judged.claim"))
	owner.Post("/console/pay", "key", "k1", "do", "ask", "order", "o1", "amount", "1.00", "reason", "shipping").Has(t, consoletest.English("confirm.pay_claim.effect", "amount", "¥1.00"))
}

func TestClaimTaskShowsTheOrdersOtherPayouts(t *testing.T) {
	t.Parallel()
	s := consoletest.NewFormSite(t, consoletest.LedgerState{Name: "claim", SetUp: (*consoletest.FormSite).AwaitClaim})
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
	s.Session(apitest.Agent).Get(shell.TodoAddress).Has(t, consoletest.English("todo.other_payouts", "money", "¥3.00"), consoletest.English("todo.other_payouts", "money", "¥4.00"))
}
