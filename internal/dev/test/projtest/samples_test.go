package projtest_test

import (
	"fmt"
	"iter"
	"maps"
	"time"

	"github.com/google/uuid"

	"github.com/amends-ledger/amends/projections"
	"github.com/amends-ledger/amends/projections/records"
)

// samples are n invented rows of the table of payouts, for projections.Bulk. They are as long as those of real
// payouts that were confirmed by SMS and paid, or refused.
func samples(n int) iter.Seq2[*projections.Schema, []any] {
	payouts := records.View().Tables[1]
	return func(yield func(*projections.Schema, []any) bool) {
		for i := range n {
			named := sample(i)
			values := make([]any, len(payouts.Columns))
			for j, c := range payouts.Columns {
				switch v, ok := named[c.Name]; {
				case ok || c.Nullable:
					values[j] = v
				case c.Type == projections.Text:
					values[j] = ""
				default:
					values[j] = int64(0)
				}
			}
			if !yield(payouts, values) {
				return
			}
		}
	}
}

func sample(i int) map[string]any {
	reasons := []string{"price_difference", "shipping", "activity", "quality", "other"}
	at := int64(projections.InstantOf(sampleStart.Add(time.Duration(i) * 31 * time.Second)))
	position, no := int64(i)*8+1, fmt.Sprintf("P%020X", uint64(i)*0x9E3779B97F4A7C15>>4)
	row := map[string]any{
		"requested_position": position, "payout_no": no, "merchant": fmt.Sprintf("merchant-%d", i%997),
		"status": "REFUSED", "failure_code": "QUOTA_EXCEEDED", "order_no": fmt.Sprintf("2024%010d", i/2),
		"customer": fmt.Sprintf("cu_%016x", uint64(i/3)*0xD1B54A32D192ED03), "reason": reasons[i%len(reasons)],
		"currency": "CNY", "amount": int64(100 + i*7%9000), "order_total": int64(19_900), "order_refunded": int64(0),
		"requested_by": fmt.Sprintf("agent/agent-%d", i%3), "entry": "order_detail", "external": fmt.Sprintf("CLAIM-%08d", i),
		"revision": position, "event_id": uuid.NewSHA1(uuid.NameSpaceOID, fmt.Append(nil, i)).String(), "position": position,
		"requested_at": at, "changed_at": at, "recorded_at": at,
	}
	if i%4 != 3 {
		maps.Copy(row, map[string]any{
			"status": "PAID", "failure_code": "", "confirm_method": "sms", "rail": "sandbox", "rail_ref": no, "position": position + 7,
			"confirmed_at": at + 2e9, "submitted_at": at + 3e9, "paid_at": at + 4e9,
		})
	}
	return row
}
