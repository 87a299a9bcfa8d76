package webhook

import (
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"testing"
	"time"

	standardwebhooks "github.com/standard-webhooks/standard-webhooks/libraries/go"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/network/failedcall/failedcalltest"
	"github.com/amends-ledger/amends/sms"
	"github.com/amends-ledger/amends/sms/smstest"
)

const secret = "whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw"

// program is one that texts, as its author would write it.
type program struct {
	t      *testing.T
	status int

	mu   sync.Mutex
	took map[string]Code
}

func (p *program) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	body, err := io.ReadAll(r.Body)
	if err != nil {
		return // who gave up
	}
	key, err := standardwebhooks.NewWebhook(secret)
	if err != nil {
		p.t.Error(err)
	}
	if err := key.Verify(body, r.Header); err != nil {
		http.Error(w, err.Error(), http.StatusUnauthorized)
		return
	}
	var m Message
	if err := json.Unmarshal(body, &m); err != nil || m.Type != "sms.code" {
		p.t.Errorf("%v: %s", err, body)
	}
	if m.Data.Number == "+8610" {
		w.WriteHeader(http.StatusUnprocessableEntity)
		return
	}
	if p.status != 0 {
		http.Error(w, "can't text "+m.Data.Code+" to "+m.Data.Number, p.status)
		return
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	p.took[r.Header.Get("webhook-id")] = m.Data
	w.WriteHeader(http.StatusNoContent)
}

func (p *program) sender(t *testing.T) *Sender {
	t.Helper()
	server := httptest.NewServer(p)
	t.Cleanup(server.Close)
	s, err := New(Options{Address: server.URL + "/sms", Secret: secret})
	if err != nil {
		t.Fatal(err)
	}
	return s
}

func TestSender(t *testing.T) {
	p := &program{t: t, took: map[string]Code{}}
	smstest.Run(t, smstest.Target{
		New: func(t *testing.T) sms.Sender { return p.sender(t) },
		Delivered: func(_ *testing.T, _ sms.Sender, number string) (texts []string) {
			p.mu.Lock()
			defer p.mu.Unlock()
			for _, c := range p.took {
				if c.Number == number {
					texts = append(texts, c.Code)
				}
			}
			return texts
		},
		Broken:   func(t *testing.T) sms.Sender { return (&program{t: t, status: http.StatusBadGateway}).sender(t) },
		Rejected: "+8610",
		Secrets:  []string{secret},
		Refusing: func(t *testing.T, requestID, message string) sms.Sender {
			s := p.sender(t)
			s.o.Address = failedcalltest.Serve(t, http.StatusBadGateway, requestID, fmt.Sprintf(`{"code":"upstream","detail":%q}`, message))
			return s
		},
	})
}

// The program knows what the code is for.
func TestMessage(t *testing.T) {
	p := &program{t: t, took: map[string]Code{}}
	expires := time.Date(2026, 12, 1, 8, 5, 0, 0, time.UTC)
	m := sms.Message{
		Reference: "P1-1:1", To: "13800138000", E164: "+8613800138000", Code: "730001", Merchant: "m1", Payout: "P1", Order: "1001",
		Money: domain.Money{Minor: 1230, Currency: "CNY"}, ExpiresAt: expires,
	}
	if id, err := p.sender(t).Send(t.Context(), m); err != nil || id != m.Reference {
		t.Errorf("%q, %v", id, err)
	}
	want := Code{"P1-1:1", "+8613800138000", "730001", "m1", "P1", "1001", "12.30", "CNY", 1, expires}
	if got := p.took["P1-1:1"]; got != want {
		t.Errorf("%+v, not %+v", got, want)
	}
}

func TestSettings(t *testing.T) {
	for _, o := range []Options{{Address: "http://sms.example/", Secret: secret}, {Address: "https://sms.example/", Secret: "whsec_!"}, {Address: "https://sms.example/"}} {
		if _, err := New(o); err == nil || strings.Contains(err.Error(), "whsec_!") {
			t.Errorf("%s: %v", o.Address, err)
		}
	}
}
