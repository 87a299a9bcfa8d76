package runs

import (
	"cmp"
	"fmt"
	"path"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/internal/storage/vfs"
)

// dir is a folder with runs.
type dir struct {
	vfs.FS
	path   string
	prefix string // what the runs' names begin with, and no other file's
}

const tmpSuffix = ".tmp"

// name is where the run of f is.
func (d dir) name(f Flushes) string { return path.Join(d.path, d.base(f)) }

func (d dir) base(f Flushes) string {
	return fmt.Sprintf("%s%010d-%010d.run", d.prefix, f.First, f.Last)
}

// parse reads what base writes.
func (d dir) parse(name string) (f Flushes, ok bool) {
	rest, ok := strings.CutPrefix(name, d.prefix)
	if n, err := fmt.Sscanf(rest, "%d-%d.run", &f.First, &f.Last); !ok || n != 2 || err != nil {
		return Flushes{}, false
	}
	return f, name == d.base(f)
}

// load makes the folder if need be, and gives open each run that no earlier one covers,
// the oldest first. It removes those that open does not keep, those that are covered (a
// crash may leave the inputs of a merge) and what an interrupted write left. An error of
// open ends it, and nothing is removed.
func (d dir) load(open func(Flushes) (keep bool, err error)) error {
	if err := d.MkdirAll(d.path); err != nil {
		return err
	}
	names, err := d.List(d.path)
	if err != nil {
		return err
	}
	var found []Flushes
	var junk []string
	for _, name := range names {
		if f, ok := d.parse(name); ok {
			found = append(found, f)
		} else if strings.HasPrefix(name, d.prefix) && strings.HasSuffix(name, tmpSuffix) {
			junk = append(junk, name)
		}
	}
	// Of two that begin together, the merged one comes before its first input.
	slices.SortFunc(found, func(a, b Flushes) int {
		return cmp.Or(cmp.Compare(a.First, b.First), cmp.Compare(b.Last, a.Last))
	})
	end := uint64(0)
	for _, f := range found {
		keep := f.Last > end
		if keep {
			if keep, err = open(f); err != nil {
				return fmt.Errorf("%s: %w", d.base(f), err)
			}
		}
		if keep {
			end = f.Last
		} else {
			junk = append(junk, d.base(f))
		}
	}
	return d.remove(junk)
}

// clear removes all runs.
func (d dir) clear() error {
	names, err := d.List(d.path)
	if err != nil {
		return err
	}
	return d.remove(slices.DeleteFunc(names, func(name string) bool { return !strings.HasPrefix(name, d.prefix) }))
}

// remove deletes files for good: nothing is written before the folder is synced, so
// that no dropped run comes back beside a new one.
func (d dir) remove(names []string) error {
	if len(names) == 0 {
		return nil
	}
	for _, name := range names {
		if err := d.Remove(path.Join(d.path, name)); err != nil {
			return err
		}
	}
	return d.SyncDir(d.path)
}
