package cli

import (
	"github.com/amends-ledger/amends/internal/cli/print"
	"github.com/amends-ledger/amends/internal/report/period"
)

// noteDays tells a person which days a total covers, unless it covers all.
func (a *app) noteDays(d period.Days) {
	key := "days.covered"
	switch {
	case a.Format != print.AsTable, d == period.Days{}:
		return
	case d.Last == "":
		key += ".from"
	case d.First == "":
		key += ".to"
	}
	a.Note("%s", a.Words.Say(key, "first", d.First, "last", d.Last))
}
