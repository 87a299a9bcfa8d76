package audit

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"log/slog"
	"path"
	"slices"
	"sync"
	"time"

	"golang.org/x/mod/sumdb/tlog"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/storage/vfs"
)

// Options of Checkpoints. All but Log are required.
type Options struct {
	Store eventstore.Store
	FS    vfs.FS
	// Dir keeps the checkpoint. It must not be in the log's folder: what takes the
	// log back to an old state must not take the checkpoint along.
	Dir string
	// Tree keeps the part of the Merkle tree that is kept.
	Tree string
	Key  *Key
	Log  *slog.Logger
}

// Files of Options.Dir.
const (
	LatestFile = "latest"     // the newest checkpoint, a signed note
	PublicFile = "public-key" // of the ledger, so that others can check
)

// maxNoteBytes bounds what is read as a note: MaxForks lines and some.
const maxNoteBytes = 64 << 10

// Checkpoints signs what the log was, and keeps the newest. Its methods may be
// called concurrently; one process at a time may use a folder (the log's lock sees
// to that).
type Checkpoints struct {
	o    Options
	tree *Tree

	mu     sync.Mutex
	latest Checkpoint // Signed is nil: there is none yet
	tried  [2]string  // notes that may be in the file since an error of the disk
}

// ErrMismatch is in every *Mismatch.
var ErrMismatch = errors.New("the log does not match its signed checkpoint")

// Mismatch says that a log is not what a checkpoint covers. It unwraps to
// ErrMismatch and eventstore.ErrCorrupt.
type Mismatch struct {
	Checkpoint Checkpoint
	Events     int64     // the log has
	Root       tlog.Hash // of as many of them as the checkpoint covers, if there are as many
}

func (m *Mismatch) Error() string {
	if m.Events < m.Checkpoint.Size {
		return fmt.Sprintf("the log has %d events, but its checkpoint covers %d: the log was truncated or replaced by an older copy",
			m.Events, m.Checkpoint.Size)
	}
	return fmt.Sprintf("the first %d events of the log have the root %v, but its checkpoint has %v: they are not the events that were signed",
		m.Checkpoint.Size, m.Root, m.Checkpoint.Root)
}

func (m *Mismatch) Unwrap() []error { return []error{ErrMismatch, eventstore.ErrCorrupt} }

// Open reads the newest checkpoint and compares the log with it: its length, the
// root, and the last block of events. It costs some 256 events and as many kept
// hashes for each level of the tree, whatever the length of the log. A *Mismatch
// says that the log must not be used.
//
// Without a checkpoint, in a new ledger or one of an earlier release, there is
// nothing to compare.
func Open(ctx context.Context, o Options) (*Checkpoints, error) {
	if o.Log == nil {
		o.Log = slog.New(slog.DiscardHandler)
	}
	if err := o.FS.MkdirAll(o.Dir); err != nil {
		return nil, fmt.Errorf("open checkpoints: %w", err)
	}
	c := &Checkpoints{o: o}
	latest, found, err := ReadLatest(o.FS, o.Dir, o.Key.Public)
	if err != nil {
		return nil, err
	}
	// Who wrote it may have died before its name was durable. It must be that before
	// anybody is shown it: otherwise the power fails, and an older one is the newest.
	if err := o.FS.SyncDir(o.Dir); err != nil {
		return nil, fmt.Errorf("open checkpoints: %w", err)
	}
	if found {
		c.latest = latest
	} else if err := replace(o.FS, path.Join(o.Dir, PublicFile), []byte(o.Key.Public.String()+"\n")); err != nil {
		return nil, fmt.Errorf("open checkpoints: %w", err)
	}
	if c.tree, err = OpenTree(o.FS, o.Tree, o.Store, c.latest.Size); err != nil {
		return nil, err
	}
	if err := c.check(ctx); err != nil {
		return nil, errors.Join(err, c.tree.Close())
	}
	return c, nil
}

// ReadLatest reads the checkpoint that is kept in dir, if there is one.
func ReadLatest(fsys vfs.FS, dir string, p Public) (Checkpoint, bool, error) {
	b, err := readNote(fsys, path.Join(dir, LatestFile))
	if errors.Is(err, fs.ErrNotExist) {
		return Checkpoint{}, false, nil
	}
	if err != nil {
		return Checkpoint{}, false, fmt.Errorf("read checkpoint: %w", err)
	}
	c, err := p.Checkpoint(b)
	if err != nil {
		return Checkpoint{}, false, fmt.Errorf("%s: %w", path.Join(dir, LatestFile), err)
	}
	return c, true, nil
}

