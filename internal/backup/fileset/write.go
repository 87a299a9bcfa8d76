package fileset

import (
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/amends-ledger/amends/internal/storage/vfs"
)

// Item is a file to be taken into a set.
type Item struct {
	Name string // see File
	Tag  string // see File
	Size int64  // only with a Tag
	// Open is called when it is this item's turn, behind those before it, and not at
	// all if the file can be linked.
	Open func() (io.ReadCloser, error)
}

// Stats tell what making a set took.
type Stats struct {
	Copied, Linked           int
	CopiedBytes, LinkedBytes int64
}

// ErrOther says that a destination has the backups of another ledger.
var ErrOther = errors.New("the directory contains backups of another ledger")

// Write makes a set in dest, which is made if need be, readable by its owner only.
// m says everything but the files. Items are taken one after the other. sign signs
// a text as a note. progress, unless nil, is told how many bytes are done.
//
// One process at a time may write to dest. Everything is durable when it returns;
// after an error, or a crash, the sets that were there are as they were.
func Write(ctx context.Context, dest string, m Manifest, items []Item, sign func(text string) ([]byte, error), progress func(bytes int64)) (*Set, Stats, error) {
	w := &writer{m: m, progress: progress}
	s, err := w.write(ctx, dest, items, sign)
	if err != nil {
		return nil, w.stats, fmt.Errorf("back up to %s: %w", dest, err)
	}
	return s, w.stats, nil
}

type writer struct {
	m        Manifest
	dir      string
	before   *Set // the newest set, nil for none
	stats    Stats
	done     int64
	progress func(int64)
	folders  map[string]bool
}

func (w *writer) write(ctx context.Context, dest string, items []Item, sign func(string) ([]byte, error)) (*Set, error) {
	if err := os.MkdirAll(dest, 0o700); err != nil {
		return nil, err
	}
	unlock, err := lock(filepath.Join(dest, lockFile))
	if err != nil {
		return nil, err
	}
	defer unlock()
	if err := removePartial(dest); err != nil {
		return nil, err
	}
	sets, err := Sets(dest)
	if err != nil {
		return nil, err
	}
	sets = slices.DeleteFunc(sets, func(s *Set) bool { return s.Wrong != nil })
	if n := len(sets); n > 0 {
		w.before = sets[n-1]
		if w.before.Ledger != w.m.Ledger {
			return nil, fmt.Errorf("%w: %s, not %s", ErrOther, w.before.Ledger, w.m.Ledger)
		}
	}
	name := freeName(dest, w.m, w.before)
	w.dir = filepath.Join(dest, partialPrefix+name)
	if err := w.fill(ctx, items, sign); err != nil {
		// A crash here leaves the folder; removed, it is gone now and not at the next backup.
		return nil, errors.Join(err, os.RemoveAll(w.dir))
	}
	final := filepath.Join(dest, name)
	if err := os.Rename(w.dir, final); err != nil {
		return nil, err
	}
	if err := vfs.SyncDir(dest); err != nil {
		return nil, err
	}
	return Read(final)
}

// fill makes everything that the set has, durable.
func (w *writer) fill(ctx context.Context, items []Item, sign func(string) ([]byte, error)) error {
	if err := os.Mkdir(w.dir, 0o700); err != nil {
		return err
	}
	w.folders = map[string]bool{w.dir: true}
	for _, it := range items {
		if err := ctx.Err(); err != nil {
			return err
		}
		f, err := w.take(ctx, it)
		if err != nil {
			return fmt.Errorf("%s: %w", it.Name, err)
		}
		w.m.Files = append(w.m.Files, f)
	}
	w.m.Version = manifestVersion
	text, err := json.MarshalIndent(w.m, "", "  ")
	if err != nil {
		return err
	}
	text = append(text, '\n')
	signed, err := sign(statement(text))
	if err != nil {
		return fmt.Errorf("sign manifest: %w", err)
	}
	for name, content := range map[string][]byte{manifestFile: text, signatureFile: signed} {
		if _, _, err := copyTo(ctx, filepath.Join(w.dir, name), bytes.NewReader(content), func(int64) {}); err != nil {
			return err
		}
	}
	for folder := range w.folders {
		if err := vfs.SyncDir(folder); err != nil {
			return err
		}
	}
	return nil
}

