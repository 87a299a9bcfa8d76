package level

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/cluster/members"
)

// The last release, from which a cluster can be upgraded node by node.
const (
	lastLevel   = 10
	LastRelease = "0.12.0"
)

// silentBeats is how many renewals a node must miss to count as stopped.
const silentBeats = 5

// ErrNodeTooOld says that a node runs a release beside which this one cannot work.
var ErrNodeTooOld = errors.New("a node of the cluster runs a release before " + LastRelease)

// CheckCluster fails with ErrNodeTooOld while such a node runs. A killed node leaves its entry on the
// board, so an old entry is watched for some seconds, and removed if it does not change.
func CheckCluster(ctx context.Context, board members.Board) error {
	tooOld := func() ([]members.Entry, error) {
		all, err := board.Renew(ctx, members.Member{Observer: true})
		return slices.DeleteFunc(all, func(e members.Entry) bool { return e.Level >= lastLevel }), err
	}
	first, err := tooOld()
	if err != nil || len(first) == 0 {
		return err
	}
	silent := 0
	for range clock.Ticks(ctx, members.DefaultEvery) {
		now, err := tooOld()
		if err != nil {
			return err
		}
		for _, e := range now {
			renewed := !slices.ContainsFunc(first, func(was members.Entry) bool { return was.ID == e.ID && was.Beat == e.Beat })
			if renewed {
				return fmt.Errorf("%w: %s", ErrNodeTooOld, e.ID)
			}
		}
		silent++
		if silent == silentBeats {
			return board.Remove(ctx, now...)
		}
	}
	return ctx.Err()
}
