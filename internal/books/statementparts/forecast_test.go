package statementparts

import (
	"fmt"
	"testing"

	"github.com/amends-ledger/amends/domain"
)

func TestForecast(t *testing.T) {
	var (
		unknown = domain.BreakOpened{Kind: domain.BreakMissingHere}
		overdue = domain.BreakOpened{Kind: domain.BreakNotReturned}
		twice   = domain.BreakOpened{Kind: domain.BreakPaidTwice}
		closed  = domain.BreakClosed{}
	)
	type parts = [][]domain.Event
	for name, c := range map[string]struct {
		parts parts
		want  string // each part's number of events, and whether it fits
	}{
		"the parts add up":                  {parts{{unknown}, {unknown}}, "1 true;1 false;"},
		"an earlier part makes room":        {parts{{closed}, {unknown, unknown}}, "1 true;2 true;"},
		"a part makes no room for itself":   {parts{{closed, unknown, unknown}}, "3 false;"},
		"an overdue return counts once":     {parts{{}, {overdue}, {overdue}, {overdue}}, "0 true;1 true;0 true;0 true;"},
		"a double payment is never refused": {parts{{twice, twice}, {twice}, {unknown}}, "2 true;1 true;1 false;"},
	} {
		f, got := Forecast{OpenBreaks: domain.MaxOpenBreaks - 1}, ""
		for _, part := range c.parts {
			events, fits := f.Add(part)
			got += fmt.Sprintf("%d %t;", len(events), fits)
		}
		if got != c.want {
			t.Errorf("%s: got %s, want %s", name, got, c.want)
		}
	}
}
