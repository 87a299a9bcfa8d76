//go:build long

package acceptance

import (
	"crypto/tls"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/cookiejar"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"syscall"
	"testing"

	"github.com/amends-ledger/amends/internal/dev/test/pebble"
	"github.com/amends-ledger/amends/internal/dev/test/poll"
	"github.com/amends-ledger/amends/internal/dev/test/selfsigned"
)

// hosting is a directory in which a test runs amends and the programs around it.
type hosting struct {
	*testing.T
	dir string
}

func newHosting(t *testing.T) hosting {
	if testing.Short() {
		t.Skip("long: real servers")
	}
	t.Parallel()
	return hosting{t, t.TempDir()}
}

func (h hosting) check(err error) {
	h.Helper()
	if err != nil {
		h.Fatal(err)
	}
}

func (h hosting) command(env []string, program string, args ...string) *exec.Cmd {
	cmd := exec.Command(program, args...)
	cmd.Env = append([]string{asProgram + "=1", "HOME=" + h.dir, "AMENDS_HOME=" + h.dir + "/ledger", "AMENDS_NATS=off", "AMENDS_LANG=en"}, env...)
	return cmd
}

// start runs a server until stop is called or the test ends. await waits for a match in its output.
func (h hosting) start(env []string, program string, args ...string) (await func(pattern string) string, stop func()) {
	log, err := os.CreateTemp(h.dir, "log")
	h.check(err)
	cmd := h.command(env, program, args...)
	cmd.Stdout, cmd.Stderr = log, log
	h.check(cmd.Start())
	stop = func() { _ = cmd.Process.Signal(syscall.SIGTERM); _ = cmd.Wait(); log.Close() }
	h.Cleanup(stop)
	return func(pattern string) (found string) {
		h.Helper()
		poll.For(h, func() error {
			text, _ := os.ReadFile(log.Name())
			if found = string(regexp.MustCompile(pattern).Find(text)); found == "" {
				return fmt.Errorf("no %s in:\n%s", pattern, text)
			}
			return nil
		})
		return found
	}, stop
}

// send makes a request, with a form if there is one, and expects a status.
func (h hosting) send(c *http.Client, want int, address string, form url.Values, header ...string) *http.Response {
	h.Helper()
	r, err := http.NewRequest(http.MethodGet, address, strings.NewReader(form.Encode()))
	h.check(err)
	if form != nil {
		r.Method = http.MethodPost
		r.Header.Set("Content-Type", "application/x-www-form-urlencoded")
	}
	for pair := range slices.Chunk(header, 2) {
		r.Header.Set(pair[0], pair[1])
	}
	response, err := c.Do(r)
	h.check(err)
	defer response.Body.Close()
	if body, _ := io.ReadAll(response.Body); response.StatusCode != want {
		h.Fatalf("%s: status %d, want %d: %.300s", address, response.StatusCode, want, body)
	}
	return response
}

// setUp opens the printed link as a browser without Sec-Fetch-Site does, and checks what is public.
func (h hosting) setUp(c *http.Client, origin string, await func(string) string) {
	link, err := url.Parse(await(regexp.QuoteMeta(origin) + `/console/join\S+`))
	h.check(err)
	c.Jar, _ = cookiejar.New(nil)
	form := link.Query()
	form.Set("name", "anna")
	form.Set("password", "correct horse battery")
	h.send(c, http.StatusForbidden, link.String(), form, "Origin", "https://other.example")
	page := h.send(c, http.StatusOK, link.String(), form, "Origin", origin).Request
	if strings.Contains(page.URL.Path, "login") || strings.Contains(page.URL.Path, "join") {
		h.Fatalf("the set-up ended at %s", page.URL.Path)
	}
	var cookies []*http.Cookie
	for ; page.Response != nil; page = page.Response.Request {
		cookies = append(cookies, page.Response.Cookies()...)
	}
	if !slices.ContainsFunc(cookies, func(k *http.Cookie) bool { return k.Name == "amends_token-"+link.Port() && k.Secure }) {
		h.Error("want a Secure cookie that names the port, so that another ledger on the host does not replace it")
	}
	h.send(c, http.StatusNotFound, origin+"/metrics", nil)
	invitation, err := h.command(nil, os.Args[0], "user", "invite", "auditor", "a1").Output()
	if err != nil || !strings.HasPrefix(string(invitation), origin+"/console/") {
		h.Errorf("invitation %s, %v", invitation, err)
	}
}

