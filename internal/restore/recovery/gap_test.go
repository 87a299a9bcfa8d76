package recovery

import (
	"context"
	"errors"
	"slices"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
)

// resumedLedger has left recovery mode after a gap.
type resumedLedger struct{ *restoredLedger }

func (resumedLedger) Recovery(context.Context, ...client.Option) (types.Recovery, error) {
	return types.Recovery{Since: &backedUp, StartedAt: &restored}, nil
}

func TestOnlyACompleteRunOrAPersonChecksTheGap(t *testing.T) {
	unresolved := eventsFile(t, "", restored)
	read, checked := []types.Resumption{{StatementsRead: true}}, []types.Resumption{{Checked: true}}
	for name, test := range map[string]struct {
		resumed bool
		request Request
		want    []types.Resumption
	}{
		"before resuming":    {false, Request{}, nil},
		"resuming":           {false, Request{Resume: true}, read},
		"forced":             {false, Request{Resume: true, Force: true, Events: unresolved}, nil},
		"forced and checked": {false, Request{Resume: true, Force: true, Checked: true, Events: unresolved}, checked},
		"forced again":       {true, Request{Resume: true, Force: true, Events: unresolved}, nil},
		"a later run":        {true, Request{}, read},
		"a dry run":          {true, Request{DryRun: true}, nil},
		"checked later":      {true, Request{Checked: true, Events: unresolved}, checked},
	} {
		s, l := newService(t)
		if test.resumed {
			s.o.Ledger = resumedLedger{l}
		}
		report, err := s.Run(t.Context(), test.request)
		if err != nil || !slices.Equal(l.checks, test.want) || report.GapChecked != (test.want != nil) {
			t.Errorf("%s: checks %+v, report %+v, error %v", name, l.checks, report, err)
		}
	}
}

func TestCheckDoesNotResume(t *testing.T) {
	s, l := newService(t)
	_, err := s.Run(t.Context(), Request{Checked: true})
	if !errors.As(err, new(*InputError)) || l.checks != nil {
		t.Errorf("checks %+v, error %v", l.checks, err)
	}
}
