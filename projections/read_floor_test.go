package projections_test

import (
	"errors"
	"testing"

	"github.com/amends-ledger/amends/internal/dev/test/projtest"
	"github.com/amends-ledger/amends/internal/eventlog/readfloor"
	"github.com/amends-ledger/amends/projections"
)

// Another node empties the view after a request has waited for it.
func TestQueryRequiresWhatWasWaitedFor(t *testing.T) {
	db, log, views := openViews(t), projtest.NewLog(), []*projections.View{toyView("toy", 1)}
	tail := credit(t, log, "x", 1, 2, 3)
	r, stop := projtest.Start(t, log, db, views, projections.RunnerOptions{})
	request := readfloor.With(wait(t))
	read := func() error { return db.Read(request, "toy", func(*projections.Reader) error { return nil }) }
	err := errors.Join(r.WaitFor(request, tail), read())
	stop()
	if err != nil {
		t.Fatal(err)
	}

	shorter := projtest.NewLog()
	at := credit(t, shorter, "x", 1)
	projtest.Run(t, shorter, db, views, projections.RunnerOptions{})
	err = read()
	if lag, ok := errors.AsType[*projections.Lag](err); !ok || lag.Position != at || lag.Wanted != tail {
		t.Errorf("got %v, want a lag at position %d of %d", err, at, tail)
	}
}
