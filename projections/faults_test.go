package projections_test

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/amends-ledger/amends/internal/dev/test/poll"
	"github.com/amends-ledger/amends/internal/dev/test/projtest"
	"github.com/amends-ledger/amends/internal/storage/lite"
	"github.com/amends-ledger/amends/projections"
)

// A database that fails for a while stops nothing for good.
func TestDatabaseFaultHeals(t *testing.T) {
	failing, statements := true, 0
	disk := errors.New("disk full")
	db := projtest.SQLite(t)(t, projections.Options{Statement: func(sql string) error {
		statements++
		if failing && statements > 12 && strings.Contains(sql, " INTO toy") {
			return disk
		}
		if statements > 60 {
			failing = false
		}
		return nil
	}})
	log, views := projtest.NewLog(), []*projections.View{toyView("toy", 1)}
	tail := credit(t, log, "a", 1, 2, 3)
	r, stop := projtest.Start(t, log, db, views, projections.RunnerOptions{})
	defer stop()
	if err := r.WaitFor(wait(t), tail); err != nil {
		t.Fatal(err)
	}
	projtest.Same(t, log, db, views)
}

// Who waits for views on a full disk is told so at once: no waiting makes room.
func TestFullDiskIsTold(t *testing.T) {
	var full atomic.Bool
	full.Store(true)
	db := projtest.SQLite(t)(t, projections.Options{Statement: func(sql string) error {
		if full.Load() && strings.Contains(sql, " INTO toy") {
			return &lite.Error{Code: 13, Message: "database or disk is full"}
		}
		return nil
	}})
	log, views := projtest.NewLog(), []*projections.View{toyView("toy", 1)}
	tail := credit(t, log, "a", 1)
	r, stop := projtest.Start(t, log, db, views, projections.RunnerOptions{})
	defer stop()
	err := r.WaitFor(wait(t), tail) // which has minutes
	if lag := (*projections.Lag)(nil); !errors.As(err, &lag) || !errors.Is(err, projections.ErrFull) || errors.Is(err, context.DeadlineExceeded) {
		t.Fatalf("got %v", err)
	}
	full.Store(false)
	poll.For(t, func() error {
		err := r.WaitFor(wait(t), tail)
		if err != nil && !errors.Is(err, projections.ErrFull) { // until the next try
			t.Fatal(err)
		}
		return err
	})
	projtest.Same(t, log, db, views)
}

func TestFaultIsShown(t *testing.T) {
	disk := errors.New("disk full")
	db := projtest.SQLite(t)(t, projections.Options{Statement: func(sql string) error {
		if strings.Contains(sql, " INTO toy") {
			return disk
		}
		return nil
	}})
	log, views := projtest.NewLog(), []*projections.View{toyView("toy", 1)}
	tail := credit(t, log, "a", 1)
	r, stop := projtest.Start(t, log, db, views, projections.RunnerOptions{})
	defer stop()
	poll.For(t, func() error {
		ctx, cancel := context.WithTimeout(t.Context(), 20*time.Millisecond)
		defer cancel()
		if err := r.WaitFor(ctx, tail); !errors.Is(err, disk) {
			return fmt.Errorf("got %v, want an error that names the fault", err)
		}
		return nil
	})
	if s := statusOf(t, r, "toy"); s.State != projections.Idle || !strings.Contains(s.Why, "disk full") {
		// Between two tries the view is at work again for a moment.
		if s.State != projections.Live {
			t.Errorf("status: %+v", s)
		}
	}
}
