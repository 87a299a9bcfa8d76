package node

import (
	"context"
	"fmt"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/config/settings"
	"github.com/amends-ledger/amends/internal/problem"
	"github.com/amends-ledger/amends/projections"
)

// readyLag is how many events a view may be behind before readers are better sent
// elsewhere: some seconds of work.
const readyLag = 100_000

// ProvidersCheck names the check that a node has the ledger's rails and SMS provider.
const ProvidersCheck = "providers"

// SecretsCheck names the check that a node of a cluster can resolve every file: and env: reference.
const SecretsCheck = "provider secrets"

// Ready tells which parts are ready for requests.
func (m *Node) Ready(ctx context.Context) []types.Check {
	log := types.Check{Name: "log", OK: true}
	if err := m.Store.Err(); err != nil {
		log = types.Check{Name: "log", Detail: err.Error()}
	}
	parts := types.Check{Name: "dispatchers", OK: true}
	select {
	case <-m.failed:
		parts = types.Check{Name: "dispatchers", Detail: m.failure.Error()}
	default:
	}
	wall := types.Check{Name: "clock", OK: true}
	if err := m.Clock(); err != nil {
		wall = types.Check{Name: "clock", Detail: err.Error() + "; commands are suspended until the clock is right, or you run amends clock confirm"}
	}
	checks := []types.Check{log, parts, wall}
	checks = append(checks, m.preloadChecks()...)
	for _, lack := range m.unresolved {
		checks = append(checks, types.Check{Name: SecretsCheck, Detail: "this node takes no work, because it cannot resolve a secret of " + lack})
	}
	if err := m.HistoryErr(); err != nil {
		return append(checks, types.Check{Name: "history", Detail: err.Error() + "; payouts are stopped: " + problem.Of(err).Try})
	}
	if state, err := m.Ledger.Recovery(ctx); err == nil && state.Active { // reads are served, so the node is ready
		checks = append(checks, types.Check{Name: "recovery", OK: true, Detail: RecoveryNotice})
	}
	if changed, _ := m.Settings.LedgerChanged(); changed { // doctor reports an invalid file
		checks = append(checks, types.Check{Name: "settings", Detail: "this node does not apply the current " + settings.LedgerFile + " yet"})
	}
	if m.Members.CutOff() { // the rest would wait for the same
		return append(checks, types.Check{Name: "nodes", Detail: "the log or the shared database is unreachable: other nodes take over this node's work"})
	}
	if m.Members.Relieved() && len(m.Missing()) > 0 { // a node that is alone stays ready: nobody else could answer
		checks = append(checks, types.Check{
			Name: ProvidersCheck, Detail: "this node lacks working settings for a rail or the SMS provider, so other nodes take over its work: run amends doctor on it",
		})
	}
	all, err := m.status.read(ctx, m.Runner.Status)
	if err != nil {
		return append(checks, types.Check{Name: "views", Detail: err.Error()})
	}
	if m.viewsStarting(all) {
		checks = append(checks, types.Check{Name: "views", Detail: "the views are still catching up with the log: amends projections ls shows their progress"})
	}
	for _, s := range all {
		c := types.Check{Name: "view " + s.View, OK: s.State != projections.Stopped && s.Lag() < readyLag}
		if !c.OK {
			c.Detail = fmt.Sprintf("%s, %s behind: %s", s.State, problem.Counted(s.Lag(), "event"), s.Why)
		}
		if s.OtherVersion {
			c.OK, c.Detail = false, "a node of another release maintains this view: continue the upgrade"
		}
		checks = append(checks, c)
	}
	return checks
}
