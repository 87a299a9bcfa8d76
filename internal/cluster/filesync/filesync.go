// Package filesync keeps some files of a directory the same on several machines, through PostgreSQL.
//
// The database has the authoritative copy of each file, encrypted, with a version. A directory
// remembers the version that it last had in common with the database, which tells a local edit
// from an outdated copy. A file that is missing locally is downloaded again: only Remove deletes
// it everywhere.
package filesync

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path"
	"path/filepath"
	"slices"

	"github.com/amends-ledger/amends/internal/storage/pgsql"
	"github.com/amends-ledger/amends/internal/storage/safefile"
	"github.com/amends-ledger/amends/internal/storage/vfs"
)

// Group is a set of files that are synchronized together.
type Group struct {
	Pattern string // of path.Match, relative to the directory
	// WriteOnce files may be large: they are hashed again only when their size changes.
	WriteOnce bool
	// Strict says that the files make up one configuration. A directory's first synchronization
	// then adds none to those that the database has, and reports them as conflicts.
	Strict bool
	// Check validates the local files before any is uploaded; nil accepts all.
	Check func() error
}

// Options of a Dir. All are required.
type Options struct {
	DB     *pgsql.Shared
	Seal   pgsql.Seal
	Dir    string
	State  string // a directory for what is remembered, on the same file system
	Groups []Group
}

// Dir is a synchronized directory. Its methods may be called concurrently, also by several processes.
type Dir struct{ o Options }

// ErrNotShared says that a name belongs to no group.
var ErrNotShared = errors.New("nodes do not share this file")

// Open creates the tables if necessary.
func Open(ctx context.Context, o Options) (*Dir, error) {
	if err := os.MkdirAll(o.State, 0o700); err != nil {
		return nil, err
	}
	return &Dir{o}, o.DB.Make(ctx, tables)
}

// revision is a file's content at one version. The zero value is a file that never existed.
type revision struct {
	Version int64  `json:"version"`
	Sum     string `json:"sha256"` // "" if the file was removed
	Size    int64  `json:"size"`
}

// state is what a directory remembers.
type state struct {
	Joined bool                `json:"joined"` // it was synchronized once without a conflict
	Files  map[string]revision `json:"files"`
}

// Result lists what a synchronization left undone.
type Result struct {
	Conflicts []string // files that differ from the database's, neither being an older version of the other
	Invalid   []error  // of Group.Check
}

// Sync downloads what other directories changed, and uploads what changed here. A group with a
// conflict stays as it is, and so does everything if the directory was never synchronized.
func (d *Dir) Sync(ctx context.Context) (r Result, err error) {
	err = d.locked(ctx, func(s *state, stored map[string]row) error {
		r = Result{}
		plans := make([]plan, len(d.o.Groups))
		for i, g := range d.o.Groups {
			if plans[i], err = d.plan(g, s, stored); err != nil {
				return err
			}
			r.Conflicts = append(r.Conflicts, plans[i].conflicts...)
		}
		if len(r.Conflicts) > 0 && !s.Joined {
			return nil
		}
		for i, g := range d.o.Groups {
			p := plans[i]
			if len(p.conflicts) > 0 {
				continue
			}
			for _, name := range p.downloads {
				if err := d.download(ctx, name, stored[name]); err != nil {
					return err
				}
				s.Files[name] = stored[name].revision
			}
			if len(p.uploads) > 0 && g.Check != nil {
				if err := g.Check(); err != nil {
					r.Invalid = append(r.Invalid, err)
					continue
				}
			}
			if err := d.upload(ctx, g, p.uploads, stored); err != nil {
				return err
			}
			maps.Copy(s.Files, p.uploads)
		}
		s.Joined = true
		return nil
	})
	return r, err
}

// plan is what to do with the files of a group.
type plan struct {
	downloads, conflicts []string
	uploads              map[string]revision
}

