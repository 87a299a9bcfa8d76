package api

import (
	"fmt"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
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

// A lost payout may have gone to any account.
func TestLostPayoutHasNoAccount(t *testing.T) {
	t.Parallel()
	w := unpaidWorld(t)
	const no = "P2V7K9M4X1QRT8WY6ZJ3N"
	order := types.OrderFacts{State: "completed", Customer: "lily", Payee: "bank:6200000000000013, Lin Mei", Total: cny("300.00")}
	w.must(asPlatform, "PUT", m1+"/orders/lost", order)
	var booked types.Changed
	lost := types.LostPayout{Money: cny("5.00"), Rail: "sandbox", Evidence: "statement", OrderNo: "lost"}
	w.want(w.send(asPlatform, "POST", m1+"/payouts/"+no+":book", lost), 200, &booked)
	var p types.Payout
	w.want(w.send(asOwner, "GET", fmt.Sprint(m1, "/payouts/", no, "?min_position=", booked.Position), nil), 200, &p)
	if p.Payee+p.PayeeID+p.PayeeOrigin != "" {
		t.Errorf("it has the account %q, with the ID %q and the origin %q", p.Payee, p.PayeeID, p.PayeeOrigin)
	}

	w.process(domain.RecordReturned{Payout: no, Code: "ACCOUNT_CLOSED"}, "returned")
	again := types.PayoutRequest{Money: lost.Money, Reason: "quality", OrderNo: "lost", Replaces: no, PayeeOf: no}
	refused := w.want(w.send(asOwner, "POST", m1+"/payouts", again, "Idempotency-Key", "again"), 400, nil)
	if !strings.Contains(string(refused.body), "payee_of") {
		t.Errorf("reusing its account: %s", refused.body)
	}
}
