package webhooks

import (
	"bytes"
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"strconv"
	"time"

	standardwebhooks "github.com/standard-webhooks/standard-webhooks/libraries/go"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/feed/bus"
	"github.com/amends-ledger/amends/internal/network/callout"
)

// maxAnswer is how much of an answer is read, so that its connection can be used again. What
// it says is told to nobody: an address may be of something that its merchant must not read.
const maxAnswer = 4 << 10

// post sends a body once.
func (s *Sender) post(ctx context.Context, j job, event string, at eventstore.Position, body []byte) (result, time.Duration) {
	began := time.Now() // the receiver compares the timestamp with its own clock, not with the ledger's
	signature, err := s.seal.sign(j.id, j.secrets.validAt(s.o.Clock.Now()), event, began, body)
	if err != nil {
		return result{err: err.Error()}, 0
	}
	r, err := http.NewRequestWithContext(ctx, http.MethodPost, j.address, bytes.NewReader(body))
	if err != nil {
		return result{err: "invalid endpoint URL"}, 0
	}
	r.Header.Set("Content-Type", bus.ContentType)
	r.Header.Set("User-Agent", "amends")
	r.Header.Set(standardwebhooks.HeaderWebhookID, event)
	r.Header.Set(standardwebhooks.HeaderWebhookTimestamp, strconv.FormatInt(began.Unix(), 10))
	r.Header.Set(standardwebhooks.HeaderWebhookSignature, signature)
	s.restores.Announce(at, r.Header.Set)
	answer, err := s.o.Client.Do(r)
	if err != nil {
		return result{err: why(err)}, since(began)
	}
	_, _ = io.CopyN(io.Discard, answer.Body, maxAnswer) // it was taken by its status, whatever comes
	_ = answer.Body.Close()
	out := result{status: answer.StatusCode, after: retryAfter(answer.Header.Get("Retry-After"), began)}
	switch {
	case answer.StatusCode/100 == 2:
	case answer.StatusCode/100 == 3:
		out.err = fmt.Sprintf("endpoint returned HTTP %d; redirects are not followed", answer.StatusCode)
	default:
		out.err = fmt.Sprintf("endpoint returned HTTP %d", answer.StatusCode)
	}
	return out, since(began)
}

// retryAfter reads how long a receiver asks to wait: seconds, or a date (RFC 9110, 10.2.3).
func retryAfter(text string, now time.Time) time.Duration {
	if n, err := strconv.ParseInt(text, 10, 32); err == nil {
		return max(0, time.Duration(n)*time.Second)
	}
	if at, err := http.ParseTime(text); err == nil {
		return max(0, at.Sub(now))
	}
	return 0
}

// why says why there was no answer, without what only the operator should know: to which
// address of the house a name leads, and who looked it up.
func why(err error) string {
	if name, ok := errors.AsType[*net.DNSError](err); ok {
		if name.IsNotFound {
			return "host not found"
		}
		return "DNS lookup failed"
	}
	if bad, ok := errors.AsType[*tls.CertificateVerificationError](err); ok {
		return "invalid TLS certificate: " + bad.Err.Error()
	}
	err = callout.Cause(err)
	if op, ok := errors.AsType[*net.OpError](err); ok {
		if op.Timeout() {
			return "request timed out"
		}
		err = op.Err
	}
	return err.Error()
}
