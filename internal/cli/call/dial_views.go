package call

import (
	"context"
	"errors"
	"io/fs"
	"log/slog"

	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/network/inprocess"
	"github.com/amends-ledger/amends/internal/node"
	"github.com/amends-ledger/amends/internal/problem"
	"github.com/amends-ledger/amends/internal/restore/rollback"
	"github.com/amends-ledger/amends/internal/server"
	"github.com/amends-ledger/amends/projections"
)

// DialViews is Dial for verbs about the views themselves. Here it opens the log and the views
// alone, and brings them forward only where work says so.
func (c *Call) DialViews(ctx context.Context, work bool, fn func(context.Context, *Session) error) (err error) {
	ctx, cancel := c.Bounded(ctx)
	defer cancel()
	h, served, err := c.DialOthers(ctx, fn)
	if served || err != nil {
		return err
	}
	store, err := datadir.InTurn(ctx, h.OpenLog)
	if errors.Is(err, fs.ErrNotExist) {
		return h.None(datadir.CreateLedger)
	}
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, store.Close()) }()
	if work { // the views must not follow an older log
		if err := rollback.Check(ctx, h, store, c.Views); err != nil {
			return err
		}
	}
	db, err := h.OpenViews(ctx, c.Views, projections.Options{Renew: true})
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, db.Close()) }()
	runner, err := projections.NewRunner(store, db, node.Views(), projections.RunnerOptions{Log: node.CommandViewsLog()})
	if err != nil {
		return err
	}
	api := server.OwnViews(store, db, runner, work, c.Build().Version)
	defer func() { err = errors.Join(err, api.Close()) }()
	s, err := c.ownSession(&inprocess.Transport{Handler: api.Owned(), Log: slog.Default()})
	if err != nil {
		return err
	}
	talk := func(ctx context.Context) error { return problem.Here(c.talk(ctx, s, fn)) }
	if !work {
		return talk(ctx)
	}
	return atWork(ctx, runner, func(ctx context.Context) error {
		// A view that has stopped keeps its rows; the others must be there to be left alone.
		if err := c.waitForViews(ctx, runner, store, func(string) bool { return false }); err != nil {
			return err
		}
		return talk(ctx)
	})
}
