package doctor

import (
	"context"
	"strings"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/eventstore/jetstream"
	"github.com/amends-ledger/amends/internal/config/datadir"
)

// JetStream checks each running replica of the ledger's stream. It has no findings for another
// engine. It reads the whole log, so it is no part of Served, which responds to a request.
func (in Language) JetStream(ctx context.Context, h datadir.Home) []types.Checked {
	health, err := h.CheckJetStream(ctx)
	if err != nil {
		return []types.Checked{in.wrong("replicas", err)}
	}
	return in.replicas(health)
}

func (in Language) replicas(health *jetstream.Health) (all []types.Checked) {
	if health == nil || len(health.Replicas) == 0 {
		return nil
	}
	for _, err := range health.Damaged {
		all = append(all, types.Checked{Check: "replicas", What: err.Error(), Damaged: true})
	}
	if all == nil {
		all = append(all, good("replicas", in.say("doctor.replicas", "names", strings.Join(health.Replicas, ", "))))
	}
	if health.Missing > 0 {
		all = append(all, types.Checked{Check: "replicas", OK: true, Warning: true, What: in.say("doctor.replicas.missing", "count", health.Missing)})
	}
	return all
}
