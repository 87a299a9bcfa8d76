package purchase_test

import (
	"context"
	"testing"

	"github.com/amends-ledger/amends/internal/orders"
)

// countingFile counts how often purchases are read.
type countingFile struct {
	*orders.File
	reads int
}

func (f *countingFile) Purchases(ctx context.Context, merchant, number string) ([]orders.Purchase, bool, error) {
	f.reads++
	return f.File.Purchases(ctx, merchant, number)
}

func TestUsualStatedNumberIsNotReadAgainForItsLongOrders(t *testing.T) {
	t.Parallel()
	w := open(t)
	s := w.newSeller(order("1"), order("#1"), order("#2"))
	for name, c := range map[string]struct {
		no           string
		found, reads int
	}{
		"a stored order":   {"1", 0, 0},
		"a short number":   {"2", 1, 1},
		"an unknown order": {"3", 0, 0},
	} {
		file := &countingFile{File: w.file()}
		s.Orders = file
		long, err := s.LongOrders(w.ctx, s.merchant, c.no, s.stored(c.no))
		w.check(err)
		expect(t, name+", long orders", len(long), c.found)
		expect(t, name+", reads", file.reads, c.reads)
	}
}
