package fsck

import (
	"context"
	"fmt"

	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/node"
)

// KurrentStreams reports the ledger's streams that are deleted, truncated or damaged on KurrentDB;
// for another engine the report has no checks. Inspect cannot see them: a copy of the log still has
// the events of a deleted stream.
func KurrentStreams(ctx context.Context, h datadir.Home) (*Report, error) {
	health, err := h.CheckKurrent(ctx)
	if err != nil || health == nil {
		return &Report{OK: true}, err
	}
	r := &Report{OK: len(health.Damaged) == 0}
	for _, err := range health.Damaged {
		r.Checks = append(r.Checks, Check{Check: "streams", State: Damaged, What: err.Error(), Try: node.RescueStreams})
	}
	if r.OK {
		r.Checks = []Check{{Check: "streams", State: Sound, What: fmt.Sprintf("none of the ledger's %d streams is deleted or truncated on the server", health.Streams)}}
	}
	return r, nil
}
