package cli

import (
	"bytes"
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"syscall"
	"testing"

	"go.yaml.in/yaml/v4"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/demo"
	"github.com/amends-ledger/amends/internal/node"
	"github.com/amends-ledger/amends/internal/privacy/vault"
	"github.com/amends-ledger/amends/internal/problem"
	"github.com/amends-ledger/amends/ledger"
)

const metricsPage = "../../docs/reference/metrics.md"

// span is what the stdout exporter writes of one.
type span struct {
	Name        string
	SpanContext struct{ TraceID, SpanID string }
	Parent      struct{ TraceID, SpanID string }
	Attributes  []struct {
		Key   string
		Value struct{ Value any }
	}
}

func readSpans(t *testing.T, text string) map[string]span {
	t.Helper()
	all := map[string]span{}
	for line := range strings.Lines(text) {
		var s span
		if err := json.Unmarshal([]byte(line), &s); err != nil {
			t.Fatalf("no span: %v: %s", err, line)
		}
		all[s.SpanContext.SpanID] = s
	}
	return all
}

// Values that must not be in a log, a metric or a span. The phone and the customer
// are changed to these before the service starts.
const (
	secretPhone    = "13912345678"
	secretCustomer = "canary-customer@example.com"
	secretNote     = "canary note"
)

// TestTelemetry looks at everything that a service tells of itself while a payout is
// requested, confirmed and paid: the trace that leads from the request to the rail, the
// metrics with their page, and that no secret is in any of it.
func TestTelemetry(t *testing.T) {
	if testing.Short() {
		t.Skip("long: several processes")
	}
	t.Parallel()
	h := shopHome(t)
	changePhone(t, h)
	countersigned(t, h)
	payingBank(t, h)
	runInHome(t, h, problem.ExitOK, "funds", "check")
	s := serveHome(t, h, "--log-level", "debug", "--log-format", "json", "--trace-exporter", "stdout", "--backup-to", t.TempDir(), "--nats-listen", "127.0.0.1:0")
	s.metricMatches("amends_backup_lag_events 0$")
	const trace = "4bf92f3577b34da6a3ce929d0e0e4736"
	asked := s.request(1, "traceparent", "00-"+trace+"-00f067aa0ba902b7-01")
	s.awaitSMSSent(asked)
	code := s.code(asked)
	wrong := wrongCode(code)
	if status, b := s.ask("agent", "POST", shopPayouts+"/"+asked+":confirm", "wrong-1", fmt.Sprintf(`{"code":%q}`, wrong)); status != 422 {
		t.Errorf("a wrong code: %d %s", status, b)
	}
	if status, b := s.ask("agent", "POST", shopPayouts+"/"+asked+":confirm", "right-1", fmt.Sprintf(`{"code":%q}`, code), "traceparent", "00-"+trace+"-00f067aa0ba902b7-01"); status != 200 {
		t.Fatalf("the code: %d %s", status, b)
	}
	s.paid(asked)
	s.ask("agent", "POST", shopPayouts, "note", `{"order_no":"order-2","money":{"amount":"1.00","currency":"CNY"},"reason":"shipping","internal_note":"`+secretNote+`"}`)
	s.ask("owner", "POST", "/v1/merchants/"+demo.Shop+"/agents", "agent-2", `{"id":"bob","phone":"`+secretPhone+`"}`)
	s.ask("agent", "POST", shopPayouts, "too much", payoutBody(2, "900.00"))
	s.ask("", "GET", shopPayouts, "", "", "Authorization", "Bearer canary.token.value")
	s.verb(problem.ExitOK, "backup", filepath.Join(t.TempDir(), "backup"))
	s.addIdleConsumer()
	var metrics []byte
	s.until("a witness countersigns", func() bool {
		metrics = s.scrape()
		return bytes.Contains(metrics, []byte("amends_witness_age_seconds{")) && bytes.Contains(metrics, []byte("amends_consumer_lag_events{"))
	})
	if exit := s.stop(syscall.SIGTERM); exit != problem.ExitOK {
		t.Errorf("it exits with %d: %s", exit, s.errs.String())
	}
	spans := readSpans(t, s.out.String())
	t.Run("chain", func(t *testing.T) { checkChain(t, spans, trace, asked) })
	t.Run("secrets", func(t *testing.T) {
		ring, err := os.ReadFile(h.IdentityFile())
		if err != nil {
			t.Fatal(err)
		}
		kept, err := h.ReadSecrets()
		if err != nil {
			t.Fatal(err)
		}
		canaries := []string{
			secretPhone, secretCustomer, secretNote, "canary.token.value", `"` + code + `"`, "=" + code + " ", wrong + `"`, kept.Checkpoint,
			fmt.Sprintf("%x", []byte(kept.SMS)), fmt.Sprintf("%x", []byte(kept.Vault)), fmt.Sprintf("%x", []byte(kept.Fingerprint)),
		}
		for _, who := range []string{"agent", "owner"} {
			parts := strings.Split(s.token(who), ".")
			canaries = append(canaries, parts[1], parts[2])
		}
		for _, m := range regexp.MustCompile(`"(?:seed|private|key|secret)[a-z_]*": ?"([^"]{20,})"`).FindAllStringSubmatch(string(ring), -1) {
			canaries = append(canaries, m[1])
		}
		for what, text := range map[string]string{"log": s.errs.String(), "metrics": string(metrics), "traces": s.out.String()} {
			if len(text) < 1000 {
				t.Errorf("the %s has %d bytes: was anything observed?", what, len(text))
			}
			for _, c := range canaries {
				if strings.Contains(text, c) {
					t.Errorf("the %s has %q in it", what, c)
				}
			}
		}
	})
	t.Run("log", func(t *testing.T) {
		if log := s.errs.String(); !strings.Contains(log, `"request_id":"`) || !strings.Contains(log, `"trace_id":"`+trace+`"`) {
			t.Errorf("no line names the request and its trace:\n%s", log)
		}
	})
	t.Run("metrics page", func(t *testing.T) { checkMetricsPage(t, metrics) })
}

