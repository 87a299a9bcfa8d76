package orders

import (
	"context"
	"database/sql"
	"encoding/json"
	"errors"
	"fmt"
	"hash/crc32"
	"reflect"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/storage/lite"
	"github.com/amends-ledger/amends/internal/storage/pgsql"
)

const (
	// The facts are JSON, because nodes of earlier releases use the table during an upgrade.
	sharedTables = `CREATE TABLE IF NOT EXISTS ~orders (
	order_no text COLLATE "C",
	merchant text COLLATE "C", -- '' is anybody's
	facts    text NOT NULL,
	sum      bigint NOT NULL, -- see checksum
	PRIMARY KEY (order_no, merchant)
)`
	sharedPart = "orders"
	// locks is among how many locks the numbers of orders are dealt out: whose an order is
	// follows from all that have its number, so one node at a time may put it.
	locks = 64
	// maxRecords limits how often one update is recorded while others overtake it.
	maxRecords = 5
	// takenAtOnce is how many orders are taken over in one transaction.
	takenAtOnce = 10_000
)

// shared has orders in a database. Nothing of them is kept in memory: what one node was given
// counts on all.
type shared struct {
	db *pgsql.Shared
	lookups
}

// OpenShared opens the table that several nodes share, or begins it. from is a file that is
// taken over first, once, while nobody else has it open; "" is none. The table does not close
// db.
func OpenShared(ctx context.Context, db *pgsql.Shared, from string) (*File, error) {
	s := &shared{db, newLookups(db)}
	err := db.Make(ctx, sharedTables)
	if err == nil {
		err = db.Make(ctx, sharedNumbers)
	}
	if err == nil {
		err = db.MakeIndexes(ctx, endingIndex, postgres.indexes())
	}
	if err == nil {
		err = s.prepareSales(ctx)
	}
	if err == nil && from != "" {
		err = s.take(ctx, from)
	}
	if err != nil {
		return nil, fmt.Errorf("open orders in the database: %w", err)
	}
	return newFile(s), nil
}

func (s *shared) close() error { return nil }

func (s *shared) update(ctx context.Context, merchant string, from Origin, patches []Patch) (done Merged, err error) {
	numbers, names := make([]string, len(patches)), make([]string, len(patches))
	for i := range patches {
		numbers[i] = patches[i].Facts.ID
		names[i] = lockOf(numbers[i])
	}
	// The log may use the same pool of connections, so a change is recorded between two
	// transactions. The second stores it if it is still the same.
	var recorded, change domain.RecordOrderChange
	var due bool
	attempt := func(ctx context.Context, l pgsql.Look) error {
		if err := l.Lock(ctx, names...); err != nil {
			return err
		}
		known, err := knownOf(ctx, l, numbers)
		if err != nil {
			return err
		}
		c := newChanges(newBatch(merchant, from), known)
		for i := range patches {
			if err := c.put(&patches[i]); err != nil {
				return err
			}
		}
		done = c.done
		if from.DryRun {
			return nil
		}
		change, due = c.toRecord()
		if due = due && !reflect.DeepEqual(change, recorded); due {
			return nil
		}
		return c.store(ctx, l)
	}
	for records := 0; ; records++ {
		switch err := s.db.Repeat(ctx, attempt); {
		case err != nil:
			return Merged{}, fmt.Errorf("put orders: %w", err)
		case !due:
			return done, nil
		case records == maxRecords:
			return Merged{}, errors.New("put orders: other updates keep changing the same orders; try again")
		}
		if err := from.Record(change); err != nil {
			return Merged{}, err
		}
		recorded = change
	}
}

func lockOf(orderNo string) string {
	return fmt.Sprint("orders ", crc32.ChecksumIEEE([]byte(orderNo))%locks)
}

// knownOf are the entries of numbers.
func knownOf(ctx context.Context, l pgsql.Look, numbers []string) (map[string][]entry, error) {
	known := map[string][]entry{}
	var no, merchant, text string
	var sum int64
	return known, l.Each(ctx, []any{&no, &merchant, &text, &sum}, func() error {
		known[no] = append(known[no], storedEntry(no, merchant, text, sum))
		return nil
	}, `SELECT order_no, merchant, facts, sum FROM ~orders WHERE order_no = ANY ($1)`, numbers)
}

// key is that of a row.
type key struct{ no, merchant string }

// changes are what many orders change, so that few statements store it.
type changes struct {
	*batch
	known map[string][]entry // by number
	gone  map[key]bool
	now   map[key]string // encoded facts

	indexed map[string][]indexEntry // by number, before the changes
}

func newChanges(b *batch, known map[string][]entry) *changes {
	return &changes{batch: b, known: known, gone: map[key]bool{}, now: map[key]string{}, indexed: map[string][]indexEntry{}}
}

