package vault

import (
	"context"
	"database/sql"
	"encoding/json"
	"errors"
	"time"

	"github.com/amends-ledger/amends/internal/storage/pgsql"
)

// The tables are an addition that earlier releases ignore, so the vault's version stays.
const (
	erasuresSchema = `
CREATE TABLE IF NOT EXISTS erasures (
	merchant   TEXT NOT NULL,
	pseudonym  TEXT NOT NULL,
	lookup     TEXT NOT NULL,
	generation INTEGER NOT NULL,
	at         INTEGER NOT NULL,
	PRIMARY KEY (merchant, pseudonym)
) WITHOUT ROWID, STRICT;
CREATE INDEX IF NOT EXISTS erasures_by_lookup ON erasures (merchant, lookup);`

	sharedErasures = `CREATE TABLE IF NOT EXISTS ~erasures (
	merchant   text COLLATE "C",
	pseudonym  text COLLATE "C",
	lookup     text COLLATE "C" NOT NULL,
	generation integer NOT NULL,
	at         bigint NOT NULL,
	PRIMARY KEY (merchant, pseudonym)
);
CREATE INDEX IF NOT EXISTS erasures_by_lookup ON ~erasures (merchant, lookup)`

	tombstoneColumns = "merchant, pseudonym, lookup, generation, at"
)

func (t *tombstone) fields() []any {
	return []any{&t.Merchant, &t.Pseudonym, &t.Lookup, &t.Generation, &t.At}
}

// sharedLease costs a node one query a second for each active merchant, and a merchant's first
// erasure a second.
const sharedLease = time.Second

func (v *file) lease() time.Duration   { return 0 }
func (s *shared) lease() time.Duration { return sharedLease }

func (v *file) addTombstones(ctx context.Context, all []tombstone) error {
	text, err := json.Marshal(all)
	if err == nil {
		_, err = v.write.ExecContext(ctx, `INSERT OR IGNORE INTO erasures (`+tombstoneColumns+`)
			SELECT value->>'merchant', value->>'pseudonym', value->>'lookup', value->>'generation', value->>'at' FROM json_each(?)`, string(text))
	}
	return err
}

func (s *shared) addTombstones(ctx context.Context, all []tombstone) error {
	text, err := json.Marshal(all)
	if err != nil {
		return err
	}
	return s.db.Repeat(ctx, func(ctx context.Context, l pgsql.Look) error {
		_, err := l.Exec(ctx, `INSERT INTO ~erasures (`+tombstoneColumns+`)
			SELECT `+tombstoneColumns+` FROM json_populate_recordset(NULL::~erasures, $1::text::json) ON CONFLICT DO NOTHING`, string(text))
		return err
	})
}

func (v *file) tombstones(ctx context.Context, merchant string, keys []string) ([]tombstone, error) {
	text, err := json.Marshal(keys)
	if err != nil {
		return nil, err
	}
	const from = `SELECT ` + tombstoneColumns + ` FROM json_each(?2) AS j CROSS JOIN erasures `
	return v.readTombstones(ctx, from+`WHERE merchant = ?1 AND pseudonym = j.value UNION `+
		from+`INDEXED BY erasures_by_lookup WHERE merchant = ?1 AND lookup = j.value`, merchant, string(text))
}

func (v *file) readTombstones(ctx context.Context, query string, args ...any) (all []tombstone, err error) {
	var t tombstone
	err = eachRow(ctx, v.read, t.fields(), func() { all = append(all, t) }, query, args...)
	return all, err
}

func (v *file) someTombstones(ctx context.Context, merchant string, limit int) ([]tombstone, error) {
	return v.readTombstones(ctx, `SELECT `+tombstoneColumns+` FROM erasures WHERE merchant = ? LIMIT ?`, merchant, limit)
}

func (s *shared) someTombstones(ctx context.Context, merchant string, limit int) (all []tombstone, err error) {
	var t tombstone
	err = s.db.Read(ctx, func(ctx context.Context, l pgsql.Look) error {
		all = nil
		return l.Each(ctx, t.fields(), func() error { all = append(all, t); return nil },
			`SELECT `+tombstoneColumns+` FROM ~erasures WHERE merchant = $1 LIMIT $2`, merchant, limit)
	})
	return all, err
}

