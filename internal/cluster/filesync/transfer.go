package filesync

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"math"
	"math/rand/v2"
	"os"
	"path/filepath"

	"github.com/amends-ledger/amends/internal/storage/pgsql"
	"github.com/amends-ledger/amends/internal/storage/vfs"
)

// A removed file keeps its row, so that a directory that was offline learns of the removal.
const tables = `CREATE TABLE IF NOT EXISTS ~files (
	name    text COLLATE "C" PRIMARY KEY,
	version bigint NOT NULL,
	sha256  text NOT NULL, -- '' if the file was removed
	size    bigint NOT NULL,
	blob    bigint NOT NULL -- random; names the content in file_chunks
);
CREATE TABLE IF NOT EXISTS ~file_chunks (
	blob    bigint NOT NULL,
	start   bigint NOT NULL,
	content bytea NOT NULL, -- encrypted
	PRIMARY KEY (blob, start)
)`

// chunkBytes keeps each statement short, whatever the size of a file.
const chunkBytes = 1 << 20

// errChanged says that the plan is out of date.
var errChanged = errors.New("the file changed during its transfer")

// row is a file in the database.
type row struct {
	revision
	blob int64
}

// label binds an encrypted chunk to its place, so that the database cannot pass it off as another.
func (r row) label(name string, start int64) string {
	return fmt.Sprintf("%s %s %d", name, r.Sum, start)
}

func list(ctx context.Context, l pgsql.Look) (map[string]row, error) {
	all := map[string]row{}
	var name string
	var r row
	err := l.Each(ctx, []any{&name, &r.Version, &r.Sum, &r.Size, &r.blob}, func() error { all[name] = r; return nil },
		`SELECT name, version, sha256, size, blob FROM ~files`)
	return all, err
}

// hash returns the sum and size of a local file, or the zero value if there is none.
func (d *Dir) hash(name string, writeOnce bool, known revision) (revision, error) {
	f, err := os.Open(d.path(name))
	if errors.Is(err, fs.ErrNotExist) {
		return revision{}, nil
	}
	if err != nil {
		return revision{}, err
	}
	defer f.Close()
	if info, err := f.Stat(); err == nil && writeOnce && known.Sum != "" && info.Size() == known.Size {
		return revision{Sum: known.Sum, Size: known.Size}, nil
	}
	sum := sha256.New()
	size, err := io.Copy(sum, f)
	return revision{Sum: hex.EncodeToString(sum.Sum(nil)), Size: size}, err
}

// upload stores new revisions of a group's files at once, if the group is still as seen.
func (d *Dir) upload(ctx context.Context, g Group, files map[string]revision, seen map[string]row) (err error) {
	if len(files) == 0 {
		return nil
	}
	rows := map[string]row{}
	var blobs []int64
	defer func() {
		if err != nil { // a chunk that stays costs only space
			_ = d.o.DB.Repeat(ctx, func(ctx context.Context, l pgsql.Look) error { return deleteUnused(ctx, l, blobs) })
		}
	}()
	for name, r := range files {
		rows[name] = row{r, 1 + rand.Int64N(math.MaxInt64-1)}
		blobs = append(blobs, rows[name].blob, seen[name].blob)
		if r.Sum == "" {
			continue
		}
		if err := d.uploadChunks(ctx, name, rows[name]); err != nil {
			return fmt.Errorf("upload %s: %w", name, err)
		}
	}
	return d.o.DB.Repeat(ctx, func(ctx context.Context, l pgsql.Look) error {
		if err := l.Lock(ctx, "files"); err != nil {
			return err
		}
		now, err := list(ctx, l)
		if err != nil {
			return err
		}
		for name, r := range now {
			if g.has(name) && r != seen[name] && r != rows[name] { // the latter after an unconfirmed commit
				return fmt.Errorf("%s: %w", name, errChanged)
			}
		}
		for name, r := range rows {
			if _, err := l.Exec(ctx, `INSERT INTO ~files (name, version, sha256, size, blob) VALUES ($1, $2, $3, $4, $5) ON CONFLICT (name)
				DO UPDATE SET version = $2, sha256 = $3, size = $4, blob = $5`, name, r.Version, r.Sum, r.Size, r.blob); err != nil {
				return err
			}
		}
		return deleteUnused(ctx, l, blobs)
	})
}

