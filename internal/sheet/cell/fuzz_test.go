package cell

import (
	"regexp"
	"testing"
	"time"
)

// FuzzCell: what is read of a cell is clean, and is read the same again.
func FuzzCell(f *testing.F) {
	for _, said := range []string{"1,288.50", "1.288,50", "¥12.30元", "１２．３０", "(5.00)", "1.2885E+03", "=\"0017\"", "`1330", "2026年11月1日 9:30", "31.1.2026", "Nov 1, 2026", "46000.5", "2026-11-01T09:30:12 -0400", "2.31201E+18"} {
		f.Add(said)
	}
	clean := regexp.MustCompile(`^(0|[1-9][0-9]*)(\.[0-9]+)?$`)
	f.Fuzz(func(t *testing.T, said string) {
		var h *Habits
		c := Cell{Text: said}
		if a, err := h.Amount(c, "CNY", 2); err == nil {
			again, err := h.Amount(Cell{Text: a.Text, Kind: Number}, "CNY", 2)
			if !clean.MatchString(a.Text) || err != nil || again.Text != a.Text {
				t.Errorf("%q is %q, and then %q, %v", said, a.Text, again.Text, err)
			}
		}
		if at, _, err := h.Time(c, time.UTC); err == nil {
			if again, _, err := h.Time(Cell{Text: at.Format(time.RFC3339Nano)}, time.UTC); err != nil || !again.Equal(at) {
				t.Errorf("%q is %v, and then %v, %v", said, at, again, err)
			}
		}
		if no, err := c.Reference(); err == nil {
			if _, guarded := (Cell{Text: no}).Said(); guarded { // a guard within a guard is text
				return
			}
			if again, err := (Cell{Text: no, Kind: Text}).Reference(); err != nil || again != no {
				t.Errorf("%q is %q, and then %q, %v", said, no, again, err)
			}
		}
	})
}
