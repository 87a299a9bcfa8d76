package node

import (
	"github.com/amends-ledger/amends/sms"
)

// Texts reads what the provider of texts tells of them.
type Texts struct {
	sms.Listener
	*sms.Dispatcher
}

// Texts is false where no provider tells anything.
func (m *Node) Texts() (Texts, bool) {
	listener, ok := m.texter.(sms.Listener)
	return Texts{listener, m.Sender}, ok && m.Sender != nil
}
