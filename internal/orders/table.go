package orders

import (
	"context"
	"errors"
	"sync"

	"github.com/amends-ledger/amends/domain"
)

// Table is a Source in memory, filled from a file. The zero Table is empty and
// ready for use, by many goroutines.
type Table struct {
	mu     sync.RWMutex
	orders map[string][]entry // by order no.
	n      int
}

var errNoNumber = errors.New("put order: the order number is missing")

// Put stores the facts of an order, or replaces them if they are not older than what is
// known; replaced tells which. An order without a merchant is found for every merchant
// that has none of its own under the number: the file does not say whose it is.
func (t *Table) Put(merchant string, facts domain.OrderFacts) (replaced bool, err error) {
	if facts.ID == "" {
		return false, errNoNumber
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.orders == nil {
		t.orders = make(map[string][]entry)
	}
	known := t.orders[facts.ID]
	before := len(known)
	out, err := newBatch(merchant, Origin{}).apply(known, &Patch{Facts: facts})
	if err != nil || out.next.facts == nil {
		return false, err
	}
	t.orders[facts.ID] = out.into(known)
	t.n += len(t.orders[facts.ID]) - before
	return out.at >= 0, nil
}

// Len is the number of orders.
func (t *Table) Len() int {
	t.mu.RLock()
	defer t.mu.RUnlock()
	return t.n
}

// Order implements Source. Another merchant's order is none: an agent must not
// pay on it, nor learn that it exists.
func (t *Table) Order(_ context.Context, merchant, orderNo string) (*domain.OrderFacts, error) {
	t.mu.RLock()
	defer t.mu.RUnlock()
	known := t.orders[orderNo]
	for _, whose := range [...]string{merchant, ""} {
		if i := indexOf(known, whose); i >= 0 {
			facts := known[i].facts.OrderFacts
			return &facts, nil
		}
	}
	return nil, nil
}