// take links an item to the set before, or copies it.
func (w *writer) take(ctx context.Context, it Item) (File, error) {
	to := filepath.Join(w.dir, filepath.FromSlash(it.Name))
	for folder := filepath.Dir(to); !w.folders[folder]; folder = filepath.Dir(folder) {
		if err := os.MkdirAll(folder, 0o700); err != nil {
			return File{}, err
		}
		w.folders[folder] = true
	}
	if f, ok := w.link(it, to); ok {
		w.stats.Linked++
		w.stats.LinkedBytes += f.Size
		w.tell(f.Size)
		return f, nil
	}
	from, err := it.Open()
	if err != nil {
		return File{}, err
	}
	f := File{Name: it.Name, Tag: it.Tag}
	f.Size, f.SHA256, err = copyTo(ctx, to, from, w.tell)
	if err = errors.Join(err, from.Close()); err != nil {
		return File{}, err
	}
	w.stats.Copied++
	w.stats.CopiedBytes += f.Size
	return f, nil
}

// link finds the same content in the set before. Where the file system knows no
// links, it is copied.
func (w *writer) link(it Item, to string) (File, bool) {
	if it.Tag == "" || w.before == nil {
		return File{}, false
	}
	for _, f := range w.before.Files {
		if f.Name != it.Name || f.Tag != it.Tag || f.Size != it.Size {
			continue
		}
		from := w.before.Path(f)
		if info, err := os.Lstat(from); err != nil || !info.Mode().IsRegular() || info.Size() != f.Size {
			return File{}, false // it was damaged since: take it from the source again
		}
		return f, os.Link(from, to) == nil
	}
	return File{}, false
}

func (w *writer) tell(n int64) {
	w.done += n
	if w.progress != nil {
		w.progress(w.done)
	}
}

// copyBuffer is what is read at once.
const copyBuffer = 1 << 20

// copyTo copies to a new file, durable, and hashes on the way.
func copyTo(ctx context.Context, to string, from io.Reader, tell func(int64)) (size int64, sum string, err error) {
	f, err := os.OpenFile(to, os.O_CREATE|os.O_EXCL|os.O_WRONLY, 0o600)
	if err != nil {
		return 0, "", err
	}
	defer func() { err = errors.Join(err, f.Close()) }()
	if size, sum, err = copyHashed(ctx, f, from, tell); err != nil {
		return size, "", err
	}
	return size, sum, f.Sync()
}

// copyHashed copies until ctx ends, and returns the size and the SHA-256 of the content.
func copyHashed(ctx context.Context, to io.Writer, from io.Reader, tell func(int64)) (size int64, sum string, err error) {
	hash := sha256.New()
	buf := make([]byte, copyBuffer)
	for {
		n, err := from.Read(buf)
		if _, err := io.MultiWriter(to, hash).Write(buf[:n]); err != nil {
			return size, "", err
		}
		size += int64(n)
		tell(int64(n))
		if err == io.EOF {
			return size, hex.EncodeToString(hash.Sum(nil)), nil
		}
		if err = errors.Join(err, ctx.Err()); err != nil {
			return size, "", err
		}
	}
}

// nameTime sorts as text in the order of time.
const nameTime = "20060102T150405.000Z"

// freeName is a name that no set has: several can be made in one instant.
// Sets are ordered by name, so it follows that of the previous set even if a fast clock dated that one.
func freeName(dest string, m Manifest, previous *Set) string {
	if previous != nil {
		stamp, _, _ := strings.Cut(previous.Name(), "-")
		if named, err := time.Parse(nameTime, stamp); err == nil && m.MadeAt.Before(named) {
			m.MadeAt = named.Add(time.Millisecond)
		}
	}
	name := fmt.Sprintf("%s-%d", m.MadeAt.UTC().Format(nameTime), m.Position)
	for n := 2; ; n++ {
		if _, err := os.Lstat(filepath.Join(dest, name)); errors.Is(err, fs.ErrNotExist) {
			return name
		}
		name = fmt.Sprintf("%s-%d-%d", m.MadeAt.UTC().Format(nameTime), m.Position, n)
	}
}

// removePartial removes what an interrupted backup left.
func removePartial(dest string) error {
	entries, err := os.ReadDir(dest)
	if err != nil {
		return err
	}
	for _, e := range entries {
		if e.IsDir() && strings.HasPrefix(e.Name(), partialPrefix) {
			if err := os.RemoveAll(filepath.Join(dest, e.Name())); err != nil {
				return err
			}
		}
	}
	return nil
}

// lockWait is how long another backup to the same place is waited for: not at all
// to speak of, since it takes long and this one would copy little.
const lockWait = 100 * time.Millisecond
