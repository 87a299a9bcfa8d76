package node

import (
	"context"
	"fmt"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/app/connection"
	"github.com/amends-ledger/amends/rails"
	"github.com/amends-ledger/amends/rails/sandbox"
	"github.com/amends-ledger/amends/sms"
	"github.com/amends-ledger/amends/sms/inbox"
)

// useProgramRail makes an embedding program's rail, if any, the default one.
func (c *connected) useProgramRail(rail rails.Rail) error {
	if rail == nil {
		return nil
	}
	own := link{connection.Connection{Name: rail.Name(), Kind: connection.Program}, rail}
	if err := own.Check(); err != nil {
		return fmt.Errorf("the program's rail: %w", err)
	}
	if own.Name == sandbox.Name {
		return fmt.Errorf("the program's rail: the name %s is reserved", sandbox.Name)
	}
	for _, l := range c.all {
		if l.Name == own.Name || !l.Closed && !l.ClaimsOnly && len(l.Merchants) == 0 {
			return fmt.Errorf("the program's rail %s conflicts with %s: a rail's name is unique, and only one open rail is the default", own.Name, l.File)
		}
	}
	c.all, c.new = append(c.all, own), rail
	return nil
}

// checkNoSandboxMoney keeps a program's rail from paying out what was credited in the sandbox. It
// reads the log only until a default rail is recorded.
func (l *liveState) checkNoSandboxMoney(ctx context.Context) error {
	recorded := &l.recorded
	if recorded.rail(everybody) != "" {
		return nil
	}
	return EachEvent(ctx, l.store, everybody, func(merchant string, _ domain.Event, _ domain.Meta) error {
		if recorded.rail(merchant) != "" {
			return nil
		}
		return fmt.Errorf("the program's rail must not pay with the money that merchant %s was credited in the sandbox: use a new data directory", merchant)
	}, domain.WalletCredited{})
}

// useProgramSender makes an embedding program's sender, if any, the SMS provider.
func (m *Node) useProgramSender(sender sms.Sender) error {
	switch {
	case sender == nil:
		return nil
	case m.texter != nil:
		return fmt.Errorf("the program's SMS sender conflicts with %s: remove one of them", m.smsSettings.File)
	case sender.Name() == "" || sender.Name() == inbox.Name:
		return fmt.Errorf("the program's SMS sender cannot have the name %q", sender.Name())
	}
	m.texter = sender
	return nil
}

// ProgramSender is the SMS sender that an embedding program supplied, or nil.
func (m *Node) ProgramSender() sms.Sender {
	if m.smsSettings != nil {
		return nil
	}
	return m.texter
}
