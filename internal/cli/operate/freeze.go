package operate

import (
	"context"
	"errors"
	"path/filepath"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/cli/call"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/problem"
)

// frozen lets the process that serves the home freeze the ledger, which else changes while it
// is read. No folder and no error: nobody serves it.
func (a *App) frozen(ctx context.Context, h datadir.Home, views bool) (still datadir.Home, err error) {
	_, err = a.DialServed(ctx, h, func(ctx context.Context, s *call.Session) error {
		made, err := s.Copy(ctx, types.CopyRequest{Views: views})
		if err != nil {
			return notFrozen(problem.Of(problem.Here(err)))
		}
		still = datadir.Home(filepath.Join(string(h), made.Folder))
		return nil
	})
	return still, err
}

// fetched makes a copy of a ledger that nobody serves, with files of a log that is on servers.
func (a *App) fetched(ctx context.Context, h datadir.Home) (still datadir.Home, err error) {
	m, err := datadir.InTurn(ctx, a.Open)
	if err != nil {
		return "", err
	}
	defer func() { err = errors.Join(err, m.Close()) }()
	ctx, unbind := m.Bound(ctx)
	defer unbind()
	name, err := m.Backups(h).FreezeWithin(ctx, false)
	return datadir.Home(filepath.Join(string(h), name)), err
}

func notFrozen(p *problem.Problem) error {
	return &problem.Problem{
		Exit: p.Exit, Code: "NOT_FROZEN", Message: "the server could not take a snapshot of the ledger: " + problem.OneLine(p.Message),
		Why: "this command needs a consistent snapshot", Try: "fix the cause or stop the server, then rerun the command",
	}
}
