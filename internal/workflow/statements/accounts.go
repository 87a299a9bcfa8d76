package statements

import (
	"context"
	"encoding/json"
	"fmt"
	"maps"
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

func (r *FileRecord) loadMovements(dir archive.Store) error {
	if len(r.MovementChunks) == 0 {
		return nil
	}
	var content []byte
	for _, hash := range r.MovementChunks {
		chunk, err := dir.Chunk(hash)
		if err != nil {
			return fmt.Errorf("statement file %q: %w", r.Name, err)
		}
		content = append(content, chunk...)
	}
	return json.Unmarshal(content, &r.Movements)
}

// account is what statements show of a paying account, by day.
type account map[string]accountDay

// accountDay has a day's movements, oldest first, and the balances around them.
type accountDay struct {
	opening, closing int64
	items            []item
}

func (a account) days() []string { return slices.Sorted(maps.Keys(a)) }

// account returns what a file shows. It is nil if the file has no
// movement in the currency, no balance or an unreadable value: files cannot be deleted, so one of
// them must not block every reconciliation.
func (r *FileRecord) account(currency domain.Currency) account {
	fits := func(code string) bool { return code == "" || code == string(currency) }
	i := slices.IndexFunc(r.Totals, func(t types.StatementTotals) bool { return fits(t.Currency) && t.ClosingBalance != "" })
	if i < 0 {
		return nil
	}
	balance, ok := signedMinor(r.Totals[i].ClosingBalance, currency)
	a := account{}
	for _, m := range r.Movements {
		if !fits(m.Currency) {
			continue
		}
		minor, readable := signedMinor(m.Amount, currency)
		if _, err := time.Parse(time.DateOnly, m.Day); err != nil || !readable {
			return nil
		}
		balance -= minor
		a[m.Day] = accountDay{items: append(a[m.Day].items, statementItem(m, minor))}
	}
	if !ok || len(a) == 0 {
		return nil
	}
	for _, day := range a.days() {
		opening := balance
		for _, it := range a[day].items {
			balance += it.minor
		}
		a[day] = accountDay{opening, balance, a[day].items}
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

// extend adds what only an older file has: whole days, and the start or the end of a day.
func (a account) extend(older account) {
	for day, old := range older {
		d, shared := a[day]
		if !shared {
			a[day] = old
			continue
		}
		// Where neither file leads to the other's balance, the newer one is a correction.
		if n := old.reaches(d.opening); n >= 0 && d.reaches(old.opening) < 0 {
			d.opening, d.items = old.opening, slices.Concat(old.items[:n], d.items)
		}
		if n := old.reaches(d.closing); n >= 0 && d.reaches(old.closing) < 0 {
			d.closing, d.items = old.closing, slices.Concat(d.items, old.items[n:])
		}
		a[day] = d
	}
}

// reaches returns after how many movements the account first has a balance, or -1.
func (d accountDay) reaches(balance int64) int {
	for n, at := 0, d.opening; ; n++ {
		if at == balance {
			return n
		}
		if n == len(d.items) {
			return -1
		}
		at += d.items[n].minor
	}
}

// accounts joins the stored files of each account, under the name of one of its rails.
// It skips the files that were seen, adds the others to them, and counts both.
func (o Originals) accounts(ctx context.Context, q BankQuery, seen map[string]bool) (all map[string]account, files int, err error) {
	if all = map[string]account{}; o.Dir == "" {
		return all, 0, nil
	}
	dir, err := o.open(ctx)
	if err != nil {
		return nil, 0, err
	}
	newestFirst, err := dir.Records()
	if err != nil {
		return nil, 0, err
	}
	for _, stored := range newestFirst {
		var r FileRecord
		if err := json.Unmarshal(stored.Content, &r); err != nil {
			return nil, 0, err
		}
		if q.SameAccount != nil {
			r.Rail = slices.Min(append([]string{r.Rail}, q.SameAccount(r.Rail)...))
		}
		id := fmt.Sprintln(r.Rail, stored.StoredAt, archive.Hash(stored.Content))
		if seen[id] {
			continue
		}
		seen[id] = true
		if err := r.loadMovements(dir); err != nil {
			return nil, 0, err
		}
		switch a := r.account(q.Currency); {
		case a == nil:
		case all[r.Rail] == nil:
			all[r.Rail] = a
		default:
			all[r.Rail].extend(a)
		}
	}
	return all, len(newestFirst), nil
}