func deleteUnused(ctx context.Context, l pgsql.Look, blobs []int64) error {
	if err := l.Lock(ctx, "files"); err != nil { // waits for a commit whose outcome is unknown
		return err
	}
	_, err := l.Exec(ctx, `DELETE FROM ~file_chunks WHERE blob = ANY($1::bigint[]) AND blob NOT IN (SELECT blob FROM ~files)`, blobs)
	return err
}

func (d *Dir) uploadChunks(ctx context.Context, name string, r row) error {
	f, err := os.Open(d.path(name))
	if err != nil {
		return err
	}
	defer f.Close()
	sum, buffer := sha256.New(), make([]byte, min(r.Size, chunkBytes))
	for start := int64(0); start < r.Size; start += chunkBytes {
		chunk := buffer[:min(r.Size-start, chunkBytes)]
		if _, err := io.ReadFull(io.TeeReader(f, sum), chunk); errors.Is(err, io.EOF) || errors.Is(err, io.ErrUnexpectedEOF) {
			return errChanged
		} else if err != nil {
			return err
		}
		sealed := d.o.Seal.Close(r.label(name, start), chunk)
		if err := d.o.DB.Repeat(ctx, func(ctx context.Context, l pgsql.Look) error {
			_, err := l.Exec(ctx, `INSERT INTO ~file_chunks (blob, start, content) VALUES ($1, $2, $3) ON CONFLICT DO NOTHING`, r.blob, start, sealed)
			return err
		}); err != nil {
			return err
		}
	}
	if hex.EncodeToString(sum.Sum(nil)) != r.Sum {
		return errChanged
	}
	return nil
}

// download replaces or deletes the local file, atomically and durably.
func (d *Dir) download(ctx context.Context, name string, r row) (err error) {
	target := d.path(name)
	if err := os.MkdirAll(filepath.Dir(target), 0o700); err != nil {
		return err
	}
	if r.Sum == "" {
		if err = os.Remove(target); errors.Is(err, fs.ErrNotExist) {
			return nil
		}
	} else {
		partial := filepath.Join(d.o.State, "download.tmp")
		if err = d.downloadChunks(ctx, name, r, partial); err == nil {
			err = os.Rename(partial, target)
		}
	}
	if err != nil {
		return fmt.Errorf("download %s: %w", name, err)
	}
	return errors.Join(vfs.SyncDir(filepath.Dir(target)), vfs.SyncDir(d.o.Dir))
}

func (d *Dir) downloadChunks(ctx context.Context, name string, r row, to string) (err error) {
	f, err := os.OpenFile(to, os.O_CREATE|os.O_TRUNC|os.O_WRONLY, 0o600)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, f.Close()) }()
	sum := sha256.New()
	for start := int64(0); start < r.Size; start += chunkBytes {
		var sealed []byte
		if err := d.o.DB.Read(ctx, func(ctx context.Context, l pgsql.Look) error {
			_, err := l.One(ctx, []any{&sealed}, `SELECT content FROM ~file_chunks WHERE blob = $1 AND start = $2`, r.blob, start)
			return err
		}); err != nil {
			return err
		}
		if sealed == nil {
			return errChanged
		}
		chunk, err := d.o.Seal.Open(r.label(name, start), sealed)
		if err != nil {
			return err
		}
		if _, err := io.MultiWriter(f, sum).Write(chunk); err != nil {
			return err
		}
	}
	if hex.EncodeToString(sum.Sum(nil)) != r.Sum {
		return errors.New("the copy in the database does not match its checksum")
	}
	return f.Sync()
}
