package missingtexts

import (
	"testing"

	"github.com/amends-ledger/amends/internal/text/texts"
)

func TestRun(t *testing.T) {
	for _, c := range []struct {
		unit       string
		code, want int
	}{{"fortnights", 0, 1}, {"days", 0, 0}, {"days", 2, 2}} {
		got := Run(func() int {
			texts.In("en").Say("unit."+c.unit, "n", 2)
			return c.code
		})
		if got != c.want {
			t.Errorf("%+v: exit code %d", c, got)
		}
	}
}
