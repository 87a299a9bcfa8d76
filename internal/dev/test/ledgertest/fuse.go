package ledgertest

import (
	"context"
	"errors"
	"sync/atomic"

	"github.com/amends-ledger/amends/internal/eventlog/follow"
	"github.com/amends-ledger/amends/ledger"
)

// Fuse ends a process at its n-th step towards the outside: from then on nothing
// that it does has an effect, and no answer reaches it.
type Fuse struct {
	left  atomic.Int64
	Blown chan struct{} // closed when the process dies
}

// NewFuse is a process that dies at its n-th step.
func NewFuse(n int64) *Fuse {
	f := &Fuse{Blown: make(chan struct{})}
	f.left.Store(n)
	return f
}

// errDead is what a dead process gets for an answer.
var errDead = errors.New("the process is dead")

// step is a moment at which the process may die.
func (f *Fuse) step() error {
	switch n := f.left.Add(-1); {
	case n == 0:
		close(f.Blown)
		return errDead
	case n < 0:
		return errDead
	}
	return nil
}

// Through does something outside: the process may die before it, and after it, when it is
// done but nobody hears so.
func Through[T any](f *Fuse, act func() (T, error)) (T, error) {
	var nothing T
	if err := f.step(); err != nil {
		return nothing, err
	}
	got, err := act()
	if err := f.step(); err != nil {
		return nothing, err
	}
	return got, err
}

// FusedLedger is the ledger as a process with a fuse reaches it.
type FusedLedger struct {
	*Fuse
	*ledger.Ledger
}

// Do may be where the process dies.
func (f FusedLedger) Do(ctx context.Context, r ledger.Request) (ledger.Receipt, error) {
	return Through(f.Fuse, func() (ledger.Receipt, error) { return f.Ledger.Do(ctx, r) })
}

// DoLater may be where the process dies, too.
func (f FusedLedger) DoLater(ctx context.Context, r ledger.Request, then func(ledger.Receipt, error)) {
	if err := f.step(); err != nil {
		then(ledger.Receipt{}, err)
		return
	}
	f.Ledger.DoLater(ctx, r, func(receipt ledger.Receipt, err error) {
		if dead := f.step(); dead != nil {
			receipt, err = ledger.Receipt{}, dead
		}
		then(receipt, err)
	})
}

// FusedKeeper loses what a dead process saves.
type FusedKeeper struct {
	*Fuse
	follow.Keeper
}

// Save keeps data while the process lives.
func (f FusedKeeper) Save(data []byte) error {
	if f.left.Load() <= 0 {
		return errDead
	}
	return f.Keeper.Save(data)
}
