package node

import (
	"errors"
	"fmt"

	"github.com/amends-ledger/amends/internal/account/accountkind"
	"github.com/amends-ledger/amends/internal/config/connection"
	"github.com/amends-ledger/amends/internal/payout/inbox"
	"github.com/amends-ledger/amends/rails"
	"github.com/amends-ledger/amends/rails/sandbox"
	"github.com/amends-ledger/amends/sms"
)

// useProgramRail makes an embedding program's rail, if any, the default one.
func (c *connected) useProgramRail(given rails.Rail, m *Node) error {
	if given == nil {
		return nil
	}
	rail := &programRail{given, m}
	own := link{connection.Connection{Name: rail.Name(), Kind: connection.Program}, rail, rail.Accounts()}
	if err := errors.Join(own.Check(), accountkind.Declare(rail.Accounts(), rails.Kinds)); err != nil {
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
	c.add(own)
	c.ownKinds = own.kinds
	return nil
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
