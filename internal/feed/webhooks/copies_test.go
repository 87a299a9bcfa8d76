package webhooks_test

import (
	"bufio"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/google/uuid"
	standardwebhooks "github.com/standard-webhooks/standard-webhooks/libraries/go"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/feed/webhooks"
)

// The receivers that people copy print what was paid, and take nothing that nobody signed.
func TestCopies(t *testing.T) {
	if testing.Short() {
		t.Skip("compiles a program")
	}
	copies := filepath.Join("..", "..", "..", "deploy", "consumers")
	program := filepath.Join(t.TempDir(), "webhook")
	if out, err := exec.Command("go", "build", "-o", program, "./"+filepath.Join(copies, "webhook")).CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
	for name, command := range map[string][]string{
		"go":     {program, "127.0.0.1:0"},
		"python": {"python3", filepath.Join(copies, "webhook.py"), "127.0.0.1", "0"},
	} {
		t.Run(name, func(t *testing.T) {
			if _, err := exec.LookPath(command[0]); err != nil {
				t.Skip(err)
			}
			store := newStore(t)
			s := open(t, store, ":memory:", nil)
			w, _, err := s.Add(t.Context(), "m1", webhooks.Wanted{Address: "http://127.0.0.1:1/"}) // until it is known where it listens
			if err != nil {
				t.Fatal(err)
			}
			_, secret, err := s.Renew(t.Context(), "m1", w.ID, "")
			if err != nil {
				t.Fatal(err)
			}
			cmd := exec.Command(command[0], command[1:]...)
			cmd.Env = append(os.Environ(), "WEBHOOK_SECRET="+secret)
			out, err := cmd.StdoutPipe()
			if err != nil {
				t.Fatal(err)
			}
			told, err := cmd.StderrPipe()
			if err != nil {
				t.Fatal(err)
			}
			if err := cmd.Start(); err != nil {
				t.Fatal(err)
			}
			t.Cleanup(func() {
				_ = cmd.Process.Kill()
				_ = cmd.Wait()
			})
			line, err := bufio.NewReader(told).ReadString('\n')
			_, address, found := strings.Cut(strings.TrimSpace(line), "listening on ")
			if !found {
				t.Fatalf("it says %q, %v", line, err)
			}
			if _, err := s.Change(t.Context(), "m1", w.ID, webhooks.Wanted{Address: address}); err != nil {
				t.Fatal(err)
			}
			if d, err := s.Test(t.Context(), "m1", w.ID); err != nil || d.Status != http.StatusNoContent {
				t.Errorf("a test: %+v, %v", d, err)
			}
			forged, err := http.Post(address, "application/cloudevents+json", strings.NewReader(`{"type":"io.amends.PayoutPaid.v1","data":{}}`))
			if err != nil {
				t.Fatal(err)
			}
			forged.Body.Close()
			if forged.StatusCode != http.StatusUnauthorized {
				t.Errorf("what nobody signed: %s", forged.Status)
			}
			if status := post(t, address, secret, "no event"); status != http.StatusInternalServerError {
				t.Errorf("what it can't handle is answered %d, and would not come again", status)
			}
			run(t, s)
			event := func(name, data string) eventstore.Event {
				meta := `{"effective_at":"2026-12-01T08:00:00Z","actor":"platform","events":1}`
				return eventstore.Event{ID: uuid.New(), Type: name, Version: 1, RecordedAt: time.Now(), Data: []byte(data), Meta: []byte(meta)}
			}
			const payout = `{"payout_no":"P7","money":{"amount":"12.30","currency":"CNY"}}`
			_, err = store.Append(t.Context(), eventstore.Write{
				Stream: domain.MerchantStream("m1"), Events: []eventstore.Event{event("PayoutRequested", payout), event("PayoutPaid", payout)},
			})
			if err != nil {
				t.Fatal(err)
			}
			if line, err := bufio.NewReader(out).ReadString('\n'); strings.TrimSpace(line) != "P7 12.30 CNY" {
				t.Errorf("it prints %q, %v", line, err)
			}
		})
	}
}

// post sends a signed body and returns the status.
func post(t *testing.T, address, secret, body string) int {
	t.Helper()
	key, err := standardwebhooks.NewWebhook(secret)
	if err != nil {
		t.Fatal(err)
	}
	now := time.Now()
	signature, err := key.Sign("m-1", now, []byte(body))
	if err != nil {
		t.Fatal(err)
	}
	r, err := http.NewRequestWithContext(t.Context(), http.MethodPost, address, strings.NewReader(body))
	if err != nil {
		t.Fatal(err)
	}
	r.Header.Set(standardwebhooks.HeaderWebhookID, "m-1")
	r.Header.Set(standardwebhooks.HeaderWebhookTimestamp, strconv.FormatInt(now.Unix(), 10))
	r.Header.Set(standardwebhooks.HeaderWebhookSignature, signature)
	answer, err := http.DefaultClient.Do(r)
	if err != nil {
		t.Fatal(err)
	}
	answer.Body.Close()
	return answer.StatusCode
}
