package vault

import (
	"context"
	"database/sql"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"slices"
)

// writer is one batch. Nobody else writes, so that what it reads stays true without a
// transaction around it all.
type writer struct {
	v     *file
	rows  map[whom]*entry // what callers asked for
	added []*entry        // of those, the new ones

	adopted []whom   // whose rows have another form now, and
	renamed []string // their pseudonyms
}

// issue finds or adds the rows of all values that are asked for.
func (w *writer) issue(batch []*task) error {
	missing := make(map[string]*entry) // by lookup
	for _, t := range batch {
		for _, value := range t.values {
			p := whom{t.kind, value.form}
			if _, known := w.rows[p]; known {
				continue
			}
			if e := w.v.value(p); e != nil {
				w.rows[p] = e
				continue
			}
			if value.bare != "" {
				if err := w.adopt(t.kind, value); err != nil {
					return fmt.Errorf("join spellings: %w", err)
				}
			}
			if lookup := w.v.lookup(t.kind, value.form); missing[lookup] == nil { // else typed twice, in two ways
				missing[lookup] = &entry{whom: p, value: value.value}
			}
		}
	}
	for tries := 0; len(missing) > 0; tries++ {
		if tries >= maxDraws {
			return errors.New("generate pseudonyms: the random source returned duplicates")
		}
		if err := w.findOrAdd(missing); err != nil {
			return fmt.Errorf("store values: %w", err)
		}
	}
	return nil
}

// maxDraws is more than a restarted simulation needs to get past what it drew in
// its last life, and still an end.
const maxDraws = 1 << 16

// drawn is a row that may be stored.
type drawn struct{ pseudonym, lookup, salt string }

// findOrAdd draws a pseudonym and a salt for each value, and stores those of the values
// that are not there. Of 80 bits, none is taken already; a simulation that begins again
// with the same randomness meets its own, and what can't be stored stays in missing
// and draws once more.
func (w *writer) findOrAdd(missing map[string]*entry) error {
	all := make([]drawn, 0, len(missing))
	for _, lookup := range slices.Sorted(maps.Keys(missing)) { // the same seed, the same rows
		pseudonym, salt, err := draw(w.v.random, missing[lookup].kind)
		if err != nil {
			return err
		}
		all = append(all, drawn{pseudonym, lookup, salt})
	}
	taken, err := w.find(missing, all)
	if err != nil {
		return err
	}
	var rows [][]any
	for _, d := range all {
		e, ok := missing[d.lookup]
		if !ok || taken[d.pseudonym] || w.v.name(d.pseudonym) != nil {
			continue
		}
		taken[d.pseudonym] = true
		if err := w.settle(missing, d.lookup, row{pseudonym: d.pseudonym, value: e.value, salt: d.salt}); err != nil {
			return err
		}
		w.added = append(w.added, e)
		rows = append(rows, []any{d.pseudonym, string(e.kind), d.lookup, e.value, d.salt, e.form})
	}
	if len(rows) == 0 {
		return nil
	}
	tx, err := w.v.write.Begin()
	if err != nil {
		return err
	}
	defer tx.Rollback() // nothing to do after the commit
	insert := tx.Stmt(w.v.insert)
	for _, values := range rows {
		if _, err := insert.Exec(values...); err != nil {
			return err
		}
	}
	return tx.Commit()
}

// find moves the rows that have places from missing to w.rows, and tells which
// pseudonyms are taken. All keys go as one JSON text: a statement for each would cost
// more.
func (w *writer) find(missing map[string]*entry, all []drawn) (taken map[string]bool, err error) {
	keys := make([]string, 0, 2*len(all))
	for _, d := range all {
		keys = append(keys, d.pseudonym[len(d.pseudonym)-10:], d.lookup[:11]) // as placesAfter cuts them
	}
	slices.Sort(keys) // neighbours share a page
	text, err := json.Marshal(keys)
	if err != nil {
		return nil, err
	}
	found, err := w.v.find.Query(string(text))
	if err != nil {
		return nil, err
	}
	defer found.Close()
	taken = make(map[string]bool, len(all))
	rows := make(map[string][]row) // by lookup
	for found.Next() {
		var r row
		var lookup, value, salt sql.NullString
		if err := found.Scan(&r.id, &r.pseudonym, &lookup, &value, &salt); err != nil {
			return nil, err
		}
		taken[r.pseudonym] = true
		if r.value, r.salt = value.String, salt.String; missing[lookup.String] != nil {
			rows[lookup.String] = append(rows[lookup.String], r)
		}
	}
	for lookup, of := range rows {
		if err := w.settle(missing, lookup, of...); err != nil {
			return nil, err
		}
	}
	return taken, found.Err()
}

