package server

import (
	"bytes"
	"context"
	"crypto/tls"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net/http"
	"slices"
	"sync"
	"time"

	"golang.org/x/crypto/acme"
	"golang.org/x/crypto/acme/autocert"
)

const (
	// An attempt can fail two validations, and Let's Encrypt allows five failures an hour for a name.
	firstIssueRetry, lastIssueRetry = 2 * time.Minute, 30 * time.Minute
	// maxACMEResponse is ample for a certificate chain.
	maxACMEResponse = 1 << 20
)

// issuedCert is the certificate of serve.domain. autocert obtains and renews it.
type issuedCert struct {
	name    string
	manager *autocert.Manager
	cache   *certCache

	mu      sync.Mutex
	issued  bool
	refusal error // the last failure at the authority since it delivered a certificate
}

func newIssuedCert(name, directory string) *issuedCert {
	c := &issuedCert{name: name, cache: &certCache{}}
	c.manager = &autocert.Manager{
		Prompt: autocert.AcceptTOS, Cache: c.cache,
		Client: &acme.Client{DirectoryURL: directory, HTTPClient: &http.Client{Transport: c}},
	}
	return c
}

// current returns the one certificate that is kept, whatever a client asked for. It orders one if
// there is none.
func (c *issuedCert) current() (*tls.Certificate, error) {
	return c.manager.GetCertificate(&tls.ClientHelloInfo{ServerName: c.name, CipherSuites: []uint16{tls.TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256}})
}

func (c *issuedCert) state() (issued bool, refusal error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.issued, c.refusal
}

// get is a GetCertificate of a tls.Config. A visitor never causes an order, or strangers could use
// up the authority's allowance.
func (c *issuedCert) get(hello *tls.ClientHelloInfo) (*tls.Certificate, error) {
	if slices.Equal(hello.SupportedProtos, []string{acme.ALPNProto}) {
		return c.manager.GetCertificate(hello)
	}
	if issued, _ := c.state(); !issued {
		return nil, fmt.Errorf("the certificate for %s has not been issued yet", c.name)
	}
	return c.current()
}

// challenges answers the authority over HTTP, and everybody else by next.
func (c *issuedCert) challenges(next http.Handler) http.Handler { return c.manager.HTTPHandler(next) }

// obtain loads or orders the first certificate.
func (c *issuedCert) obtain(ctx context.Context) {
	for delay := firstIssueRetry; ; delay = min(2*delay, lastIssueRetry) {
		cert, err := c.current()
		c.mu.Lock()
		if c.issued = err == nil; !c.issued && c.refusal == nil {
			c.refusal = err
		}
		cause := c.refusal
		c.mu.Unlock()
		if err == nil {
			slog.Info("tls: certificate ready", "domain", c.name, "expires", cert.Leaf.NotAfter)
			return
		}
		slog.Error("tls: no certificate; check that the domain resolves to this machine, that ports 80 and 443 are open and, in mainland China, that it has an ICP filing",
			"domain", c.name, "error", cause, "retry_in", delay)
		select {
		case <-time.After(delay):
		case <-ctx.Done():
			return
		}
	}
}

// RoundTrip notes why the authority refuses. autocert drops the reason of a failed validation, and
// every error of a renewal.
func (c *issuedCert) RoundTrip(r *http.Request) (*http.Response, error) {
	response, err := http.DefaultTransport.RoundTrip(r)
	if err != nil {
		c.note(err)
		return nil, err
	}
	defer response.Body.Close()
	body, err := io.ReadAll(io.LimitReader(response.Body, maxACMEResponse))
	if err != nil {
		return nil, err
	}
	response.Body = io.NopCloser(bytes.NewReader(body))
	var document struct { // a problem or an authorization: RFC 8555, sections 6.7 and 7.1.4
		Type, Detail string
		Challenges   []struct{ Error struct{ Detail string } }
	}
	_ = json.Unmarshal(body, &document) // other responses hold no refusal
	for _, challenge := range document.Challenges {
		if challenge.Error.Detail != "" {
			document.Detail = challenge.Error.Detail
		}
	}
	switch {
	case bytes.HasPrefix(body, []byte("-----BEGIN CERTIFICATE")):
		c.note(nil)
	case document.Detail != "" && document.Type != "urn:ietf:params:acme:error:badNonce": // routine, and retried
		c.note(errors.New(document.Detail))
	}
	return response, nil
}

func (c *issuedCert) note(refusal error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if refusal != nil && (c.refusal == nil || c.refusal.Error() != refusal.Error()) {
		slog.Warn("tls: a request to the certificate authority failed", "domain", c.name, "error", refusal)
	}
	c.refusal = refusal
}
