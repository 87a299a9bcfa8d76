// Package shop fetches orders from a merchant's shop by a signed GET: see docs/order-source.md.
package shop

import (
	"cmp"
	"context"
	"crypto/rand"
	"encoding/base64"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/url"
	"strconv"
	"strings"
	"time"

	standardwebhooks "github.com/standard-webhooks/standard-webhooks/libraries/go"

	"github.com/amends-ledger/amends/internal/network/callout"
)

const (
	// maxResponse is several times an order with every field at its longest.
	maxResponse = 64 << 10
	// minSecret is the shortest key that Standard Webhooks allows.
	minSecret = 24
)

// Error is a failed lookup. Its cause may be shown to staff: it has no address and no response body.
type Error struct {
	Cause string
	// Temporary is set if the shop is slow or absent. Otherwise somebody has to correct something.
	Temporary bool
}

func (e *Error) Error() string { return e.Cause }

// Shop is one endpoint. Its methods may be called concurrently.
type Shop struct {
	// MaxAge is how long after its fetch an order may be used while the shop is unavailable.
	MaxAge time.Duration

	address string
	key     *standardwebhooks.Webhook
	client  *http.Client
}

// Host names the shop in the log. The rest of its address may contain a secret.
func (s *Shop) Host() string {
	u, _ := url.Parse(s.address) // New has checked it
	return u.Host
}

// New checks a shop's settings, without calling it.
func New(address, secret string, client *http.Client) (*Shop, error) {
	if _, err := callout.Address(address); err != nil {
		return nil, fmt.Errorf("address: %w", err)
	}
	raw, err := base64.StdEncoding.DecodeString(strings.TrimPrefix(secret, "whsec_"))
	if err != nil || len(raw) < minSecret {
		return nil, fmt.Errorf("secret: expected whsec_ followed by at least %d random bytes in base64", minSecret)
	}
	key, err := standardwebhooks.NewWebhookRaw(raw)
	// A final slash stays: without it, many web frameworks redirect.
	return &Shop{address: strings.TrimSpace(address), key: key, client: client}, err
}

// Fetch returns the shop's response for an order, or nil if it has no such order.
func (s *Shop) Fetch(ctx context.Context, merchant, orderNo string) ([]byte, error) {
	query := queryOf(merchant, orderNo)
	response, err := s.get(ctx, query, query)
	if err != nil {
		return nil, err
	}
	defer response.Body.Close()
	switch status := response.StatusCode; status {
	case http.StatusOK:
	case http.StatusNotFound:
		return nil, nil
	default:
		return nil, statusError(status)
	}
	body, err := io.ReadAll(io.LimitReader(response.Body, maxResponse+1))
	switch {
	case err != nil:
		return nil, unreachable(err)
	case len(body) > maxResponse:
		return nil, &Error{Cause: fmt.Sprintf("the response is larger than %d KiB", maxResponse>>10)}
	case len(body) == 0:
		return nil, &Error{Cause: "the response is empty"}
	}
	return body, nil
}

// Probe asks for an invented order. A mistyped address would not find it either, so the shop must
// also reject a signature that was made for another order. For a source of all merchants, merchant is "",
// and one is invented too: no real request lacks it.
func (s *Shop) Probe(ctx context.Context, merchant string) error {
	merchant = cmp.Or(merchant, "amends-test")
	orderNo := "amends-test-" + rand.Text()
	if body, err := s.Fetch(ctx, merchant, orderNo); err != nil {
		return err
	} else if body != nil {
		return errors.New("the shop returned HTTP 200 for an order that does not exist; expected 404")
	}
	response, err := s.get(ctx, queryOf(merchant, orderNo), queryOf(merchant, "another"))
	if err != nil {
		return err
	}
	defer response.Body.Close()
	if !rejected(response.StatusCode) {
		return fmt.Errorf("the shop returned HTTP %d for a wrong signature; expected 401: check the address, and that the shop verifies signatures", response.StatusCode)
	}
	return nil
}

func queryOf(merchant, orderNo string) string {
	return url.Values{"merchant": {merchant}, "order_no": {orderNo}}.Encode()
}

// get signs a text in place of a webhook's body.
func (s *Shop) get(ctx context.Context, query, signed string) (*http.Response, error) {
	id, now := rand.Text(), time.Now()
	signature, err := s.key.Sign(id, now, []byte(signed))
	if err != nil {
		return nil, err
	}
	r, err := http.NewRequestWithContext(ctx, http.MethodGet, s.address+"?"+query, nil)
	if err != nil {
		return nil, err
	}
	r.Header.Set("Accept", "application/json")
	r.Header.Set("Cache-Control", "no-cache, no-store")
	r.Header.Set("User-Agent", "amends")
	r.Header.Set(standardwebhooks.HeaderWebhookID, id)
	r.Header.Set(standardwebhooks.HeaderWebhookTimestamp, strconv.FormatInt(now.Unix(), 10))
	r.Header.Set(standardwebhooks.HeaderWebhookSignature, signature)
	response, err := s.client.Do(r)
	if err != nil {
		return nil, unreachable(err)
	}
	return response, nil
}

func rejected(status int) bool {
	return status == http.StatusUnauthorized || status == http.StatusForbidden
}

func statusError(status int) *Error {
	e := &Error{Cause: fmt.Sprintf("the shop returned HTTP %d", status)}
	switch {
	case rejected(status):
		e.Cause += "; check the signing secret and both clocks"
	case status/100 == 3:
		e.Cause += "; redirects are not followed"
	case status/100 == 5, status == http.StatusTooManyRequests, status == http.StatusRequestTimeout:
		e.Temporary = true
	}
	return e
}

// unreachable leaves out the addresses of the operator's network.
func unreachable(err error) *Error {
	if _, ok := errors.AsType[*net.DNSError](err); ok {
		return &Error{Cause: "DNS lookup failed", Temporary: true}
	}
	if op, ok := errors.AsType[*net.OpError](err); ok {
		err = op.Err
	}
	return &Error{Cause: callout.Cause(err).Error(), Temporary: true}
}
