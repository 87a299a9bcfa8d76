package api

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/amends-ledger/amends/api/types"
)

// A bank's reference counts once, whatever the key: the first booking is the answer.
func TestReferenceCountsOnce(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.open()
	const credits = "/v1/merchants/m1/wallet/credits"
	line := types.Movement{Money: cny("5.00"), Reference: "bank-77"}
	var first, again types.Changed
	w.want(w.send(asPlatform, "POST", credits, line, "Idempotency-Key", "one"), 201, &first)
	r := w.want(w.send(asPlatform, "POST", credits, line, "Idempotency-Key", "two"), 201, &again)
	if diff := cmp.Diff(first, again); diff != "" || r.Header.Get("Idempotency-Replayed") != "true" {
		t.Errorf("under another key (replayed: %q):\n%s", r.Header.Get("Idempotency-Replayed"), diff)
	}
	line.Money = cny("6.00")
	w.refusedWith(w.send(asPlatform, "POST", credits, line, "Idempotency-Key", "three"), 422, "REFERENCE_BOOKED")
	w.refusedWith(w.send(asPlatform, "POST", credits, types.Movement{Money: cny("6.00")}, "Idempotency-Key", "four"), 400, "INVALID_REQUEST")
	line = types.Movement{Money: cny("5.00"), Reference: "BANK-77"}
	w.refusedWith(w.send(asPlatform, "POST", credits, line, "Idempotency-Key", "five"), 422, "REFERENCE_CASE_DIFFERS")
	line.Reference += "/2"
	w.want(w.send(asPlatform, "POST", credits, line, "Idempotency-Key", "six"), 201, nil)
}
