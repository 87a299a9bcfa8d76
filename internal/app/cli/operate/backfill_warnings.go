package operate

import (
	"slices"
	"strings"

	"github.com/amends-ledger/amends/backfill"
	"github.com/amends-ledger/amends/internal/app/cli/print"
	"github.com/amends-ledger/amends/internal/workflow/importer"
)

// maxNamedReasons keeps the warning short if the column holds free text.
const maxNamedReasons = 5

// reportImport prints a result, and then where the history would not stop a second compensation.
func (a *App) reportImport(in *backfill.Input, r *backfill.Result) error {
	if err := a.printResult(in, r); err != nil {
		return err
	}
	if a.Format != print.AsTable { // a script reads the outcomes, and may take other output for a failure
		return nil
	}
	if refused := len(in.Rows) - r.Outcomes[backfill.Accepted].Count; refused > 0 {
		a.Note("! %s", a.Words.Say("backfill.refused", "n", refused))
	}
	if unknown := unknownReasons(r); unknown != "" {
		a.Note("! %s", a.Words.Say("backfill.reasons", "unknown", unknown, "known", strings.Join(importer.Reasons, ", ")))
	}
	if !slices.ContainsFunc(in.Rows, func(row backfill.Row) bool { return row.Customer != "" }) {
		a.Note("! %s", a.Words.Say("backfill.no_customers"))
	}
	return nil
}

func unknownReasons(r *backfill.Result) string {
	isKnown := func(reason string) bool { return slices.Contains(importer.Reasons, reason) }
	unknown := slices.DeleteFunc(sorted(r.AcceptedFor), isKnown)
	if len(unknown) > maxNamedReasons {
		unknown = append(unknown[:maxNamedReasons], "…")
	}
	return strings.Join(unknown, ", ")
}
