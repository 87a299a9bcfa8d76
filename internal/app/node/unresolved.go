package node

import (
	"log/slog"

	"github.com/amends-ledger/amends/internal/app/connection"
)

// SecretsFix is what to do about a file: or env: reference that a node cannot resolve.
const SecretsFix = "give this node the file or the environment variable, and restart"

// findUnresolved notes the open providers and channels whose file: or env: references cannot be
// resolved here. Settings are shared by all nodes and secrets are not, so such a node must leave
// all work to the others.
func (m *Node) findUnresolved() {
	check := func(what string, c *connection.Connection) {
		if err := c.Resolve(); err != nil && !c.Closed {
			m.unresolved = append(m.unresolved, what+": "+err.Error())
			slog.Error("cluster: cannot resolve a secret; this node takes no work", "of", what, "error", err, "fix", SecretsFix)
		}
	}
	for _, l := range m.Connected.all {
		check("rail "+l.Name, &l.Connection)
	}
	if m.smsSettings != nil {
		check("SMS provider "+m.smsSettings.Kind, m.smsSettings)
	}
	channels, _ := m.Settings.All(connection.Notices) // the service reports invalid files
	for _, c := range channels {
		check("notification channel "+c.Name, &c)
	}
}
