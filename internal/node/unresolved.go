package node

import (
	"log/slog"

	"github.com/amends-ledger/amends/internal/config/connection"
)

// SecretsFix is what to do about a file: or env: reference that a node cannot resolve.
const SecretsFix = "give this node the file or the environment variable, and restart"

// findUnresolved notes the open providers and channels whose file: or env: references cannot be
// resolved here. Settings are shared by all nodes and secrets are not, so such a node must leave
// all work to the others.
func (m *Node) findUnresolved() {
	for _, g := range [][2]string{{connection.Rails, "rail "}, {connection.SMS, "SMS provider "}, {connection.Notices, "notification channel "}} {
		all, _ := m.Settings.All(g[0]) // the service reports invalid files
		for _, c := range all {
			if err := c.Resolve(); err != nil && !c.Closed {
				m.unresolved = append(m.unresolved, g[1]+c.Name+": "+err.Error())
				slog.Error("cluster: cannot resolve a secret; this node takes no work", "of", g[1]+c.Name, "error", err, "fix", SecretsFix)
			}
		}
	}
}
