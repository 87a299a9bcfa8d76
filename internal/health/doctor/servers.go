package doctor

import (
	"context"
	"strings"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/cluster/members"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/node"
)

// Kurrent checks the version of the ledger's KurrentDB server, the user's permissions and the
// streams. It has no findings for another engine. It reads the whole log, so it is no part of
// Served, which responds to a request.
func (in Language) Kurrent(ctx context.Context, h datadir.Home) (all []types.Checked) {
	health, err := h.CheckKurrent(ctx)
	if err != nil {
		return []types.Checked{in.wrong("server", err)}
	}
	if health == nil {
		return nil
	}
	all = append(all, good("server", in.say("doctor.server", "version", health.Version)))
	for _, err := range health.Denied {
		all = append(all, bad("access", err.Error(), `docs/operating/cluster.md, "Permissions"`))
	}
	if len(health.Denied) == 0 {
		all = append(all, good("access", in.say("doctor.access")))
	}
	for _, err := range health.Damaged {
		all = append(all, types.Checked{Check: "streams", What: err.Error(), Try: node.RescueStreams, Damaged: true})
	}
	if len(health.Damaged) == 0 {
		all = append(all, good("streams", in.say("doctor.streams", "count", health.Streams)))
	}
	return all
}

// peers warns about nodes that the others cannot forward commands to.
func (in Language) peers(live []members.Member) []types.Checked {
	var unreachable []string
	for _, m := range live {
		if m.Address == "" {
			unreachable = append(unreachable, m.ID)
		}
	}
	if len(live) < 2 || len(unreachable) == 0 {
		return nil
	}
	return []types.Checked{{
		Check: "nodes", OK: true, Warning: true,
		What: in.say("doctor.peers", "count", len(unreachable), "nodes", len(live), "names", strings.Join(unreachable, "; ")),
		Try:  in.say("doctor.peers.fix"),
	}}
}
