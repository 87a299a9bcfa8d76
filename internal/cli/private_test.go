//go:build long

package cli

import (
	"encoding/json"
	"fmt"
	"io"
	"io/fs"
	"net/http"
	"net/http/httptest"
	"net/url"
	"os"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"github.com/amends-ledger/amends/internal/demo"
	"github.com/amends-ledger/amends/internal/problem"
	"github.com/amends-ledger/amends/sms/webhook"
)

// repeating is a provider that repeats what it was asked in whatever it answers, each time in
// another way, and takes the order when it comes again.
type repeating struct {
	hear func(body []byte) // of an order that it has not heard before; nil: nobody wants to know
	take func(w http.ResponseWriter, body []byte)

	mu    sync.Mutex
	asked map[string]int // by what names the order
	next  int
}

func (p *repeating) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	body, err := io.ReadAll(r.Body)
	if err != nil {
		return
	}
	if r.Method == http.MethodGet || r.Method == http.MethodHead { // a slow run meets the check of the clock
		w.WriteHeader(http.StatusNotFound)
		fmt.Fprintf(w, `{"code":"payment_not_found","detail":"no %s"}`, r.URL.Path)
		return
	}
	key := r.Header.Get("Idempotency-Key") + r.Header.Get("webhook-id")
	p.mu.Lock()
	first := p.asked[key] == 0
	p.asked[key]++
	if first {
		p.next++
	}
	how := p.next % 7
	p.mu.Unlock()
	if !first {
		p.take(w, body)
		return
	}
	if p.hear != nil {
		p.hear(body)
	}
	c, buffered, err := w.(http.Hijacker).Hijack()
	if err != nil {
		return
	}
	defer c.Close()
	said, auth := strings.ReplaceAll(string(body), "\n", " "), r.Header.Get("Authorization")+r.Header.Get("webhook-signature")
	line := url.QueryEscape(said)
	switch how {
	case 0:
		fmt.Fprintf(buffered, "HTTP/1.1 302 Found\r\nContent-Length: 0\r\nLocation: http://127.0.0.1:1/%%zz?%s\r\n\r\n", line)
	case 1:
		fmt.Fprintf(buffered, "<html>%s %s</html>\r\n\r\n", said, auth)
	case 2:
		fmt.Fprintf(buffered, "HTTP/1.1 200 OK\r\nContent-Length: 12\r\n\r\n<p>no order %s %s", said, auth)
	case 3:
		fmt.Fprintf(buffered, "HTTP/1.1 500 %s\r\nContent-Length: %d\r\n\r\n%s", said, len(said), said)
	case 4:
		fmt.Fprintf(buffered, "HTTP/1.1 200 OK\r\n%s\r\n\r\n", strings.ReplaceAll(said, ":", "="))
	case 5:
		fmt.Fprintf(buffered, "HTTP/1.1 400 No\r\nContent-Length: 1000\r\n\r\n{\"code\":%s", strconv.Quote(said))
	case 6:
		text, _ := json.Marshal(map[string]string{"code": line, "detail": said, "title": auth})
		fmt.Fprintf(buffered, "HTTP/1.1 503 No\r\nContent-Length: %d\r\n\r\n%s", len(text), text)
	}
	_ = buffered.Flush()
}

