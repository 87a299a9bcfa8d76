package node

import (
	"slices"

	"github.com/amends-ledger/amends/internal/config/connection"
	"github.com/amends-ledger/amends/internal/config/datadir"
)

// MissingStatements lists the daily statements that the service could not import. m is the running
// node, which also knows what other nodes recorded; nil if the ledger is not open. Rails that
// were removed are left out, since nobody retries them.
func MissingStatements(h datadir.Home, m *Node) ([]connection.MissingBill, error) {
	stored := h.Cursor(connection.MissingBillsCursor)
	if m != nil {
		stored = m.Cursor(h, connection.MissingBillsCursor)
	}
	missing, err := connection.ReadMissingBills(stored)
	if err != nil || len(missing) == 0 {
		return nil, err
	}
	connected, err := connection.Read(h.Connections())
	if err != nil {
		return nil, err
	}
	program, err := h.Program()
	if err != nil {
		return nil, err
	}
	return slices.DeleteFunc(missing, func(b connection.MissingBill) bool {
		if b.Rail == program.Rail { // a program's own rail has no settings
			return false
		}
		return !slices.ContainsFunc(connected, func(c connection.Connection) bool { return c.Name == b.Rail })
	}), nil
}
