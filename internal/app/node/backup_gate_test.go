package node

import (
	"errors"
	"testing"
	"testing/synctest"
	"time"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/storage/consumer"
	"github.com/amends-ledger/amends/rails"
)

func testGate(strict bool) *Node {
	m := &Node{}
	g := &m.backup
	g.changed, g.wait, g.hurry, g.state.Strict = make(chan struct{}), uploadWait, func() {}, strict
	return m
}

func TestGateWaitsForTheUpload(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		m := testGate(false)
		g, passed := &m.backup, make(chan error, 2)
		for _, at := range []eventstore.Position{5, 6} {
			go func() { passed <- g.await(t.Context(), at) }()
		}
		g.update(func() { g.progress(4) })
		if synctest.Wait(); m.BackupState().Waiting != 2 {
			t.Fatalf("before the upload: %+v", m.BackupState())
		}
		g.update(func() { g.progress(6) })
		noError(t, <-passed, <-passed)
		if s := m.BackupState(); s.Unprotected != 0 || s.Alert() != "" {
			t.Errorf("after one shared upload: %+v", s)
		}
	})
}

func TestGateDuringAnOutage(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		m, start := testGate(false), time.Now()
		noError(t, m.backup.await(t.Context(), 1), m.backup.await(t.Context(), 2))
		if s := m.BackupState(); time.Since(start) != uploadWait || s.Unprotected != 2 || s.Alert() != "overdue" {
			t.Errorf("after %v: %+v", time.Since(start), s)
		}
		if m.backup.update(func() { m.backup.progress(2) }); m.BackupState().Alert() != "" {
			t.Errorf("after the outage: %+v", m.BackupState())
		}

		m = testGate(true)
		if err := m.backup.await(t.Context(), 1); !errors.Is(err, rails.ErrNotBegun) || m.BackupState().Alert() != "waiting" {
			t.Errorf("strict: %v, %+v", err, m.BackupState())
		}
	})
}

func TestGateOfAReplacedServer(t *testing.T) {
	g := &testGate(false).backup
	g.update(func() { g.progress(9); g.state.ReplacedBy = "other" })
	if err := g.await(t.Context(), 1); !errors.Is(err, rails.ErrNotBegun) {
		t.Errorf("an uploaded payment: %v", err)
	}
}

func TestGateRefusesIfReplacedWhileWaitingForASlot(t *testing.T) {
	g := &testGate(false).backup
	g.update(func() { g.progress(9) })
	resume := func() { g.update(func() { g.state.ReplacedBy = "other" }) }
	if err := g.await(consumer.WithYield(t.Context(), func() func() { return resume }), 1); !errors.Is(err, rails.ErrNotBegun) {
		t.Errorf("got %v", err)
	}
}
