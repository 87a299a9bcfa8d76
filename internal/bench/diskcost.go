package bench

import (
	"context"
	"fmt"
	"io/fs"
	"path/filepath"

	"github.com/amends-ledger/amends/eventstore/segment"
)

// diskCost is what one payout takes on the disk.
type diskCost struct {
	log       float64 // full segments and their indexes, compressed
	plain     float64 // the same before they were compressed
	keys      float64 // the index of idempotency keys
	snapshots float64
	segments  int // that were looked at
}

func (c diskCost) total() float64 { return c.log + c.keys + c.snapshots }

func (c diskCost) String() string {
	return fmt.Sprintf("log and its indexes %.0f (before compression %.0f), key index %.0f, snapshots %.0f; of %d full files",
		c.log, c.plain, c.keys, c.snapshots, c.segments)
}

// measureDisk weighs the files that a rig has left in dir, where each payout has led
// to so many events. Of the log only full files count, after they were compressed, as
// they are some seconds after: the last one has room ahead that the next payouts use.
// The few events that set the merchants up weigh as the others do.
func measureDisk(ctx context.Context, dir string, payouts, eventsPerPayout int) (diskCost, error) {
	store, err := segment.Open(ctx, segment.Options{Dir: filepath.Join(dir, "log"), MustExist: true})
	if err != nil {
		return diskCost{}, fmt.Errorf("measure ledger size: %w", err)
	}
	defer store.Close()
	if err := store.Compact(ctx); err != nil {
		return diskCost{}, fmt.Errorf("measure ledger size: %w", err)
	}
	var reports []segment.FileReport
	for r, err := range store.Verify(ctx) {
		if err != nil {
			return diskCost{}, fmt.Errorf("measure ledger size: %w", err)
		}
		if r.Last >= r.First {
			reports = append(reports, r)
		}
	}
	if len(reports) < 2 {
		return diskCost{}, fmt.Errorf("measure ledger size: no segment is full")
	}
	reports = reports[:len(reports)-1]
	var events, stored, plain int64
	for _, r := range reports {
		events += int64(r.Last - r.First + 1)
		stored += r.Size() + r.Index
		plain += r.Original() + r.Index
	}
	c := diskCost{segments: len(reports)}
	perPayout := float64(eventsPerPayout) / float64(events)
	c.log, c.plain = float64(stored)*perPayout, float64(plain)*perPayout
	for name, to := range map[string]*float64{"keys": &c.keys, "snapshots": &c.snapshots} {
		size, err := sizeOf(filepath.Join(dir, name))
		if err != nil {
			return diskCost{}, fmt.Errorf("measure ledger size: %w", err)
		}
		*to = float64(size) / float64(payouts)
	}
	return c, nil
}

// sizeOf adds up the files in a folder.
func sizeOf(dir string) (total int64, err error) {
	err = filepath.WalkDir(dir, func(_ string, d fs.DirEntry, err error) error {
		if err != nil || d.IsDir() {
			return err
		}
		info, err := d.Info()
		if err == nil {
			total += info.Size()
		}
		return err
	})
	return total, err
}
