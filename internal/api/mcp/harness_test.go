package mcp_test

import (
	"bytes"
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/clock/clocktest"
	"github.com/amends-ledger/amends/internal/dev/test/poll"
)

// shop is apitest's merchant with an exemption of 10.00 and the automated agent bot.
type shop struct {
	*apitest.World
	t       *testing.T
	options api.Options
	owner   client.Merchant
	bot     types.AutomatedAgentKey
	calls   atomic.Int64
}

func newShop(t *testing.T, dailyQuota string, changes ...func(*api.Options)) *shop {
	s := &shop{t: t}
	var err error
	s.World, err = apitest.OpenWithClock(t.Context(), clocktest.Clock{}, 1, nil, func(o *api.Options) {
		for _, change := range changes {
			change(o)
		}
		s.options = *o
	})
	s.must(nil, err)
	t.Cleanup(func() { s.must(nil, s.Close()) })
	s.must(nil, s.Shop(t.Context()))
	s.owner = s.As(apitest.Owner).Merchant("m1")
	s.must(s.owner.SetSMSExemption(t.Context(), apitest.CNY("10.00")))
	s.addBot(dailyQuota)
	return s
}

func (s *shop) addBot(dailyQuota string) {
	var err error
	s.bot, err = s.owner.AddAutomatedAgent(s.t.Context(), types.AutomatedAgent{ID: "bot", Quota: types.QuotaPut{DailyAmount: new(apitest.CNY(dailyQuota))}})
	s.must(nil, err)
}

func (s *shop) must(_ any, err error) {
	s.t.Helper()
	if err != nil {
		s.t.Fatal(err)
	}
}

// send makes a request with the agent's key. headers are names and values.
func (s *shop) send(method, path string, body any, headers ...string) *httptest.ResponseRecorder {
	data, _ := json.Marshal(body)
	r := httptest.NewRequestWithContext(s.t.Context(), method, path, bytes.NewReader(data))
	r.Header = http.Header{"Authorization": {"Bearer " + s.bot.Key}, "Content-Type": {"application/json"}, "Accept": {"application/json, text/event-stream"}}
	for i := 0; i < len(headers); i += 2 {
		r.Header.Set(headers[i], headers[i+1])
	}
	w := httptest.NewRecorder()
	s.Server.ServeHTTP(w, r)
	return w
}

type args = map[string]any

type reply struct {
	Order struct {
		Total, Compensated string
		Reasons            []string
	}
	Verdict string
	Payout  struct {
		No       string `json:"payout_no"`
		Status   string
		Standing string
	}
	Next     string
	Refusals []struct{ Code, Limit string }

	isError bool
	text    string
}

func (r reply) code() string {
	if len(r.Refusals) == 0 {
		return ""
	}
	return r.Refusals[0].Code
}

// call calls a tool under a new request ID, and checks what no result may contain.
func (s *shop) call(tool string, arguments args, headers ...string) reply {
	s.t.Helper()
	w := s.send("POST", s.bot.MCPPath, args{"jsonrpc": "2.0", "id": s.calls.Add(1), "method": "tools/call", "params": args{"name": tool, "arguments": arguments}}, headers...)
	var body struct {
		Result struct {
			IsError           bool
			StructuredContent reply
			Content           []struct{ Text string }
		}
	}
	if err := json.Unmarshal(w.Body.Bytes(), &body); err != nil || len(body.Result.Content) != 1 {
		s.t.Errorf("%s: %d %s", tool, w.Code, w.Body)
		return reply{}
	}
	r := body.Result.StructuredContent
	r.isError, r.text = body.Result.IsError, body.Result.Content[0].Text
	for _, banned := range []string{"amends ", "buyer-", "http", "Idempotency", "IGNORE"} {
		if strings.Contains(r.text, banned) {
			s.t.Errorf("%s returns %q: %s", tool, banned, r.text)
		}
	}
	return r
}

func (s *shop) refused(r reply, code string) {
	s.t.Helper()
	if !r.isError || r.code() != code {
		s.t.Errorf("want the refusal %s, got %s", code, r.text)
	}
}

// request has the arguments of request_payout. more are further names and values.
func request(order, amount string, more ...string) args {
	a := args{"order_no": order, "customer": "buyer-" + order, "amount": amount, "reason": "shipping", "ticket": "T-1"}
	for i := 0; i < len(more); i += 2 {
		a[more[i]] = more[i+1]
	}
	return a
}

// book waits until nothing is on its way to the rail, and returns the rail's payments by reference.
func (s *shop) book() map[string]int64 {
	s.t.Helper()
	poll.Until(s.t, "payouts reach the rail", func() bool {
		idle := true
		s.must(nil, s.options.Ledger.View(s.t.Context(), "m1", func(m *domain.Merchant) {
			for _, p := range m.Payouts {
				idle = idle && p.State != domain.Authorized && p.State != domain.Submitted
			}
		}))
		return idle
	})
	paid := map[string]int64{}
	for e, err := range s.Bank.Entries(s.t.Context()) {
		s.must(nil, err)
		paid[e.Reference] += e.Money.Minor
	}
	return paid
}

func (s *shop) fresh() client.Option {
	tail, err := s.options.Store.Tail(s.t.Context())
	s.must(nil, err)
	return client.MinPosition(int64(tail))
}