// settle moves a value whose rows are known from missing to w.rows.
func (w *writer) settle(missing map[string]*entry, lookup string, rows ...row) error {
	e := missing[lookup]
	if err := e.fillOf(rows); err != nil {
		return err
	}
	delete(missing, lookup)
	w.rows[e.whom] = e
	return nil
}

// eraseRow erases a row, and all others of the same person: who asks to be forgotten does
// not know under how many spellings they are known. All rows must have their places.
func (v *file) eraseRow(t *task) error {
	tx, err := v.write.Begin()
	if err != nil {
		return err
	}
	defer tx.Rollback() // nothing to do after the commit
	var kind string
	var lookup, form sql.NullString
	err = tx.QueryRow(`SELECT kind, lookup, coalesce(form, value) `+byName, t.erase).Scan(&kind, &lookup, &form)
	if errors.Is(err, sql.ErrNoRows) {
		t.unknown = true
		return nil
	}
	if err != nil {
		return fmt.Errorf("find row: %w", err)
	}
	t.erased = whom{Kind(kind), form.String}
	ids, names, err := rowsOf(tx, lookup.String)
	if err != nil {
		return fmt.Errorf("find all rows of the person: %w", err)
	}
	t.names = names
	for _, id := range ids {
		if err := eraseOne(tx, id, lookup.String); err != nil {
			return err
		}
	}
	if t.erased.kind == Customer {
		for _, name := range names {
			paid, err := erasePayees(tx, name)
			if err != nil {
				return fmt.Errorf("erase the accounts that %s was paid to: %w", name, err)
			}
			t.names = append(t.names, paid...)
		}
	}
	return tx.Commit()
}

func eraseOne(tx *sql.Tx, id int64, lookup string) error {
	if _, err := tx.Exec(`DELETE FROM places WHERE key = substr(?, 1, 11) AND id = ?`, lookup, id); err != nil {
		return fmt.Errorf("erase look-up: %w", err)
	}
	if _, err := tx.Exec(`UPDATE persons SET lookup = NULL, value = NULL, salt = NULL, form = NULL WHERE id = ?`, id); err != nil {
		return fmt.Errorf("erase row: %w", err)
	}
	return nil
}

// erasePayees erases all accounts that a customer was paid to, and gives their pseudonyms.
func erasePayees(tx *sql.Tx, customer string) (names []string, err error) {
	rows, err := tx.Query(`SELECT id, pseudonym, lookup FROM persons WHERE kind = 'payee' AND form > ?1 || ' ' AND form < ?1 || '!'`, customer) // ! comes behind the blank
	if err != nil {
		return nil, err
	}
	defer rows.Close()
	lookups := map[int64]string{}
	for rows.Next() {
		var id int64
		var name, lookup string
		if err := rows.Scan(&id, &name, &lookup); err != nil {
			return nil, err
		}
		names, lookups[id] = append(names, name), lookup
	}
	if err := rows.Err(); err != nil {
		return nil, err
	}
	rows.Close()
	for id, lookup := range lookups {
		if err := eraseOne(tx, id, lookup); err != nil {
			return nil, err
		}
	}
	return names, nil
}

// rowsOf are the rows with a look-up, and their pseudonyms.
func rowsOf(tx *sql.Tx, lookup string) (ids []int64, names []string, err error) {
	rows, err := tx.Query(`SELECT id, pseudonym FROM places CROSS JOIN persons USING (id) WHERE key = substr(?1, 1, 11) AND lookup = ?1`, lookup)
	if err != nil {
		return nil, nil, err
	}
	defer rows.Close()
	for rows.Next() {
		var id int64
		var name string
		if err := rows.Scan(&id, &name); err != nil {
			return nil, nil, err
		}
		ids, names = append(ids, id), append(names, name)
	}
	return ids, names, rows.Err()
}

// readRow reads a row that is not in memory.
func (v *file) readRow(ctx context.Context, pseudonym string) (*entry, error) {
	var kind string
	var value, salt, form sql.NullString
	row := v.readOne.QueryRowContext(ctx, pseudonym)
	switch err := row.Scan(&kind, &value, &salt, &form); {
	case errors.Is(err, sql.ErrNoRows):
		return nil, ErrUnknown
	case err != nil:
		return nil, err
	case !value.Valid:
		return nil, ErrErased
	}
	e := &entry{whom: whom{Kind(kind), form.String}, value: value.String}
	return e, e.fill(pseudonym, salt.String)
}

// fill completes an entry by what is stored of it.
func (e *entry) fill(pseudonym, salt string) error {
	var err error
	if e.salt, err = text.DecodeString(salt); err != nil || len(e.salt) != saltBytes {
		return fmt.Errorf("salt of %s is damaged", pseudonym)
	}
	e.subject.Pseudonym, e.subject.Commitment = pseudonym, commit(e.kind, e.value, e.salt)
	return nil
}