// plan also notes in s the files that are up to date.
func (d *Dir) plan(g Group, s *state, stored map[string]row) (p plan, err error) {
	names, err := fs.Glob(os.DirFS(d.o.Dir), g.Pattern)
	if err != nil {
		return p, err
	}
	names = slices.AppendSeq(slices.AppendSeq(names, maps.Keys(stored)), maps.Keys(s.Files))
	names = slices.DeleteFunc(names, func(name string) bool { return !g.has(name) })
	slices.Sort(names)
	closed := g.Strict && !s.Joined && slices.ContainsFunc(names, func(name string) bool { return stored[name].Version > 0 })
	p.uploads = map[string]revision{}
	for _, name := range slices.Compact(names) {
		base, remote := s.Files[name], stored[name].revision
		local, err := d.hash(name, g.WriteOnce, base)
		if err != nil {
			return p, err
		}
		edited := local.Sum != base.Sum
		switch {
		case remote.Version < base.Version && !edited: // the database was restored from an older backup
			p.uploads[name] = base
		case local.Sum == remote.Sum:
			s.Files[name] = remote
		case local.Sum == "", remote.Version > base.Version && !edited:
			p.downloads = append(p.downloads, name)
		case remote.Version < base.Version, remote == base && !(closed && remote.Version == 0):
			local.Version = base.Version + 1
			p.uploads[name] = local
		default:
			p.conflicts = append(p.conflicts, name)
		}
	}
	return p, nil
}

// has also keeps a name from the database inside the directory.
func (g Group) has(name string) bool {
	matches, _ := path.Match(g.Pattern, name)                        // fs.Glob reports a bad pattern
	return matches && fs.ValidPath(name) && path.Ext(name) != ".new" // which safefile is still writing
}

// Push makes the local file the copy of all directories, whatever the database has.
func (d *Dir) Push(ctx context.Context, name string) error {
	return d.replace(ctx, name, func(g Group, _ revision) (revision, error) {
		local, err := d.hash(name, false, revision{})
		switch {
		case err != nil:
		case local.Sum == "":
			err = fmt.Errorf("%s: %w", name, fs.ErrNotExist)
		case g.Check != nil:
			err = g.Check()
		}
		return local, err
	})
}

// Remove deletes a file from all directories. One that exists nowhere is fs.ErrNotExist.
func (d *Dir) Remove(ctx context.Context, name string) error {
	return d.replace(ctx, name, func(_ Group, remote revision) (revision, error) {
		if _, err := os.Stat(d.path(name)); err != nil && remote.Sum == "" {
			return revision{}, err
		}
		return revision{}, nil
	})
}

// replace stores the next version of one file.
func (d *Dir) replace(ctx context.Context, name string, next func(g Group, remote revision) (revision, error)) error {
	i := slices.IndexFunc(d.o.Groups, func(g Group) bool { return g.has(name) })
	if i < 0 {
		return fmt.Errorf("%s: %w", name, ErrNotShared)
	}
	return d.locked(ctx, func(s *state, stored map[string]row) error {
		r, err := next(d.o.Groups[i], stored[name].revision)
		if err != nil {
			return err
		}
		r.Version = max(s.Files[name].Version, stored[name].Version) + 1
		if err := d.upload(ctx, d.o.Groups[i], map[string]revision{name: r}, stored); err != nil {
			return err
		}
		if r.Sum == "" {
			if err := d.download(ctx, name, row{revision: r}); err != nil {
				return err
			}
		}
		s.Files[name] = r
		return nil
	})
}

// maxAttempts limits how often others may be first. Each time, one of them made progress.
const maxAttempts = 10

// locked calls work with the directory's state and the database's files, again if those changed
// meanwhile. The state is saved also after an error, since it says what was done.
func (d *Dir) locked(ctx context.Context, work func(s *state, stored map[string]row) error) error {
	var failure error
	file := safefile.New(vfs.OS, filepath.Join(d.o.State, "files.json"))
	err := file.Change(ctx, func(old []byte) ([]byte, error) {
		s := state{Files: map[string]revision{}}
		if old != nil {
			if err := json.Unmarshal(old, &s); err != nil {
				return nil, fmt.Errorf("read %s (delete it if it is corrupt): %w", file.Name(), err)
			}
		}
		for range maxAttempts {
			var stored map[string]row
			failure = d.o.DB.Read(ctx, func(ctx context.Context, l pgsql.Look) (err error) {
				stored, err = list(ctx, l)
				return err
			})
			if failure == nil {
				failure = work(&s, stored)
			}
			if !errors.Is(failure, errChanged) {
				break
			}
		}
		content, err := json.Marshal(s)
		if slices.Equal(content, old) {
			content = nil
		}
		return content, err
	})
	return errors.Join(failure, err)
}

func (d *Dir) path(name string) string { return filepath.Join(d.o.Dir, filepath.FromSlash(name)) }
