package cli

import (
	"github.com/spf13/cobra"

	"github.com/amends-ledger/amends/internal/cli/call"
)

func (a *app) auditCommand() *cobra.Command {
	return call.WithVerbs(call.Group("audit", "Replay decisions and produce audit evidence", a.auditReplay(), a.auditAuthority(), a.auditDetect(), a.auditSample()), a.evidenceVerbs()...)
}
