package importer

import (
	"context"
	"crypto/sha256"
	"encoding/base64"
	"encoding/json"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
)

// digestBytes makes it unthinkable that a changed order keeps its digest.
const digestBytes = 15

// SkipUnchanged makes Store send only the orders that differ from the previous such import. The
// first import of each day sends all, which repairs whatever a digest cannot see, such as a vault
// that was reinitialized.
func (r *Orders) SkipUnchanged(now time.Time) { r.day = now.UTC().Format(time.DateOnly) }

// digest identifies what a request says. A scheduled export has a new change time in every run.
// That counts only for an order that is blocked, where it keeps a delayed export from reviving it.
// The server keeps no digest of a refunded order, for the same reason.
func (r *Orders) digest(put types.OrderPut) (string, error) {
	if r.isPayable(put.State) {
		put.ChangedAt = nil
	}
	text, err := json.Marshal(&put)
	sum := sha256.Sum256(append(text, r.day...))
	return base64.RawURLEncoding.EncodeToString(sum[:digestBytes]), err
}

func (r *Orders) isPayable(state string) bool {
	switch domain.OrderState(state) {
	case domain.OrderPaid, domain.OrderShipped, domain.OrderCompleted:
		_, payable := readState(state, r.policies)
		return payable
	}
	return false
}

// put stores the orders whose digest the server does not have. It counts the others as replaced.
func (b *batches) put(ctx context.Context, orders []types.OrderPut) (stored types.OrdersStored, err error) {
	if b.dry {
		return b.to.CheckOrders(ctx, orders)
	}
	if orders[0].Digest == "" {
		return b.to.PutOrders(ctx, orders)
	}
	var asked types.OrderDigests
	for i := range orders {
		asked.OrderNos = append(asked.OrderNos, orders[i].OrderNo)
		asked.Digests = append(asked.Digests, orders[i].Digest)
	}
	answer, err := b.to.CompareOrders(ctx, asked)
	if err != nil {
		return stored, err
	}
	differs := make(map[string]bool, len(answer.Changed))
	for _, no := range answer.Changed {
		differs[no] = true
	}
	changed := orders[:0]
	for i := range orders {
		if differs[orders[i].OrderNo] {
			changed = append(changed, orders[i])
		}
	}
	if len(changed) > 0 {
		stored, err = b.to.PutOrders(ctx, changed)
	}
	if err == nil {
		stored.Replaced += len(orders) - len(changed)
	}
	return stored, err
}
