package sms

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"time"

	"github.com/amends-ledger/amends/domain"
)

// Sender hands messages to a provider. Its methods may be called concurrently.
// The suite smstest tries what is promised here.
type Sender interface {
	// Name is the provider's name in events and configuration; it never changes.
	Name() string

	// Send returns when the provider has taken the message, with the provider's
	// number for it, or by the deadline of ctx. Whether it reaches the phone is
	// not known then.
	//
	// An error says that the provider may not have taken it. The very same message
	// is then sent again, with the same Reference and Code, and also after a crash
	// between sending and recording. So a phone can get one code twice, and never
	// two codes for one challenge. A sender passes Reference on where the provider
	// tells repeats by such a key.
	//
	// ErrRejected means that the provider definitely refused this message, ErrSoon that
	// it takes it within a minute. Errors are logged and recorded: they name neither
	// the code nor the number.
	Send(ctx context.Context, m Message) (messageID string, err error)
}

// ErrRejected marks a definite refusal, which is not retried: an invalid number, a daily limit,
// a template that is not approved.
var ErrRejected = errors.New("provider rejects the message")

// ErrSoon says that the number has just had a text, and gets the next one within a minute.
var ErrSoon = errors.New("the provider's rate limit for this number was reached")

// Message is one code on its way to an operator. Code, To and E164 are secrets:
// String and slog leave them out.
type Message struct {
	Reference string // names this code for ever; at most 64 bytes
	To        string // the number, in the clear, as the vault has it
	E164      string // the same with its country's code, such as +8613800138000; empty where To is no number
	Code      string
	Merchant  string
	Payout    string
	Order     string       // that the payout is for; empty where the request names none
	Money     domain.Money // what the code is good for: a text names it to the operator
	Count     int          // of payouts that the code confirms together, which a text names too; 1 mostly
	// Cover is not zero if the code also covers further payouts. An SMS then states its total.
	Cover     domain.CoverLimit
	Challenge string
	Send      int    // 1 for a payout's first code
	Phone     string // pseudonym of To
	// IssuedAt and ExpiresAt are effective times: their difference is the code's life.
	IssuedAt, ExpiresAt time.Time
}

// Authorized is the most that entering the code can pay.
func (m Message) Authorized() domain.Money {
	if m.Cover.Total.Minor > 0 {
		return m.Cover.Total
	}
	return m.Money
}

// String is safe to log.
func (m Message) String() string {
	return fmt.Sprintf("code %s for payout %s of %s to %s", m.Reference, m.Payout, m.Merchant, m.Phone)
}

// LogValue is String.
func (m Message) LogValue() slog.Value { return slog.StringValue(m.String()) }
