package node

import (
	"context"

	"github.com/amends-ledger/amends/domain"
)

// awaitBackup is ledger.Options.BeforeAnswer. A ledger that is restored from a strict backup doubts nothing,
// so that backup needs every confirmed decision that keeps a customer from being paid again.
func (m *Node) awaitBackup(ctx context.Context, c domain.Command) error {
	if !settlesCustomer(c) {
		return nil
	}
	recovery, err := m.Ledger.Recovery(ctx)
	if err != nil || recovery.Active { // nothing is uploaded before resuming
		return err
	}
	tail, err := m.Store.Tail(ctx) // a repeated decision has no events of its own
	if err != nil {
		return err
	}
	return m.BackupGate.AwaitStrict(ctx, tail)
}

// settlesCustomer reports whether a person can take a customer off the unpaid list with the command.
func settlesCustomer(c domain.Command) bool {
	switch c := c.(type) {
	case domain.CloseUnpaid, domain.ReverseReturn, domain.RecordArrival, domain.WithdrawStatement:
		return true
	case domain.RecordPaid:
		return c.Evidence != ""
	}
	return false
}
