package ledger

import (
	"context"
	"errors"
	"fmt"

	"github.com/amends-ledger/amends/domain"
)

var (
	// ErrReleaseTooOld says that the ledger has rules or events that this release would ignore.
	ErrReleaseTooOld = errors.New("the ledger requires a newer release")
	// ErrUpgradePending refuses a command whose events an older node of the cluster would ignore.
	// Nothing was done, and the same key is safe.
	ErrUpgradePending = errors.New("not available until all nodes are upgraded")
)

// Level is the lowest domain.Level of a release that may write to the ledger, as last read.
func (l *Ledger) Level() int { return int(l.level.Load()) }

func (l *Ledger) checkLevel() error {
	if level := l.Level(); level > domain.Level {
		return fmt.Errorf("%w: it has level %d, and this release has level %d", ErrReleaseTooOld, level, domain.Level)
	}
	return nil
}

// permit asks Options.Permit about events that are to be stored.
func (l *Ledger) permit(ctx context.Context, events []domain.Event) error {
	if l.o.Permit == nil || l.Level() == domain.Level {
		return nil
	}
	return l.o.Permit(ctx, events)
}
