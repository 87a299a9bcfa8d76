package backup

import (
	"context"
	"encoding/json"
	"errors"
	"slices"
	"strings"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/backup/continuous"
	"github.com/amends-ledger/amends/internal/config/connection"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/problem"
	"github.com/amends-ledger/amends/internal/storage/bucket"
	"github.com/amends-ledger/amends/internal/storage/jsonfile"
	"github.com/amends-ledger/amends/internal/storage/namedfile"
)

// RecoveryKey is a secrets.json that also says where the backup is.
type RecoveryKey struct {
	datadir.Secrets
	Backup string `json:"backup,omitempty"` // without credentials
}

// AddressIn returns the address in a recovery key's file.
func AddressIn(file string) (string, error) {
	var key RecoveryKey
	if file != "" {
		text, err := namedfile.Read(file, namedfile.Small)
		if err != nil {
			return "", err
		}
		if err := json.Unmarshal(text, &key); err != nil {
			return "", problem.Usage("%s is not a recovery key: %v", file, err)
		}
	}
	if key.Backup == "" {
		return "", problem.Usage("DEST is required, unless --secrets is a recovery key that was downloaded after the bucket was saved")
	}
	return key.Backup, nil
}

// maxSearched limits the directories in which Find looks.
const maxSearched = 200

// Find returns the directory of b that holds the backup of the ledger with these secrets. If there is
// none it returns b, whose use then reports why.
func Find(ctx context.Context, b bucket.Bucket, s datadir.Secrets) (bucket.Bucket, error) {
	var found []string
	dirs := []string{""}
	for i := 0; i < min(len(dirs), maxSearched); i++ {
		entries, err := b.List(ctx, dirs[i])
		if err != nil {
			return nil, err
		}
		if !slices.ContainsFunc(entries, continuous.MarksBackup) {
			for _, e := range entries {
				if strings.HasSuffix(e.Name, "/") {
					dirs = append(dirs, dirs[i]+e.Name)
				}
			}
			continue
		}
		if i == 0 {
			break
		}
		archive, err := OpenArchive(bucket.Below(b, dirs[i]), s)
		if err != nil {
			return nil, err
		}
		all, err := archive.List(ctx)
		if errors.Is(err, bucket.ErrUnavailable) {
			return nil, err
		}
		if slices.ContainsFunc(all, func(s continuous.Series) bool { return s.Err == nil }) {
			found = append(found, dirs[i])
		}
	}
	switch len(found) {
	case 0:
		return b, nil
	case 1:
		return bucket.Below(b, found[0]), nil
	}
	return nil, problem.Usage("%s has several backups of this ledger: add one of these prefixes to the address: %s", b, strings.Join(found, ", "))
}

// TakeOver stops the server that a resumed ledger was restored from. A running service does that itself.
func TakeOver(ctx context.Context, h datadir.Home, now time.Time) (err error) {
	state, err := ReadState(h)
	if err != nil || state.Folder != "" { // it has been served
		return err
	}
	if shares, err := h.Shares(); err != nil || shares { // its other nodes would not know the reservation
		return err
	}
	log, err := h.OpenLog(ctx) // for its lock
	if errors.Is(err, eventstore.ErrLocked) {
		return nil
	}
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, log.Close()) }()
	restoredAt, err := lastRecovery(ctx, log)
	if err != nil || restoredAt.IsZero() || log.Caps().Shared {
		return err
	}
	b, err := formerBucket(h, state)
	if b == nil {
		return err
	}
	if state.Restored == nil { // from a manual backup
		state.Restored = &continuous.Origin{LastActive: restoredAt}
	}
	archive, err := openArchive(h, b)
	if err != nil {
		return err
	}
	err = archive.Reserve(ctx, *state.Restored, now, func(series string) error {
		state.Restored.Reserved = series
		return jsonfile.Write(h.Path(datadir.ContinuousBackupFile), state)
	})
	if other, ok := errors.AsType[*continuous.ReplacedError](err); ok {
		return replacedProblem(other.Series, other.Behind)
	}
	return err
}

// lastRecovery is when the latest recovery started; zero if there was none.
func lastRecovery(ctx context.Context, log eventstore.Store) (time.Time, error) {
	for e, err := range log.ReadStream(ctx, domain.RecoveryStream, -1, eventstore.ReadOptions{Backwards: true}) {
		if err != nil || e.Type == domain.TypeName(domain.RecoveryStarted{}) {
			return e.RecordedAt, err
		}
	}
	return time.Time{}, nil
}

// formerBucket is where a restored ledger's predecessor uploads; nil if nowhere.
func formerBucket(h datadir.Home, state State) (bucket.Bucket, error) {
	connected, err := connection.GroupNamed(connection.Backup).Read(string(h))
	if len(connected) > 0 { // it has its own credentials
		if b, err := connected[0].OpenBucket(); state.Inherited == "" || err == nil && bucket.Address(b, true) == state.Inherited {
			return b, err
		}
	}
	if state.Inherited != "" {
		return OpenBucket(state.Inherited)
	}
	return nil, err
}