// payingBank connects a bank for all merchants, which covers their wallets and pays at once.
func payingBank(t *testing.T, h datadir.Home) {
	t.Helper()
	mux := http.NewServeMux()
	mux.HandleFunc("GET /balances", func(w http.ResponseWriter, _ *http.Request) {
		fmt.Fprint(w, `{"balances":[{"available":"9000.00","currency":"CNY"}]}`)
	})
	mux.HandleFunc("GET /statements/", func(w http.ResponseWriter, _ *http.Request) {
		http.Error(w, `{"code":"no_statement"}`, http.StatusNotFound)
	})
	mux.HandleFunc("POST /payments", func(w http.ResponseWriter, r *http.Request) {
		var payment map[string]any
		if err := json.NewDecoder(r.Body).Decode(&payment); err != nil {
			t.Error(err)
			return
		}
		payment["state"], payment["id"] = "paid", "B-1"
		_ = json.NewEncoder(w).Encode(payment) // the test fails if the payout is not paid
	})
	bank := httptest.NewServer(mux)
	t.Cleanup(bank.Close)
	token := filepath.Join(t.TempDir(), "token")
	check(t, os.WriteFile(token, []byte("0123456789abcdef"), 0o600))
	runInHome(t, h, problem.ExitOK, "rails", "add", "http", "--keep-top-ups", "--set", "accounts=alipay", "--set", "address="+bank.URL, "--set", "token=file:"+token)
}

// wrongCode is another code of the same length.
func wrongCode(code string) string {
	last := code[len(code)-1]
	return code[:len(code)-1] + string('0'+(last-'0'+1)%10)
}

// changePhone gives the shop's agent and its orders values that can be looked for.
func changePhone(t *testing.T, h datadir.Home) {
	t.Helper()
	m, err := node.Open(t.Context(), h, node.Options{})
	if err != nil {
		t.Fatal(err)
	}
	phone, err := m.Vault.Issue(t.Context(), vault.Phone, secretPhone)
	if err == nil {
		_, err = m.Vault.Issue(t.Context(), vault.Customer, secretCustomer)
	}
	if err == nil {
		_, err = m.Ledger.Do(t.Context(), ledger.Request{
			Merchant: demo.Shop, Key: "canary", Actor: domain.Actor{Role: domain.RoleOwner, ID: demo.Owner},
			Command: domain.ChangePhone{Account: demo.Agent, Phone: phone[0]},
		})
	}
	if err != nil {
		t.Fatal(err)
	}
	if err := m.Close(); err != nil {
		t.Fatal(err)
	}
}

