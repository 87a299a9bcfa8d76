package reconcile

import (
	"cmp"
	"context"
	"slices"

	"golang.org/x/sync/errgroup"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/workflow"
	"github.com/amends-ledger/amends/ledger"
)

// closingAtOnce is how many merchants are closed concurrently, so that they share writes to the disk.
const closingAtOnce = 32

// CloseDayOfAll closes a day at every merchant, and returns the receipts of those where it was still
// open. A refusal, as where the day is not over yet, stops no other merchant; the first is returned.
func (b Books) CloseDayOfAll(ctx context.Context, r ledger.Request, command domain.SealStatement) ([]ledger.Receipt, error) {
	merchants, err := b.Reader.Merchants(ctx, "")
	if err != nil {
		return nil, err
	}
	head, position, err := b.logHead(ctx)
	if err != nil {
		return nil, err
	}
	command.Head, command.Position = head, int64(position)
	r.Command, r.BindKey, r.Key = command, r.Key != "", workflow.KeyOrNew(r.Key)
	receipts, failures := make([]ledger.Receipt, len(merchants)), make([]error, len(merchants))
	var group errgroup.Group
	group.SetLimit(closingAtOnce)
	for i, merchant := range merchants {
		group.Go(func() error {
			own := r
			own.Merchant = merchant
			receipts[i], failures[i] = workflow.Do(ctx, b.Ledger, own)
			return nil
		})
	}
	_ = group.Wait() // the errors are in failures
	if err := cmp.Or(failures...); err != nil {
		return nil, err
	}
	return slices.DeleteFunc(receipts, func(r ledger.Receipt) bool { return len(r.Events) == 0 }), nil
}
