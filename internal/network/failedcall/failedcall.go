// Package failedcall records a failed call to a payment or SMS provider, with what the provider's
// support needs to trace it. Records go to the process's log and not into events: a provider's
// message is free text, and an event cannot be erased.
package failedcall

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"regexp"
	"slices"
	"strings"
	"sync"
	"unicode"

	"github.com/amends-ledger/amends/internal/text/redact"
)

// Record describes one failed call. An expected response, such as "no such payment", is none.
type Record struct {
	Provider  string // the name of the rail or the sender
	Operation string // as the provider's documentation names it
	Status    int    // of HTTP; 0 without a response
	Code      string // the provider's error code
	RequestID string // the provider's
	Message   string // the provider's, or else why its response is unusable
}

// String is the record as a connection test shows it.
func (r Record) String() string {
	text := fmt.Sprintf("%s, HTTP %d", r.Operation, r.Status)
	if r.Code != "" {
		text += ", code " + r.Code
	}
	if r.RequestID != "" {
		text += ", request ID " + r.RequestID
	}
	if r.Message != "" {
		text += ": " + r.Message
	}
	return text
}

// maxMessage is in bytes. The longest real messages repeat a signed request, of about 1 KB.
const maxMessage = 4 << 10

// Log writes the record to the default logger, without the secrets and whatever looks like an
// account. A call that the caller cancelled has not failed, and is left out.
func (r Record) Log(ctx context.Context, secrets ...string) {
	if r.Status == 0 && errors.Is(ctx.Err(), context.Canceled) {
		return
	}
	about, _ := ctx.Value(subjectKey{}).(subject)
	hide := func(text string) string {
		for _, secret := range secrets {
			text = redact.Hide(text, redact.Text(secret, redact.Mask))
		}
		if about.hide != nil {
			text = about.hide(text)
		}
		return text
	}
	r.Code = redact.Personal(hide(identifier.FindString(r.Code)))
	r.RequestID = hide(identifier.FindString(r.RequestID))
	// The first cut limits the work. The second removes a value that the first has split.
	r.Message = hide(printable(r.Message, 2*maxMessage))
	r.Message = printable(withoutAccounts(r.Message), maxMessage)

	slog.WarnContext(ctx, "provider: call failed", "provider", r.Provider, "operation", r.Operation, "reference", about.reference,
		"status", r.Status, "code", r.Code, "provider_request_id", r.RequestID, "message", r.Message)
	if c, ok := ctx.Value(collectorKey{}).(*Collector); ok {
		c.mu.Lock()
		defer c.mu.Unlock()
		c.records = append(c.records, r)
	}
}

var (
	identifier = regexp.MustCompile(`^[\w.:=+/-]{1,128}$`)
	// openID matches WeChat's and Alipay's.
	openID = regexp.MustCompile(`\b(?:o[\w-]{27}|\d\d[\w-]{45})([^\w-]|$)`)
	// diagnostic matches the long numbers that are no accounts: the ID in Alipay's diagnosis link,
	// and the IP address that an allowlist lacks.
	diagnostic = regexp.MustCompile(`traceId=\w+|\b\d{1,3}(?:\.\d{1,3}){3}\b`)
)

// withoutAccounts is for the calls whose payee is not known, such as a query.
func withoutAccounts(text string) string {
	text = openID.ReplaceAllString(text, redact.Mask+"$1")
	return redact.Personal(text, diagnostic.FindAllString(text, -1)...)
}

// printable is the start of a text, as one line without control characters.
func printable(text string, maxBytes int) string {
	text = strings.ToValidUTF8(text[:min(len(text), maxBytes)], "")
	return strings.Map(func(c rune) rune {
		if unicode.IsPrint(c) {
			return c
		}
		return ' '
	}, text)
}

type (
	subjectKey   struct{}
	collectorKey struct{}
)

type subject struct {
	reference string
	hide      func(string) string
}

// About names the payment or SMS that the calls with the returned context concern. hide removes
// its personal values from a text.
func About(ctx context.Context, reference string, hide func(string) string) context.Context {
	return context.WithValue(ctx, subjectKey{}, subject{reference, hide})
}

// Collector has the records of one test.
type Collector struct {
	mu      sync.Mutex
	records []Record
}

// Collect gathers the records of the calls with the returned context. They are logged as well.
func Collect(ctx context.Context) (context.Context, *Collector) {
	c := &Collector{}
	return context.WithValue(ctx, collectorKey{}, c), c
}

// Records returns them as they were logged.
func (c *Collector) Records() []Record {
	c.mu.Lock()
	defer c.mu.Unlock()
	return slices.Clone(c.records)
}
