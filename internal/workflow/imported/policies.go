package imported

import (
	"context"
	"strings"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
)

// limitLevel is the level of the first release that ended an import with Limit. An import that began at
// a lower level may have finished without it.
const limitLevel = 7

// Progress is what the versions of an import's policy tell about the import.
type Progress int

// The values of Progress.
const (
	Finished   Progress = iota // also for a policy that is no import's
	Unfinished                 // the import stopped before its last row
	Edited                     // a person has published the latest version
)

// ReadProgress returns the progress of each import, by the name of its policy.
func ReadProgress(ctx context.Context, log eventstore.Store) (map[string]Progress, error) {
	all, level := map[string]Progress{}, 0
	for rec, err := range log.ReadStream(ctx, domain.PlatformStream, 0, eventstore.ReadOptions{}) {
		if err != nil {
			return nil, err
		}
		e, meta, err := decode(&rec)
		if err != nil {
			return nil, err
		}
		if required, is := e.(domain.NewerReleaseRequired); is {
			level = required.Level
		}
		published, is := e.(domain.PolicyPublished)
		switch {
		case !is || !IsPolicy(published.Name):
		case !strings.HasPrefix(meta.Key, KeyPrefix):
			all[published.Name] = Edited
		case published.Version == 1 && level >= limitLevel:
			all[published.Name] = Unfinished
		default:
			all[published.Name] = Finished
		}
	}
	return all, nil
}

func decode(rec *eventstore.Recorded) (domain.Event, domain.Meta, error) {
	meta, _, err := domain.DecodeMeta(rec.Meta)
	if err != nil {
		return nil, meta, err
	}
	e, err := domain.Decode(rec.Type, rec.Version, rec.Data)
	return e, meta, err
}