// Providers repeat what they are asked, in errors and pages and where nobody expects it. Nothing
// that a service writes, keeps or answers has it: no phone, code, account, name or key.
func TestNothingNamesAnybody(t *testing.T) {
	if testing.Short() {
		t.Skip("long: several processes")
	}
	t.Parallel()
	codes := make(chan webhook.Code, 100)
	texts := httptest.NewServer(&repeating{asked: map[string]int{}, hear: func(body []byte) {
		var m webhook.Message
		if err := json.Unmarshal(body, &m); err != nil {
			t.Errorf("%v: %s", err, body)
		}
		codes <- m.Data
	}, take: func(w http.ResponseWriter, body []byte) { fmt.Fprintf(w, `{"id":%q}`, body) }})
	defer texts.Close()
	bank := httptest.NewServer(&repeating{asked: map[string]int{}, take: func(w http.ResponseWriter, body []byte) {
		var o map[string]any
		if err := json.Unmarshal(body, &o); err != nil {
			t.Errorf("%v: %s", err, body)
		}
		o["state"], o["id"] = "paid", "B-1"
		if strings.HasSuffix(fmt.Sprint(o["amount"]), "5") {
			o["state"], o["code"], o["reason"] = "failed", "CLOSED", fmt.Sprintf("no %v any more", o["payee"])
		}
		_ = json.NewEncoder(w).Encode(o)
	}})
	defer bank.Close()

	home, keys := shopHome(t), t.TempDir()
	const token, secret = "TOKEN0123456789", "whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw"
	for name, text := range map[string]string{"token": token, "secret": secret} {
		if err := os.WriteFile(filepath.Join(keys, name), []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	must(t, problem.ExitOK, "sms", "add", "webhook", "--set", "address="+texts.URL, "--set", "secret=file:"+filepath.Join(keys, "secret"), "--home", string(home))
	must(t, problem.ExitOK, "rails", "add", "http", "--keep-top-ups", "--set", "address="+bank.URL, "--set", "token=file:"+filepath.Join(keys, "token"), "--home", string(home))
	s := serveHome(t, home, "--log-level", "debug", "--trace-exporter", "stdout")

	secrets := []string{`138.?0013.?800`, `6222.?0212.?3456`, `(?i)李四|%E6%9D%8E|\\u674e|\\xe6\\x9d\\x8e`, token, secret[6:]}
	for i := 1; i <= 7; i++ {
		order, payee := demo.Order(i), fmt.Sprintf("bank:6222 0212 3456 789%d, 李四", i)
		if i >= 6 { // a phone gets five codes an hour, and only an order's own account is exempt
			order = fmt.Sprint("with-account-", i)
			file := filepath.Join(keys, "orders.csv")
			row := fmt.Sprintf("order_no,customer,payee,total,currency,state,placed_at\n%s,buyer-%d,\"%s\",80.00,CNY,completed,%s\n", order, i, payee, time.Now().UTC().Format(time.RFC3339))
			if err := os.WriteFile(file, []byte(row), 0o600); err != nil {
				t.Fatal(err)
			}
			s.verb(problem.ExitOK, "orders", "import", file)
			s.verb(problem.ExitOK, "sms-exempt", "set", "5.00")
		}
		s.verb(problem.ExitOK, "request", "--order", order, "--amount", fmt.Sprintf("1.%02d", i), "--reason", "shipping", "--payee", payee)
		if i < 6 {
			m := <-codes
			secrets = append(secrets, `(?:^|[^0-9A-Za-z.])`+m.Code+`(?:[^0-9A-Za-z]|$)`)
			s.verb(problem.ExitOK, "confirm", m.Payout, m.Code)
		}
	}
	s.until("the end of all", func() bool {
		_, b := s.ask("agent", "GET", shopPayouts, "", "")
		return len(regexp.MustCompile(`"status":"(PAID|FAILED)"`).FindAll(b, -1)) == 7
	})
	seen := map[string]string{}
	for _, words := range []string{
		"events ls -o json", "payouts -o json", "payouts", "refusals -o json", "rails ls -o json", "rails test -o json", "sms show -o json", "config show --source -o json", "doctor -o json", "breaks -o json",
	} {
		_, out, errs := amends(t, 0, append(strings.Fields(words), "--home", string(home))...)
		seen["amends "+words] = string(out) + string(errs)
	}
	seen["metrics"] = string(s.scrape())
	s.stop(syscall.SIGTERM)
	seen["the log"], seen["traces"] = s.errs.String(), s.out.String()
	if err := filepath.WalkDir(string(home), func(name string, e fs.DirEntry, err error) error {
		if err != nil || !e.Type().IsRegular() || strings.HasPrefix(e.Name(), "vault.db") {
			return err
		}
		b, err := os.ReadFile(name)
		seen[name] = string(b)
		return err
	}); err != nil {
		t.Fatal(err)
	}
	for where, text := range seen {
		for _, secret := range secrets {
			if at := regexp.MustCompile(secret).FindStringIndex(text); at != nil {
				t.Errorf("%s is in %s: %q", secret, where, text[max(0, at[0]-200):min(len(text), at[1]+100)])
			}
		}
	}
}
