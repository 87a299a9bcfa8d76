package cli

import (
	"bytes"
	"encoding/json"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/amends-ledger/amends/internal/config/settings"
	"github.com/amends-ledger/amends/internal/network/limit"
	"github.com/amends-ledger/amends/internal/problem"
)

// configured runs a verb with a settings file and a bare surrounding.
func configured(t *testing.T, file, content string, env []string, args ...string) (code int, out, errs string) {
	t.Helper()
	dir := t.TempDir()
	name := filepath.Join(dir, file)
	if err := os.MkdirAll(filepath.Dir(name), 0o700); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(name, []byte(content), 0o600); err != nil {
		t.Fatal(err)
	}
	cmd := exec.CommandContext(t.Context(), "amends", args...)
	cmd.Dir = dir
	cmd.Env = append([]string{"PATH=" + os.Getenv("PATH"), "HOME=" + dir}, env...)
	var o, e bytes.Buffer
	cmd.Stdout, cmd.Stderr = &o, &e
	_ = cmd.Run() // the exit code tells
	return cmd.ProcessState.ExitCode(), o.String(), e.String()
}

// Of flag, surroundings, file and default the first that says something counts, and
// config show tells which that is.
func TestSettingsLayers(t *testing.T) {
	if testing.Short() {
		t.Skip("long: several processes")
	}
	t.Parallel()
	const file = `lang: zh-Hant
serve:
  listen: 127.0.0.1:1
  request_timeout: 7s
log: {level: debug, format: json}
limits:
  routes: {confirm-payout: 1/m}
`
	env := []string{"AMENDS_CONFIG=my.yaml", "AMENDS_LOG_LEVEL=warn", "AMENDS_SERVE_LISTEN=127.0.0.1:2", "AMENDS_HOME=h"}
	code, out, errs := configured(t, "my.yaml", file, env, "config", "show", "--source", "-o", "json", "--lang", "zh-Hans")
	if code != problem.ExitOK {
		t.Fatalf("it exits with %d: %s", code, errs)
	}
	var all []struct{ Name, Value, Source string }
	if err := json.Unmarshal([]byte(out), &all); err != nil {
		t.Fatal(err)
	}
	for _, want := range [][3]string{
		{"config", "my.yaml", "AMENDS_CONFIG"},
		{"home", "h", "AMENDS_HOME"},
		{"lang", "zh-Hans", "flag"},
		{"serve.listen", "127.0.0.1:2", "AMENDS_SERVE_LISTEN"},
		{"serve.request_timeout", "7s", "my.yaml:4"},
		{"log.level", "warn", "AMENDS_LOG_LEVEL"},
		{"log.format", "json", "my.yaml:5"},
		{"log.format", "json", "my.yaml:5"},
		{"trace.exporter", "none", "default"},
		{"limits.routes.confirm-payout", "1/m burst 1", "my.yaml"},
		{"limits.person", "20/s burst 100", "default"},
	} {
		i := slices.IndexFunc(all, func(s struct{ Name, Value, Source string }) bool { return s.Name == want[0] })
		if i < 0 || all[i].Value != want[1] || all[i].Source != want[2] {
			t.Errorf("%v: %+v", want, all[max(i, 0)])
		}
	}
	// The file of the ledger's own folder needs no name.
	code, out, errs = configured(t, "h/amends.yaml", file, []string{"AMENDS_HOME=h"}, "config", "show", "--source", "-o", "csv")
	if code != problem.ExitOK || !strings.Contains(out, "serve.listen,127.0.0.1:1,h/amends.yaml:3") {
		t.Errorf("%d %s%s", code, out, errs)
	}
	// One that says nothing is none.
	code, out, errs = configured(t, "h/amends.yaml", "# lang: fr\n\n  # nothing\n", []string{"AMENDS_HOME=h"}, "config", "check")
	if code != problem.ExitOK || !strings.Contains(out, "has 0 settings") {
		t.Errorf("%d %s%s", code, out, errs)
	}
	// One elsewhere may say where the ledger is.
	code, out, errs = configured(t, "etc/a.yaml", "home: /srv/ledger\n", nil, "config", "show", "--source", "-o", "csv", "--config", "etc/a.yaml")
	if code != problem.ExitOK || !strings.Contains(out, "home,/srv/ledger,etc/a.yaml:1") {
		t.Errorf("%d %s%s", code, out, errs)
	}
}

