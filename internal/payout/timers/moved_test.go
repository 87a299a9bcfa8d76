package timers

import (
	"context"
	"testing"
	"testing/synctest"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/eventlog/follow"
	"github.com/amends-ledger/amends/ledger"
)

// lateMove sends another code, which moves the deadline, right before the payout
// would expire.
type lateMove struct {
	*world
	moved bool
}

func (l *lateMove) Do(ctx context.Context, r ledger.Request) (ledger.Receipt, error) {
	if e, ok := r.Command.(domain.ExpirePayout); ok && !l.moved {
		l.moved = true
		l.do("resend", "m", domain.RoleOwner, domain.ResendSMS{Payout: e.Payout})
	}
	return l.Ledger.Do(ctx, r)
}

// A deadline that is moved between the look at it and the command is not the last
// that is heard of the payout: it expires at the next one.
func TestDeadlineThatMovesAtTheLastMoment(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w := newWorld(t)
		payout := w.request("a")
		l := &lateMove{world: w}
		d := New(Options{Ledger: l, Store: w.store, Keeper: &follow.Memory{}, Clock: w.clock})
		ctx, stop := context.WithCancel(t.Context())
		ended := make(chan struct{})
		go func() {
			defer close(ended)
			d.Run(ctx)
		}()
		w.clock.Advance(31 * time.Minute) // half an hour after its last code it expires
		time.Sleep(time.Hour)
		synctest.Wait()
		if state, _, _ := w.look(payout); !l.moved || state != domain.AwaitingSMS {
			t.Errorf("deadline moved: %v; the payout is %s", l.moved, state)
		}
		w.clock.Advance(31 * time.Minute)
		time.Sleep(time.Hour)
		synctest.Wait()
		if state, _, held := w.look(payout); state != domain.Expired || held != 0 {
			t.Errorf("half an hour after the second code it is %s and holds %d", state, held)
		}
		stop()
		<-ended
	})
}
