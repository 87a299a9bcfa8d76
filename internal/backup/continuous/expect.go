package continuous

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"slices"

	"github.com/amends-ledger/amends/internal/problem"
	"github.com/amends-ledger/amends/internal/storage/bucket"
)

// confirmedObject lets the next server that connects use the destination, whatever it has lost. It
// is stored there, so that it reaches every node and applies to no other storage at that address.
const confirmedObject = "confirmed"

// Expectation is what a destination must hold because of what the ledger knows of it. An unmounted
// disk is otherwise just an empty directory.
type Expectation int

// The expectations, each including the previous one.
const (
	ExpectNothing Expectation = iota // a new destination
	ExpectMarker                     // the ledger was restored from it
	ExpectSeries                     // the ledger has uploaded to it
)

// ErrUnconfirmed reports a destination that no longer holds the ledger's backup.
var ErrUnconfirmed = problem.Sentinel(
	"the destination no longer holds this ledger's backup: mount its disk or put it back, or run amends backup confirm to start a new backup there",
	problem.ExitUnavailable, "BACKUP_UNCONFIRMED",
	"a disk that is not mounted looks like an empty directory, and a backup there would be lost with the machine", "see docs/operating/backup.md")

// Confirm accepts the destination as it is, unless it is unusable or holds another ledger.
func (a *Archive) Confirm(ctx context.Context) error {
	if err := a.Test(ctx); err != nil {
		return err
	}
	return a.bucket.Put(ctx, confirmedObject, []byte(a.ledger+"\n"))
}

func (a *Archive) has(ctx context.Context, name string) (bool, error) {
	_, err := a.bucket.Get(ctx, name)
	if errors.Is(err, fs.ErrNotExist) {
		return false, nil
	}
	return err == nil, err
}

func (a *Archive) unconfirmed() error { return fmt.Errorf("%s: %w", a, ErrUnconfirmed) }

// checkMounted keeps a running session from writing under the mount point of a disk that is gone.
// A bucket's objects do not vanish together, and the check would cost it a request for each.
func (a *Archive) checkMounted(ctx context.Context) error {
	if !bucket.IsDirectory(a.bucket) {
		return nil
	}
	for _, name := range []string{markerObject, confirmedObject} {
		if present, err := a.has(ctx, name); present || err != nil {
			return err
		}
	}
	series, err := listSeries(ctx, a.bucket) // a backup that has lost only its marker
	if err != nil || len(series) > 0 {
		return err
	}
	return a.unconfirmed()
}

// checkOwnSeries tells the expected storage from another with the same marker, such as the directory
// under a mount point after a backup was written there.
func (s *Shipper) checkOwnSeries(present []Series) error {
	if s.expected != ExpectSeries || s.o.TakeOver != "" {
		return nil
	}
	name, _ := s.o.Series.Load() // without it, the marker is all that can be checked
	if len(name) == 0 || slices.ContainsFunc(present, func(p Series) bool { return p.Name == string(name) }) {
		return nil
	}
	return s.archive.unconfirmed()
}

// checkMarker ends the session if the marker is gone, so that the next upload reports it.
func (s *Shipper) checkMarker(ctx context.Context) error {
	marked, err := s.archive.has(ctx, markerObject)
	if err != nil || marked {
		return err
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	s.session = nil
	return s.archive.unconfirmed()
}

// HoldsLedger reports whether a bucket has the continuous backup of any ledger.
func HoldsLedger(ctx context.Context, b bucket.Bucket) (bool, error) {
	marker, err := b.Get(ctx, markerObject)
	if !errors.Is(err, fs.ErrNotExist) {
		return bytes.HasPrefix(marker, []byte(markerFormat)), err
	}
	series, err := listSeries(ctx, b)
	return len(series) > 0, err
}