// checkChain requires one trace from the requests to the rail, each span below the one
// that led to it.
func checkChain(t *testing.T, spans map[string]span, trace, payout string) {
	t.Helper()
	var paths []string
	for _, s := range spans {
		if s.SpanContext.TraceID != trace {
			continue
		}
		path := s.Name
		for up, ok := spans[s.Parent.SpanID]; ok; up, ok = spans[up.Parent.SpanID] {
			path = up.Name + " > " + path
		}
		paths = append(paths, path)
	}
	slices.Sort(paths)
	const (
		confirmed = "confirm-payout > command CompareSMS"
		atRail    = confirmed + " > rails PayoutAuthorized"
		submitted = atRail + " > command SubmitPayout"
		paid      = atRail + " > command RecordPaid"
	)
	for _, want := range []string{
		"request-payout", "request-payout > command RequestPayout", "request-payout > command RequestPayout > decide",
		"request-payout > command RequestPayout > append", "request-payout > command RequestPayout > project",
		"request-payout > command RequestPayout > sms SMSChallengeIssued > sms send",
		"request-payout > command RequestPayout > sms SMSChallengeIssued > command RecordSMSSent > append",
		"confirm-payout > command ConfirmSMS > append", confirmed + " > decide", confirmed + " > append",
		submitted + " > append", atRail + " > rail pay", paid + " > decide", paid + " > append", paid + " > project",
	} {
		if !slices.Contains(paths, want) {
			t.Errorf("the trace of payout %s has no %s", payout, want)
		}
	}
	if t.Failed() {
		t.Logf("it has\n%s", strings.Join(paths, "\n"))
	}
}

var (
	helpLine = regexp.MustCompile(`(?m)^# HELP (amends_\S+) (.*)$`)
	typeLine = regexp.MustCompile(`(?m)^# TYPE (amends_\S+) (\S+)$`)
)

// metricsOf are the names of our metrics in a scrape, each with its line of the page.
func metricsOf(scrape []byte) map[string]string {
	help, all := map[string]string{}, map[string]string{}
	for _, m := range helpLine.FindAllSubmatch(scrape, -1) {
		help[string(m[1])] = string(m[2])
	}
	for _, m := range typeLine.FindAllSubmatch(scrape, -1) {
		name := string(m[1])
		labels := map[string]bool{}
		for _, line := range regexp.MustCompile(`(?m)^`+name+`(?:_bucket|_sum|_count)?\{([^}]*)\}`).FindAllSubmatch(scrape, -1) {
			for _, l := range regexp.MustCompile(`([a-z_]+)="`).FindAllSubmatch(line[1], -1) {
				if string(l[1]) != "le" {
					labels[string(l[1])] = true
				}
			}
		}
		var names []string
		for l := range labels {
			names = append(names, "`"+l+"`")
		}
		slices.Sort(names)
		all[name] = fmt.Sprintf("| `%s` | %s | %s | %s |\n", name, m[2], strings.Join(names, " "), help[name])
	}
	return all
}