// check compares the log with the newest checkpoint. If they differ it may be the
// kept part of the tree that is damaged, its positions included: all is hashed again
// before the log is accused.
func (c *Checkpoints) check(ctx context.Context) error {
	kept := c.tree.Size()
	err := c.compare(ctx)
	if kept == 0 || !errors.Is(err, ErrTree) && !errors.Is(err, eventstore.ErrCorrupt) {
		return err
	}
	c.o.Log.Warn("audit: stored Merkle tree does not match the checkpoint; rehashing the log", "reason", err)
	c.tree.Reset()
	return c.compare(ctx)
}

func (c *Checkpoints) compare(ctx context.Context) error {
	want := c.latest
	if want.Size == 0 {
		return nil
	}
	if err := c.tree.Extend(ctx, want.Size); err != nil {
		return err
	}
	if n := c.tree.Size(); n < want.Size {
		return &Mismatch{Checkpoint: want, Events: n}
	}
	// The end of the log itself, not only what is kept of it.
	if _, _, err := c.tree.Leaf(ctx, want.Size-1); err != nil {
		return err
	}
	return c.tree.Matches(ctx, want)
}

// Latest is the newest checkpoint; false if there is none yet.
func (c *Checkpoints) Latest() (Checkpoint, bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.latest, c.latest.Signed != nil
}

// Tree is the Merkle tree, as far as the newest checkpoint at least.
func (c *Checkpoints) Tree() *Tree { return c.tree }

// Sign signs all events that the store has at the call, and returns when the
// checkpoint is durable. If ctx ends while a long log is hashed, as many as were
// hashed are signed.
func (c *Checkpoints) Sign(ctx context.Context) (Checkpoint, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	signed, err := c.sign(ctx)
	if errors.Is(err, ErrTree) { // its files were changed under our hands
		c.o.Log.Warn("audit: stored Merkle tree is corrupt; rehashing the log", "reason", err)
		c.tree.Reset()
		signed, err = c.sign(ctx)
	}
	return signed, err
}

// sign needs c.mu.
func (c *Checkpoints) sign(ctx context.Context) (Checkpoint, error) {
	if err := c.tree.Extend(ctx, -1); err != nil && ctx.Err() == nil {
		return Checkpoint{}, err
	}
	size := c.tree.Size()
	if size < c.latest.Size { // it had to begin again, and ran out of time
		return c.latest, nil
	}
	return c.signTo(context.WithoutCancel(ctx), size, c.latest.Forks)
}

// SignTo signs the events up to a position, for a copy of the log that ends there.
// If that is more than the newest checkpoint covers, it becomes the newest.
func (c *Checkpoints) SignTo(ctx context.Context, to eventstore.Position) (Checkpoint, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if err := c.tree.Extend(ctx, -1); err != nil {
		return Checkpoint{}, err
	}
	size, err := c.tree.sizeAt(ctx, to)
	if err != nil {
		return Checkpoint{}, err
	}
	return c.signTo(ctx, size, c.latest.Forks)
}

// SignCopy is SignTo without storing anything, so it also works on a full disk.
func (c *Checkpoints) SignCopy(ctx context.Context, to eventstore.Position) (Checkpoint, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if err := c.tree.Extend(ctx, -1); err != nil {
		return Checkpoint{}, err
	}
	size, err := c.tree.sizeAt(ctx, to)
	if err != nil {
		return Checkpoint{}, err
	}
	return c.signed(ctx, size, c.latest.Forks)
}

// SignFork signs that checkpoint lost, which covers what this log does not have, was
// given up. It is the only way past a Mismatch, and leaves this trace for ever.
func (c *Checkpoints) SignFork(ctx context.Context, lost Checkpoint, at time.Time) (Checkpoint, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if err := c.tree.Extend(ctx, -1); err != nil {
		return Checkpoint{}, err
	}
	size := c.tree.Size()
	root, err := c.tree.Root(ctx, size)
	if err != nil {
		return Checkpoint{}, err
	}
	forks := append(c.forksWith(lost), Fork{
		Kept: size, KeptRoot: root, Lost: lost.Size, LostRoot: lost.Root, At: at.UTC().Truncate(time.Second),
	})
	if len(forks) > MaxForks {
		return Checkpoint{}, fmt.Errorf("sign fork: the limit of %d forks is reached", MaxForks)
	}
	return c.signTo(ctx, size, forks)
}

