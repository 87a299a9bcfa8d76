package backup

import (
	"context"
	"errors"
	"testing"
	"testing/synctest"
	"time"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/eventlog/consumer"
	"github.com/amends-ledger/amends/internal/eventlog/epochs"
	"github.com/amends-ledger/amends/rails"
)

func testGate(strict bool) *Gate {
	return &Gate{changed: make(chan struct{}), wait: uploadWait, hurry: func() {}, state: State{Strict: strict}}
}

func TestGateWaitsForTheUpload(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g := testGate(false)
		passed := make(chan error, 2)
		for _, at := range []eventstore.Position{5, 6} {
			go func() { passed <- g.Await(t.Context(), at) }()
		}
		g.update(func() { g.progress(4) })
		if synctest.Wait(); g.State().Waiting != 2 {
			t.Fatalf("before the upload: %+v", g.State())
		}
		g.update(func() { g.progress(6) })
		if err := errors.Join(<-passed, <-passed); err != nil {
			t.Fatal(err)
		}
		if s := g.State(); s.Unprotected != 0 || s.Alert() != "" {
			t.Errorf("after one shared upload: %+v", s)
		}
	})
}

func TestGateDuringAnOutage(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g, start := testGate(false), time.Now()
		if err := errors.Join(g.Await(t.Context(), 1), g.Await(t.Context(), 2)); err != nil {
			t.Fatal(err)
		}
		if s := g.State(); time.Since(start) != uploadWait || s.Unprotected != 2 || s.UnprotectedAt.IsZero() || s.Alert() != "overdue" {
			t.Errorf("after %v: %+v", time.Since(start), s)
		}
		if g.update(func() { g.progress(2) }); g.State().Alert() != "" {
			t.Errorf("after the outage: %+v", g.State())
		}

		g = testGate(true)
		if err := g.Await(t.Context(), 1); !errors.Is(err, rails.ErrNotBegun) || g.State().Alert() != "waiting" {
			t.Errorf("strict: %v, %+v", err, g.State())
		}
	})
}

func TestOnlyALongPauseIsReported(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g := testGate(false)
		for range 2 {
			g.update(func() { g.progress(1) })
			time.Sleep(time.Hour) // the machine is paused
			seen := g.State()
			time.Sleep(lateFor - time.Second)
			if seen.Overdue || g.State().Overdue {
				t.Errorf("after a pause: %+v", g.State())
			}
		}
		time.Sleep(time.Second)
		if g.State().Alert() != "overdue" {
			t.Errorf("after a minute without an upload: %+v", g.State())
		}
	})
}

func TestGateOfAReplacedServer(t *testing.T) {
	g := testGate(false)
	g.update(func() { g.progress(9); g.state.ReplacedBy = "other" })
	if err := g.Await(t.Context(), 1); !errors.Is(err, rails.ErrNotBegun) {
		t.Errorf("an uploaded payment: %v", err)
	}
}

func TestGateRefusesIfReplacedWhileWaitingForASlot(t *testing.T) {
	g := testGate(false)
	g.update(func() { g.progress(9) })
	resume := func() { g.update(func() { g.state.ReplacedBy = "other" }) }
	if err := g.Await(consumer.WithYield(t.Context(), func() func() { return resume }), 1); !errors.Is(err, rails.ErrNotBegun) {
		t.Errorf("got %v", err)
	}
}

func TestReplacedServerPublishesNothing(t *testing.T) {
	replace := func(g *Gate) { g.update(func() { g.state.ReplacedBy = "other" }) }
	for name, c := range map[string]struct {
		happens   func(*Gate)
		publishes bool
	}{
		"bucket not asked yet": {func(*Gate) {}, false},
		"confirmed":            {func(g *Gate) { g.update(func() { g.progress(1) }) }, true},
		"without a backup":     {func(g *Gate) { g.update(func() { g.ungated = true }) }, true},
		"bucket unreachable":   {func(*Gate) { time.Sleep(uploadWait) }, true},
		"replaced":             {func(g *Gate) { replace(g); time.Sleep(uploadWait) }, false},
	} {
		synctest.Test(t, func(t *testing.T) {
			g, started, stopped := testGate(false), false, false
			go func() {
				err := g.UnlessReplaced(func(ctx context.Context) error {
					started = true
					<-ctx.Done()
					stopped = true
					return nil
				})(t.Context())
				if err == nil {
					t.Errorf("%s: the component ended, which stops the service", name)
				}
			}()
			c.happens(g)
			if synctest.Wait(); started != c.publishes || stopped {
				t.Errorf("%s: started %t, stopped %t", name, started, stopped)
			}
			replace(g)
			if synctest.Wait(); started != stopped {
				t.Errorf("%s: it publishes after the takeover", name)
			}
		})
	}
}

func TestOnlyAStrictBackupHoldsADecision(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		start := time.Now()
		if err := testGate(false).AwaitStrict(t.Context(), 1); err != nil {
			t.Errorf("without backup.strict: %v", err)
		}
		g := testGate(true)
		for range 2 { // the second knows of the outage
			err := g.AwaitStrict(t.Context(), 1)
			if !errors.Is(err, epochs.ErrNotBackedUp) || time.Since(start) != uploadWait {
				t.Errorf("during an outage: %v after %v", err, time.Since(start))
			}
		}
		g.update(func() { g.progress(1) })
		time.AfterFunc(time.Second, func() { g.update(func() { g.progress(2) }) })
		if err := g.AwaitStrict(t.Context(), 2); err != nil {
			t.Errorf("after the outage: %v", err)
		}
		g.ungated, g.refusal = true, errNoUploads
		if err := g.AwaitStrict(t.Context(), 3); !errors.Is(err, epochs.ErrNotBackedUp) {
			t.Errorf("while the service is stopped: %v", err)
		}
	})
}

func TestTakeOverPaysOnlyAfterAnUpload(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g := testGate(false)
		g.state.TakingOver = true
		if err := g.Await(t.Context(), 1); !errors.Is(err, rails.ErrNotBegun) {
			t.Errorf("before the bucket has answered: %v", err)
		}
		g.update(func() { g.progress(1) })
		if err := g.Await(t.Context(), 2); err != nil {
			t.Errorf("in a later outage: %v", err)
		}
	})
}

func TestNothingIsSubmittedDuringAStrictOutage(t *testing.T) {
	for _, strict := range []bool{true, false} {
		g := testGate(strict)
		g.state.Error = "connection refused"
		err := g.CheckSubmit()
		if (err != nil) != strict || (g.State().Alert() == "waiting") != strict {
			t.Errorf("strict %t: %v, %+v", strict, err, g.State())
		}
		g.state.Error = ""
		g.update(func() { g.progress(1) })
		if err := g.CheckSubmit(); err != nil {
			t.Errorf("strict %t, after the outage: %v", strict, err)
		}
	}
}