// Every mistake is told with its place, and nothing is started.
func TestSettingsMistakes(t *testing.T) {
	if testing.Short() {
		t.Skip("long: exhaustive")
	}
	t.Parallel()
	for content, want := range map[string]string{ // … stands for any wording
		"serve:\n  listn: x\n":                      `a.yaml:2:3: unknown key "listn" in serve; … listen, `,
		"lisen: x\n":                                `a.yaml:1:1: unknown key "lisen"`,
		"serve:\n  listen: 80\n":                    `a.yaml:2:11: serve.listen: …"80"…HOST:PORT`,
		"serve:\n  request_timeout: 30\n":           `a.yaml:2:20: serve.request_timeout: …"30"`,
		"serve:\n  request_timeout: 1ms\n":          `a.yaml:2:20: serve.request_timeout: 1ms … 1s`,
		"gate: {in_flight: -1}\n":                   `a.yaml:1:19: gate.in_flight: "-1" … 1 to`,
		"limits:\n  person: 20 per second\n":        `a.yaml:2:11: limits.person: …"20 per second"`,
		"limits:\n  routes: {pay: 1/s}\n":           `a.yaml:2:12: unknown key "pay" in limits.routes`,
		"limits:\n  routes: {confirm-payout: x}\n":  `a.yaml:2:28: limits.routes.confirm-payout: …"x"`,
		"log: {level: loud}\n":                      `a.yaml:1:14: log.level: …"loud"… debug, info, warn, error`,
		"trace: {sample: 2}\n":                      `a.yaml:1:17: trace.sample: "2" … 0 to 1`,
		"trace: {endpoint: 'http://u:p@h'}\n":       `a.yaml:1:19: trace.endpoint: …OTEL_EXPORTER_OTLP_HEADERS`,
		"lang: fr\n":                                `a.yaml:1:7: lang: …fr…zh-Hans`,
		"lang: en\nlang: en\n":                      `a.yaml:2:1: …"lang"…line 1`,
		"config: b.yaml\n":                          `a.yaml:1:1: unknown key "config"`,
		"serve: [a]\n":                              `a.yaml:1:8: serve: …a list`,
		"a: b: c\n":                                 `a.yaml:1:5: …YAML`,
		"identity: {providers: [{name: x}]}\n":      `a.yaml:1:24: …"issuer"…identity.providers[0]`,
		"identity: {providers: {}}\n":               `a.yaml:1:23: identity.providers: …list`,
		provider("", "http://login.example.com"):    `a.yaml:3:5: identity.providers[0]: issuer: …"http://login.example.com"…https://`,
		provider("    title: Shop\n", ""):           `a.yaml:7:12: identity.providers[0].title: …identity.providers[0].client_id`,
		provider("    rols: {a: owner}\n", ""):      `a.yaml:7:5: unknown key "rols" in identity.providers[0]`,
		provider("    longest_token: 1000h0\n", ""): `a.yaml:7:20: identity.providers[0].longest_token: …"1000h0"`,
		provider("    longest_token: 10000h\n", ""): `identity.providers[0]: …lifetime`,
		provider("    algorithms: [none]\n", ""):    `algorithm none…RS256`,
	} {
		code, out, errs := configured(t, "a.yaml", content, nil, "serve", "--config", "a.yaml", "--home", "h")
		pattern := regexp.MustCompile(strings.ReplaceAll(regexp.QuoteMeta(want), "…", ".*"))
		if code != problem.ExitSettings || !pattern.MatchString(errs) || !strings.Contains(errs, "✗ BAD_SETTINGS") {
			t.Errorf("%q exits with %d and does not say %s:\n%s%s", content, code, want, out, errs)
		}
	}
	for _, args := range [][]string{
		{"serve", "--config", "none.yaml"},
		{"serve", "--log-level", "loud"},
		{"serve", "--tls-cert", "x"},
		{"serve", "--listen", "0.0.0.0:1"},
		{"serve", "--listen", "nonsense"},
		{"serve", "--trace-sample", "lots"},
	} {
		if code, out, errs := configured(t, "x", "", nil, append(args, "--home", "h")...); code != problem.ExitSettings {
			t.Errorf("%v exits with %d: %s%s", args, code, out, errs)
		}
	}
	for _, env := range []string{"AMENDS_TIMEOUT=soon", "AMENDS_LIMITS_PERSON=x", "AMENDS_COLOR=blue"} {
		if code, out, errs := configured(t, "x", "", []string{env}, "config", "check"); code != problem.ExitUsage || !strings.Contains(errs, strings.Split(env, "=")[0]) {
			t.Errorf("%s exits with %d: %s%s", env, code, out, errs)
		}
	}
}

// provider is a settings file with one provider, and lines added to it.
func provider(more, issuer string) string {
	if issuer == "" {
		issuer = "https://login.example.com"
	}
	return "identity:\n  providers:\n  - name: p\n    issuer: " + issuer + "\n    audience: amends\n    roles: {a: owner}\n" + more
}