// Carry takes over the forks of a checkpoint that this log goes on from, so that no
// older copy of a checkpoint forgets them. Without the private half of the key, that
// checkpoint itself becomes the newest.
func (c *Checkpoints) Carry(ctx context.Context, from Checkpoint) error {
	c.mu.Lock()
	defer c.mu.Unlock()
	forks := c.forksWith(from)
	if len(forks) == len(c.latest.Forks) {
		return nil
	}
	if c.o.Key.CanSign() {
		_, err := c.signTo(ctx, c.tree.Size(), forks)
		return err
	}
	if err := c.swap(from); err != nil {
		return err
	}
	c.latest = from
	return nil
}

// forksWith are the forks of the newest checkpoint and of another. It needs c.mu.
func (c *Checkpoints) forksWith(other Checkpoint) []Fork {
	forks := slices.Clone(c.latest.Forks)
	for _, f := range other.Forks {
		if !slices.Contains(forks, f) {
			forks = append(forks, f)
		}
	}
	return forks
}

// signTo needs c.mu. What is kept of the tree is durable before the checkpoint
// that vouches for it.
func (c *Checkpoints) signTo(ctx context.Context, size int64, forks []Fork) (Checkpoint, error) {
	if size == c.latest.Size && c.latest.Signed != nil && len(forks) == len(c.latest.Forks) {
		return c.latest, c.tree.Sync() // Open may have hashed the whole log
	}
	next, err := c.signed(ctx, size, forks)
	if err != nil || size < c.latest.Size {
		return next, err
	}
	if err := c.tree.Sync(); err != nil {
		return Checkpoint{}, err
	}
	if err := c.swap(next); err != nil {
		return Checkpoint{}, err
	}
	c.latest = next
	return next, nil
}

// signed needs c.mu, and stores nothing.
func (c *Checkpoints) signed(ctx context.Context, size int64, forks []Fork) (Checkpoint, error) {
	root, err := c.tree.Root(ctx, size)
	if err != nil {
		return Checkpoint{}, err
	}
	if err := c.extends(ctx, size); err != nil {
		return Checkpoint{}, err
	}
	return c.o.Key.SignCheckpoint(Checkpoint{Size: size, Root: root, Forks: forks})
}

// extends checks that the tree still begins with what was signed before.
func (c *Checkpoints) extends(ctx context.Context, size int64) error {
	if c.latest.Size == 0 || size < c.latest.Size {
		return nil
	}
	return c.tree.Matches(ctx, c.latest)
}

// swap puts next in the place of the newest checkpoint, if that is still the one
// which next was compared with.
func (c *Checkpoints) swap(next Checkpoint) error {
	name := path.Join(c.o.Dir, LatestFile)
	old, err := readNote(c.o.FS, name)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return fmt.Errorf("save checkpoint: %w", err)
	}
	if is := string(old); is != string(c.latest.Signed) && (is == "" || is != c.tried[0] && is != c.tried[1]) {
		return fmt.Errorf("save checkpoint: %s was modified by another process: %w", name, eventstore.ErrCorrupt)
	}
	if err := replace(c.o.FS, name, next.Signed); err != nil {
		c.tried = [2]string{string(old), string(next.Signed)}
		return fmt.Errorf("save checkpoint: %w", err)
	}
	c.tried = [2]string{}
	return nil
}

func readNote(fsys vfs.FS, name string) (b []byte, err error) {
	f, err := fsys.Open(name)
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, f.Close()) }()
	size, err := f.Size()
	if err != nil {
		return nil, err
	}
	if size > maxNoteBytes {
		return nil, fmt.Errorf("%s has %d bytes, at most %d: %w", name, size, maxNoteBytes, eventstore.ErrCorrupt)
	}
	b = make([]byte, size)
	_, err = io.ReadFull(io.NewSectionReader(f, 0, size), b)
	return b, err
}

// replace puts a whole file in place at once. A crash leaves the old or the new.
func replace(fsys vfs.FS, name string, content []byte) error {
	aside := name + ".new"
	if err := fsys.Remove(aside); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	f, err := fsys.Create(aside)
	if err != nil {
		return err
	}
	_, err = f.WriteAt(content, 0)
	if err == nil {
		err = f.Sync()
	}
	if err = errors.Join(err, f.Close()); err != nil {
		return err
	}
	if err := fsys.Rename(aside, name); err != nil {
		return err
	}
	return fsys.SyncDir(path.Dir(name))
}

// Key is the ledger's.
func (c *Checkpoints) Key() *Key { return c.o.Key }
