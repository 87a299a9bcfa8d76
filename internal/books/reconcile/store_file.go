package reconcile

import (
	"context"
	"maps"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/ledger"
)

// StoreFile stores a statement's file, which precedes its import. If the file gives an assigned credit the
// number of another payout, the assignment is undone, or one credit would return both payouts.
func (b Books) StoreFile(ctx context.Context, files Originals, q BankQuery, r ledger.Request, upload types.StatementFileUpload) (types.StatementFile, error) {
	decided, err := b.Decisions(ctx)
	if err != nil {
		return types.StatementFile{}, err
	}
	file, err := files.Put(ctx, upload, b.Clock.Now(), decided)
	numbersCredit := slices.ContainsFunc(upload.Movements, func(m types.StatementMovement) bool {
		return m.Reference != "" && !strings.HasPrefix(m.Amount, "-")
	})
	if err != nil || !numbersCredit {
		return file, err
	}
	return file, b.undoContradicted(ctx, files, q, r)
}

func (b Books) undoContradicted(ctx context.Context, files Originals, q BankQuery, r ledger.Request) error {
	b.Bank.deciding.Lock()
	defer b.Bank.deciding.Unlock()
	release, err := b.Lock(ctx, domain.ReconciliationStream)
	if err != nil {
		return err
	}
	defer release()
	q.decided, err = b.Decisions(ctx)
	if err != nil {
		return err
	}
	ids, err := b.contradicted(ctx, files, q)
	if err != nil {
		return err
	}
	for _, id := range ids {
		if err := b.undoPairing(ctx, r, id, "a newer file names another payout"); err != nil {
			return err
		}
	}
	return nil
}

// equalCredits are the credits of one account, day and amount.
type equalCredits struct {
	payouts    []string // that they name
	unnumbered int      // that say that they came back, unlike a sale of that amount
	others     []string // the IDs of the rest
}

// creditsByRow has credits under the row ID that they have without a number: on their own day, and on the
// days that another export may give them.
type creditsByRow struct{ onDay, nearby map[string]equalCredits }

// of returns the credits that may stand for a row now.
func (c creditsByRow) of(row string) equalCredits {
	if same, found := c.onDay[row]; found {
		return same
	}
	return c.nearby[row]
}

func (c creditsByRow) addNearby(q BankQuery, row openItem, payout string) {
	day := row.day
	for n := -debitDays; n <= debitDays; n++ {
		row.day = addDays(day, n)
		id := q.rowID(&row)
		same := c.nearby[id]
		if payout == "" {
			same.unnumbered++
		} else {
			same.payouts = append(same.payouts, payout)
		}
		c.nearby[id] = same
	}
}

// contradicted returns the assignments that the numbered credits leave too few rows for.
func (b Books) contradicted(ctx context.Context, files Originals, q BankQuery) (ids []string, _ error) {
	imports, err := b.pairedImports(ctx)
	if err != nil {
		return nil, err
	}
	credits := creditsByRow{map[string]equalCredits{}, map[string]equalCredits{}}
	read := map[domain.Currency]bool{}
	unconfirmed := map[string][]string{} // decisions, by row ID
	for _, d := range q.decided.inForce {
		if len(d.items) != 2 || imports[d.ID] == nil {
			continue
		}
		in := imports[d.ID][0]
		q.Currency = in.Paid.Currency
		if !read[q.Currency] {
			read[q.Currency] = true
			if err := q.addCredits(ctx, files, credits); err != nil {
				return nil, err
			}
		}
		row := strings.Join(d.rows, "") // a payout's item has none
		unchanged := slices.ContainsFunc(d.items, func(id string) bool { return slices.Contains(credits.of(row).others, id) })
		if credits.of(row).payouts == nil || unchanged {
			continue
		}
		assigned, err := b.payoutsOf(ctx, in)
		if err != nil {
			return nil, err
		}
		if !slices.ContainsFunc(assigned, func(no string) bool { return slices.Contains(credits.of(row).payouts, no) }) {
			unconfirmed[row] = append(unconfirmed[row], d.ID)
		}
	}
	for _, row := range slices.Sorted(maps.Keys(unconfirmed)) {
		if len(unconfirmed[row]) > credits.of(row).unnumbered {
			ids = append(ids, unconfirmed[row]...)
		}
	}
	return ids, nil
}

// addCredits adds the credits that count now.
func (q BankQuery) addCredits(ctx context.Context, files Originals, credits creditsByRow) error {
	s, seen := newSides(), map[string]int{}
	_, _, err := s.addFiles(ctx, files, q)
	for key, a := range s.accounts {
		for _, d := range a {
			for _, it := range d.items {
				if it.minor <= 0 {
					continue
				}
				row := &openItem{item: it, account: key}
				row.kind = unbookedCredit
				id := q.rowID(row)
				same := credits.onDay[id]
				if it.ofPayout() {
					same.payouts = append(same.payouts, it.reference)
					credits.addNearby(q, *row, it.reference)
				} else if row.saysSentBack() {
					same.unnumbered++
					credits.addNearby(q, *row, "")
				} else {
					same.others = append(same.others, q.itemID(row.content(), row.minor, seen[id+row.text]))
					seen[id+row.text]++
				}
				credits.onDay[id] = same
			}
		}
	}
	return err
}
