package backup

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"

	"github.com/amends-ledger/amends/internal/backup/continuous"
	"github.com/amends-ledger/amends/internal/config/connection"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/problem"
	"github.com/amends-ledger/amends/internal/storage/bucket"
)

// knows reports whether the state shows that b holds the ledger's backup.
func (s State) knows(b bucket.Bucket) bool {
	if s.Holder != "" {
		return s.Holder == bucket.Address(b, false)
	}
	// Earlier releases recorded only their last upload.
	return !s.MadeAt.IsZero() && (s.Folder == b.String() || s.Address == bucket.Address(b, true))
}

// maxFormer limits State.Former.
const maxFormer = 16

// formerHolders is State.Former once the ledger has left its destination for next, which may be nil.
func (s State) formerHolders(next bucket.Bucket) []string {
	holder := s.Holder
	if holder == "" && s.Address != "" { // as an earlier release recorded it
		if b, err := OpenBucket(s.Address); err == nil && s.knows(b) {
			holder = bucket.Address(b, false)
		}
	}
	stays := next != nil && s.knows(next)
	if holder == "" || stays || slices.Contains(s.Former, holder) {
		return s.Former
	}
	all := slices.Concat(s.Former, []string{holder})
	return all[max(0, len(all)-maxFormer):]
}

// sharedState is that of the cluster's node that uploads, from which a new node learns the destination.
func (u Uploader) sharedState() (shared State) {
	if u.Members == nil {
		return State{}
	}
	text, err := u.Progress.Load()
	if err != nil || json.Unmarshal(text, &shared) != nil || shared.Epoch != u.Gate.State().Epoch {
		return State{}
	}
	return shared
}

// expectation is what b must hold.
func (u Uploader) expectation(b bucket.Bucket) continuous.Expectation {
	own, shared := u.Gate.State(), u.sharedState()
	known := own.knows(b) || shared.knows(b)
	switch {
	case !known && slices.Contains(slices.Concat(own.Former, shared.Former), bucket.Address(b, false)):
		return continuous.ExpectMarker // the stored series may be another destination's
	case !known:
		return continuous.ExpectNothing
	case own.Restored != nil || shared.Restored != nil:
		return continuous.ExpectMarker
	}
	return continuous.ExpectSeries
}

// Confirm lets the ledger use a destination that has lost its backup.
func Confirm(ctx context.Context, h datadir.Home, b bucket.Bucket) error {
	archive, err := openArchive(h, b)
	if err != nil {
		return err
	}
	return archive.Confirm(ctx)
}

// LastDestination opens the destination that the service used last.
func LastDestination(h datadir.Home) (bucket.Bucket, error) {
	state, err := ReadState(h)
	if err != nil {
		return nil, err
	}
	if state.Address != "" {
		return OpenBucket(state.Address)
	}
	b, err := consoleBucket(h)
	if b == nil && err == nil {
		err = problem.NotFound("the ledger has no continuous backup", "check --home, or start the service with --backup-to")
	}
	return b, err
}

// consoleBucket is the bucket that was saved in the console; nil if there is none.
func consoleBucket(h datadir.Home) (bucket.Bucket, error) {
	connected, err := connection.GroupNamed(connection.Backup).Read(string(h))
	if len(connected) == 0 {
		return nil, err
	}
	return connected[0].OpenBucket()
}

// CheckNewLedger refuses to create a ledger whose backup address holds one: the data volume is then
// not mounted, or the restore is still to come. A service also refuses while it cannot tell, since
// the network and a volume are often late together.
func CheckNewLedger(ctx context.Context, h datadir.Home, address string, serves bool) error {
	b, err := OpenBucket(address)
	if err != nil {
		return nil // the service reports an invalid address
	}
	ctx, cancel := context.WithTimeout(ctx, uploadWait)
	defer cancel()
	holds, err := continuous.HoldsLedger(ctx, b)
	if holds {
		return &problem.Problem{
			Exit: problem.ExitConflict, Code: "RESTORE_NEEDED", Message: fmt.Sprintf("%s has no ledger, but its backup destination %s holds one", h, b),
			Why: "the data volume may not be mounted, and a new, empty ledger would take the place of the real one",
			Try: fmt.Sprintf("mount the volume; or run amends restore '%s' --home %s --secrets RECOVERY_KEY; or, for a new ledger, set backup.to to an unused prefix", address, h),
		}
	}
	unreachable := errors.Is(err, bucket.ErrUnavailable) || errors.Is(err, context.DeadlineExceeded)
	if serves && unreachable {
		return &problem.Problem{
			Exit: problem.ExitUnavailable, Code: "BACKUP_UNAVAILABLE", Message: fmt.Sprintf("%s has no ledger, and its backup destination cannot be checked for one: %v", h, err),
			Try: "start again when the destination is reachable; or, for a new ledger, start once without backup.to",
		}
	}
	return nil // uploads report what else is wrong with the destination
}
