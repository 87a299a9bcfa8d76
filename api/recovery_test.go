package api

import (
	"fmt"
	"testing"

	"github.com/amends-ledger/amends/api/types"
)

// People go on using the number of a payout that a restore lost before it is booked.
func TestLostPayoutCanBeReplayed(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.open()
	const payout = "/v1/merchants/m1/payouts/P2V7K9M4X1QRT8WY6ZJ3N"
	w.want(w.send(asOwner, "POST", payout+":approve", struct{}{}, "Idempotency-Key", "approve"), 404, nil)
	lost := types.LostPayout{Money: types.Money{Amount: "5.00", Currency: "CNY"}, Rail: "sandbox", Evidence: "statement"}
	var booked types.Changed
	w.want(w.send(asPlatform, "POST", payout+":book", lost), 200, &booked)
	w.want(w.send(asAuditor, "GET", fmt.Sprint(payout, "/replay?min_position=", booked.Position), nil), 200, nil)
}
