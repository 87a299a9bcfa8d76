package node

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"

	"github.com/amends-ledger/amends/internal/app/connection"
	"github.com/amends-ledger/amends/internal/storage/archive"
	"github.com/amends-ledger/amends/internal/workflow/statements"
)

// StatementFiles is the directory with the original files of statements.
func (h Home) StatementFiles() string { return h.Path("statements") }

func verifyStatementFiles(_ context.Context, v Verification) (string, error) {
	dir := archive.Dir(v.Path)
	records, err := dir.Records()
	for _, r := range records {
		var f statements.FileRecord
		if err := json.Unmarshal(r.Content, &f); err != nil {
			return "", err
		}
		for _, hash := range slices.Concat(f.Chunks, f.MovementChunks) {
			if err := dir.Check(hash); err != nil {
				return "", fmt.Errorf("statement file %q: %w", f.Name, err)
			}
		}
	}
	return fmt.Sprintf("%d files, all checksums valid", len(records)), err
}

// MissingStatements lists the daily statements that the service could not import. m is the running
// node, which also knows what other nodes recorded; nil if the ledger is not open. Rails that
// were removed are left out, since nobody retries them.
func (h Home) MissingStatements(m *Node) ([]connection.MissingBill, error) {
	stored := h.cursor(connection.MissingBillsCursor)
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
	return slices.DeleteFunc(missing, func(b connection.MissingBill) bool {
		return !slices.ContainsFunc(connected, func(c connection.Connection) bool { return c.Name == b.Rail })
	}), nil
}
