package records

import (
	"bytes"
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/console/display"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
	"github.com/amends-ledger/amends/internal/text/explain"
)

// A code that was typed wrong too often counts no more: the page asks for none, and offers a new one.
func TestSpentCode(t *testing.T) {
	t.Parallel()
	s := consoletest.NewSite(t)
	b := s.BrowserAs(apitest.Agent)
	asked := b.Post("/console/pay", "key", "one", "merchant", "m1", "order", "o1", "amount", "12.30", "reason", "shipping", "do", "ask")
	code, err := s.Code(t.Context(), strings.TrimPrefix(asked.At, "/console/records/"))
	if err != nil {
		t.Fatal(err)
	}
	if page := b.Get(asked.At); !strings.Contains(page.HTML, `name="code"`) || !strings.Contains(page.HTML, consoletest.English("payment.until")) {
		t.Fatalf("no code is asked for: %s", page.HTML)
	}
	if page := b.Get(asked.At); page.Status != http.StatusOK || strings.Contains(page.HTML, consoletest.Heading("column.confirm_method")) {
		t.Errorf("it is said to be confirmed: %d, %s", page.Status, page.HTML)
	}
	wrong := string('0'+(code[0]-'0'+1)%10) + code[1:]
	for try := range 5 {
		b.Post(asked.At, "key", "wrong"+string(rune('0'+try)), "merchant", "m1", "do", "confirm", "code", wrong)
	}
	page := b.Get(asked.At)
	for text, want := range map[string]bool{`name="code"`: false, consoletest.English("payment.until"): false, consoletest.Fragment("refusal.SMS_LOCKED.what"): true, `class="main" name="do" value="resend"`: true} {
		if strings.Contains(page.HTML, text) != want {
			t.Errorf("%q is there: %v: %s", text, !want, page.HTML)
		}
	}
}

// Whatever state a payout is in, its page says in the person's language what that means for
// them: what it waits for, or where the money is.
func TestStatesExplained(t *testing.T) {
	if testing.Short() {
		t.Skip("long: exhaustive")
	}
	t.Parallel()
	var as atomic.Pointer[types.Payout] // what the API says of it
	s := consoletest.NewSiteWith(t, nil, func(o *shell.Options) {
		served := o.API
		o.API = http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			is := as.Load()
			if is == nil || !strings.HasSuffix(r.URL.Path, "/payouts/"+is.PayoutNo) {
				served.ServeHTTP(w, r)
				return
			}
			answer := httptest.NewRecorder()
			served.ServeHTTP(answer, r)
			var p types.Payout
			if err := json.Unmarshal(answer.Body.Bytes(), &p); err != nil {
				t.Errorf("%s: %v", answer.Body, err)
			}
			p.Status, p.HeldBack, p.PaidAt = is.Status, is.HeldBack, nil
			var body bytes.Buffer
			_ = json.NewEncoder(&body).Encode(p) // it was read from JSON
			w.Header().Set("Content-Type", "application/json")
			_, _ = w.Write(body.Bytes())
		})
	})
	if err := s.Shop(t.Context()); err != nil {
		t.Fatal(err)
	}
	no := s.Pay("o1", "12.30")
	b := s.BrowserAs(apitest.Agent)
	for _, lang := range explain.Langs() {
		b.Lang = string(lang)
		for _, state := range []domain.PayoutState{
			domain.Authorized, domain.Submitted, domain.Unknown, domain.Failed, domain.Cancelled, domain.Expired, domain.Rejected, domain.Returned,
		} {
			as.Store(&types.Payout{PayoutNo: no, Status: string(state)})
			if page := b.Get("/console/records/" + no); !strings.Contains(page.HTML, "<p>"+display.Say(lang, "payment.now."+string(state))+"</p>") {
				t.Errorf("%s: %s is not explained: %s", lang, state, page.HTML)
			}
		}
		as.Store(&types.Payout{PayoutNo: no, Status: string(domain.Authorized), HeldBack: &[]types.Failure{{Rule: "ARREARS_OUTSTANDING", What: "m1 owes CNY 5.00"}}})
		if page := b.Get("/console/records/" + no); !strings.Contains(page.HTML, display.Say(lang, "payment.held")) || !strings.Contains(page.HTML, "M1 owes ¥5.00") && !strings.Contains(page.HTML, "m1 owes ¥5.00") ||
			strings.Contains(page.HTML, display.Say(lang, "payment.now.AUTHORIZED")) {
			t.Errorf("%s: it does not say what holds it back: %s", lang, page.HTML)
		}
	}
}
