package reconcile

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/books/counterparty"
	"github.com/amends-ledger/amends/internal/derive/madeup"
	"github.com/amends-ledger/amends/internal/storage/archive"
)

// storeMovements moves the record's movements into chunks.
func (r *FileRecord) storeMovements(dir archive.Store) error {
	if len(r.Movements) == 0 {
		return nil
	}
	masked := slices.Clone(r.Movements)
	for i, m := range masked { // any client may have sent them
		masked[i].Counterparty = counterparty.Parse(m.Counterparty).String()
	}
	content, err := json.Marshal(masked)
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

// accountKey names an account. A rail's first account has no number, since not every file states one.
type accountKey struct{ rail, number string }

// accountDay has a day's movements, oldest first, and the balances around them.
type accountDay struct {
	opening, closing int64
	items            []item
	settled          map[int64]bool // amounts of the payouts that the cache dropped from items
	// possible are all balances that the day passes, if its whole file ends where it began. The
	// order of such rows does not show at which of them it began.
	possible map[int64]bool
}

func (a account) days() []string { return slices.Sorted(maps.Keys(a)) }

// period is derived from the movements for the files of earlier releases.
func (r *FileRecord) period() (p types.StatementPeriod) {
	if r.Period != nil {
		return *r.Period
	}
	for _, m := range r.Movements {
		p.FirstDay, p.LastDay = min(cmp.Or(p.FirstDay, m.Day), m.Day), max(p.LastDay, m.Day)
	}
	for _, t := range r.Totals {
		if t.ClosingBalance != "" && len(r.Movements) > 0 {
			p.Balances = append(p.Balances, types.StatementBalance{Currency: t.Currency, Closing: t.ClosingBalance})
		}
	}
	return p
}

// accounts returns what a file shows in a currency, by account number. It is nil if a value is
// unreadable, so that one file cannot block every reconciliation.
func (r *FileRecord) accounts(p types.StatementPeriod, currency domain.Currency) map[string]account {
	fits := func(code string) bool { return code == "" || code == string(currency) }
	all, balances := map[string]account{}, map[string]int64{}
	for _, b := range p.Balances {
		if closing, ok := signedMinor(b.Closing, currency); ok && fits(b.Currency) {
			all[b.Account], balances[b.Account] = account{}, balances[b.Account]+closing
		}
	}
	for _, m := range r.Movements {
		if a := all[m.Account]; a != nil && fits(m.Currency) {
			minor, readable := signedMinor(m.Amount, currency)
			if _, err := time.Parse(time.DateOnly, m.Day); err != nil || !readable {
				return nil
			}
			a[m.Day] = accountDay{items: append(a[m.Day].items, statementItem(r.Rail, m, minor))}
		}
	}
	for number, a := range all {
		if len(a) == 0 && r.Period == nil { // its movements are in another currency
			return nil
		}
		if len(a) == 0 {
			a[p.FirstDay] = accountDay{}
		}
		balance := balances[number]
		for _, day := range slices.Backward(a.days()) {
			d := accountDay{opening: balance, closing: balance, items: a[day].items}
			noteCharges(d.items)
			for _, it := range d.items {
				d.opening -= it.minor
			}
			a[day], balance = d, d.opening
		}
		a.notePossibleBalances()
	}
	return all
}

func (a account) notePossibleBalances() {
	for _, d := range a {
		if d.opening != d.closing {
			return
		}
	}
	for day, d := range a {
		d.possible = map[int64]bool{}
		balance := d.opening
		for _, it := range d.items {
			balance += it.minor
			d.possible[balance] = true
		}
		a[day] = d
	}
}

// connected lets each day that nets to zero begin at the balance of the day before it, if its rows
// allow that. Those at the account's start follow the day after them.
func (a account) connected() account {
	a, days := maps.Clone(a), a.days()
	connect := func(day string, balance int64) {
		if d := a[day]; d.possible[balance] && d.opening == d.closing {
			d.opening, d.closing = balance, balance
			a[day] = d
		}
	}
	certain := max(slices.IndexFunc(days, func(day string) bool { return len(a[day].possible) == 0 }), 0)
	for i := certain - 1; i >= 0; i-- {
		connect(days[i], a[days[i+1]].opening)
	}
	for i := certain + 1; i < len(days); i++ {
		connect(days[i], a[days[i-1]].closing)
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

// addFiles adds the files that s lacks, oldest first, and returns their payouts: true for those with
// a debit. valid is false if they change what s had.
func (s *sides) addFiles(ctx context.Context, o Originals, q BankQuery) (payouts map[string]bool, valid bool, err error) {
	payouts = map[string]bool{}
	if o.Dir == "" {
		return payouts, true, nil
	}
	dir, err := o.open(ctx)
	if err != nil {
		return nil, false, err
	}
	records, err := dir.Records()
	if err != nil {
		return nil, false, err
	}
	records = slices.DeleteFunc(records, func(r archive.Record) bool {
		practice := q.simulated.Live && isOfSandbox(r)
		return practice || q.decided.withdrawn[fileID(r.Content)]
	})
	slices.Reverse(records)
	known := len(s.files)
	for i, stored := range records {
		var r FileRecord
		if err := json.Unmarshal(stored.Content, &r); err != nil {
			return nil, false, err
		}
		rail := q.accountOf(r.Rail)
		id := rail + " " + fileID(stored.Content)
		if i < known {
			if s.files[i] != id {
				return nil, false, nil
			}
			continue
		}
		if err := r.loadMovements(dir); err != nil {
			return nil, false, err
		}
		s.files = append(s.files, id)
		overlaps := s.addFile(rail, &r, stored.StoredAt, q.Currency, payouts)
		if overlaps && known > 0 {
			return nil, false, nil
		}
	}
	return payouts, len(records) >= known, nil
}

// isOfSandbox reports whether a file was imported for practice.
func isOfSandbox(stored archive.Record) bool {
	var r struct{ Rail string }
	return json.Unmarshal(stored.Content, &r) == nil && r.Rail == madeup.Rail
}

func (s *sides) addFile(rail string, r *FileRecord, stored time.Time, currency domain.Currency, payouts map[string]bool) (overlaps bool) {
	period := r.period()
	if r.isQuietDay() {
		s.quiet[railDay{rail, period.LastDay}] = true
		return false
	}
	accounts := r.accounts(period, currency)
	for _, number := range slices.Sorted(maps.Keys(accounts)) {
		key := accountKey{rail, number}
		s.numbers[rail] = cmp.Or(s.numbers[rail], number)
		if s.numbers[rail] == number {
			key.number = ""
		}
		if s.accounts[key] == nil {
			s.accounts[key] = account{}
		}
		s.covered[key] = append(s.covered[key], r.span(period, stored))
		for _, d := range accounts[number] {
			for _, it := range d.items {
				payouts[it.payout()] = payouts[it.payout()] || it.minor < 0
				if s.eachRow != nil {
					s.eachRow(key, it)
				}
			}
		}
		overlaps = s.accounts[key].replace(accounts[number], period) || overlaps
	}
	return overlaps
}
