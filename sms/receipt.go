package sms

import (
	"crypto/subtle"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"strings"

	"github.com/amends-ledger/amends/internal/text/oneline"
	"github.com/amends-ledger/amends/internal/text/redact"
)

// Listener is a Sender whose provider tells later, by requests of its own, whether texts
// arrived.
type Listener interface {
	// Listen reads such a request. ErrForged says that it proves nothing; any other error, that
	// it is the provider's and makes no sense. Like all that comes from a provider it may
	// come twice, late, out of order, or never. answer is the text by which the provider knows
	// that it was heard; one that wants none learns by a 404 that the text is not known.
	Listen(header http.Header, query url.Values, body []byte) (all []Receipt, answer string, err error)
}

// ErrForged is the error for a request that proves nothing.
var ErrForged = errors.New("the receipt has neither a valid SMS provider signature nor the callback key")

// Receipt is what a provider tells of a text that it took.
type Receipt struct {
	// Reference is the message's. A provider that does not repeat it tells the number that the
	// text went to, in E.164 form, and its own number for the text.
	Reference         string
	Number, MessageID string
	Delivered         bool
	Why               string // it did not arrive; see Reason
}

// String is safe to log.
func (r Receipt) String() string {
	return fmt.Sprintf("receipt of %q, delivered: %v", oneline.Printable(r.Reference, MaxIDBytes), r.Delivered)
}

// KeyIs compares the key in the address that a provider was given with the one that is set.
// No key set: nobody may tell anything.
func KeyIs(set string, query url.Values) bool {
	return set != "" && subtle.ConstantTimeCompare([]byte(set), []byte(query.Get("key"))) == 1
}

// Reason puts together a provider's code and its words for it, without what may be a number
// or a code.
func Reason(code, words string) string {
	var said []string
	for _, s := range []struct {
		text string
		most int // digits; codes of ours have 4 at least
	}{{code, 4}, {words, 3}} { // carriers' codes have 4, such as MK:0001
		digits := 0
		for _, c := range s.text {
			if redact.Digit(c) >= 0 {
				digits++
			}
		}
		if text := oneline.Printable(s.text, MaxIDBytes); text != "" && digits <= s.most {
			said = append(said, text)
		}
	}
	if len(said) == 0 {
		return "the provider gave no reason"
	}
	return strings.Join(said, ", ")
}

// MaxIDBytes limits a provider's number of a message, and its reasons.
const MaxIDBytes = 64
