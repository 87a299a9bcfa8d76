package checkup

import (
	"context"
	"fmt"
	"strings"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/app/datadir"
	"github.com/amends-ledger/amends/internal/app/members"
	"github.com/amends-ledger/amends/internal/app/node"
)

// Kurrent checks the version of the ledger's KurrentDB server, the user's permissions and the
// streams. It has no findings for another engine. It reads the whole log, so it is no part of
// Served, which responds to a request.
func Kurrent(ctx context.Context, h datadir.Home) (all []types.Checked) {
	health, err := h.CheckKurrent(ctx)
	if err != nil {
		return []types.Checked{wrong("server", err)}
	}
	if health == nil {
		return nil
	}
	all = append(all, good("server", "KurrentDB "+health.Version+" is supported"))
	for _, err := range health.Denied {
		all = append(all, bad("access", err.Error(), `docs/operating/cluster.md, "Permissions"`))
	}
	if len(health.Denied) == 0 {
		all = append(all, good("access", "the user may read $all, and read and write the ledger's streams"))
	}
	for _, err := range health.Damaged {
		all = append(all, types.Checked{Check: "streams", What: err.Error(), Try: node.RescueStreams, Damaged: true})
	}
	if len(health.Damaged) == 0 {
		all = append(all, good("streams", fmt.Sprintf("none of the ledger's %d streams is deleted or truncated", health.Streams)))
	}
	return all
}

// peers warns about nodes that the others cannot forward commands to.
func peers(live []members.Member) []types.Checked {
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
		What: fmt.Sprintf("%d of %d nodes have no serve.peer (%s): commands for one merchant conflict between nodes, and some fail with BUSY",
			len(unreachable), len(live), strings.Join(unreachable, "; ")),
		Try: "set serve.peer on each node to the address at which the others reach it",
	}}
}