func (c *changes) put(p *Patch) error {
	no := p.Facts.ID
	known := c.known[no]
	out, err := c.apply(known, p)
	if err != nil || out.next.facts == nil {
		return err
	}
	text, err := json.Marshal(out.next.facts)
	if out.next.text = string(text); err != nil {
		return err
	}
	for _, merchant := range out.drop {
		c.remove(key{no, merchant})
	}
	if out.at >= 0 && known[out.at].merchant != out.next.merchant {
		c.remove(key{no, known[out.at].merchant})
	}
	if out.at < 0 || !known[out.at].holds(out.next.merchant, out.next.text) {
		at := key{no, out.next.merchant}
		delete(c.gone, at)
		c.now[at] = out.next.text
	}
	c.remember(no)
	c.known[no] = out.into(known)
	return nil
}

func (c *changes) remove(k key) {
	c.gone[k] = true
	delete(c.now, k)
}

func (c *changes) store(ctx context.Context, l pgsql.Look) error {
	var gone rows
	for k := range c.gone {
		gone.add(k, "", 0)
	}
	if len(gone.numbers) > 0 {
		_, err := l.Exec(ctx, `DELETE FROM ~orders WHERE (order_no, merchant) IN (SELECT * FROM unnest($1::text[], $2::text[]))`, gone.numbers, gone.merchants)
		if err != nil {
			return err
		}
	}
	if err := c.reindex(ctx, l); err != nil {
		return err
	}
	var now rows
	for k, text := range c.now {
		now.add(k, text, checksum(k.no, k.merchant, text))
	}
	return now.store(ctx, l)
}

// rows are the columns of rows, as a statement takes them.
type rows struct {
	numbers, merchants, facts []string
	sums                      []int64
	index                     indexRows
}

func (r *rows) add(k key, facts string, sum int64) {
	r.numbers, r.merchants = append(r.numbers, k.no), append(r.merchants, k.merchant)
	r.facts, r.sums = append(r.facts, facts), append(r.sums, sum)
}

func (r *rows) store(ctx context.Context, l pgsql.Look) error {
	_, err := l.Exec(ctx, `INSERT INTO ~orders (order_no, merchant, facts, sum) SELECT * FROM unnest($1::text[], $2::text[], $3::text[], $4::bigint[])
		ON CONFLICT (order_no, merchant) DO UPDATE SET facts = excluded.facts, sum = excluded.sum`, r.numbers, r.merchants, r.facts, r.sums)
	if err != nil {
		return err
	}
	return r.index.exec(ctx, l, enlistShared)
}

// take takes over what a file has.
func (s *shared) take(ctx context.Context, path string) error {
	from, err := lite.OpenDB(path, lite.Create) // unchanged: its checksums identify it, also to an earlier release
	if err != nil {
		return fmt.Errorf("migrate %s: %w", path, err)
	}
	defer from.Close()
	n, sums, err := fingerprint(ctx, from)
	if err == nil && n > 0 {
		err = s.db.Take(ctx, sharedPart, fmt.Sprint(n, " ", sums), func(ctx context.Context, l pgsql.Look, after int64) (int64, bool, error) {
			some, err := rowsAfter(ctx, from, after)
			if err != nil || len(some.numbers) == 0 {
				return after, err == nil, err
			}
			return after + int64(len(some.numbers)), false, some.store(ctx, l)
		})
	}
	if err != nil {
		return fmt.Errorf("migrate %s: %w", path, err)
	}
	return nil
}

// fingerprint returns the number of a file's rows and the sum of their checksums.
func fingerprint(ctx context.Context, file *sql.DB) (n, sums int64, err error) {
	if _, err := file.ExecContext(ctx, schema); err != nil {
		return 0, 0, err
	}
	query := `SELECT count(*), 0 FROM orders`
	if has, err := hasColumn(file, "sum"); err != nil {
		return 0, 0, err
	} else if has {
		query = `SELECT count(*), coalesce(sum(sum), 0) FROM orders`
	}
	err = file.QueryRowContext(ctx, query).Scan(&n, &sums)
	return n, sums, err
}

// rowsAfter are the next rows of a file behind so many.
func rowsAfter(ctx context.Context, file *sql.DB, after int64) (some rows, err error) {
	err = eachRow(ctx, file, func(r *row) error {
		o, err := r.record()
		if err != nil {
			some.add(key{r.no, r.merchant}, "", damaged)
			return nil
		}
		some.index.add(r.no, indexEntries([]entry{{merchant: r.merchant, facts: o}}), nil)
		text, err := json.Marshal(o)
		some.add(key{r.no, r.merchant}, string(text), checksum(r.no, r.merchant, string(text)))
		return err
	}, `SELECT * FROM orders ORDER BY order_no, merchant LIMIT ? OFFSET ?`, takenAtOnce, after)
	return some, err
}
