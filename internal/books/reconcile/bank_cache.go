package reconcile

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"sync"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/projections/wallet"
)

const (
	// settleDays is how long a matched payout stays cached, since most returns come within days.
	settleDays = 7
	// maxCached limits the items of a currency, of about 500 bytes each.
	maxCached = 300_000
)

// BankCache lets a bank reconciliation continue from the one before. The zero value is empty.
type BankCache struct {
	mu        sync.Mutex
	sides     map[domain.Currency]*sides
	deciding  sync.Mutex // held from the check of a decision until it is recorded
	returns   returnsCache
	decisions decisionLog
}

// earliestDay is the first that can be reconciled without reading everything again.
func (c *BankCache) earliestDay(currency domain.Currency) string {
	c.mu.Lock()
	defer c.mu.Unlock()
	if s := c.sides[currency]; s != nil {
		return s.settledThrough
	}
	return ""
}

// entrySource visits the wallet entries that moved money after a position, and returns how far it read.
type entrySource func(after eventstore.Position, each func(wallet.Entry) error) (eventstore.Position, error)

// sides are the statements and the books of a currency, less what is settled.
type sides struct {
	files    []string // that accounts has, oldest first
	accounts map[accountKey]account
	numbers  map[string]string // of each rail's first account
	covered  map[accountKey][]span
	quiet    map[railDay]bool // the provider said that nothing moved
	first    string           // day of the first statement

	eachRow func(accountKey, item) // also sees those that a newer file replaces; may be nil

	position  eventstore.Position
	opening   int64     // the books before first
	entries   []booking // from first on
	uses      map[railUse]bool
	simulated wallet.Simulated // what entries lacks

	openingOf  map[string]int64 // opening, by merchant
	paidBefore []item           // shortly before first, so a statement may have their debits or returns

	settled        int64  // the change of the books by what was dropped from both sides
	settledThrough string // none of them has a later day
	shelf          shelf
	shelvedEntries map[string]bool // by reference
}

func newSides() *sides {
	return &sides{
		uses: map[railUse]bool{}, openingOf: map[string]int64{}, shelf: shelf{}, shelvedEntries: map[string]bool{},
		accounts: map[accountKey]account{}, numbers: map[string]string{}, covered: map[accountKey][]span{}, quiet: map[railDay]bool{},
	}
}

// railUse says that a merchant has paid through a rail, or for "" that it has a wallet.
type railUse struct{ merchant, rail string }

// booking is a wallet entry.
type booking struct {
	item
	merchant string
	payment  bool // a payout has only one
}

func (c *BankCache) reconcile(ctx context.Context, files Originals, q BankQuery, source entrySource) (out *matcher, err error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	s := c.sides[q.Currency]
	delete(c.sides, q.Currency) // an error leaves it half updated
	valid := s != nil && q.Day >= s.settledThrough && s.shelfHolds(q.decided) && s.simulated.Equal(q.simulated)
	if valid {
		valid, err = s.update(ctx, files, q, source)
	}
	if !valid && err == nil {
		s = newSides()
		s.simulated = q.simulated
		_, err = s.update(ctx, files, q, source)
	}
	if err != nil {
		return out, err
	}
	through := addDays(q.Day, -settleDays)
	s.shelve(q, through)
	cached := s.settle(through)
	for _, done := range s.shelf {
		cached += len(done.items)
	}
	if cached <= maxCached {
		if c.sides == nil {
			c.sides = map[domain.Currency]*sides{}
		}
		c.sides[q.Currency] = s
	}
	return q.match(s), nil
}

// update adds the new files and entries. It reports false if they may concern what was dropped.
func (s *sides) update(ctx context.Context, files Originals, q BankQuery, source entrySource) (valid bool, err error) {
	named, valid, err := s.addFiles(ctx, files, q)
	if !valid || len(s.accounts) == 0 {
		return valid, err
	}
	delete(named, "")
	first := ""
	for _, a := range s.accounts {
		day := a.days()[0]
		first = min(cmp.Or(first, day), day)
	}
	if s.position > 0 && first != s.first {
		return false, nil
	}
	s.first = first
	recent := addDays(first, -suspectDays)
	debited, continued := maps.Clone(named), s.position > 0
	s.position, err = source(s.position, func(e wallet.Entry) error {
		s.uses[railUse{e.Merchant, e.Rail}] = true
		valid = valid && !s.shelvedEntries[cmp.Or(e.Payout, e.Reference)]
		if e.Day < s.first && !debited[e.Payout] { // else it was in transit when the statements began
			s.opening += e.Change()
			s.openingOf[e.Merchant] += e.Change()
			if e.Category == wallet.CategoryPaid && e.Day >= recent {
				s.paidBefore = append(s.paidBefore, entryItem(e))
			}
			valid = valid && !continued // an earlier file may have its debit
		} else {
			s.entries, named[e.Payout] = append(s.entries, booking{entryItem(e), e.Merchant, e.Category == wallet.CategoryPaid}), true
		}
		return nil
	})
	delete(named, "")
	for _, e := range s.entries {
		if e.payment { // so its payout was not dropped
			delete(named, e.reference)
		}
	}
	return valid && len(named) == 0, err
}

// settle drops the paid payouts on which both sides have agreed since a day, and counts what is left.
func (s *sides) settle(through string) (left int) {
	type payout struct {
		difference           int64
		moreEntries          int // than rows; a pairing may have the others
		paid, stated, recent bool
	}
	all := map[string]payout{}
	add := func(it item, payment bool) {
		if p := all[it.reference]; it.ofPayout() {
			more := -1
			if it.booked {
				more = 1
			}
			all[it.reference] = payout{p.difference + it.minor, p.moreEntries + more, p.paid || payment, p.stated || !it.booked, p.recent || it.day > through}
		}
	}
	settled := func(it item) bool { return all[it.payout()] == payout{paid: true, stated: true} }
	for _, e := range s.entries {
		add(e.item, e.payment)
	}
	for _, a := range s.accounts {
		for _, d := range a {
			for _, it := range d.items {
				add(it, false)
			}
		}
	}
	// What is left is copied, to release the memory of the rest.
	for _, a := range s.accounts {
		for day, d := range a {
			if d.settled == nil {
				d.settled = map[int64]bool{}
			}
			for _, it := range d.items {
				if settled(it) {
					d.settled[it.minor] = true
				}
			}
			d.items = slices.Clone(slices.DeleteFunc(d.items, settled))
			a[day], left = d, left+len(d.items)
		}
	}
	var entries []booking
	for _, e := range s.entries {
		if settled(e.item) {
			s.settled, s.settledThrough = s.settled-e.minor, max(s.settledThrough, through)
		} else {
			entries = append(entries, e)
		}
	}
	s.entries = entries
	return left + len(entries) + len(s.paidBefore)
}
