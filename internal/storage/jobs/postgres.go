package jobs

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"

	"github.com/amends-ledger/amends/internal/storage/pgsql"
)

// Ciphertext does not compress, so the server need not try.
const filesTable = `CREATE TABLE IF NOT EXISTS ~job_files (
	queue   text COLLATE "C",
	name    text COLLATE "C",
	chunk   bigint,
	content bytea NOT NULL, -- encrypted
	PRIMARY KEY (queue, name, chunk)
);
ALTER TABLE ~job_files ALTER content SET STORAGE EXTERNAL`

// chunkBytes is how much of a file is in one row, and in memory for each reader and writer.
const chunkBytes = 1 << 20

// postgres is a store in the database that nodes share.
type postgres struct {
	db    *pgsql.Shared
	queue string
	seal  pgsql.Seal
	table *pgsql.Document
}

// Postgres returns the store of the named queue in the database that nodes share, and creates its
// tables. Jobs and files are encrypted with a key that is derived from secret.
func Postgres(ctx context.Context, db *pgsql.Shared, secret []byte, queue string) (Store, error) {
	seal, err := pgsql.NewSeal(secret, "jobs")
	if err != nil {
		return nil, err
	}
	table, err := db.Document(ctx, "jobs "+queue, seal)
	if err == nil {
		err = db.Make(ctx, filesTable)
	}
	if err != nil {
		return nil, fmt.Errorf("open job queue %s: %w", queue, err)
	}
	return &postgres{db, queue, seal, table}, nil
}

// Shared implements Store.
func (*postgres) Shared() bool { return true }

func (s *postgres) readTable(context.Context) ([]byte, error) {
	stored, err := s.table.Read()
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	return stored, err
}

func (s *postgres) changeTable(ctx context.Context, edit func([]byte) ([]byte, error)) error {
	return s.table.Change(ctx, edit)
}

func (s *postgres) listFiles(ctx context.Context) (names []string, err error) {
	err = s.db.Read(ctx, func(ctx context.Context, l pgsql.Look) error {
		var name string
		names = nil
		return l.Each(ctx, []any{&name}, func() error { names = append(names, name); return nil },
			`SELECT DISTINCT name FROM ~job_files WHERE queue = $1`, s.queue)
	})
	return names, err
}

func (s *postgres) removeFile(ctx context.Context, name string) error {
	return s.db.Repeat(ctx, func(ctx context.Context, l pgsql.Look) error {
		_, err := l.Exec(ctx, `DELETE FROM ~job_files WHERE queue = $1 AND name = $2`, s.queue, name)
		return err
	})
}

func (*postgres) close() error { return nil }

func (s *postgres) createFile(ctx context.Context, name string) (io.WriteCloser, error) {
	return &chunkedFile{ctx: ctx, store: s, name: name}, nil
}

func (s *postgres) openFile(ctx context.Context, name string, size int64) (io.ReadSeekCloser, error) {
	f := &chunkedFile{ctx: ctx, store: s, name: name, chunk: -1}
	if size > 0 { // fail before the response has started
		if err := f.load(0); err != nil {
			return nil, err
		}
	}
	return section{io.NewSectionReader(f, 0, size)}, nil
}

type section struct{ *io.SectionReader }

func (section) Close() error { return nil }

// chunkedFile is a file in job_files that one goroutine either writes or reads.
type chunkedFile struct {
	ctx     context.Context
	store   *postgres
	name    string
	chunk   int64 // number of the chunk in content
	content []byte
}

// label is authenticated with a chunk, so that it decrypts in its own place only.
func (f *chunkedFile) label(chunk int64) string {
	return fmt.Sprintf("%s/%s/%d", f.store.queue, f.name, chunk)
}

func (f *chunkedFile) Write(p []byte) (written int, err error) {
	for written < len(p) && err == nil {
		n := min(len(p)-written, chunkBytes-len(f.content))
		f.content = append(f.content, p[written:written+n]...)
		if written += n; len(f.content) == chunkBytes {
			err = f.flush()
		}
	}
	return written, err
}

// Close stores the last chunk.
func (f *chunkedFile) Close() error { return f.flush() }

func (f *chunkedFile) flush() error {
	if len(f.content) == 0 {
		return nil
	}
	encrypted := f.store.seal.Close(f.label(f.chunk), f.content)
	if err := f.store.db.Repeat(f.ctx, func(ctx context.Context, l pgsql.Look) error {
		_, err := l.Exec(ctx, `INSERT INTO ~job_files (queue, name, chunk, content) VALUES ($1, $2, $3, $4) ON CONFLICT DO NOTHING`,
			f.store.queue, f.name, f.chunk, encrypted)
		return err
	}); err != nil {
		return fmt.Errorf("write %s: %w", f.label(f.chunk), err)
	}
	f.chunk, f.content = f.chunk+1, f.content[:0]
	return nil
}

func (f *chunkedFile) ReadAt(p []byte, offset int64) (read int, err error) {
	for read < len(p) {
		at := offset + int64(read)
		if err := f.load(at / chunkBytes); err != nil {
			return read, err
		}
		if at%chunkBytes >= int64(len(f.content)) {
			return read, io.ErrUnexpectedEOF
		}
		read += copy(p[read:], f.content[at%chunkBytes:])
	}
	return read, nil
}

func (f *chunkedFile) load(chunk int64) error {
	if chunk == f.chunk {
		return nil
	}
	var encrypted []byte
	if err := f.store.db.Read(f.ctx, func(ctx context.Context, l pgsql.Look) error {
		found, err := l.One(ctx, []any{&encrypted}, `SELECT content FROM ~job_files WHERE queue = $1 AND name = $2 AND chunk = $3`, f.store.queue, f.name, chunk)
		if err == nil && !found {
			err = ErrNotFound
		}
		return err
	}); err != nil {
		return fmt.Errorf("read %s: %w", f.label(chunk), err)
	}
	content, err := f.store.seal.Open(f.label(chunk), encrypted)
	if err != nil {
		return err
	}
	f.chunk, f.content = chunk, content
	return nil
}
