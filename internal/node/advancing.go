package node

import "github.com/amends-ledger/amends/domain"

// Advances reports whether this process may change a merchant's payouts of its own accord, such as by
// expiring them. A command that only reads does not. Nor does one without the merchant's rail: the
// payouts wait for the process that has it, such as an embedding program that is stopped.
func (m *Node) Advances(merchant string) bool {
	if m.idle {
		return false
	}
	return m.serves || m.route(merchant).links != nil || m.Live.SandboxBarred(merchant) == nil
}

// advancing narrows a dispatcher's streams to the merchants that Advances allows. mine may be nil.
func (m *Node) advancing(mine func(stream string) bool) func(stream string) bool {
	return func(stream string) bool {
		merchant, _ := domain.MerchantOfStream(stream)
		return m.Advances(merchant) && (mine == nil || mine(stream))
	}
}