// Passwords are not shown, and not kept where others read.
func TestSettingsSecrets(t *testing.T) {
	if testing.Short() {
		t.Skip("long: several processes")
	}
	t.Parallel()
	const content = "views: postgres://u:SECRET@127.0.0.1/x?sslpassword=SECRET\n"
	code, out, errs := configured(t, "a.yaml", content, nil, "config", "show", "--source", "-o", "json", "--config", "a.yaml")
	if code != problem.ExitOK || !strings.Contains(out, "xxxxx") || strings.Contains(out+errs, "SECRET") {
		t.Errorf("%d %s%s", code, out, errs)
	}
	dir := t.TempDir()
	name := filepath.Join(dir, "open.yaml")
	if err := os.WriteFile(name, []byte(content), 0o644); err != nil {
		t.Fatal(err)
	}
	requireMistake := func(want string) {
		t.Helper()
		code, out, errs := amends(t, 0, "config", "check", "--config", name)
		if code != problem.ExitUsage || !strings.Contains(string(errs), want) || strings.Contains(string(out)+string(errs), "SECRET") {
			t.Errorf("it exits with %d: %s%s", code, out, errs)
		}
	}
	requireMistake("chmod 600 " + name)
	if err := os.Chmod(name, 0o640); err != nil {
		t.Fatal(err)
	}
	if os.Geteuid() != 0 {
		requireMistake("chmod 600 " + name)
	} else if code, _, errs := amends(t, 0, "config", "check", "--config", name); code != problem.ExitOK { // root gives settings to a service's group
		t.Errorf("it exits with %d: %s", code, errs)
	}
}

// The example has the default where it shows one, and is right.
func TestExampleSettings(t *testing.T) {
	if testing.Short() {
		t.Skip("long: several processes")
	}
	t.Parallel()
	text, err := os.ReadFile("../../deploy/amends.yaml")
	if err != nil {
		t.Fatal(err)
	}
	for _, content := range []string{string(text), uncommented(string(text))} {
		code, out, errs := configured(t, "a.yaml", content, nil, "config", "check", "--config", "a.yaml")
		if code != problem.ExitOK && !strings.Contains(errs, "certificate: open ") { // which nobody has here
			t.Errorf("it exits with %d: %s%s\n%s", code, out, errs, content)
		}
	}
	// The keys of a unit's and a container's surroundings exist.
	for _, file := range []string{"Dockerfile", "amends.service"} {
		text, err := os.ReadFile("../../deploy/" + file)
		if err != nil {
			t.Fatal(err)
		}
		for _, word := range strings.FieldsFunc(string(text), func(r rune) bool { return r != '_' && (r < 'A' || r > 'Z') }) {
			if strings.HasPrefix(word, settings.EnvPrefix) && len(settings.Unknown([]string{word + "=x"})) > 0 {
				t.Errorf("%s names %s, which is no setting", file, word)
			}
		}
	}
}

// uncommented is the example with everything that is commented out, but for the second
// of two values of one key.
func uncommented(text string) string {
	var out []string
	for line := range strings.Lines(text) {
		trimmed := strings.TrimLeft(line, " ")
		code, commented := strings.CutPrefix(trimmed, "# ")
		isKey := strings.Contains(code, ":") && (code[0] >= 'a' && code[0] <= 'z' || strings.HasPrefix(strings.TrimLeft(code, " "), "- ") || strings.HasPrefix(code, "  "))
		if commented && isKey && !strings.HasPrefix(code, "exporter") {
			line = strings.Repeat(" ", len(line)-len(trimmed)) + code
		}
		out = append(out, line)
	}
	return strings.Join(out, "")
}

func TestRates(t *testing.T) {
	for text, want := range map[string]limit.Rate{
		"none":           {},
		"20/s":           {Count: 20, Per: time.Second, Burst: 20},
		"20/s burst 100": {Count: 20, Per: time.Second, Burst: 100},
		"30/m burst 10":  {Count: 30, Per: time.Minute, Burst: 10},
		"5/15m burst 1":  {Count: 5, Per: 15 * time.Minute, Burst: 1},
		"1/h":            {Count: 1, Per: time.Hour, Burst: 1},
	} {
		got, err := settings.ParseRate(text)
		if err != nil || got != want {
			t.Errorf("%s: %+v, %v", text, got, err)
		}
		if again, err := settings.ParseRate(settings.RateText(got)); err != nil || again != want {
			t.Errorf("%s is written as %s: %+v, %v", text, settings.RateText(got), again, err)
		}
	}
	for _, text := range []string{"", "20", "20/", "/s", "20/s burst", "20/s burst 0", "0/s", "-1/s", "20/s 100", "20/fortnight", "20/1us", "20/100h", "9999999/s", "20/s burst 1 2"} {
		if got, err := settings.ParseRate(text); err == nil {
			t.Errorf("%q is %+v", text, got)
		}
	}
}
