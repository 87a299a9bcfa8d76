package connection

import (
	"context"
	"errors"
	"time"

	"github.com/google/uuid"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/feed/notices"
	"github.com/amends-ledger/amends/internal/network/failedcall"
	"github.com/amends-ledger/amends/internal/text/smscause"
	"github.com/amends-ledger/amends/internal/text/texts"
	"github.com/amends-ledger/amends/sms"
)

// TestCode is the code in the command line's test SMS; it confirms nothing.
const TestCode = "123456"

// TestSMS is a message with a code to a number, given as typed and in E.164 form.
func TestSMS(typed, e164, code string) sms.Message {
	now := time.Now()
	return sms.Message{
		Reference: "test-" + uuid.NewString(), To: typed, E164: e164, Code: code, Merchant: "test", Count: 1,
		// As long and irregular as real values, so that a template that rejects those fails here.
		Payout: "P0123456789ABCDEFGHJK", Order: "260101-123456789012345",
		Money: domain.Money{Minor: 128_50, Currency: "CNY"}, IssuedAt: now, ExpiresAt: now.Add(5 * time.Minute),
	}
}

// SendTestSMS returns the provider's message ID. The error is translated, quotes the provider's
// response, and contains neither the number nor the code.
func SendTestSMS(ctx context.Context, sender sms.Sender, m sms.Message, l *texts.Language) (id string, err error) {
	ctx, failed := failedcall.Collect(ctx)
	id, err = sender.Send(ctx, m)
	if err == nil {
		return id, nil
	}
	why := smscause.Explain(l, sms.Redact(m, err.Error()))
	if errors.Is(err, sms.ErrSoon) { // it says nothing about the settings
		why = l.Say("sms.test.wait")
	}
	for _, text := range responses(failed) {
		why += " (" + text + ")"
	}
	return "", errors.New(why)
}

// A person waits for the page meanwhile, and can enter the code if the carrier reports later.
const (
	deliveryWait  = 5 * time.Second
	deliveryPause = time.Second
)

// AwaitDelivery reports whether the provider says that a test SMS has arrived. It returns an error
// only if the provider says that it has not.
func AwaitDelivery(ctx context.Context, sender sms.Sender, m sms.Message, l *texts.Language) (bool, error) {
	provider, ok := sender.(interface {
		QueryReceipt(context.Context, sms.Message) (*sms.Receipt, error)
	})
	if !ok {
		return false, nil
	}
	for end := time.Now().Add(deliveryWait); time.Now().Before(end); time.Sleep(deliveryPause) {
		receipt, err := provider.QueryReceipt(ctx, m)
		switch {
		case err != nil: // it is logged, and the code decides
			return false, nil
		case receipt == nil:
		case receipt.Delivered:
			return true, nil
		default:
			return false, errors.New(l.Say("sms.test.undelivered", "why", smscause.Explain(l, sms.Redact(m, receipt.Why))))
		}
	}
	return false, nil
}

// SendTestNotice sends a test notification to the channel.
func (c *Connection) SendTestNotice(ctx context.Context) error {
	o, err := c.OpenNotices(nil)
	if err != nil {
		return err
	}
	return o.Channel.Send(ctx, notices.Test(o.Language))
}
