package backup

import (
	"context"
	"encoding/json"
	"errors"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"time"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/eventstore/segment"
	"github.com/amends-ledger/amends/internal/audit"
	"github.com/amends-ledger/amends/internal/backup/fileset"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/storage/jsonfile"
	"github.com/amends-ledger/amends/internal/storage/vfs"
)

// Source is an open ledger, as a backup reads it.
type Source struct {
	Home        datadir.Home
	Store       eventstore.Store
	Checkpoints *audit.Checkpoints
}

// Options say how a set is made.
type Options struct {
	Now         time.Time
	WithSecrets bool
	Progress    func(total int64) (told func(done int64), over func()) // nil: tell nobody
}

// Result is a set that was made.
type Result struct {
	Set        *fileset.Set
	Stats      fileset.Stats
	Lacks      []string // what the ledger had, and the set has not
	First      bool     // of its folder, which had some before
	Checkpoint audit.Checkpoint
}

// BackUp makes a set while the machine works.
//
// The log comes first, up to a position, and then what its events need. Whatever an
// event names was durable before the event: a pseudonym in the vault, facts of an
// order. A copy of those that is made after the log was pinned therefore has at
// least what the pinned events name; one that was made before might lack the last.
// That it may know more does no harm, and what was erased meanwhile stays erased.
//
// The demo rail's book is the other way round: it must not have a payment that the
// pinned log never submitted. A copy made later may, and every such payment was
// submitted behind the pinned position, durably, before the book had it; so those
// are taken out of the copy again. Cursors must not claim work that the pinned log lacks
// either, so they are read before it.
func (s Source) BackUp(ctx context.Context, dest string, o Options) (made Result, err error) {
	log, own := s.Store.(*segment.Log)
	if !own {
		return s.backUpFetched(ctx, dest, o)
	}
	work := &collector{store: s.Store, key: s.Checkpoints.Key(), h: s.Home, dest: dest, ctx: ctx, secrets: o.WithSecrets}
	if err := work.collect(true); err != nil {
		return made, err
	}
	snap, err := log.Snapshot(ctx)
	if err != nil {
		return made, err
	}
	defer snap.Close()
	if made.Checkpoint, err = s.Checkpoints.SignTo(ctx, snap.Position); err != nil {
		return made, err
	}
	return made, work.write(s.Home, s.Store, snap, &made, o)
}

// backUpFetched makes a set of a ledger whose log servers keep: of files that are made of it
// first, in the ledger's folder.
func (s Source) backUpFetched(ctx context.Context, dest string, o Options) (made Result, err error) {
	dir, err := os.MkdirTemp(string(s.Home), datadir.FrozenPrefix)
	if err != nil {
		return made, err
	}
	defer func() { err = errors.Join(err, os.RemoveAll(dir)) }()
	if err := s.Freeze(ctx, datadir.Home(dir), false); err != nil {
		return made, err
	}
	return BackUpFrozen(ctx, datadir.Home(dir), s.Home, dest, o)
}

// BackUpFrozen makes a set of a ledger that is served, of the copy that its service froze:
// so it is written by whoever asked for it, into folders that the service may not see.
func BackUpFrozen(ctx context.Context, frozen, h datadir.Home, dest string, o Options) (made Result, err error) {
	s, err := frozen.ReadSecrets()
	if err != nil {
		return made, err
	}
	key, err := audit.ParseKey(s.Checkpoint)
	if err != nil {
		return made, err
	}
	store, err := segment.Open(ctx, segment.Options{Dir: frozen.Log(), MustExist: true, SealAfter: -1, Uncompressed: true})
	if err != nil {
		return made, err
	}
	defer func() { err = errors.Join(err, store.Close()) }()
	snap, err := store.Snapshot(ctx)
	if err != nil {
		return made, err
	}
	defer snap.Close()
	var signed bool
	if made.Checkpoint, signed, err = audit.ReadLatest(vfs.OS, frozen.Checkpoints(), key.Public); err != nil || !signed {
		return made, errors.Join(err, datadir.ErrCheckpointsLost)
	}
	work := &collector{store: store, key: key, h: frozen, dest: dest, ctx: ctx, secrets: o.WithSecrets}
	if err := work.collect(true); err != nil {
		return made, err
	}
	return made, work.write(h, store, snap, &made, o)
}

