package vault

import (
	"context"
	"crypto/hmac"
	"database/sql"
	"fmt"

	"github.com/amends-ledger/amends/internal/storage/lite"
)

// Known is a pseudonym as the vault has it.
type Known struct {
	Pseudonym  string
	Commitment string // to value and salt; "" if they were erased
	Erased     bool
	Hidden     bool // a merchant has erased it, and another one may still hold the value
}

// Inspect reads every row of the vault at path and changes nothing: the file must
// not have a write-ahead log beside it, and nobody else may write. A row whose
// value is not the one that its look-up was made of, or whose salt can't be, ends
// it. The database itself is checked first.
func Inspect(ctx context.Context, path string, key []byte, visit func(Known) error) error {
	if err := inspect(ctx, path, key, visit); err != nil {
		return fmt.Errorf("inspect vault %s: %w", path, err)
	}
	return nil
}

func inspect(ctx context.Context, path string, key []byte, visit func(Known) error) error {
	v, err := newFile(key, nil)
	if err != nil {
		return err
	}
	db, err := lite.OpenChecked(ctx, path)
	if err != nil {
		return err
	}
	defer db.Close()
	var check []byte
	var version int
	if err := db.QueryRowContext(ctx, `SELECT key_check, version FROM vault`).Scan(&check, &version); err != nil {
		return err
	}
	if !hmac.Equal(check, mac(key, "vault key check", "")) {
		return ErrKey
	}
	hidden, err := hiddenIn(ctx, db)
	if err != nil {
		return err
	}
	visit = markHidden(hidden, visit)
	// One of an older version has not been opened with this release.
	rows := `SELECT pseudonym, kind, lookup, value, salt, coalesce(form, value) FROM persons`
	switch version {
	case 1: // it had no places
		return v.inspectRows(ctx, db, `SELECT pseudonym, kind, lookup, value, salt, value FROM subjects`, visit)
	case 2:
		rows = `SELECT pseudonym, kind, lookup, value, salt, value FROM persons`
	}
	if err := v.inspectRows(ctx, db, rows, visit); err != nil {
		return err
	}
	return inspectPlaces(ctx, db)
}

func (v *file) inspectRows(ctx context.Context, db *sql.DB, query string, visit func(Known) error) error {
	rows, err := db.QueryContext(ctx, query)
	if err != nil {
		return err
	}
	defer rows.Close()
	for rows.Next() {
		var pseudonym, kind string
		var lookup, value, salt, form sql.NullString
		if err := rows.Scan(&pseudonym, &kind, &lookup, &value, &salt, &form); err != nil {
			return err
		}
		known := Known{Pseudonym: pseudonym, Erased: !value.Valid}
		if value.Valid {
			e := entry{whom: whom{Kind(kind), form.String}, value: value.String}
			if err := e.fill(pseudonym, salt.String); err != nil {
				return err
			}
			if lookup.String != v.lookup(e.kind, e.form) {
				return fmt.Errorf("the value of %s is corrupt", pseudonym)
			}
			known.Commitment = e.subject.Commitment
		}
		if err := visit(known); err != nil {
			return err
		}
	}
	return rows.Err()
}

// inspectPlaces tells whether the places are those that the rows must have: with one
// missing, its value would get a second pseudonym.
func inspectPlaces(ctx context.Context, db *sql.DB) error {
	var wrong int
	err := db.QueryRowContext(ctx, `SELECT count(*) FROM (
		SELECT * FROM (`+placesAfter+`) WHERE id <= (SELECT placed FROM vault) EXCEPT SELECT key, id FROM places)`, 0).Scan(&wrong)
	if err != nil {
		return err
	}
	var there, due int
	err = db.QueryRowContext(ctx, `SELECT (SELECT count(*) FROM places WHERE id <= (SELECT placed FROM vault)), count(*) + count(lookup) FROM persons WHERE id <= (SELECT placed FROM vault)`).
		Scan(&there, &due)
	if err == nil && (wrong > 0 || there != due) {
		err = fmt.Errorf("%d rows cannot be found by their value or pseudonym, and the index has %d of %d entries", wrong, there, due)
	}
	return err
}
