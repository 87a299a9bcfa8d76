//go:build long

package cli

import (
	"bytes"
	"crypto/tls"
	"fmt"
	"io"
	"net/http"
	"net/http/cookiejar"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"

	"github.com/amends-ledger/amends/internal/config/settings"
	"github.com/amends-ledger/amends/internal/demo"
	"github.com/amends-ledger/amends/internal/dev/test/idp"
	"github.com/amends-ledger/amends/internal/dev/test/selfsigned"
	"github.com/amends-ledger/amends/internal/problem"
)

// houseProvider is an OpenID Connect provider on this machine, whose people are agents of
// the demo's shop.
func houseProvider(t *testing.T) *idp.Provider {
	t.Helper()
	return idp.New(t, map[string]any{"realm": map[string]any{"roles": []string{"lunch", "pay-agent"}}, "shop": demo.Shop})
}

// Tokens of the identity provider that the settings file names count, as the roles that
// it maps; and readiness tells whether they can be checked.
func TestServeIdentityProvider(t *testing.T) {
	if testing.Short() {
		t.Skip("long: several processes")
	}
	t.Parallel()
	h, p := shopHome(t), houseProvider(t)
	config := fmt.Sprintf(`identity:
  providers:
  - name: house
    issuer: %s
    audience: amends
    role_claim: [realm, roles]
    merchant_claim: shop
    roles: {pay-agent: agent, pay-auditor: auditor}
limits:
  routes: {get-payout: 1/h burst 1}
`, p.URL)
	if err := os.WriteFile(filepath.Join(string(h), settings.NodeFile), []byte(config), 0o600); err != nil {
		t.Fatal(err)
	}
	s := serveHome(t, h)
	get := func(token, path string) (int, string) {
		t.Helper()
		status, b := s.ask("", "GET", path, "", "", "Authorization", "Bearer "+token)
		return status, string(b)
	}
	agent := p.Token(map[string]any{"sub": demo.Agent})
	for name, tt := range map[string]struct {
		token string
		path  string
		want  int
	}{
		"an agent":                {agent, shopPayouts, 200},
		"of another merchant":     {p.Token(map[string]any{"sub": demo.Agent, "shop": "m2"}), shopPayouts, 404},
		"whom the shop has not":   {p.Token(nil), shopPayouts, 403},
		"an auditor":              {p.Token(map[string]any{"realm": map[string]any{"roles": "pay-auditor"}, "shop": ""}), "/v1/merchants", 200},
		"with no role of ours":    {p.Token(map[string]any{"realm": map[string]any{"roles": "admin"}}), shopPayouts, 401},
		"for somebody else":       {p.Token(map[string]any{"aud": "other"}), shopPayouts, 401},
		"that is over":            {p.Token(map[string]any{"exp": time.Now().Add(-time.Hour).Unix()}), shopPayouts, 401},
		"of one who is not named": {houseProvider(t).Token(map[string]any{"sub": demo.Agent}), shopPayouts, 401},
		"of the built-in issuer":  {s.token("agent"), shopPayouts, 200},
	} {
		if got, body := get(tt.token, tt.path); got != tt.want {
			t.Errorf("%s: %d, want %d: %s", name, got, tt.want, body)
		}
	}
	if _, body := get("", "/readyz"); !strings.Contains(body, `{"name":"identity provider house","ok":true}`) {
		t.Errorf("readiness says %s", body)
	}
	// The limit of a route that the file sets is kept.
	get(agent, shopPayouts+"/PNONE")
	if got, _ := get(agent, shopPayouts+"/PNONE"); got != http.StatusTooManyRequests {
		t.Errorf("a second time within an hour: %d", got)
	}
}

