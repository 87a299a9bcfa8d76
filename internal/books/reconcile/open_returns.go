package reconcile

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"io/fs"
	"os"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/projections/wallet"
)

// returnsCache remembers who has an open return, because every page of the console counts the tasks.
type returnsCache struct {
	mu        sync.Mutex
	asOf      returnsVersion
	read      eventstore.Position // of the wallet entries
	merchants map[domain.Currency]map[string]bool
	lastDays  map[string]string // of a return without a number, by file; "" if it has none

	unsettled   bool // some return is open, contested, or waits for its break
	contestable bool // there is an assignment, which a new return may contest
}

// holdsAt spares a ledger whose returns are all settled the reconciliation, until the next file or decision.
func (c *returnsCache) holdsAt(now returnsVersion) bool {
	switch {
	case c.unsettled:
		return now == c.asOf
	case c.contestable && now.lastReturn != c.asOf.lastReturn:
		return false
	}
	return now.files == c.asOf.files && now.nextDecision == c.asOf.nextDecision
}

// returnsVersion changes with what opens and settles a return: files, which are only added,
// decisions, and booked returns.
type returnsVersion struct {
	files        int
	nextDecision int64
	lastReturn   int64 // its position
	hour         int64 // in rare cases, another event or a setting does too
}

// HasOpenReturn reports whether a credit of any day that looks like a return may be a merchant's, and
// is not yet assigned, paired or explained, or is contested. query is called only if
// the answer is not cached.
func (b Books) HasOpenReturn(ctx context.Context, files Originals, merchant string, currency domain.Currency, query func() (BankQuery, error)) (bool, error) {
	stored, err := os.ReadDir(files.Dir)
	if errors.Is(err, fs.ErrNotExist) {
		return false, nil
	}
	if err != nil || len(stored) == 0 {
		return false, err
	}
	c := &b.Bank.returns
	c.mu.Lock()
	defer c.mu.Unlock()
	now := returnsVersion{len(stored), c.asOf.nextDecision, c.asOf.lastReturn, b.Clock.Now().Truncate(time.Hour).Unix()}
	for rec, err := range b.Reader.Store.ReadStream(ctx, domain.ReconciliationStream, now.nextDecision, eventstore.ReadOptions{}) {
		if err != nil {
			return false, err
		}
		now.nextDecision = rec.Revision + 1
	}
	read, err := wallet.EachEntry(ctx, b.Reader.Views, wallet.EntryFilter{Kinds: []string{wallet.Return}, After: c.read}, func(e wallet.Entry) error {
		now.lastReturn = max(now.lastReturn, e.Position)
		return nil
	})
	if err != nil {
		return false, err
	}
	c.read = read
	if !c.holdsAt(now) {
		c.unsettled, c.contestable = false, false
		c.asOf, c.merchants = now, map[domain.Currency]map[string]bool{}
	}
	if c.merchants[currency] == nil {
		c.merchants[currency], err = b.findOpenReturns(ctx, files, query)
	}
	return c.merchants[currency][merchant], err
}

// findOpenReturns returns the merchants of each open return's candidates, or else those of its account.
func (b Books) findOpenReturns(ctx context.Context, files Originals, query func() (BankQuery, error)) (map[string]bool, error) {
	day, err := b.Bank.returns.lastDay(ctx, files)
	if err != nil {
		return nil, err
	}
	merchants := map[string]bool{}
	if day == "" {
		return merchants, nil
	}
	q, err := query()
	if err != nil {
		return nil, err
	}
	q.Day = max(day, b.Bank.earliestDay(q.Currency))
	m, err := b.match(ctx, files, q)
	if err != nil {
		return nil, err
	}
	open, cache := m.stillOpen((*openItem).mayLeaveUnpaid), &b.Bank.returns
	cache.unsettled = cache.unsettled || len(open)+len(m.contests) > 0
	cache.contestable = cache.contestable || len(m.assignments) > 0
	for _, c := range m.contests {
		merchants[c.merchant] = true
	}
	for _, row := range filter(open, func(it *openItem) bool { return !m.reachedItsPayout(it) }) {
		for _, c := range row.candidates {
			merchants[c.Merchant] = true
		}
		if len(row.candidates) == 0 {
			for _, merchant := range m.owners.merchants(cmp.Or(row.suggestion, row)) {
				merchants[merchant] = true
			}
		}
	}
	return merchants, nil
}

// mayLeaveUnpaid is true of what the bank calls a return, and of a credit that hints at one and fits a payout.
func (it *openItem) mayLeaveUnpaid() bool {
	if it.kind != unbookedCredit {
		return false
	}
	hinted := len(it.candidates) > 0 && it.saysSentBack()
	return it.returned || hinted
}

// reachedItsPayout reports whether an assigned credit is booked or has a break, which have their own tasks.
func (m *matcher) reachedItsPayout(row *openItem) bool {
	if row.awaits == "" {
		return false
	}
	return row.suggestion != nil || slices.ContainsFunc(m.breaks, func(b merchantBreak) bool {
		return strings.HasPrefix(b.Statement, pairedStatement(row.awaits))
	})
}

// lastDay is that of the latest return without a number, or "". It spares most ledgers the reconciliation.
func (c *returnsCache) lastDay(ctx context.Context, files Originals) (last string, _ error) {
	dir, err := files.open(ctx)
	if err != nil {
		return "", err
	}
	records, err := dir.Records()
	if err != nil {
		return "", err
	}
	days := map[string]string{}
	for _, stored := range records {
		id := fileID(stored.Content)
		day, known := c.lastDays[id]
		if !known {
			var r FileRecord
			if err := json.Unmarshal(stored.Content, &r); err != nil {
				return "", err
			}
			if err := r.loadMovements(dir); err != nil {
				return "", err
			}
			day = r.lastReturn()
		}
		days[id], last = day, max(last, day)
	}
	c.lastDays = days
	return last, nil
}

func (r *FileRecord) lastReturn() (day string) {
	for _, m := range r.Movements {
		_, err := time.Parse(time.DateOnly, m.Day)
		if err != nil || m.Reference != "" || strings.HasPrefix(m.Amount, "-") {
			continue
		}
		row := openItem{item: item{text: m.Text, returned: callsReturn(m)}}
		if row.saysSentBack() {
			day = max(day, m.Day)
		}
	}
	return day
}
