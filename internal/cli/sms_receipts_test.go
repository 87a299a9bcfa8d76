package cli

import (
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"testing"
	"time"

	standardwebhooks "github.com/standard-webhooks/standard-webhooks/libraries/go"

	"github.com/amends-ledger/amends/internal/problem"
	"github.com/amends-ledger/amends/sms/webhook"
)

// tell posts what a provider of texts tells.
func (s *running) tell(want int, path, body string, header http.Header) {
	s.t.Helper()
	r, err := http.NewRequest(http.MethodPost, s.url+path, strings.NewReader(body))
	if err != nil {
		s.t.Fatal(err)
	}
	r.Header = header.Clone()
	answer, err := http.DefaultClient.Do(r)
	if err != nil {
		s.t.Fatal(err)
	}
	defer answer.Body.Close()
	if text, err := io.ReadAll(answer.Body); err != nil || answer.StatusCode != want {
		s.t.Errorf("%s is answered with %d, not %d: %s, %v", body, answer.StatusCode, want, text, err)
	}
}

// awaitSMSSent waits for the event, which is written after the code can be read.
func (s *running) awaitSMSSent(payout string) {
	s.t.Helper()
	s.until("the SMS is recorded", func() bool { return strings.Contains(s.verb(problem.ExitOK, "payouts", "show", payout), "SMSSent") })
}

// A text that did not arrive is told with the payout, with what helps, and one that did as well:
// by the program that texts, signed like what it got.
func TestReceiptsOfTexts(t *testing.T) {
	if testing.Short() {
		t.Skip("long: several processes")
	}
	t.Parallel()
	texts := make(chan webhook.Code, 10)
	provider := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		var m webhook.Message
		if body, err := io.ReadAll(r.Body); err != nil || json.Unmarshal(body, &m) != nil {
			t.Errorf("%v: %s", err, body)
		}
		texts <- m.Data
	}))
	defer provider.Close()
	home := shopHome(t)
	const shared = "whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw"
	secret := filepath.Join(t.TempDir(), "secret")
	if err := os.WriteFile(secret, []byte(shared), 0o600); err != nil {
		t.Fatal(err)
	}
	must(t, problem.ExitOK, "sms", "add", "webhook", "--set", "address="+provider.URL, "--set", "secret=file:"+secret, "--home", string(home))
	s := serveHome(t, home)
	payout := s.request(1)
	m := <-texts
	s.awaitSMSSent(payout)

	key, err := standardwebhooks.NewWebhook(shared)
	if err != nil {
		t.Fatal(err)
	}
	signed := func(body string) http.Header {
		now := time.Now()
		signature, err := key.Sign("r1", now, []byte(body))
		if err != nil {
			t.Fatal(err)
		}
		h := http.Header{}
		h.Set(standardwebhooks.HeaderWebhookID, "r1")
		h.Set(standardwebhooks.HeaderWebhookTimestamp, strconv.FormatInt(now.Unix(), 10))
		h.Set(standardwebhooks.HeaderWebhookSignature, signature)
		return h
	}
	const path = "/v1/sms/callbacks"
	lost := fmt.Sprintf(`{"type":"sms.undelivered","data":{"reference":%q,"why":"the phone is switched off"}}`, m.Reference)
	there := fmt.Sprintf(`{"type":"sms.delivered","data":{"reference":%q}}`, m.Reference)
	foreign := `{"type":"sms.delivered","data":{"reference":"P0000000000000000000X-1:1"}}`
	s.tell(http.StatusUnauthorized, path, lost, nil)
	s.tell(http.StatusUnauthorized, path, lost, signed(there))
	s.tell(http.StatusNotFound, path, foreign, signed(foreign))
	for range 2 {
		s.tell(http.StatusNoContent, path, lost, signed(lost))
	}
	out := s.verb(problem.ExitOK, "payouts", "show", payout)
	if strings.Count(out, "not delivered, according to webhook: the phone is switched off") != 1 || !strings.Contains(out, "amends resend "+payout) {
		t.Errorf("of a text that did not arrive the story says\n%s", out)
	}
	s.tell(http.StatusNoContent, path, there, signed(there))
	s.tell(http.StatusNoContent, path, lost, signed(lost)) // late
	if out := s.verb(problem.ExitOK, "payouts", "show", payout); strings.Count(out, "was delivered, according to webhook") != 1 || strings.Contains(out, "amends resend") {
		t.Errorf("of a text that arrived the story says\n%s", out)
	}
	s.verb(problem.ExitOK, "confirm", payout, m.Code)
	s.paid(payout)
}

// Tencent Cloud tells a number and its own id of a text, signs nothing, and has texts of other
// programs in the same message.
func TestReceiptsByNumber(t *testing.T) {
	if testing.Short() {
		t.Skip("long: several processes")
	}
	t.Parallel()
	texts := make(chan string, 10)
	provider := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		var order struct {
			Numbers []string `json:"PhoneNumberSet"`
		}
		if err := json.NewDecoder(r.Body).Decode(&order); err != nil || len(order.Numbers) != 1 {
			t.Errorf("%v: %+v", err, order)
			return
		}
		fmt.Fprint(w, `{"Response":{"SendStatusSet":[{"SerialNo":"2019:7","Code":"Ok"}]}}`)
		texts <- order.Numbers[0]
	}))
	defer provider.Close()
	home := shopHome(t)
	secret := filepath.Join(t.TempDir(), "secret")
	if err := os.WriteFile(secret, []byte("0123456789abcdef"), 0o600); err != nil {
		t.Fatal(err)
	}
	must(t, problem.ExitOK, "sms", "add", "tencent", "--set", "address="+provider.URL, "--set", "secret_id=id", "--set", "secret_key=file:"+secret,
		"--set", "app=1400", "--set", "sign=小店", "--set", "template=1", "--set", "receipt_key=file:"+secret, "--home", string(home))
	s := serveHome(t, home)
	payout := s.request(1)
	number := strings.TrimPrefix(<-texts, "+86")
	s.awaitSMSSent(payout)
	body := fmt.Sprintf(`[{"nationcode":"86","mobile":"13900000000","report_status":"FAIL","errmsg":"X","sid":"2019:7"},
		{"nationcode":"86","mobile":%[1]q,"report_status":"SUCCESS","errmsg":"DELIVRD","sid":"2019:6"},
		{"user_receive_time":"2026-10-17 08:03:04","nationcode":"86","mobile":%[1]q,"report_status":"FAIL","errmsg":"MK:0001","description":"空号 %[1]s","sid":"2019:7"}]`, number)
	s.tell(http.StatusUnauthorized, "/v1/sms/callbacks?key=another", body, nil)
	s.tell(http.StatusOK, "/v1/sms/callbacks?key=0123456789abcdef", body, nil)
	if out := s.verb(problem.ExitOK, "payouts", "show", payout); !strings.Contains(out, "not delivered, according to tencent: MK:0001\n") || strings.Contains(out, "was delivered") {
		t.Errorf("the story says\n%s", out)
	}
	if strings.Contains(s.errs.String(), number) {
		t.Errorf("the log names the number:\n%s", s.errs.String())
	}
}
