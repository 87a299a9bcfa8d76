package orders

import (
	"context"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/text/pasted"
)

// Updated is what became of orders whose facts came.
type Updated struct {
	Added    int
	Replaced int
	Older    int // passed over: newer facts are known
}

// Put is Update for who need not know of orders that were passed over.
func (f *File) Put(ctx context.Context, merchant string, facts ...domain.OrderFacts) (replaced int, err error) {
	done, err := f.Update(ctx, merchant, facts...)
	return done.Replaced, err
}

// Store is Update with its figures one by one.
func (f *File) Store(ctx context.Context, merchant string, facts ...domain.OrderFacts) (added, replaced, older int, err error) {
	done, err := f.Update(ctx, merchant, facts...)
	return done.Added, done.Replaced, done.Older, err
}

// Update stores the facts of orders, all of them or none, durably. They replace what is
// known, but for what is newer, and only a newer update lowers a refund or revives an order.
// Whose an order is follows the rule of Table.
func (f *File) Update(ctx context.Context, merchant string, facts ...domain.OrderFacts) (done Updated, err error) {
	patches := make([]Patch, len(facts))
	for i := range facts {
		patches[i].Facts = facts[i]
	}
	merged, err := f.Merge(ctx, merchant, patches...)
	return merged.Updated, err
}

func (f *sqliteTable) update(ctx context.Context, merchant string, from Origin, patches []Patch) (Merged, error) {
	f.some.Store(true) // before anybody is told that they are stored
	for i := range patches {
		if pasted.ShortNumbers(patches[i].Facts.ID) != nil {
			f.long.Store(true)
		}
	}
	return f.writer.update(ctx, merchant, from, patches)
}
