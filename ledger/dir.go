package ledger

import (
	"path/filepath"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/eventlog/keyindex"
	"github.com/amends-ledger/amends/internal/eventlog/snapshot"
	"github.com/amends-ledger/amends/internal/storage/vfs"
)

// openDefaults opens the key index and the snapshots that o lacks, in o.Dir or in memory.
func (l *Ledger) openDefaults(o *Options) (err error) {
	if o.Keys == nil {
		keys := keyindex.Options{FS: vfs.NewMem(), Dir: "/keys"}
		if o.Dir != "" {
			keys = keyindex.Options{FS: vfs.OS, Dir: filepath.Join(o.Dir, "keys")}
		}
		if o.Keys, err = keyindex.Open(keys); err != nil {
			return err
		}
		l.defaults = append(l.defaults, o.Keys)
	}
	switch {
	case o.Snapshots != nil:
		return nil
	case o.Dir == "":
		o.Snapshots, err = snapshot.OpenMemory(domain.Shape())
	default:
		o.Snapshots, err = openSnapshots(filepath.Join(o.Dir, "snapshots"))
	}
	if err == nil {
		l.defaults = append(l.defaults, o.Snapshots)
	}
	return err
}

func openSnapshots(dir string) (*snapshot.Store, error) {
	return snapshot.Open(snapshot.Options{FS: vfs.OS, Dir: dir, Shape: domain.Shape()})
}
