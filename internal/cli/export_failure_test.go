package cli

import (
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/problem"
)

func TestFailedExportKeepsItsCode(t *testing.T) {
	t.Parallel()
	for code, want := range map[string]problem.Problem{
		"DISK_FULL": {Code: "DISK_FULL", Exit: problem.ExitUnavailable},
		"":          {Code: "FAULT", Exit: problem.ExitFault},
	} {
		if got := problem.Of(exportFailure(&types.Export{Code: code})); got.Code != want.Code || got.Exit != want.Exit {
			t.Errorf("%q: %+v", code, got)
		}
	}
}
