package webhooks

import (
	"context"
	"database/sql"
	"encoding/json"
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/derive/eventtypes"
	"github.com/amends-ledger/amends/internal/storage/lite"
)

// keptDeliveries is how many of a webhook's latest deliveries are listed.
const keptDeliveries = 100

const schema = `
CREATE TABLE IF NOT EXISTS webhooks (
	id TEXT PRIMARY KEY, merchant TEXT NOT NULL, address TEXT NOT NULL, types TEXT NOT NULL, created INTEGER NOT NULL,
	secret BLOB NOT NULL, before BLOB, until INTEGER NOT NULL DEFAULT 0, place TEXT NOT NULL,
	UNIQUE (merchant, address)
) STRICT;
CREATE TABLE IF NOT EXISTS deliveries (
	n INTEGER PRIMARY KEY, webhook TEXT NOT NULL, event TEXT NOT NULL, type TEXT NOT NULL, position INTEGER NOT NULL, revision INTEGER NOT NULL,
	at INTEGER NOT NULL, took INTEGER NOT NULL, try INTEGER NOT NULL, status INTEGER NOT NULL, error TEXT NOT NULL
) STRICT;
CREATE INDEX IF NOT EXISTS deliveries_of ON deliveries (webhook, n);`

// kept is where webhooks are, with their latest deliveries.
type kept interface {
	// all reads the webhooks of a merchant, or with "" every one.
	all(ctx context.Context, merchant string) ([]*hook, error)
	// put stores a webhook as it is now. It needs its lock. errChanged says that another node has
	// changed it meanwhile.
	put(ctx context.Context, h *hook) error
	remove(ctx context.Context, id string) error
	// note stores deliveries, and with them how far the webhook is, unless another node has changed
	// it since that version; at is nil where that counts no more.
	note(ctx context.Context, id string, version int64, at *place, all []Delivery) error
	// deliveries are the latest of a webhook, the last one first.
	deliveries(ctx context.Context, id string) ([]Delivery, error)
	// state differs after each change of a webhook by anybody; "" where nobody else changes any.
	state(ctx context.Context) (string, error)
	close() error
}

// table keeps webhooks in a file of SQLite. Times are in nanoseconds since 1970.
type table struct{ db *sql.DB }

func (t *table) state(context.Context) (string, error) { return "", nil }

func openTable(ctx context.Context, path string) (*table, error) {
	// synchronous(NORMAL): a loss of power may take the last deliveries back, which are then
	// made again.
	db, err := lite.OpenDB(path, lite.Create, "journal_mode(WAL)", "synchronous(NORMAL)")
	if err != nil {
		return nil, err
	}
	if _, err := db.ExecContext(ctx, schema); err != nil {
		return nil, errors.Join(err, db.Close())
	}
	return &table{db}, nil
}

func (t *table) close() error { return t.db.Close() }

func (t *table) all(ctx context.Context, merchant string) (all []*hook, err error) {
	rows, err := t.db.QueryContext(ctx, `SELECT `+hookColumns+` FROM webhooks WHERE ?1 IN ('', merchant) ORDER BY created, id`, merchant)
	if err != nil {
		return nil, err
	}
	defer rows.Close()
	for rows.Next() {
		var r hookRow
		if err := rows.Scan(r.fields()...); err != nil {
			return nil, err
		}
		h, err := r.hook()
		if err != nil {
			return nil, err
		}
		all = append(all, h)
	}
	return all, rows.Err()
}

// hookRow is a webhook as it is stored.
type hookRow struct {
	id, merchant, address, types string
	created                      int64
	secret, before               []byte
	until                        int64
	place                        string
}

const hookColumns = `id, merchant, address, types, created, secret, before, until, place`

func (r *hookRow) fields() []any {
	return []any{&r.id, &r.merchant, &r.address, &r.types, &r.created, &r.secret, &r.before, &r.until, &r.place}
}

