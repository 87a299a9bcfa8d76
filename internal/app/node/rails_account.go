package node

import (
	"slices"

	"github.com/amends-ledger/amends/internal/app/connection"
	"github.com/amends-ledger/amends/internal/app/datadir"
)

// SameAccount lists the other rails that pay from the account of a rail; none if the settings
// cannot be read.
func SameAccount(h datadir.Home, rail string) (names []string) {
	known, err := connection.Read(h.Connections())
	i := slices.IndexFunc(known, func(c connection.Connection) bool { return c.Name == rail })
	if err != nil || i < 0 {
		return nil
	}
	for n := range known {
		if n != i && known[n].SameAccount(&known[i]) {
			names = append(names, known[n].Name)
		}
	}
	return names
}
