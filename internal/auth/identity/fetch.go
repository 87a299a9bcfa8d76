package identity

import (
	"context"
	"crypto/tls"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"strings"
	"time"
)

const (
	// FetchTimeout bounds one attempt to get a provider's keys, discovery and all.
	// Requests wait for it, so it is what a person waits at most.
	FetchTimeout = 5 * time.Second
	// maxDocument bounds a discovery document or a key set. With 64 keys of 4096
	// bits and their certificates a set comes to 200 KB.
	maxDocument = 512 << 10

	wellKnown = "/.well-known/openid-configuration" // OpenID Connect Discovery 1.0, 4
)

// careful is a client that asks nobody but whom the configuration names: it follows
// no redirects.
func careful(c *http.Client) *http.Client {
	if c == nil {
		c = &http.Client{Transport: &http.Transport{
			Proxy: http.ProxyFromEnvironment, TLSClientConfig: &tls.Config{MinVersion: tls.VersionTLS12},
			TLSHandshakeTimeout: FetchTimeout, ResponseHeaderTimeout: FetchTimeout, MaxIdleConns: 2, IdleConnTimeout: time.Minute,
		}}
	}
	own := *c
	own.CheckRedirect = func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse }
	return &own
}

// fetcher gets a provider's keys.
type fetcher struct {
	client          *http.Client
	issuer, keysURL string
	allowed         []string
}

// keys asks where the keys are, if that is not configured, and gets them. It asks
// each time: where they are may change as they do, and twice an hour is not often.
func (f fetcher) keys(ctx context.Context) (map[string]*publicKey, error) {
	address := f.keysURL
	if address == "" {
		var err error
		if address, err = f.discover(ctx); err != nil {
			return nil, err
		}
	}
	b, err := f.get(ctx, address)
	if err != nil {
		return nil, err
	}
	return parseKeys(b, f.allowed)
}

// discover reads jwks_uri. The document must be the issuer's own (Discovery, 4.3):
// one for another issuer would lend it that one's keys.
func (f fetcher) discover(ctx context.Context) (string, error) {
	b, err := f.get(ctx, strings.TrimSuffix(f.issuer, "/")+wellKnown)
	if err != nil {
		return "", err
	}
	var document struct {
		Issuer string `json:"issuer"`
		Keys   string `json:"jwks_uri"`
	}
	if err := json.Unmarshal(b, &document); err != nil {
		return "", errors.New("discovery document: not JSON")
	}
	if document.Issuer != f.issuer {
		return "", fmt.Errorf("discovery document: unexpected issuer %s", shown(document.Issuer))
	}
	if err := checkAddress(document.Keys); err != nil {
		return "", fmt.Errorf("discovery document: jwks_uri: %w", err)
	}
	return document.Keys, nil
}

func (f fetcher) get(ctx context.Context, address string) ([]byte, error) {
	req, err := http.NewRequestWithContext(ctx, http.MethodGet, address, nil)
	if err != nil {
		return nil, err
	}
	req.Header.Set("Accept", "application/json")
	resp, err := f.client.Do(req)
	if err != nil {
		return nil, err
	}
	defer resp.Body.Close()
	if resp.StatusCode != http.StatusOK {
		return nil, fmt.Errorf("get %s: status %d", address, resp.StatusCode)
	}
	b, err := io.ReadAll(io.LimitReader(resp.Body, maxDocument+1))
	switch {
	case err != nil:
		return nil, fmt.Errorf("get %s: %w", address, err)
	case len(b) > maxDocument:
		return nil, fmt.Errorf("get %s: response exceeds %d bytes", address, maxDocument)
	}
	return b, nil
}
