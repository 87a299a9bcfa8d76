package vault

import (
	"bytes"
	"context"
	"crypto/hmac"
	"crypto/rand"
	"crypto/sha256"
	"database/sql"
	"errors"
	"fmt"
	"hash"
	"io"
	"sync"

	"github.com/amends-ledger/amends/domain"
)

// file is a vault in one SQLite file, or in memory.
type file struct {
	write, read  *sql.DB   // one connection; several, or the same one in memory
	find, insert *sql.Stmt // prepared on write's connection, whose end closes them
	readOne      *sql.Stmt // prepared on read
	readMany     *sql.Stmt // likewise
	key          []byte
	random       io.Reader // used by the writer alone
	keyed        hash.Hash // HMAC with key; likewise

	line         // of the writer
	ending error // what went wrong as it ended

	mu       sync.Mutex
	unplaced // changed by the writer alone, which looks without the lock
	byValue  halves[whom, *entry]
	byName   halves[string, *entry] // by pseudonym
	erasures int                    // tells a reader that its row may be older than an erasure
}

func newFile(key []byte, random io.Reader) (*file, error) {
	if err := checkKey(key); err != nil {
		return nil, err
	}
	if random == nil {
		random = rand.Reader
	}
	return &file{
		key: bytes.Clone(key), random: random, keyed: hmac.New(sha256.New, key),
		line:     newLine(),
		unplaced: unplaced{fresh: newFresh()}, byValue: newHalves[whom, *entry](), byName: newHalves[string, *entry](),
	}, nil
}

func checkKey(key []byte) error {
	if len(key) < MinKeyBytes {
		return fmt.Errorf("key of %d bytes, at least %d are needed", len(key), MinKeyBytes)
	}
	return nil
}

func (v *file) close() error {
	v.end()
	err := errors.Join(v.ending, v.write.Close())
	if v.read != v.write {
		err = errors.Join(err, v.read.Close())
	}
	return err
}

func (v *file) issue(ctx context.Context, kind Kind, values []typed) ([]domain.Subject, error) {
	subjects := make([]domain.Subject, len(values))
	var missing []int
	v.mu.Lock()
	for i, value := range values {
		key := whom{kind, value.form}
		e, ok := v.byValue.get(key)
		if !ok {
			e = v.value(key)
			ok = e != nil
		}
		if ok {
			subjects[i] = e.subject
			continue
		}
		missing = append(missing, i)
	}
	v.mu.Unlock()
	if len(missing) == 0 {
		return subjects, nil
	}
	t := &task{kind: kind, values: make([]typed, len(missing)), done: make(chan error, 1)}
	for n, i := range missing {
		t.values[n] = values[i]
	}
	if err := v.do(ctx, t); err != nil {
		return nil, fmt.Errorf("issue pseudonym: %w", err)
	}
	for n, i := range missing {
		subjects[i] = t.subjects[n]
	}
	return subjects, nil
}

// inMemory returns a row that is cached or not yet indexed, or nil. It needs the lock.
func (v *file) inMemory(pseudonym string) *entry {
	e, cached := v.byName.get(pseudonym)
	if cached {
		return e
	}
	return v.name(pseudonym)
}

// named is the row of a pseudonym.
func (v *file) named(ctx context.Context, pseudonym string) (*entry, error) {
	v.mu.Lock()
	e, erasures := v.inMemory(pseudonym), v.erasures
	v.mu.Unlock()
	if e != nil {
		return e, nil
	}
	e, err := v.readRow(ctx, pseudonym)
	if err != nil {
		return nil, err
	}
	v.mu.Lock()
	if v.erasures == erasures { // else what was read may be gone by now
		v.byName.put(pseudonym, e)
	}
	v.mu.Unlock()
	return e, nil
}

func (v *file) erase(ctx context.Context, pseudonym string) error {
	return v.do(ctx, &task{erase: pseudonym, done: make(chan error, 1)})
}
