// Package webhook hands codes to a program of yours, which texts them by whatever provider
// you have: one signed POST for each, as Standard Webhooks have it.
package webhook

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"strconv"
	"strings"
	"time"

	standardwebhooks "github.com/standard-webhooks/standard-webhooks/libraries/go"

	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/network/callout"
	"github.com/amends-ledger/amends/internal/network/failedcall"
	"github.com/amends-ledger/amends/sms"
)

// Name is the sender's name in events.
const Name = "webhook"

// Options say who texts.
type Options struct {
	Address string       // that takes the POST, as callout.Address takes it
	Secret  string       // that signs it, whsec_…
	Client  *http.Client // default callout.New's
	Clock   clock.Clock  // default the machine's
}

// Sender calls one address.
type Sender struct {
	o   Options
	key *standardwebhooks.Webhook
}

var (
	_ sms.Sender   = (*Sender)(nil)
	_ sms.Listener = (*Sender)(nil)
)

// New is a sender that has called nobody yet.
func New(o Options) (*Sender, error) {
	var err error
	if o.Address, err = callout.Address(o.Address); err != nil {
		return nil, fmt.Errorf("address: %w", err)
	}
	s := &Sender{o: o}
	if s.key, err = standardwebhooks.NewWebhook(o.Secret); err != nil || o.Secret == "" {
		return nil, errors.New("invalid secret: expected whsec_ followed by base64") // without what was given
	}
	if s.o.Client == nil {
		s.o.Client = callout.New(callout.Options{})
	}
	if s.o.Clock == nil {
		s.o.Clock = clock.Real{}
	}
	return s, nil
}

// Name implements sms.Sender.
func (s *Sender) Name() string { return Name }

// Message is the body of a POST. Its webhook-id is the reference: a text that comes twice
// need be sent once.
type Message struct {
	Type  string `json:"type"` // sms.code
	Data  Code   `json:"data"`
	Cover *Cover `json:"cover,omitempty"`
}

// Cover says that the code also covers further payouts. Code.Amount is then the total that it covers.
type Cover struct {
	PayoutAmount string `json:"payout_amount"` // of the payout that the code is sent for
	Minutes      int    `json:"minutes"`
}

// Code is a text to send.
type Code struct {
	Reference string    `json:"reference"`
	Number    string    `json:"number"` // with the country's code, where it is known
	Code      string    `json:"code"`
	Merchant  string    `json:"merchant"`
	Payout    string    `json:"payout_no"`
	Order     string    `json:"order_no,omitempty"`
	Amount    string    `json:"amount"`
	Currency  string    `json:"currency"`
	Count     int       `json:"count"` // of payouts that the code confirms together; amount is their sum
	ExpiresAt time.Time `json:"expires_at"`
}

// Send implements sms.Sender. A status of 2xx says that the text was taken, 422 that it
// never will be; everything else is tried again.
func (s *Sender) Send(ctx context.Context, m sms.Message) (_ string, err error) {
	ctx = failedcall.About(ctx, m.Reference, func(text string) string { return sms.Redact(m, text) })
	code := Code{
		Reference: m.Reference, Number: m.Number(), Code: m.Code, Merchant: m.Merchant, Payout: m.Payout, Order: m.Order,
		Amount: m.Authorized().Amount(), Currency: string(m.Money.Currency), Count: max(1, m.Count), ExpiresAt: m.ExpiresAt.UTC(),
	}
	message := Message{Type: "sms.code", Data: code}
	if m.Cover.Minutes > 0 {
		message.Cover = &Cover{PayoutAmount: m.Money.Amount(), Minutes: m.Cover.Minutes}
	}
	body, err := json.Marshal(message)
	if err != nil {
		return "", err
	}
	now := s.o.Clock.Now()
	signature, err := s.key.Sign(m.Reference, now, body)
	if err != nil {
		return "", err
	}
	r, err := http.NewRequestWithContext(ctx, http.MethodPost, s.o.Address, bytes.NewReader(body))
	if err != nil {
		return "", errors.New("the address is none") // the error would repeat it
	}
	r.Header.Set("Content-Type", "application/json")
	r.Header.Set(standardwebhooks.HeaderWebhookID, m.Reference)
	r.Header.Set(standardwebhooks.HeaderWebhookTimestamp, strconv.FormatInt(now.Unix(), 10))
	r.Header.Set(standardwebhooks.HeaderWebhookSignature, signature)
	call := sms.FailedCall{Provider: Name, Operation: message.Type}
	defer func() {
		if err != nil {
			call.Message = cmp.Or(call.Message, err.Error())
			call.Log(ctx, strings.TrimPrefix(s.o.Secret, "whsec_"))
		}
	}()
	answer, err := s.o.Client.Do(r)
	if err != nil {
		return "", fmt.Errorf("no response: %w", callout.Cause(err))
	}
	defer answer.Body.Close()
	text, err := io.ReadAll(answer.Body)
	var problem struct {
		Code   string `json:"code"`
		Detail string `json:"detail"`
	}
	_ = json.Unmarshal(text, &problem) // both are optional
	call.Status, call.RequestID = answer.StatusCode, answer.Header.Get("X-Request-Id")
	call.Code, call.Message = problem.Code, problem.Detail
	switch {
	case answer.StatusCode == http.StatusUnprocessableEntity:
		return "", fmt.Errorf("the SMS endpoint returned 422: %w", sms.ErrRejected)
	case answer.StatusCode/100 != 2:
		return "", statusError(answer.StatusCode)
	case err != nil:
		return "", fmt.Errorf("read response: %w", callout.Cause(err))
	}
	var took struct {
		ID string `json:"id"`
	}
	if json.Unmarshal(text, &took) != nil || took.ID == "" { // it need not number its texts
		took.ID = m.Reference
	}
	return took.ID, nil
}

// statusError is a response after which the message is sent again.
type statusError int

func (e statusError) Error() string { return fmt.Sprintf("the SMS endpoint returned %d", int(e)) }

// StatusCode lets the health check tell a bad message from an outage.
func (e statusError) StatusCode() int { return int(e) }
