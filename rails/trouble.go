package rails

import (
	"errors"
	"strings"
	"unicode"

	"github.com/amends-ledger/amends/domain"
)

// Trouble is an error that time alone does not mend: somebody has to top up an account,
// renew a key, sign a contract. Unless it is Refused, what became of the payment is as unknown as
// with any error. It is asked about again, and goes on when the cause is gone.
type Trouble struct {
	Code string // the rail's own, e.g. NO_AUTH
	Do   string // what to do about it, for people
	// Cause is as in Result.
	Cause domain.Cause `json:",omitempty"`
	// Refused, in an error of Pay, says that the provider itself refused this order. That counts once a
	// query finds no transfer, or meets the same Trouble with CauseSettings, as for a wrong key.
	// While every order is refused so, the payout stays SUBMITTED; after two days it fails.
	Refused bool `json:",omitempty"`
}

func (t *Trouble) Error() string { return t.Code + ": operator action required: " + t.Do }

// ErrOtherAmount is the Trouble of a rail that has another amount under a payment's reference.
var ErrOtherAmount error = &Trouble{Code: "OTHER_AMOUNT", Do: "the rail has a different amount under this reference: look the payment up there"}

// ErrNotBegun says that the provider was not called: nothing became of the payment, and the
// call is made later.
var ErrNotBegun = errors.New("the rail has not been called")

// ErrNoQuery is the error of Query for a provider that offers no query. A replacement does not wait for
// such a transfer, as it does after any other error: its approval decides.
var ErrNoQuery = errors.New("the provider offers no query")

// TroubleOf is the Trouble in an error, nil if there is none.
func TroubleOf(err error) *Trouble {
	t, _ := errors.AsType[*Trouble](err)
	return t
}

// CodeText is a provider's code if it is one, and "" otherwise: what stands in its place may
// be a text that names somebody.
func CodeText(s string) string {
	if len(s) > MaxCodeBytes || strings.ContainsFunc(s, func(c rune) bool {
		return (c < '0' || c > '9') && (c < 'A' || c > 'Z') && (c < 'a' || c > 'z') && c != '_' && c != '.' && c != '-'
	}) {
		return ""
	}
	return s
}

// PlainText is a provider's reason without what may be an account: words with an @, and those with
// more digits than a date has, alone or in groups.
func PlainText(s string) string {
	const hidden = "****"
	var words []string
	digits, groups := 0, 0 // of the number that the last words are
	for word := range strings.FieldsSeq(s) {
		n := 0
		for _, c := range word {
			if unicode.IsDigit(c) {
				n++
			}
		}
		if strings.ContainsFunc(word, func(c rune) bool { return !unicode.IsDigit(c) && !unicode.IsPunct(c) || c == ':' }) { // no group of a number
			digits, groups = 0, 0
		} else {
			digits, groups = digits+n, groups+1
		}
		switch {
		case digits > mostDigits:
			words = append(words[:len(words)-groups+1], hidden)
			groups = 1
		case n > mostDigits || strings.Contains(word, "@"):
			words = append(words, hidden)
		default:
			words = append(words, word)
		}
	}
	return strings.Join(words, " ")
}

const mostDigits = 8 // of a date

// MaxCodeBytes limits a provider's code.
const MaxCodeBytes = 64
