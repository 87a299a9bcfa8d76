package vault

import (
	"crypto/hmac"
	"errors"
	"fmt"
	"path/filepath"

	"github.com/amends-ledger/amends/internal/storage/lite"
	"github.com/amends-ledger/amends/internal/storage/vfs"
)

// schema. An erased row keeps its pseudonym: it stays known, and known as erased.
const schema = `
CREATE TABLE IF NOT EXISTS persons (
	id        INTEGER PRIMARY KEY, -- in the order of issue: new rows share a page
	pseudonym TEXT NOT NULL,
	kind      TEXT NOT NULL,
	lookup    TEXT, -- HMAC of kind and form; NULL when erased, as the next three
	value     TEXT, -- as it was typed first
	salt      TEXT,
	form      TEXT -- what all spellings of the value have in common; NULL: the value itself
) STRICT;
CREATE TABLE IF NOT EXISTS places ( -- where to find a row: by the ends of its pseudonym and of its look-up
	key TEXT NOT NULL, -- several rows may share one: who looks compares the whole
	id  INTEGER NOT NULL,
	PRIMARY KEY (key, id)
) WITHOUT ROWID, STRICT;
CREATE TABLE IF NOT EXISTS vault (
	one       INTEGER PRIMARY KEY CHECK (one = 1),
	version   INTEGER NOT NULL,
	key_check BLOB NOT NULL,
	placed    INTEGER NOT NULL DEFAULT 0, -- the last row that has its places
	formed    INTEGER NOT NULL DEFAULT -1 -- the last row that an upgrade has given its form; -1: no upgrade is under way
) STRICT;`

const schemaVersion = 3

// A pseudonym's key has ten characters and a look-up's eleven, so that no row has the
// same key twice. In their order, neighbours share a page.
const (
	placesAfter = `SELECT substr(pseudonym, -10) AS key, id FROM persons WHERE id > ?1 UNION ALL
		SELECT substr(lookup, 1, 11), id FROM persons WHERE id > ?1 AND lookup IS NOT NULL`
	lastRow = `SELECT coalesce(max(id), 0) FROM persons`
	addRow  = `INSERT OR FAIL INTO persons (pseudonym, kind, lookup, value, salt, form) VALUES (?1, ?2, ?3, ?4, ?5, nullif(?6, ?4))`
	byName  = `FROM places CROSS JOIN persons USING (id) WHERE key = substr(?1, -10) AND pseudonym = ?1`
	byKeys  = `SELECT r.id, pseudonym, lookup, r.value, salt FROM json_each(?) AS j CROSS JOIN places AS p ON p.key = j.value CROSS JOIN persons AS r ON r.id = p.id`
	byNames = `SELECT j.key, kind, r.value, coalesce(form, r.value) FROM json_each(?) AS j
		CROSS JOIN places AS p ON p.key = substr(j.value, -10) CROSS JOIN persons AS r ON r.id = p.id
		WHERE pseudonym = j.value AND r.value IS NOT NULL`
)

func (v *file) openFile(path string) (err error) {
	// synchronous(FULL): a row must be durable before an event names it.
	// secure_delete: what is erased is overwritten in the file too. cache_size:
	// 16 MB, since pseudonyms and look-ups are random and touch every page.
	if v.write, err = lite.OpenDB(path, lite.Create,
		"journal_mode(WAL)", "synchronous(FULL)", "secure_delete(ON)", "cache_size(-16384)", "temp_store(MEMORY)"); err != nil {
		return err
	}
	if v.read, err = lite.OpenDB(path, lite.ReadOnly); err != nil {
		return err
	}
	if err := v.prepare(); err != nil {
		return errors.Join(err, v.read.Close(), v.write.Close())
	}
	return vfs.SyncDir(filepath.Dir(path)) // the file itself must survive as well
}

func (v *file) openMemory() error {
	var err error
	if v.write, err = lite.OpenDB(lite.Memory, lite.Create); err != nil {
		return err
	}
	v.read = v.write // in memory there is no write-ahead log, so readers could not run beside the writer
	if err := v.prepare(); err != nil {
		return errors.Join(err, v.write.Close())
	}
	return nil
}

// prepare makes the tables, or checks that they are ours and of this key.
func (v *file) prepare() error {
	if _, err := v.write.Exec(schema + erasuresSchema); err != nil {
		return err
	}
	check := mac(v.key, "vault key check", "")
	_, err := v.write.Exec(`INSERT INTO vault (one, version, key_check) VALUES (1, ?, ?) ON CONFLICT DO NOTHING`, schemaVersion, check)
	if err != nil {
		return err
	}
	var version int
	var stored []byte
	if err := v.write.QueryRow(`SELECT version, key_check FROM vault`).Scan(&version, &stored); err != nil {
		return err
	}
	if !hmac.Equal(stored, check) {
		return ErrKey
	}
	if steps := upgrades[version]; steps != "" {
		if err := v.upgrade(steps); err != nil {
			return fmt.Errorf("migrate from version %d to %d: %w", version, schemaVersion, err)
		}
		version = schemaVersion
	}
	if version != schemaVersion {
		return fmt.Errorf("the vault has version %d, but this release supports %d", version, schemaVersion)
	}
	if err := v.giveForms(); err != nil {
		return fmt.Errorf("find values by all their spellings: %w", err)
	}
	if _, err := v.write.Exec(`CREATE INDEX IF NOT EXISTS payees ON persons (form) WHERE kind = 'payee'`); err != nil { // of a person, see erasePayees
		return err
	}
	if v.find, err = v.write.Prepare(byKeys); err != nil {
		return err
	}
	if v.insert, err = v.write.Prepare(addRow); err != nil {
		return err
	}
	v.readOne, err = v.read.Prepare(`SELECT kind, value, salt, coalesce(form, value) ` + byName)
	if err != nil {
		return err
	}
	v.readMany, err = v.read.Prepare(byNames)
	if err != nil {
		return err
	}
	if _, err := v.write.Exec(`CREATE TEMP TABLE turn (nr INTEGER PRIMARY KEY, key TEXT NOT NULL, id INTEGER NOT NULL)`); err != nil {
		return err
	}
	return v.place() // of rows that a crash left without
}