// write makes the set. of is the folder that the ledger has, also where a copy of it is read.
func (w *collector) write(of datadir.Home, store eventstore.Store, snap *segment.Snapshot, made *Result, o Options) error {
	lost, err := of.Lost(w.ctx, store)
	if err != nil {
		return err
	}
	for _, p := range lost {
		if !p.Optional { // deleted while the ledger is served: who then deletes older sets would have nothing left
			return datadir.LostError(of.Path(p.Name), p.ErrLost, nil)
		}
		made.Lacks = append(made.Lacks, p.Name)
	}
	if made.First, err = setsGone(of, w.dest); err != nil {
		return err
	}
	if state, _ := ReadState(of); state.Address != "" || state.Strict { // doctor reports a damaged file
		text, err := json.Marshal(State{Inherited: state.Address, Strict: state.Strict})
		if err != nil {
			return err
		}
		w.items = append(w.items, inMemory(datadir.ContinuousBackupFile, text)...)
	}
	w.log, w.position, w.checkpoint = LogItems(w.ctx, snap), snap.Position, made.Checkpoint
	if err := w.collect(false); err != nil {
		return err
	}
	secrets, err := of.ReadSecrets()
	if err != nil {
		return err
	}
	signingKey, err := secrets.EncryptedSigningKey()
	if err != nil {
		return err
	}
	var told func(int64)
	if o.Progress != nil {
		var over func()
		told, over = o.Progress(sizeOf(w.items))
		defer over()
	}
	made.Set, made.Stats, err = fileset.Write(w.ctx, w.dest, fileset.Manifest{
		Ledger: w.key.Public.Origin(), Key: w.key.Public.String(), MadeAt: o.Now.UTC(),
		Position: uint64(snap.Position), Events: made.Checkpoint.Size, Secrets: o.WithSecrets, SigningKey: signingKey,
	}, w.items, func(text string) ([]byte, error) { return w.key.Sign(text) }, told)
	if err != nil {
		return err
	}
	return noteBackup(of, made.Set)
}

// LogItems are the files of the log, and their indexes, which spare a restored
// ledger to read everything.
func LogItems(ctx context.Context, snap *segment.Snapshot) (items []fileset.Item) {
	for _, f := range snap.Files {
		items = append(items, fileset.Item{
			Name: "log/" + f.Name, Tag: f.Tag, Size: f.Size, Open: func() (io.ReadCloser, error) {
				if err := snap.Check(ctx, f); err != nil { // else older sets might go because of one that is no use
					return nil, err
				}
				return snap.Open(f)
			},
		})
	}
	return items
}

func sizeOf(items []fileset.Item) (n int64) {
	for _, it := range items {
		n += it.Size
	}
	return n
}

// LastBackup is what doctor knows of the last one.
type lastBackup struct {
	Folder   string    `json:"folder"`
	MadeAt   time.Time `json:"made_at"`
	Position uint64    `json:"position"`
	Events   int64     `json:"events"`
	Error    string    `json:"error,omitempty"` // why the continuous backup is failing

	WithSecrets bool `json:"with_secrets,omitempty"`
}

// noteBackup leaves a note for doctor. It is no part of the backup: should a crash
// lose it, doctor knows of an older one. It is written in place, so that a backup by root
// leaves the file to its owner.
func noteBackup(h datadir.Home, s *fileset.Set) error {
	folder, err := filepath.Abs(s.Dir)
	if err != nil {
		return err
	}
	b, err := json.MarshalIndent(lastBackup{Folder: folder, MadeAt: s.MadeAt, Position: s.Position, Events: s.Events, WithSecrets: s.Secrets}, "", "  ")
	if err != nil {
		return err
	}
	return os.WriteFile(filepath.Join(string(h), datadir.LastBackupFile), append(b, '\n'), 0o600)
}

// setsGone tells whether the last backup was made to dest, which has no set now: a disk
// that is not mounted looks like that.
func setsGone(h datadir.Home, dest string) (bool, error) {
	last, err := jsonfile.Read[lastBackup](h.Path(datadir.LastBackupFile), datadir.LastBackupFile)
	if err != nil || last.Folder == "" {
		return false, nil //nolint:nilerr // doctor tells
	}
	if dest, err = filepath.Abs(dest); err != nil || filepath.Dir(last.Folder) != dest {
		return false, err
	}
	sets, err := fileset.Sets(dest)
	if errors.Is(err, fs.ErrNotExist) {
		err = nil
	}
	return len(sets) == 0, err
}

// Last describes the newest backup, manual or continuous; false if there was none yet. Its
// Error is set in either case.
func Last(h datadir.Home) (lastBackup, bool, error) {
	l, err := jsonfile.Read[lastBackup](h.Path(datadir.LastBackupFile), datadir.LastBackupFile)
	continuous, continuousErr := jsonfile.Read[lastBackup](h.Path(datadir.ContinuousBackupFile), datadir.ContinuousBackupFile)
	if continuous.MadeAt.After(l.MadeAt) {
		l = continuous
	}
	l.Error = continuous.Error
	return l, l.Folder != "", errors.Join(err, continuousErr)
}
