package payouts

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"testing"
	"testing/synctest"
	"time"

	"github.com/danielgtaylor/huma/v2"
	"github.com/google/go-cmp/cmp"

	"github.com/amends-ledger/amends/api/internal/route"
	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/ledger"
)

// A shared deadline is never early, late by a sixteenth at most, and keeps the values
// of each request.
func TestSharedDeadlines(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		type key struct{}
		d := &deadlines{timeout: 16 * time.Second}
		for n := range 40 {
			began := time.Now()
			ctx := d.of(context.WithValue(t.Context(), key{}, n), began)
			if ctx.Value(key{}) != n {
				t.Fatalf("request %d has the value %v", n, ctx.Value(key{}))
			}
			at, ok := ctx.Deadline()
			if left := at.Sub(began); !ok || left < 16*time.Second || left > 17*time.Second {
				t.Fatalf("request %d has %v", n, left)
			}
			go func() {
				<-ctx.Done()
				if took := time.Since(began); took < 16*time.Second || took > 17*time.Second {
					t.Errorf("request %d was ended after %v", n, took)
				}
				if !errors.Is(ctx.Err(), context.DeadlineExceeded) {
					t.Errorf("request %d ended with %v", n, ctx.Err())
				}
			}()
			if ctx.Err() != nil {
				t.Fatalf("request %d begins with %v", n, ctx.Err())
			}
			time.Sleep(300 * time.Millisecond)
		}
		time.Sleep(20 * time.Second) // until all have ended
	})
}

// The line of a row that was taken is what encoding/json makes of it.
func TestAppendTaken(t *testing.T) {
	for _, row := range []types.BatchRow{
		{}, {Row: 1, PayoutNo: "P1", Status: "AUTHORIZED", Position: 7}, {Row: 1000, PayoutNo: "<\"é", Status: "x", Position: -1, Replayed: true},
	} {
		var want bytes.Buffer
		enc := json.NewEncoder(&want)
		enc.SetEscapeHTML(false)
		if err := enc.Encode(row); err != nil {
			t.Fatal(err)
		}
		if got := string(appendTaken(nil, &row)); got != want.String() {
			t.Errorf("%s, not %s", got, want.String())
		}
	}
}

// The appended answer is the one that encoding/json makes.
func TestAppendReceipt(t *testing.T) {
	at := time.Date(2026, 3, 1, 8, 0, 0, 120, time.UTC)
	texts := []string{"", "plain", "小額打款", `"<&>\` + "\u2028\x7f\x00\n", "bad \xff"}
	for _, text := range texts {
		receipt := ledger.Receipt{
			First: 7, Last: 8, Position: 12, EffectiveAt: at,
			Events: []domain.Event{
				domain.PayoutRequested{PayoutTerms: domain.PayoutTerms{Money: domain.Money{Minor: 5, Currency: "CNY"}, InternalNote: text, OrderNo: text}},
				domain.PayoutAuthorized{Payout: text, By: "exempt"},
			},
		}
		for _, body := range []types.PayoutReceipt{
			{},
			{PayoutNo: text, Status: text, Money: &types.Money{Amount: "1.00", Currency: text}, OrderNo: text, Reason: text, Phone: text, ExpiresAt: &at, EffectiveAt: at, Position: 3, Revision: -1},
			{Unsent: &types.Unsent{Code: "SMS_LIMIT_EXCEEDED", Detail: text, Hint: text, RetryAt: &at}},
		} {
			got := appendReceipt(nil, &body, &receipt)
			body.Events = route.Events(receipt)
			var want bytes.Buffer
			if err := huma.DefaultJSONFormat.Marshal(&want, body); err != nil {
				t.Fatal(err)
			}
			if diff := cmp.Diff(want.String(), string(got)); diff != "" {
				t.Errorf("text %q: %s", text, diff)
			}
		}
	}
}
