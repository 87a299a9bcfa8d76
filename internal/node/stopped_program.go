package node

import (
	"context"
	"slices"

	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/rails"
)

// noteStoppedProgram lets a command read accounts as the embedding program does. The rail gets no
// link, so nothing is submitted to it.
func (c *connected) noteStoppedProgram(p datadir.Program) {
	if !slices.ContainsFunc(c.all, func(l link) bool { return l.Name == p.Rail }) {
		c.stopped, c.ownKinds = p.Rail, p.Accounts
	}
}

// stoppedRail answers for the submitted payouts of a program that is not running.
type stoppedRail string

func (s stoppedRail) Name() string { return string(s) }

func (s stoppedRail) Pay(ctx context.Context, p rails.Payment) (rails.Result, error) {
	return s.Query(ctx, p.Reference)
}

func (s stoppedRail) Query(context.Context, string) (rails.Result, error) {
	return rails.Result{}, &rails.Trouble{
		Code: "NOT_CONNECTED", Do: "rail " + string(s) + " is part of a program that is not running: start it, and its payouts continue",
	}
}
