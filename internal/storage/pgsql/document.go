package pgsql

import (
	"context"
	"fmt"
	"io/fs"
	"math"
	"math/rand/v2"
	"sync"
	"time"
)

// documentsTable has small secrets that are replaced as a whole.
const documentsTable = `CREATE TABLE IF NOT EXISTS ~documents (
	name    text COLLATE "C" PRIMARY KEY,
	version bigint NOT NULL, -- drawn anew with each content: one that came back from a backup is another
	content bytea NOT NULL -- sealed
)`

// documentLimit bounds a Read: whoever asks has no more time, and asks again.
const documentLimit = 2 * time.Second

// Document is to nodes what a safefile.File is to the processes of one machine: small, secret,
// replaced as a whole, by one writer at a time, and durable before anybody is told. It is sealed,
// so that who runs the database reads nothing in it.
type Document struct {
	s    *Shared
	name string
	seal Seal

	mu      sync.Mutex
	version int64 // of what was read last, since it is read again and again
	content []byte
}

// Document is the one of a name. It need not exist.
func (s *Shared) Document(ctx context.Context, name string, seal Seal) (*Document, error) {
	if err := s.Make(ctx, documentsTable); err != nil {
		return nil, err
	}
	return &Document{s: s, name: name, seal: seal}, nil
}

// Read returns the content. One that was never written is fs.ErrNotExist.
func (d *Document) Read() ([]byte, error) {
	ctx, cancel := context.WithTimeout(context.Background(), documentLimit)
	defer cancel()
	d.mu.Lock()
	defer d.mu.Unlock()
	var version int64
	var sealed []byte
	var there bool
	err := d.s.Read(ctx, func(ctx context.Context, l Look) (err error) {
		there, err = l.One(ctx, []any{&version, &sealed}, `SELECT version, CASE WHEN version <> $2 THEN content END FROM ~documents WHERE name = $1`, d.name, d.version)
		return err
	})
	if err == nil && !there {
		err = fs.ErrNotExist
	}
	if err == nil && version != d.version {
		var content []byte
		if content, err = d.seal.Open(d.name, sealed); err == nil {
			d.version, d.content = version, content
		}
	}
	if err != nil {
		return nil, fmt.Errorf("read %s in the database: %w", d.name, err)
	}
	return d.content, nil
}

// Change replaces the content by what change makes of it. old is nil when there is none yet; a
// result of nil leaves everything as it is. After ErrUnsure the document has either content.
// change may be called again, with another old.
func (d *Document) Change(ctx context.Context, change func(old []byte) ([]byte, error)) error {
	err := d.s.Tx(ctx, func(ctx context.Context, l Look) error {
		if err := l.Lock(ctx, "document "+d.name); err != nil {
			return err
		}
		return d.changeIn(ctx, l, change)
	})
	if err != nil {
		return fmt.Errorf("change %s in the database: %w", d.name, err)
	}
	return nil
}

func (d *Document) changeIn(ctx context.Context, l Look, change func(old []byte) ([]byte, error)) error {
	var old, sealed []byte
	there, err := l.One(ctx, []any{&sealed}, `SELECT content FROM ~documents WHERE name = $1`, d.name)
	if err != nil {
		return err
	}
	if there {
		if old, err = d.seal.Open(d.name, sealed); err != nil {
			return err
		}
	}
	content, err := change(old)
	if err != nil || content == nil {
		return err
	}
	sealed = d.seal.Close(d.name, content)
	_, err = l.Exec(ctx, `INSERT INTO ~documents (name, version, content) VALUES ($1, $2, $3)
		ON CONFLICT (name) DO UPDATE SET version = excluded.version, content = excluded.content`, d.name, 1+rand.Int64N(math.MaxInt64-1), sealed)
	return err
}

// Take begins the document with the content of a file, once: see Shared.Take.
func (d *Document) Take(ctx context.Context, source string, content []byte) error {
	return d.s.Take(ctx, d.name, source, func(ctx context.Context, l Look, _ int64) (int64, bool, error) {
		return 0, true, d.changeIn(ctx, l, func([]byte) ([]byte, error) { return content, nil })
	})
}
