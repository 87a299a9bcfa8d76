package payouts

import (
	"bytes"
	"encoding/json"
	"testing"
	"time"

	"github.com/danielgtaylor/huma/v2"
	"github.com/google/go-cmp/cmp"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/route"
	"github.com/amends-ledger/amends/ledger"
)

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
			{Livemode: new(true), Warnings: []string{text}, Payouts: []string{text, "P2"}, Clearance: &types.Clearance{}, RefundOpen: true},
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
