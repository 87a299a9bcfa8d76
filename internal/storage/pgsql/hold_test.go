package pgsql_test

import (
	"context"
	"errors"
	"testing"
	"time"

	"github.com/amends-ledger/amends/internal/dev/test/projtest"
	"github.com/amends-ledger/amends/internal/storage/pgsql"
)

func hold(t *testing.T, s *pgsql.Shared, name string) (release func()) {
	t.Helper()
	release, err := s.Hold(t.Context(), name)
	if err != nil {
		t.Fatal(err)
	}
	return release
}

func wantBusy(t *testing.T, s *pgsql.Shared, name string, wait time.Duration) {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), wait)
	defer cancel()
	release, err := s.Hold(ctx, name)
	if err == nil {
		release()
	}
	if !errors.Is(err, pgsql.ErrBusy) || errors.Is(err, pgsql.ErrUnreachable) {
		t.Errorf("a lock that is held: %v, want only ErrBusy", err)
	}
}

// The holder outlasts its lease, and the waiter the limit of a statement.
func TestHoldWaitsForALongErasure(t *testing.T) {
	if testing.Short() {
		t.Skip("waits for the server's timeouts")
	}
	t.Parallel()
	address := projtest.PostgresURL(t)
	erasing, exporting := open(t, address), open(t, address)
	erasing.SetLease(15 * time.Second)
	release := hold(t, erasing, "erasure")
	waited := make(chan error, 2)
	for range cap(waited) {
		go func() {
			release, err := exporting.Hold(t.Context(), "erasure")
			if err == nil {
				release()
			}
			waited <- err
		}()
	}
	wantBusy(t, exporting, "erasure", 32*time.Second)
	hold(t, exporting, "another")() // those who wait occupy no connection
	if len(waited) > 0 {
		t.Errorf("a waiter has returned while the lock is held: %v", <-waited)
	}
	release()
	for range cap(waited) {
		if err := <-waited; err != nil {
			t.Errorf("after the release: %v", err)
		}
	}
}

func TestSilentNodeLosesWhatItHolds(t *testing.T) {
	t.Parallel()
	address := projtest.PostgresURL(t)
	w, wired := newWire(t, address)
	silent := open(t, wired)
	silent.SetLease(5 * time.Second)
	release := hold(t, silent, "erasure")
	w.silenced.Add(1)
	hold(t, open(t, address), "erasure")()
	w.cut()
	release()
}

func TestHoldWithoutDatabaseIsNotBusy(t *testing.T) {
	t.Parallel()
	w, address := newWire(t, projtest.PostgresURL(t))
	s := open(t, address)
	w.cut()
	if _, err := s.Hold(t.Context(), "erasure"); !errors.Is(err, pgsql.ErrUnreachable) || errors.Is(err, pgsql.ErrBusy) {
		t.Errorf("got %v, want only ErrUnreachable", err)
	}
}