func (r *hookRow) hook() (*hook, error) {
	h := &hook{
		id: r.id, merchant: r.merchant, address: r.address, created: time.Unix(0, r.created).UTC(),
		secrets: secrets{now: r.secret, before: r.before, until: time.Unix(0, r.until)},
	}
	if r.types != "" {
		h.types = eventtypes.CompleteEnds(strings.Split(r.types, ","))
	}
	if err := json.Unmarshal([]byte(r.place), &h.place); err != nil {
		return nil, fmt.Errorf("webhook %s: %w", h.id, err)
	}
	h.saved = h.place.Next
	return h, nil
}

// row is the webhook as it is stored, in the order of hookColumns. It needs its lock.
func (h *hook) row() ([]any, error) {
	at, err := json.Marshal(h.place)
	if err != nil {
		return nil, err
	}
	until := int64(0)
	if !h.secrets.until.IsZero() {
		until = h.secrets.until.UnixNano()
	}
	return []any{h.id, h.merchant, h.address, strings.Join(h.types, ","), h.created.UnixNano(), h.secrets.now, h.secrets.before, until, string(at)}, nil
}

func (t *table) put(ctx context.Context, h *hook) error {
	row, err := h.row()
	if err != nil {
		return err
	}
	_, err = t.db.ExecContext(ctx, `INSERT INTO webhooks (`+hookColumns+`) VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?)
		ON CONFLICT (id) DO UPDATE SET address = excluded.address, types = excluded.types, secret = excluded.secret, before = excluded.before,
		until = excluded.until, place = excluded.place`, row...)
	if err == nil {
		h.saved = h.place.Next
	}
	return err
}

func (t *table) remove(ctx context.Context, id string) error {
	tx, err := t.db.BeginTx(ctx, nil)
	if err != nil {
		return err
	}
	defer tx.Rollback() // nothing to do after the commit
	for _, statement := range []string{`DELETE FROM deliveries WHERE webhook = ?`, `DELETE FROM webhooks WHERE id = ?`} {
		if _, err := tx.ExecContext(ctx, statement, id); err != nil {
			return err
		}
	}
	return tx.Commit()
}

func (t *table) note(ctx context.Context, id string, _ int64, at *place, all []Delivery) error {
	tx, err := t.db.BeginTx(ctx, nil)
	if err != nil {
		return err
	}
	defer tx.Rollback() // nothing to do after the commit
	if at != nil {
		text, err := json.Marshal(at)
		if err != nil {
			return err
		}
		if _, err := tx.ExecContext(ctx, `UPDATE webhooks SET place = ? WHERE id = ?`, string(text), id); err != nil {
			return err
		}
	}
	for _, d := range all {
		if _, err := tx.ExecContext(ctx, `INSERT INTO deliveries (webhook, event, type, position, revision, at, took, try, status, error) VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?)`,
			endpointID(id), d.Event, d.Type, int64(d.Position), d.Revision, d.At.UnixNano(), int64(d.Took), d.Try, d.Status, d.Error); err != nil {
			return err
		}
	}
	if len(all) > 0 {
		if _, err := tx.ExecContext(ctx, `DELETE FROM deliveries WHERE webhook = ?1 AND n <= (SELECT n FROM deliveries WHERE webhook = ?1 ORDER BY n DESC LIMIT 1 OFFSET ?2)`, endpointID(id), keptDeliveries); err != nil {
			return err
		}
	}
	return tx.Commit()
}

func (t *table) deliveries(ctx context.Context, id string) (all []Delivery, err error) {
	rows, err := t.db.QueryContext(ctx, `SELECT event, type, position, revision, at, took, try, status, error FROM deliveries WHERE webhook = ? ORDER BY n DESC`, id)
	if err != nil {
		return nil, err
	}
	defer rows.Close()
	for rows.Next() {
		var d Delivery
		var position, at, took int64
		if err := rows.Scan(&d.Event, &d.Type, &position, &d.Revision, &at, &took, &d.Try, &d.Status, &d.Error); err != nil {
			return nil, err
		}
		d.Position, d.At, d.Took = eventstore.Position(position), time.Unix(0, at).UTC(), time.Duration(took)
		all = append(all, d)
	}
	return all, rows.Err()
}
