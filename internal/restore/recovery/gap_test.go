package recovery

import (
	"context"
	"errors"
	"slices"
	"testing"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/books/statementfile"
)

// resumedLedger has left recovery mode after a gap.
type resumedLedger struct{ *restoredLedger }

func (resumedLedger) Recovery(context.Context, ...client.Option) (types.Recovery, error) {
	return types.Recovery{Since: &backedUp, StartedAt: &restored}, nil
}

var settled = restored.Add(domain.GapSettlesAfter)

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
		s.o.Now = func() time.Time { return settled }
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

func TestGapStaysUnreadWhileATransferMayBePending(t *testing.T) {
	for _, request := range []Request{{Resume: true}, {Resume: true, Checked: true}} {
		s, l := newService(t)
		s.o.Now = func() time.Time { return settled.Add(-time.Second) }
		var want []types.Resumption
		if request.Checked {
			want = []types.Resumption{{Checked: true}}
		}
		report, err := s.Run(t.Context(), request)
		if err != nil || len(l.resumptions) != 1 || !slices.Equal(l.checks, want) || report.GapChecked != request.Checked {
			t.Errorf("%+v: checks %+v, report %+v, error %v", request, l.checks, report, err)
		}
	}
}

func TestOnlyLaterStatementsCoverAPendingTransfer(t *testing.T) {
	fileUntil := func(last time.Time) func(*run) {
		return func(r *run) {
			r.given = map[*statementfile.Statement]period{{Rail: "http"}: period{}.with(last.Format(time.DateOnly))}
			r.checkFilesReachRestore("http")
		}
	}
	failedDownload := func(day time.Time, published bool) func(*run) {
		return func(r *run) { r.reportUnavailable("http", day, published, true, errors.New("unavailable")) }
	}
	for name, test := range map[string]struct {
		read func(*run)
		want bool
	}{
		"a file up to the restore":     {fileUntil(restored), false},
		"a file up to yesterday":       {fileUntil(settled.AddDate(0, 0, -1)), true},
		"the next day is missing":      {failedDownload(restored.AddDate(0, 0, 1), true), false},
		"today's is not published yet": {failedDownload(settled.Add(-time.Hour), false), true},
		"a much later day is missing":  {failedDownload(settled.AddDate(0, 0, 1), true), true},
	} {
		s, l := newService(t)
		s.o.Now = func() time.Time { return settled }
		r := &run{o: s.o, state: types.Recovery{Since: &backedUp, StartedAt: &restored}, report: Report{Gap: true}}
		test.read(r)
		if err := r.checkGap(t.Context()); err != nil || r.report.GapChecked != test.want || (l.checks != nil) != test.want {
			t.Errorf("%s: checks %+v, report %+v, error %v", name, l.checks, r.report, err)
		}
	}
}
