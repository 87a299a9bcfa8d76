package smsdispatch

import (
	"context"
	"errors"
	"fmt"
	"runtime/debug"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/text/oneline"
	"github.com/amends-ledger/amends/internal/text/redact"
	"github.com/amends-ledger/amends/ledger"
	"github.com/amends-ledger/amends/sms"
)

// Bounds of what a provider says, so that no provider can write a report that the
// ledger must refuse as malformed.
const (
	maxWhyBytes = 400
)

// message makes the message of a challenge, but for the number that it goes to.
// The request, which says what the code is bound to, may be at hand already.
func (d *Dispatcher) message(ctx context.Context, e *eventstore.Recorded, memo any) (sms.Message, error) {
	decoded, err := domain.Decode(e.Type, e.Version, e.Data)
	if err != nil {
		return sms.Message{}, err
	}
	issued, ok := decoded.(domain.SMSChallengeIssued)
	if !ok {
		return sms.Message{}, fmt.Errorf("event %s issues no challenge", e.Type)
	}
	if r, ok := memo.(*request); ok {
		decoded, err := domain.Decode(typeRequested, r.version, r.data)
		if err != nil {
			return sms.Message{}, err
		}
		if requested, ok := decoded.(domain.PayoutRequested); ok && requested.Payout == issued.Payout {
			return compose(d.o.Codes, e, issued, requested)
		}
	}
	requested, err := findRequest(ctx, d.o.Store, e.Stream, e.Revision, issued.Payout)
	if err != nil {
		return sms.Message{}, err
	}
	return compose(d.o.Codes, e, issued, requested)
}

// compose derives the code of a challenge, whose event e is.
func compose(codes *sms.Codes, e *eventstore.Recorded, issued domain.SMSChallengeIssued, r domain.PayoutRequested) (sms.Message, error) {
	merchant, ok := domain.MerchantOfStream(e.Stream)
	if !ok {
		return sms.Message{}, fmt.Errorf("stream %s is not a merchant stream", e.Stream)
	}
	meta, _, err := domain.DecodeMeta(e.Meta)
	if err != nil {
		return sms.Message{}, err
	}
	in := ledger.CodeInput{
		Merchant: merchant, Payout: issued.Payout, Challenge: issued.Challenge, Send: issued.Send,
		Money: r.Money, Digits: issued.Digits, Binding: issued.Binding, IssuedAt: meta.EffectiveAt,
	}
	if r.Customer != nil {
		in.Customer = r.Customer.Pseudonym
	}
	money := r.Money
	if issued.Total != nil {
		money = *issued.Total
	}
	var cover domain.CoverLimit
	if issued.Cover != nil {
		cover = *issued.Cover
	}
	return sms.Message{
		Reference: reference(issued.Challenge, issued.Send), Code: codes.Code(in), Cover: cover,
		Merchant: merchant, Payout: issued.Payout, Order: r.OrderNo, Money: money, Count: 1 + len(domain.Each(issued.Others)),
		Challenge: issued.Challenge, Send: issued.Send, Phone: issued.Phone,
		IssuedAt: meta.EffectiveAt, ExpiresAt: issued.ExpiresAt,
	}, nil
}

// findRequest reads a merchant's stream backwards to the request of a payout.
func findRequest(ctx context.Context, store eventstore.Store, stream string, from int64, payout string) (domain.PayoutRequested, error) {
	for e, err := range store.ReadStream(ctx, stream, from, eventstore.ReadOptions{Backwards: true}) {
		if err != nil {
			return domain.PayoutRequested{}, fmt.Errorf("find request of payout %s: %w", payout, err)
		}
		if e.Type != typeRequested {
			continue
		}
		decoded, err := domain.Decode(e.Type, e.Version, e.Data)
		if err != nil {
			return domain.PayoutRequested{}, fmt.Errorf("find request of payout %s: %w", payout, err)
		}
		if requested, ok := decoded.(domain.PayoutRequested); ok && requested.Payout == payout {
			return requested, nil
		}
	}
	return domain.PayoutRequested{}, fmt.Errorf("find request of payout %s in %s: not there: %w", payout, stream, eventstore.ErrCorrupt)
}

// reveal puts the number into the message.
func (d *Dispatcher) reveal(ctx context.Context, m *sms.Message) (err error) {
	if m.To, _, err = d.o.Phones.Reveal(ctx, m.Phone); err != nil {
		return fmt.Errorf("reveal phone: %w", err)
	}
	return nil
}

// send calls the sender, whose code is somebody else's: it may be slow, panic, or
// say more in its errors than it should.
func (d *Dispatcher) send(ctx context.Context, m *sms.Message) (id string, err error) {
	ctx, cancel := context.WithTimeout(ctx, d.o.SendTimeout)
	defer cancel()
	defer func() {
		if p := recover(); p != nil {
			said := sms.Redact(*m, fmt.Sprint(p))
			d.o.Log.Error("sms: sender panicked", "message", *m, "panic", said, "stack", string(debug.Stack()))
			err = errors.New("sender panicked: " + said)
		}
	}()
	id, err = d.o.Sender.Send(ctx, *m)
	if err != nil {
		err = &sendError{sms.Redact(*m, err.Error()), err}
	}
	return id, err
}

// messageID is a provider's number for a text as it may be kept: some make it of the phone's
// number, or answer with the code. A long one has the digits of a code by chance, and is what
// receipts are found by, so the code counts only where it stands by itself.
func messageID(m *sms.Message, id string) string {
	secret := sms.Message{To: m.To}
	if slices.Contains(strings.FieldsFunc(id, func(c rune) bool { return redact.Digit(c) < 0 }), m.Code) {
		secret.Code = m.Code
	}
	return oneline.Printable(sms.Redact(secret, id), sms.MaxIDBytes)
}

// sendError is a sender's error in words that may be kept.
type sendError struct {
	text  string
	cause error
}

func (e *sendError) Error() string { return e.text }
func (e *sendError) Unwrap() error { return e.cause }

func reference(challenge string, send int) string { return fmt.Sprintf("%s:%d", challenge, send) }