func (v *file) hasTombstones(ctx context.Context, merchant string) (has bool, err error) {
	err = v.read.QueryRowContext(ctx, `SELECT EXISTS (SELECT 1 FROM erasures WHERE merchant = ?)`, merchant).Scan(&has)
	return has, err
}

// takeTombstones copies those of a file. It can be repeated.
func (s *shared) takeTombstones(ctx context.Context, from *file) error {
	for last := (tombstone{}); ; {
		some, err := from.readTombstones(ctx, `SELECT `+tombstoneColumns+` FROM erasures WHERE (merchant, pseudonym) > (?, ?) ORDER BY 1, 2 LIMIT ?`,
			last.Merchant, last.Pseudonym, takenAtOnce)
		if err != nil || len(some) == 0 {
			return err
		}
		if err := s.addTombstones(ctx, some); err != nil {
			return err
		}
		last = some[len(some)-1]
	}
}

// hiddenIn lists the pseudonyms that have a tombstone in a file, which may be of an earlier release.
func hiddenIn(ctx context.Context, db *sql.DB) (hidden map[string]bool, err error) {
	var upgraded bool
	if err := db.QueryRowContext(ctx, `SELECT EXISTS (SELECT 1 FROM sqlite_schema WHERE name = 'erasures')`).Scan(&upgraded); err != nil || !upgraded {
		return nil, err
	}
	var name string
	hidden = map[string]bool{}
	return hidden, eachRow(ctx, db, []any{&name}, func() { hidden[name] = true }, `SELECT pseudonym FROM erasures`)
}

func (s *shared) hidden(ctx context.Context) (map[string]bool, error) {
	var name string
	hidden := map[string]bool{}
	return hidden, s.db.Read(ctx, func(ctx context.Context, l pgsql.Look) error {
		return l.Each(ctx, []any{&name}, func() error { hidden[name] = true; return nil }, `SELECT pseudonym FROM ~erasures`)
	})
}

// markHidden sets Known.Hidden for visit.
func markHidden(hidden map[string]bool, visit func(Known) error) func(Known) error {
	return func(k Known) error {
		k.Hidden = !k.Erased && hidden[k.Pseudonym]
		return visit(k)
	}
}

func (v *file) eachPayee(ctx context.Context, customer string, visit func(pseudonym, account string)) error {
	var pseudonym, account string
	query, args := `SELECT pseudonym, value FROM persons WHERE kind = 'payee' AND value IS NOT NULL`, []any(nil)
	if customer != "" {
		query, args = query+` AND form > ?1 || ' ' AND form < ?1 || '!'`, []any{customer} // as in erasePayees
	}
	return eachRow(ctx, v.read, []any{&pseudonym, &account}, func() { visit(pseudonym, account) }, query, args...)
}

func (s *shared) eachPayee(ctx context.Context, customer string, visit func(pseudonym, account string)) error {
	where, args := "", []any{int64(0), takenAtOnce}
	if customer != "" {
		where, args = " AND customer = $3", append(args, customer)
	}
	for more := true; more; {
		var id int64
		var pseudonym string
		var sealed []byte
		var page [][2]string
		err := s.db.Read(ctx, func(ctx context.Context, l pgsql.Look) error {
			page = nil
			return l.Each(ctx, []any{&id, &pseudonym, &sealed}, func() error {
				account, _, _, err := s.open(pseudonym, sealed)
				page = append(page, [2]string{pseudonym, account})
				return err
			}, `SELECT id, pseudonym, sealed FROM ~persons WHERE kind = 'payee' AND sealed IS NOT NULL AND id > $1`+where+` ORDER BY id LIMIT $2`, args...)
		})
		if err != nil {
			return err
		}
		for _, row := range page {
			visit(row[0], row[1])
		}
		args[0], more = id, len(page) == takenAtOnce
	}
	return nil
}

func eachRow(ctx context.Context, db *sql.DB, fields []any, visit func(), query string, args ...any) error {
	rows, err := db.QueryContext(ctx, query, args...)
	if err != nil {
		return err
	}
	for err == nil && rows.Next() {
		if err = rows.Scan(fields...); err == nil {
			visit()
		}
	}
	return errors.Join(err, rows.Err(), rows.Close())
}
