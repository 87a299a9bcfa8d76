package statements

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/storage/archive"
)

// storeMovements moves the record's movements into chunks.
func (r *FileRecord) storeMovements(dir archive.Store) error {
	if len(r.Movements) == 0 {
		return nil
	}
	content, err := json.Marshal(r.Movements)
	if err != nil {
		return err
	}
	r.Movements = nil
	for chunk := range slices.Chunk(content, archive.ChunkBytes) {
		hash, err := dir.PutChunk(chunk)
		if err != nil {
			return err
		}
		r.MovementChunks = append(r.MovementChunks, hash)
	}
	return nil
}

func loadRecord(dir archive.Store, stored archive.Record) (r FileRecord, err error) {
	if err := json.Unmarshal(stored.Content, &r); err != nil || len(r.MovementChunks) == 0 {
		return r, err
	}
	var content []byte
	for _, hash := range r.MovementChunks {
		chunk, err := dir.Chunk(hash)
		if err != nil {
			return r, fmt.Errorf("statement file %q: %w", r.Name, err)
		}
		content = append(content, chunk...)
	}
	err = json.Unmarshal(content, &r.Movements)
	return r, err
}

// account is what statements show of a paying account.
type account struct {
	first, last      string // days of its movements
	opening, closing int64
	days             map[string][]item
}

// through returns what a file shows up to the end of a day. It is nil if the file has no such
// movement in the currency, no balance or an unreadable value: files cannot be deleted, so one of
// them must not block every reconciliation.
func (r *FileRecord) through(day string, currency domain.Currency) *account {
	fits := func(code string) bool { return code == "" || code == string(currency) }
	i := slices.IndexFunc(r.Totals, func(t types.StatementTotals) bool { return fits(t.Currency) && t.ClosingBalance != "" })
	if i < 0 {
		return nil
	}
	balance, ok := signedMinor(r.Totals[i].ClosingBalance, currency)
	a := &account{first: day, opening: balance, closing: balance, days: map[string][]item{}}
	for _, m := range r.Movements {
		if !fits(m.Currency) {
			continue
		}
		minor, readable := signedMinor(m.Amount, currency)
		if _, err := time.Parse(time.DateOnly, m.Day); err != nil || !readable {
			return nil
		}
		a.opening -= minor
		if m.Day > day {
			a.closing -= minor
			continue
		}
		a.first, a.last = min(a.first, m.Day), max(a.last, m.Day)
		a.days[m.Day] = append(a.days[m.Day], statementItem(m, minor))
	}
	if !ok || len(a.days) == 0 {
		return nil
	}
	return a
}

func signedMinor(amount string, currency domain.Currency) (minor int64, ok bool) {
	amount, negative := strings.CutPrefix(amount, "-")
	if strings.Contains(amount, ".") { // a file may have more decimals than its currency
		amount = strings.TrimSuffix(strings.TrimRight(amount, "0"), ".")
	}
	m, err := domain.ParseMoney(amount, currency)
	if negative {
		m.Minor = -m.Minor
	}
	return m.Minor, err == nil
}

// extend adds the days that only an older file has.
func (a *account) extend(older *account) {
	if older.first < a.first {
		a.first, a.opening = older.first, older.opening
	}
	if older.last > a.last {
		a.last, a.closing = older.last, older.closing
	}
	for day, items := range older.days {
		if a.days[day] == nil {
			a.days[day] = items
		}
	}
}

// accounts joins the stored files of each account, under the name of one of its rails.
func (o Originals) accounts(ctx context.Context, q BankQuery) (map[string]*account, error) {
	all := map[string]*account{}
	if o.Dir == "" {
		return all, nil
	}
	dir, err := o.open(ctx)
	if err != nil {
		return nil, err
	}
	newestFirst, err := dir.Records()
	if err != nil {
		return nil, err
	}
	for _, stored := range newestFirst {
		r, err := loadRecord(dir, stored)
		if err != nil {
			return nil, err
		}
		if q.SameAccount != nil {
			r.Rail = slices.Min(append([]string{r.Rail}, q.SameAccount(r.Rail)...))
		}
		switch a := r.through(q.Day, q.Currency); {
		case a == nil:
		case all[r.Rail] == nil:
			all[r.Rail] = a
		default:
			all[r.Rail].extend(a)
		}
	}
	return all, nil
}
