package node

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"testing"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/eventstore/kurrent/kurrenttest"
	"github.com/amends-ledger/amends/internal/cluster/logcopy"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/feed/bus/natstest"
)

// A node on which the copy was not run records the move itself, and keeps the cursors that the
// log cannot rebuild.
func TestNodeAfterMove(t *testing.T) {
	if testing.Short() {
		t.Skip("long: several servers")
	}
	t.Parallel()
	must := func(errs ...error) {
		t.Helper()
		if err := errors.Join(errs...); err != nil {
			t.Fatal(err)
		}
	}
	h := datadir.Home(t.TempDir())
	kept, stale := filepath.Join(h.Cursors(), "notices-ops.cursor"), filepath.Join(h.Cursors(), "timers.cursor")
	m, err := Open(t.Context(), h, Options{})
	must(err)
	for _, to := range []datadir.Engine{{Address: natstest.New(t).URL}, {Address: kurrenttest.New(t, 1).URL()}, {Address: datadir.OwnFolder}} {
		must(publish(m, "before-"+to.Address[:4]), os.WriteFile(kept, nil, 0o600), os.WriteFile(stale, nil, 0o600))
		last, err := eventstore.Last(t.Context(), m.Store)
		must(err, m.Close())

		from, err := h.OpenLog(t.Context())
		must(err)
		place := to
		if to.Address == datadir.OwnFolder {
			place.Address = string(h)
		}
		target, err := datadir.OpenAnywhere(t.Context(), place, false)
		must(err)
		_, err = logcopy.Copy(t.Context(), from, target, func(int64) {})
		must(err, from.Close(), target.Close())

		m, err = Open(t.Context(), h, Options{Store: to})
		must(err)
		former, err := h.Moves(m.Store).Former(t.Context(), last.Position)
		if err != nil || len(former) != 1 || former[0].ID != last.ID {
			t.Errorf("%s: former position %d is %v (%v), want event %s", to.Address, last.Position, former, err, last.ID)
		}
		_, keptErr := os.Stat(kept)
		if _, err := os.Stat(stale); !errors.Is(err, fs.ErrNotExist) || keptErr != nil {
			t.Errorf("%s: the cursor of timers: %v; that of notifications: %v", to.Address, err, keptErr)
		}
	}
	must(m.Close())
}
