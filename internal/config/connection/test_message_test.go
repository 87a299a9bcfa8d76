package connection

import (
	"context"
	"fmt"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/amends-ledger/amends/internal/text/texts"
	"github.com/amends-ledger/amends/sms"
)

type limitedSender struct{ sms.Sender }

func (limitedSender) Send(context.Context, sms.Message) (string, error) {
	return "", fmt.Errorf("isv.BUSINESS_LIMIT_CONTROL: %w", sms.ErrSoon)
}

func TestSecondTestSMSSaysToWait(t *testing.T) {
	_, err := SendTestSMS(t.Context(), limitedSender{}, TestSMS("13800138000", "+8613800138000", TestCode), texts.In("zh-Hans"))
	if got := fmt.Sprint(err); !strings.Contains(got, "一分钟") {
		t.Errorf("the advice is %q", got)
	}
}

// lateReceipt reports a delivery from a time on.
type lateReceipt struct {
	sms.Sender
	at time.Time
}

func (s lateReceipt) QueryReceipt(context.Context, sms.Message) (*sms.Receipt, error) {
	if time.Now().Before(s.at) {
		return nil, nil
	}
	return &sms.Receipt{Delivered: true}, nil
}

func TestDeliveryIsAwaitedBriefly(t *testing.T) {
	english := texts.In("en")
	synctest.Test(t, func(t *testing.T) {
		for after, want := range map[time.Duration]bool{3 * time.Second: true, time.Minute: false} {
			if got, err := AwaitDelivery(t.Context(), lateReceipt{at: time.Now().Add(after)}, sms.Message{}, english); got != want || err != nil {
				t.Errorf("a receipt after %v: %t, %v", after, got, err)
			}
		}
	})
}
