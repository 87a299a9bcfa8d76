package api

import (
	"fmt"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/api/route"
)

// Rows are prepared concurrently, but each sees what the rows above it stored, and nothing of those below.
func TestRowSeesOnlyWhatEarlierRowsStored(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.open()
	const pairs = 10
	var body []byte
	for n := range 2 * pairs {
		no := fmt.Sprint("o", n)
		w.order(no)
		plain := types.PayoutRequest{Money: cny("1.00"), Reason: "shipping", OrderNo: no}
		refunded := plain
		refunded.Reason, refunded.Order = "quality", &types.OrderFacts{State: "refunded", Customer: "buyer-" + no, Total: cny("300.00")}
		first, second := plain, refunded
		if n >= pairs {
			first, second = refunded, plain
		}
		body = fmt.Appendf(body, "%s\n%s\n", route.JSON(first), route.JSON(second))
	}
	rows := rowsIn(t, w.send(asPlatform, "POST", m1+"/payouts:batch", string(body), "Idempotency-Key", "k", "Content-Type", route.NDJSON, "Amends-Actor", "agent/amy"))
	if len(rows) != 4*pairs {
		t.Fatalf("%d rows", len(rows))
	}
	for i, row := range rows {
		precedesRefund := i < 2*pairs && i%2 == 0
		if accepted := row.Problem == nil; accepted != precedesRefund {
			t.Errorf("row %d: %s, %v", row.Row, row.Status, row.Problem)
		}
	}
}