// checkMetricsPage compares the page with what the service shows.
func checkMetricsPage(t *testing.T, scrape []byte) {
	t.Helper()
	all := metricsOf(scrape)
	if len(all) < 30 {
		t.Errorf("only %d metrics", len(all))
	}
	var page bytes.Buffer
	page.WriteString("<!-- Written by AMENDS_UPDATE=1 go test ./internal/cli -run Telemetry. Change the code, not this page. -->\n\n# Metrics\n\n" +
		"`amends serve` exposes these metrics at `GET /metrics` in the Prometheus text format, along with those of the Go runtime (`go_…`) and the process\n" +
		"(`process_…`). A metric with labels appears once it has a value. [Monitoring](../operating/monitor.md) explains which to watch.\n\n" +
		"| metric | type | labels | description |\n|---|---|---|---|\n")
	var names []string
	for name := range all {
		names = append(names, name)
	}
	slices.Sort(names)
	for _, name := range names {
		page.WriteString(all[name])
	}
	if update != "" {
		if err := os.WriteFile(metricsPage, page.Bytes(), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	have, err := os.ReadFile(metricsPage)
	if err != nil {
		t.Fatal(err)
	}
	if !bytes.Equal(have, page.Bytes()) {
		t.Errorf("docs/reference/metrics.md is not what the service shows: run AMENDS_UPDATE=1 go test ./internal/cli -run Telemetry; it shows\n%s", page.String())
	}
}

// Every metric that the dashboard and the alert rules name is one that there is, and
// the page on monitoring says what to do about each alert.
func TestMonitoringFiles(t *testing.T) {
	page, err := os.ReadFile(metricsPage)
	if err != nil {
		t.Fatal(err)
	}
	kinds := map[string]string{}
	for _, m := range regexp.MustCompile("(?m)^\\| `(amends_[a-z_]+)` \\| ([a-z]+) \\|").FindAllStringSubmatch(string(page), -1) {
		kinds[m[1]] = m[2]
	}
	for _, file := range []string{"grafana-dashboard.json", "prometheus-rules.yml"} {
		text, err := os.ReadFile(filepath.Join("..", "..", "deploy", file))
		if err != nil {
			t.Fatal(err)
		}
		checkMonitoringFile(t, file, text)
		named := regexp.MustCompile(`amends_[a-z_]+`).FindAllString(string(text), -1)
		if len(named) < 10 {
			t.Errorf("%s names %d metrics", file, len(named))
		}
		for _, name := range named {
			base := name
			for _, suffix := range []string{"_bucket", "_sum", "_count"} {
				if b, ok := strings.CutSuffix(name, suffix); ok && kinds[b] == "histogram" {
					base = b
				}
			}
			if kinds[base] == "" || base == name && kinds[name] == "histogram" {
				t.Errorf("%s names %s, which docs/reference/metrics.md does not have", file, name)
			}
		}
	}
}

// checkMonitoringFile reads a file as its program would, as far as can be told here.
func checkMonitoringFile(t *testing.T, file string, text []byte) {
	t.Helper()
	if strings.HasSuffix(file, ".json") {
		var dashboard struct {
			Panels []struct {
				Title   string
				Targets []struct{ Expr string }
			}
		}
		if err := json.Unmarshal(text, &dashboard); err != nil || len(dashboard.Panels) < 10 {
			t.Errorf("%s: %d panels, %v", file, len(dashboard.Panels), err)
		}
		for _, p := range dashboard.Panels {
			for _, target := range p.Targets {
				if strings.Count(target.Expr, "(") != strings.Count(target.Expr, ")") || !strings.Contains(target.Expr, "amends_") {
					t.Errorf("%s: panel %s asks for %s", file, p.Title, target.Expr)
				}
			}
		}
		return
	}
	var rules struct {
		Groups []struct {
			Rules []struct {
				Alert, Expr, For    string
				Labels, Annotations map[string]string
			}
		}
	}
	if err := yaml.Unmarshal(text, &rules); err != nil || len(rules.Groups) != 1 {
		t.Fatalf("%s: %v", file, err)
	}
	page, err := os.ReadFile("../../docs/operating/monitor.md")
	if err != nil {
		t.Fatal(err)
	}
	for _, r := range rules.Groups[0].Rules {
		if r.Alert == "" || r.Expr == "" || r.Annotations["summary"] == "" || r.Labels["severity"] == "" || strings.Count(r.Expr, "(") != strings.Count(r.Expr, ")") {
			t.Errorf("%s: alert %+v is not whole", file, r)
		}
		if !strings.Contains(string(page), "| `"+r.Alert+"` |") {
			t.Errorf("docs/operating/monitor.md does not say what to do about %s", r.Alert)
		}
	}
}
