package server

import (
	"context"
	"errors"
	"log/slog"
	"time"

	"github.com/amends-ledger/amends/internal/audit"
	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/cluster/lossguard"
	"github.com/amends-ledger/amends/internal/node"
)

// stepDownWait is how long a starting service waits for a newer log. A deposed leader serves its
// outdated one for some seconds, and a service that exits because of a loss is not restarted.
const stepDownWait = 30 * time.Second

// openCurrent opens the ledger. If the log seems to lack events and is on several servers, it tries
// again for stepDownWait. Each attempt connects anew, and so looks for the leader.
func openCurrent(ctx context.Context, open node.Opener, hasSeveralServers func(context.Context) (bool, error)) (*node.Node, error) {
	m, err := open(ctx)
	if !seemsOutdated(err) {
		return m, err
	}
	several, unknown := hasSeveralServers(ctx)
	if unknown != nil { // as during an election: the next start finds out whether anything is lost
		return nil, unknown
	}
	if !several {
		return nil, err
	}
	slog.Warn("history check: the log may be that of a former leader; waiting for the current one", "error", err, "at_most", stepDownWait)
	for deadline := time.Now().Add(stepDownWait); seemsOutdated(err) && time.Now().Before(deadline); {
		if err := clock.Sleep(ctx, lossguard.Interval); err != nil {
			return nil, err
		}
		m, err = open(ctx)
	}
	return m, err
}

// seemsOutdated covers the checkpoint too: it is compared first, and may have signed the missing events.
func seemsOutdated(err error) bool {
	return errors.Is(err, lossguard.ErrLogBehind) || errors.Is(err, audit.ErrMismatch)
}
