package doctor

import (
	"context"
	"errors"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/backup"
	"github.com/amends-ledger/amends/internal/config/datadir"
)

const bucketTimeout = 5 * time.Second

// withBucket asks the continuous backup itself: its recorded state goes back with a rolled-back disk, and
// an outage is a condition only after a minute. It only warns, because the service decides whether to pay.
func (in Language) withBucket(ctx context.Context, all []types.Checked, h datadir.Home, log eventstore.Store) []types.Checked {
	state, _ := backup.ReadState(h) // lastBackup reports a damaged file
	if log == nil || state.Folder == "" || state.ReplacedBy != "" {
		return all
	}
	ctx, cancel := context.WithTimeout(ctx, bucketTimeout)
	defer cancel()
	behind, err := backup.IsBehind(ctx, h, log)
	if state.Error != "" { // a bucket that can be read may still refuse uploads
		err = errors.New(state.Error)
	}
	found := types.Checked{Check: "backup", OK: true, Warning: true}
	switch {
	case behind && state.Restored == nil: // a restore may have chosen an earlier point
		found.What = in.say("doctor.backup.ahead", "folder", state.Folder)
		found.Try = in.say("condition.replaced.fix")
	case err != nil && !has(all, "backup"):
		found.What = in.say("doctor.backup.unavailable", "folder", state.Folder, "why", err)
		found.Try = in.say("condition.backup_failing.fix")
	default:
		return all
	}
	return append(all, found)
}
