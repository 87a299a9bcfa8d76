package node

import (
	"context"
	"fmt"
	"log/slog"

	"github.com/amends-ledger/amends/internal/config/connection"
	"github.com/amends-ledger/amends/internal/config/settings"
	"github.com/amends-ledger/amends/internal/payout/smsdispatch"
	"github.com/amends-ledger/amends/sms"
)

// texter is what texts codes, by the file that says it: nil where nothing is connected, and
// codes go to the demo inbox. One whose keys are missing today texts nothing until they are
// there: codes must not turn up in an inbox in its place.
func texter(s *settings.Snapshot) (sms.Sender, *connection.Connection, error) {
	c, err := s.One(connection.SMS)
	if err != nil {
		return nil, nil, fmt.Errorf("connect the SMS provider: %w", err)
	}
	if c == nil {
		return nil, nil, nil
	}
	sender, err := c.OpenSender(nil)
	if err != nil {
		slog.Error("sms: provider unavailable; codes are not being sent", "error", err)
		return silent{c.Kind, err}, c, nil
	}
	return sender, c, nil
}

// silent stands for a sender that can't be opened.
type silent struct {
	name string
	why  error
}

func (s silent) Name() string { return s.name }

func (s silent) Send(context.Context, sms.Message) (string, error) { return "", s.why }

// Texts reads what the provider of texts tells of them.
type Texts struct {
	sms.Listener
	*smsdispatch.Dispatcher
}

// Texts is false where no provider tells anything.
func (m *Node) Texts() (Texts, bool) {
	listener, ok := m.texter.(sms.Listener)
	return Texts{listener, m.Sender}, ok && m.Sender != nil
}
