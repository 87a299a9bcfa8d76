package datadir

import (
	"context"
	"errors"
	"fmt"
	"testing"
	"testing/synctest"
	"time"

	"github.com/amends-ledger/amends/eventstore"
)

func TestInTurn(t *testing.T) {
	for name, c := range map[string]struct {
		holders    int
		each, wait time.Duration
		want       error
	}{
		"a slow queue":     {5, turnLimit / 2, 5 * turnLimit / 2, nil},
		"one long command": {1, time.Hour, turnLimit, eventstore.ErrLocked},
		"an endless queue": {1_000, time.Second, queueLimit, eventstore.ErrLocked},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				start := time.Now()
				_, err := InTurn(t.Context(), func(context.Context) (bool, error) {
					if pid := int(time.Since(start) / c.each); pid < c.holders {
						return false, fmt.Errorf("%w by pid %d", eventstore.ErrLocked, pid)
					}
					return true, nil
				})
				if waited := time.Since(start); !errors.Is(err, c.want) || waited != c.wait {
					t.Errorf("got %v after %v, want %v after %v", err, waited, c.want, c.wait)
				}
			})
		})
	}
}
