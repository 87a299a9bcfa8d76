// Package pebble runs Let's Encrypt's test certificate authority on loopback, for tests of
// amends serve --domain.
package pebble

import (
	"context"
	"crypto/sha256"
	"crypto/tls"
	"crypto/x509"
	"encoding/base64"
	"encoding/json"
	"encoding/pem"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"testing"

	"golang.org/x/net/dns/dnsmessage"

	"github.com/amends-ledger/amends/internal/dev/test/poll"
	"github.com/amends-ledger/amends/internal/network/port"
)

// Domain is the name to serve. The authority's resolver gives 127.0.0.1 for it.
const Domain = "ledger.shop.test"

// CA is a running authority.
type CA struct {
	Env         []string          // for amends serve: the authority, and the ports at which it validates
	URL, Plain  string            // the service's addresses with HTTPS and HTTP
	Client      *http.Client      // resolves Domain and trusts the authority
	ChromeFlags map[string]string // do the same for Chromium
}

// Start starts Pebble until the test ends, or skips the test if it is not installed.
func Start(t testing.TB) *CA {
	t.Helper()
	program, err := exec.LookPath("pebble")
	if err != nil {
		t.Skip("pebble is not installed")
	}
	dir := t.TempDir()
	write := func(name string, data []byte) string {
		check(t, os.WriteFile(filepath.Join(dir, name), data, 0o600))
		return filepath.Join(dir, name)
	}
	local := httptest.NewTLSServer(nil) // for its certificate of 127.0.0.1, and a client that trusts it
	local.Close()
	key, err := x509.MarshalPKCS8PrivateKey(local.TLS.Certificates[0].PrivateKey)
	check(t, err)
	cert := write("cert.pem", pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: local.Certificate().Raw}))
	ports := FreePorts(t, 4)
	at := func(i int) string { return "127.0.0.1:" + strconv.Itoa(ports[i]) }
	settings, err := json.Marshal(map[string]any{"pebble": map[string]any{
		"listenAddress": at(0), "managementListenAddress": at(1), "tlsPort": ports[2], "httpPort": ports[3],
		"certificate": cert, "privateKey": write("key.pem", pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: key})),
	}})
	check(t, err)
	cmd := exec.Command(program, "-config", write("pebble.json", settings), "-dnsserver", resolver(t))
	cmd.Env = []string{"PEBBLE_VA_NOSLEEP=1", "PEBBLE_WFE_NONCEREJECT=0"}
	check(t, cmd.Start())
	t.Cleanup(func() { _ = cmd.Process.Kill(); _ = cmd.Wait() })

	fetch := func(address string) (body []byte) {
		poll.For(t, func() error {
			r, err := local.Client().Get(address)
			if err == nil {
				defer r.Body.Close()
				body, err = io.ReadAll(r.Body)
			}
			return err
		})
		return body
	}
	fetch("https://" + at(0) + "/dir")
	roots := x509.NewCertPool()
	roots.AppendCertsFromPEM(fetch("https://" + at(1) + "/roots/0"))
	block, _ := pem.Decode(fetch("https://" + at(1) + "/intermediates/0"))
	issuer, err := x509.ParseCertificate(block.Bytes)
	check(t, err)
	pin := sha256.Sum256(issuer.RawSubjectPublicKeyInfo)
	transport := &http.Transport{
		TLSClientConfig: &tls.Config{RootCAs: roots},
		DialContext: func(ctx context.Context, network, address string) (net.Conn, error) {
			_, port, _ := net.SplitHostPort(address)
			return new(net.Dialer).DialContext(ctx, network, "127.0.0.1:"+port)
		},
	}
	t.Cleanup(transport.CloseIdleConnections)
	return &CA{
		Env: []string{
			"AMENDS_SERVE_ACME_URL=https://" + at(0) + "/dir", "SSL_CERT_FILE=" + cert,
			"AMENDS_SERVE_HTTPS_LISTEN=" + at(2), "AMENDS_SERVE_HTTP_LISTEN=" + at(3),
		},
		URL: "https://" + Domain + ":" + strconv.Itoa(ports[2]), Plain: "http://" + Domain + ":" + strconv.Itoa(ports[3]),
		Client: &http.Client{Transport: transport},
		ChromeFlags: map[string]string{
			"host-resolver-rules":                 "MAP " + Domain + " 127.0.0.1",
			"ignore-certificate-errors-spki-list": base64.StdEncoding.EncodeToString(pin[:]),
		},
	}
}

// FreePorts holds loopback ports until the test ends, for programs that cannot choose their own.
func FreePorts(t testing.TB, n int) (ports []int) {
	for range n {
		ports = append(ports, port.Of(t).Port)
	}
	return ports
}

// resolver starts a DNS server that knows Domain alone, and returns its address.
func resolver(t testing.TB) string {
	conn, err := net.ListenPacket("udp", "127.0.0.1:0")
	check(t, err)
	t.Cleanup(func() { conn.Close() })
	go func() {
		for packet := make([]byte, 1500); ; {
			n, from, err := conn.ReadFrom(packet)
			if err != nil {
				return
			}
			var m dnsmessage.Message
			if m.Unpack(packet[:n]) != nil || len(m.Questions) != 1 {
				continue
			}
			m.Response, m.Authoritative, m.Additionals = true, true, nil
			if q := m.Questions[0]; q.Type == dnsmessage.TypeA && q.Name.String() == Domain+"." {
				m.Answers = []dnsmessage.Resource{{
					Header: dnsmessage.ResourceHeader{Name: q.Name, Class: q.Class}, Body: &dnsmessage.AResource{A: [4]byte{127, 0, 0, 1}},
				}}
			}
			if answer, err := m.Pack(); err == nil {
				_, _ = conn.WriteTo(answer, from) // the client asks again
			}
		}
	}()
	return conn.LocalAddr().String()
}

func check(t testing.TB, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