// People log in to the web pages at the provider, with the client that the settings name; the
// file with its secret is for the service alone.
func TestServeProviderLogin(t *testing.T) {
	if testing.Short() {
		t.Skip("long: several processes")
	}
	t.Parallel()
	h, p := shopHome(t), houseProvider(t)
	p.Claims["sub"] = demo.Agent
	secret := filepath.Join(t.TempDir(), "secret")
	if err := os.WriteFile(secret, []byte(idp.ClientSecret+"\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	config := fmt.Sprintf(`identity:
  providers:
  - name: house
    issuer: %s
    audience: amends
    role_claim: [realm, roles]
    merchant_claim: shop
    roles: {pay-agent: agent}
    client_id: %s
    client_secret_file: %s
    title: Our Shop
`, p.URL, idp.ClientID, secret)
	if err := os.WriteFile(filepath.Join(string(h), settings.NodeFile), []byte(config), 0o600); err != nil {
		t.Fatal(err)
	}
	s := serveHome(t, h)
	jar, err := cookiejar.New(nil)
	if err != nil {
		t.Fatal(err)
	}
	person := &http.Client{Jar: jar}
	for path, want := range map[string]string{"/console/login": ">Our Shop<", "/console/login/house?to=/console/account": ">" + demo.Agent + "<"} {
		resp, err := person.Get(s.url + path)
		if err != nil {
			t.Fatal(err)
		}
		b, err := io.ReadAll(resp.Body)
		resp.Body.Close()
		if err != nil || resp.StatusCode != http.StatusOK || !strings.Contains(string(b), want) {
			t.Errorf("%s: %d at %s without %s: %s", path, resp.StatusCode, resp.Request.URL, want, b)
		}
	}
	if err := os.Chmod(secret, 0o644); err != nil { //nolint:gosec // to be refused
		t.Fatal(err)
	}
	if code, _, errs := amends(t, 0, "config", "check", "--home", string(h)); code != problem.ExitUsage || !bytes.Contains(errs, []byte("chmod 600")) {
		t.Errorf("a secret that others can read: %d %s", code, errs)
	}
}

// A provider that is not there makes the service not ready, and says which it is.
func TestServeProviderAway(t *testing.T) {
	if testing.Short() {
		t.Skip("long: several processes")
	}
	t.Parallel()
	h, p := shopHome(t), houseProvider(t)
	p.Close()
	config := "identity: {providers: [{name: house, issuer: '" + p.URL + "', audience: a, roles: {a: owner}}]}\n"
	if err := os.WriteFile(filepath.Join(string(h), settings.NodeFile), []byte(config), 0o600); err != nil {
		t.Fatal(err)
	}
	s := serveHome(t, h)
	if status, b := s.ask("", "GET", "/readyz", "", ""); status != 503 || !bytes.Contains(b, []byte(`"name":"identity provider house","ok":false`)) {
		t.Errorf("%d %s", status, b)
	}
	if status, _ := s.ask("", "GET", "/healthz", "", ""); status != 200 {
		t.Errorf("it lives: %d", status)
	}
}

// With a certificate it speaks TLS, 1.2 or later, and nothing else.
func TestServeTLS(t *testing.T) {
	if testing.Short() {
		t.Skip("long: several processes")
	}
	t.Parallel()
	dir := t.TempDir()
	cert, key := filepath.Join(dir, "cert.pem"), filepath.Join(dir, "key.pem")
	roots := selfsigned.Write(t, cert, key)
	s := serveHome(t, shopHome(t), "--tls-cert", cert, "--tls-key", key)
	if !strings.HasPrefix(s.url, "https://") {
		t.Fatalf("it serves %s", s.url)
	}
	client := &http.Client{Transport: &http.Transport{TLSClientConfig: &tls.Config{RootCAs: roots}}}
	resp, err := client.Get(s.url + "/healthz")
	if err != nil {
		t.Fatal(err)
	}
	b, err := io.ReadAll(resp.Body)
	resp.Body.Close()
	if err != nil || string(b) != "ok\n" {
		t.Errorf("%q, %v", b, err)
	}
	old := &tls.Config{RootCAs: roots, MinVersion: tls.VersionTLS10, MaxVersion: tls.VersionTLS11} //nolint:gosec // to be refused
	if c, err := tls.Dial("tcp", strings.TrimPrefix(s.url, "https://"), old); err == nil {
		c.Close()
		t.Error("it speaks TLS 1.1")
	}
	resp, err = http.Get("http" + strings.TrimPrefix(s.url, "https") + "/healthz")
	if err == nil {
		if resp.StatusCode == http.StatusOK {
			t.Error("it answers without TLS")
		}
		resp.Body.Close()
	}
	if code, _, errs := amends(t, 0, "serve", "--home", string(s.home), "--tls-cert", key, "--tls-key", cert); code != problem.ExitSettings || !bytes.Contains(errs, []byte("TLS certificate: ")) {
		t.Errorf("a wrong certificate: %d %s", code, errs)
	}
}

// Beside a certificate events are published, in the clear on this machine and over TLS for others.
func TestEventsBesideTLS(t *testing.T) {
	if testing.Short() {
		t.Skip("long: several processes")
	}
	t.Parallel()
	dir := t.TempDir()
	cert, key := filepath.Join(dir, "cert.pem"), filepath.Join(dir, "key.pem")
	roots := selfsigned.Write(t, cert, key)
	h := shopHome(t)
	for listen, option := range map[string]nats.Option{
		"127.0.0.1:0": nats.Name("reports"),
		":0":          nats.Secure(&tls.Config{RootCAs: roots, MinVersion: tls.VersionTLS12}),
	} {
		s := serveHome(t, h, "--tls-cert", cert, "--tls-key", key, "--nats-listen", listen)
		conn, err := nats.Connect("nats://127.0.0.1:"+s.events().Port(), option, nats.Token(s.token("platform")))
		if err != nil {
			t.Fatalf("%s: %v", listen, err)
		}
		defer conn.Close()
		if _, err := conn.TLSConnectionState(); (err == nil) != (listen == ":0") {
			t.Errorf("%s: TLS: %v", listen, err)
		}
		stream, err := jetstream.New(conn)
		if err != nil {
			t.Fatal(err)
		}
		s.until("events are published", func() bool {
			info, err := stream.Stream(t.Context(), "AMENDS_EVENTS")
			return err == nil && info.CachedInfo().State.Msgs > 0
		})
		s.stop(syscall.SIGTERM)
	}
}