func TestServeDomain(t *testing.T) {
	h, ca := newHosting(t), pebble.Start(t)
	private := fmt.Sprint("127.0.0.1:", pebble.FreePorts(t, 1)[0])
	serve := func(domain string) (func(string) string, func()) {
		return h.start(ca.Env, os.Args[0], "serve", "--domain", domain, "--listen", private)
	}
	serial := func() string {
		return h.send(ca.Client, http.StatusOK, ca.URL+"/healthz", nil).TLS.PeerCertificates[0].SerialNumber.String()
	}
	await, stop := serve(pebble.Domain)
	await("certificate ready")
	h.setUp(ca.Client, ca.URL, await)
	h.send(ca.Client, http.StatusOK, "http://"+private+"/metrics", nil)
	if to := h.send(ca.Client, http.StatusOK, ca.Plain+"/healthz?a=b", nil).Request.URL.String(); to != ca.URL+"/healthz?a=b" {
		t.Errorf("HTTP leads to %s", to)
	}
	h.send(ca.Client, http.StatusBadRequest, ca.Plain+"/v1/caller", nil, "Authorization", "Bearer x")
	first := serial()
	stop()

	await, stop = serve(pebble.Domain)
	if await("certificate ready"); serial() != first {
		t.Error("a restart ordered another certificate")
	}
	stop()

	await, _ = serve("unknown.shop.test")
	await(`tls: no certificate.*error=.*(resolve|lookup)`)
}

func TestSampleProxies(t *testing.T) {
	for program, sample := range map[string]string{"nginx": "nginx.conf", "caddy": "Caddyfile"} {
		t.Run(program, func(t *testing.T) {
			h, ports := newHosting(t), pebble.FreePorts(t, 3)
			if _, err := exec.LookPath(program); err != nil {
				t.Skip(program + " is not installed")
			}
			at := func(i int) string { return fmt.Sprint("127.0.0.1:", ports[i]) }
			origin, cert, key := "https://"+at(0), h.dir+"/fullchain.pem", h.dir+"/privkey.pem"
			roots := selfsigned.Write(t, cert, key)
			text, err := os.ReadFile("../../../../deploy/" + sample)
			h.check(err)
			settings := strings.NewReplacer(
				"127.0.0.1:8787", at(1), "listen 443", "listen "+at(0), "listen 80", "listen "+at(2), "/etc/amends/tls", h.dir,
				"ledger.shop.example {", fmt.Sprintf("https://:%d {\nbind 127.0.0.1\ntls %s %s", ports[0], cert, key),
			).Replace(string(text))
			file := filepath.Join(h.dir, sample)
			args := []string{"run", "--adapter", "caddyfile", "--config", file}
			if program == "nginx" {
				var temporary string
				for _, kind := range []string{"client_body", "proxy", "fastcgi", "uwsgi", "scgi"} {
					temporary += kind + "_temp_path " + h.dir + "/" + kind + ";\n"
				}
				settings = "daemon off; master_process off; pid " + h.dir + "/pid; events {}\nhttp {\n" + temporary + settings + "}"
				args = []string{"-e", "stderr", "-c", file}
			} else { // it must not call a certificate authority
				settings = "{\nadmin off\nauto_https off\n}\n" + settings
			}
			h.check(os.WriteFile(file, []byte(settings), 0o600))
			h.start(nil, program, args...)
			env := []string{"AMENDS_SERVE_URL=" + origin, "AMENDS_SERVE_TRUSTED_PROXIES=127.0.0.1"}
			await, _ := h.start(env, os.Args[0], "serve", "--listen", at(1))
			poll.For(t, func() error {
				conn, err := net.Dial("tcp", at(0))
				if err == nil {
					conn.Close()
				}
				return err
			})
			c := &http.Client{Transport: &http.Transport{TLSClientConfig: &tls.Config{RootCAs: roots}}}
			defer c.CloseIdleConnections()
			h.setUp(c, origin, await)
			h.send(c, http.StatusMisdirectedRequest, origin+"/console", nil, "X-Forwarded-Prefix", "/amends")
			h.send(c, http.StatusUnauthorized, "http://"+at(1)+"/v1/caller", nil, "Authorization", "Bearer x", "X-Forwarded-For", "192.0.2.1, 203.0.113.7")
			await(`authentication failed.*address=203.0.113.7`)
			if out, err := h.command([]string{"AMENDS_SERVE_URL=" + origin + "/amends"}, os.Args[0], "config", "check").CombinedOutput(); err == nil || !strings.Contains(string(out), "path") {
				t.Errorf("a sub-path: %s, %v", out, err)
			}
		})
	}
}
