package vault

import "database/sql"

// upgrades bring a vault of an older version to this one, but for the forms. Version 1 had
// two indexes on the rows themselves; both found a value by exactly how it was typed.
var upgrades = map[int]string{
	1: `
ALTER TABLE vault ADD COLUMN placed INTEGER NOT NULL DEFAULT 0;
ALTER TABLE vault ADD COLUMN formed INTEGER NOT NULL DEFAULT -1;
INSERT INTO persons (pseudonym, kind, lookup, value, salt) SELECT pseudonym, kind, lookup, value, salt FROM subjects;
DROP TABLE subjects;
UPDATE vault SET version = 3, formed = 0;`,
	2: `
ALTER TABLE vault ADD COLUMN formed INTEGER NOT NULL DEFAULT -1;
ALTER TABLE persons ADD COLUMN form TEXT;
UPDATE vault SET version = 3, formed = 0;`,
}

func (v *file) upgrade(steps string) error {
	tx, err := v.write.Begin()
	if err != nil {
		return err
	}
	defer tx.Rollback()
	if _, err := tx.Exec(steps); err != nil {
		return err
	}
	return tx.Commit()
}

// formsAtOnce is how many rows get their forms in one transaction.
const formsAtOnce = 10_000

// giveForms goes on with an upgrade where it was: each transaction says how far it came,
// so that a crash costs no more than the last one. Who typed the values is not known, so
// numbers without country code are read as person.Home has them.
func (v *file) giveForms() error {
	for {
		var formed int64
		if err := v.write.QueryRow(`SELECT formed FROM vault`).Scan(&formed); err != nil || formed < 0 {
			return err
		}
		if err := v.giveSomeForms(formed); err != nil {
			return err
		}
	}
}

func (v *file) giveSomeForms(formed int64) error {
	tx, err := v.write.Begin()
	if err != nil {
		return err
	}
	defer tx.Rollback()
	next, forms, err := v.formsAfter(tx, formed)
	if err != nil {
		return err
	}
	for id, f := range forms {
		if err := f.store(tx, id); err != nil {
			return err
		}
	}
	if _, err := tx.Exec(`UPDATE vault SET formed = ?`, next); err != nil {
		return err
	}
	return tx.Commit()
}

// newForm is what changes of a row whose value is not its own form.
type newForm struct{ form, lookup, was string }

// store gives the row its form, and the place that goes with it.
func (f newForm) store(tx *sql.Tx, id int64) error {
	for _, step := range []struct {
		do   string
		args []any
	}{
		{`DELETE FROM places WHERE key = substr(?, 1, 11) AND id = ?`, []any{f.was, id}},
		{`INSERT OR IGNORE INTO places (key, id) VALUES (substr(?, 1, 11), ?)`, []any{f.lookup, id}},
		{`UPDATE persons SET lookup = ?1, form = nullif(?2, value) WHERE id = ?3`, []any{f.lookup, f.form, id}},
	} {
		if _, err := tx.Exec(step.do, step.args...); err != nil {
			return err
		}
	}
	return nil
}

// formsAfter are the forms of the next rows, by their id, and which row was the last; -1
// if there are no more.
func (v *file) formsAfter(tx *sql.Tx, formed int64) (next int64, forms map[int64]newForm, err error) {
	rows, err := tx.Query(`SELECT id, kind, coalesce(value, ''), coalesce(lookup, '') FROM persons WHERE id > ? ORDER BY id LIMIT ?`, formed, formsAtOnce)
	if err != nil {
		return 0, nil, err
	}
	defer rows.Close()
	next, forms = -1, make(map[int64]newForm)
	for rows.Next() {
		var kind, value, lookup string
		if err := rows.Scan(&next, &kind, &value, &lookup); err != nil {
			return 0, nil, err
		}
		if value == "" { // erased
			continue
		}
		if form := formOf(Kind(kind), value, ""); form != value {
			forms[next] = newForm{form, v.lookup(Kind(kind), form), lookup}
		}
	}
	return next, forms, rows.Err()
}
