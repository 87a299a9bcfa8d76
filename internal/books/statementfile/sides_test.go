package statementfile

import (
	"strings"
	"testing"

	"github.com/amends-ledger/amends/internal/sheet"
)

func TestMarksOfDebitAndCredit(t *testing.T) {
	t.Parallel()
	for rows, want := range map[string]string{
		"100.00 CR,\n5.00 DR,":   "returned paid",
		"100.00 CR,\n5.00,":      "returned error",
		"¥100.00,\n¥(5.00),":     "returned paid",
		"100.00,H\n5.00,S":       "returned paid",
		"100.00 CR,S\n5.00 DR,S": "error paid",
	} {
		file := mapped(t, "reference,settled_at,amount,direction\nrent,2026-12-01,"+strings.ReplaceAll(rows, "\n", "\nrent,2026-12-01,"))
		signs, err := signsOf(file)
		check(t, rows, err, nil)
		var got []string
		err = file.Each(func(r *sheet.Row) error {
			m := signs.movement(Row{file.RowOf(r)})
			if m.err != nil {
				m.outcome = "error"
			}
			got = append(got, m.outcome)
			return nil
		}, func(m sheet.Mistake) { t.Error(m) })
		check(t, rows, err, nil)
		check(t, rows, strings.Join(got, " "), want)
	}
}
