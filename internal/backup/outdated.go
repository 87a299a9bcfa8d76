package backup

import (
	"context"
	"fmt"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/backup/continuous"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/problem"
	"github.com/amends-ledger/amends/internal/storage/bucket"
)

func movedProblem(message, to string) *problem.Problem {
	p := &problem.Problem{
		Exit: problem.ExitConflict, Code: "BACKUP_MOVED", Message: message,
		Why: "the ledger went on without this destination, which lacks its later payments",
		Try: "use the newer backup; only if there is none, restore with --accept-loss",
	}
	if to != "" {
		p.Try = fmt.Sprintf("use the address '%s'; only if that backup is lost, restore with --accept-loss", to)
	}
	return p
}

// Outdated returns the problem of a destination that says that the ledger has left it, or nil.
func Outdated(ctx context.Context, archive *continuous.Archive) (*problem.Problem, error) {
	move, err := archive.Moved(ctx)
	switch {
	case move == nil:
		return nil, err
	case move.To == "":
		return movedProblem(fmt.Sprintf("the backup in %s is outdated: the continuous backup was turned off", archive), ""), nil
	}
	return movedProblem(fmt.Sprintf("the backup in %s is outdated: it has moved to another destination", archive), move.To), nil
}

// superseded looks for a newer backup where the settings point: earlier releases did not mark a
// destination that they left, and it may have been unreachable. h has the downloaded files.
func superseded(ctx context.Context, from bucket.Bucket, h datadir.Home, d continuous.Download, configured string) *problem.Problem {
	if b, err := OpenBucket(configured); configured != "" && err == nil {
		if newer, _ := hasNewer(ctx, b, from, h, d); newer { // it may be a new destination that is not ready
			return movedProblem(fmt.Sprintf("the backup in %s is outdated: backup.to has a newer one", from), bucket.Address(b, false))
		}
	}
	b, err := consoleBucket(h) // the last upload before a move includes the new bucket
	if b == nil || err != nil {
		return nil
	}
	newer, err := hasNewer(ctx, b, from, h, d)
	if newer {
		return movedProblem(fmt.Sprintf("the backup in %s is outdated: the bucket that was saved in the console has a newer one", from), bucket.Address(b, false))
	}
	// A directory, or the same name at another endpoint, is usually that bucket's copy or alias.
	if err != nil && bucket.IsURL(from.String()) && b.String() != from.String() {
		return movedProblem(fmt.Sprintf("the backup in %s may be outdated: another bucket was saved in the console, and cannot be read: %v", from, err), bucket.Address(b, false))
	}
	return nil
}

// hasNewer reports whether b has a series that has changed since the downloaded one did.
func hasNewer(ctx context.Context, b, from bucket.Bucket, h datadir.Home, d continuous.Download) (bool, error) {
	if bucket.Address(b, false) == bucket.Address(from, false) {
		return false, nil
	}
	ctx, cancel := context.WithTimeout(ctx, uploadWait)
	defer cancel()
	archive, err := openArchive(h, b)
	if err != nil {
		return false, err
	}
	if move, err := archive.Moved(ctx); move != nil || err != nil {
		return false, err
	}
	all, err := archive.List(ctx)
	for _, s := range all {
		if s.Name != d.Series && !s.Replaced && s.Newest.After(d.Origin.LastActive) {
			return true, nil
		}
	}
	return false, err
}

// IsBehind reports whether the destination that the service used last has events that the log lacks.
func IsBehind(ctx context.Context, h datadir.Home, log eventstore.Store) (bool, error) {
	b, err := LastDestination(h)
	if err != nil {
		return false, err
	}
	archive, err := openArchive(h, b)
	if err != nil {
		return false, err
	}
	series, err := archive.Writer(ctx)
	if err != nil || series == "" {
		return false, err
	}
	return archive.IsAheadOf(ctx, log, series)
}
