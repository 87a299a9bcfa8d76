package recovery

import (
	"context"
	"encoding/json"
	"errors"
	"io"
	"iter"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/books/statementfile"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/restore/rollback"
)

var (
	backedUp = time.Date(2026, 3, 2, 10, 0, 0, 0, time.UTC)
	restored = backedUp.Add(time.Hour)
)

// restoredLedger is in recovery mode and has no merchants or payouts.
type restoredLedger struct {
	*client.Client
	log         []types.Event
	resumptions []types.Resumption
	checks      []types.Resumption
}

func (*restoredLedger) Recovery(context.Context, ...client.Option) (types.Recovery, error) {
	return types.Recovery{Active: true, Since: &backedUp, StartedAt: &restored}, nil
}

func (l *restoredLedger) ResumeLedger(_ context.Context, r types.Resumption, _ ...client.Option) (types.Recovery, error) {
	if r.StatementsRead || r.Checked {
		l.checks = append(l.checks, r)
	} else {
		l.resumptions = append(l.resumptions, r)
	}
	return types.Recovery{}, nil
}

func (l *restoredLedger) Events(_ context.Context, f client.EventFilter, _ ...client.Option) iter.Seq2[types.Event, error] {
	return func(yield func(types.Event, error) bool) {
		for _, e := range l.log {
			wanted := len(f.Types) == 0 || slices.Contains(f.Types, e.Type)
			if wanted && !yield(e, nil) {
				return
			}
		}
	}
}

func newService(t *testing.T, log ...types.Event) (*Service, *restoredLedger) {
	t.Helper()
	empty := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.Method != http.MethodGet {
			t.Errorf("unexpected write: %s %s", r.Method, r.URL)
		}
		if r.URL.Path == "/v1/events" {
			w.Header().Set("Content-Type", "application/x-ndjson")
			for _, e := range log {
				_ = json.NewEncoder(w).Encode(e) // the client reports a failure
			}
			return
		}
		w.Header().Set("Content-Type", "application/json")
		if strings.HasSuffix(r.URL.Path, "/entries") {
			_ = json.NewEncoder(w).Encode(entriesOf(log)) // the client reports a failure
			return
		}
		_, _ = io.WriteString(w, "{}") // the client reports a failure
	}))
	t.Cleanup(empty.Close)
	c, err := client.New(empty.URL, client.Options{})
	if err != nil {
		t.Fatal(err)
	}
	l := &restoredLedger{Client: c, log: log}
	return New(Options{
		Ledger: l, Importer: statementfile.Session{Client: c}, Home: datadir.Home(t.TempDir()), Now: func() time.Time { return restored },
	}), l
}

// eventsFile exports the credit of m1 that has the ID e1.
func eventsFile(t *testing.T, reference string, at time.Time) []string {
	t.Helper()
	credit := domain.WalletCredited{Money: domain.Money{Minor: 500, Currency: "CNY"}, Reference: reference}
	return fileOf(t, credit, at)
}

func fileOf(t *testing.T, e domain.Event, at time.Time) []string {
	t.Helper()
	line, err := json.Marshal(map[string]any{"id": "e1", "stream": "merchant-m1", "revision": 1, "type": domain.TypeName(e), "recorded_at": at, "data": e})
	name := filepath.Join(t.TempDir(), "events.jsonl")
	if err := errors.Join(err, os.WriteFile(name, line, 0o600)); err != nil {
		t.Fatal(err)
	}
	return []string{name}
}

func TestResumeNeedsCompletenessOrForce(t *testing.T) {
	unrepeatable := eventsFile(t, "", restored) // has neither a reference nor its key
	for name, test := range map[string]struct {
		request    Request
		want       []types.Resumption
		incomplete bool
	}{
		"not asked":   {request: Request{}},
		"complete":    {request: Request{Resume: true}, want: []types.Resumption{{VoidAccess: true}}},
		"whole log":   {request: Request{Resume: true, Appended: Appended{Tail: rollback.Tail{Whole: true}}}, want: []types.Resumption{{Complete: true}}},
		"doubted log": {request: Request{Resume: true, Force: true, Appended: Appended{Tail: rollback.Tail{Whole: true}}}, want: []types.Resumption{{}}},
		"incomplete":  {request: Request{Resume: true, Events: unrepeatable}, incomplete: true},
		"forced":      {request: Request{Resume: true, Force: true, Events: unrepeatable}, want: []types.Resumption{{Note: "forced with 1 unresolved item", VoidAccess: true}}},
	} {
		t.Run(name, func(t *testing.T) {
			s, l := newService(t)
			report, err := s.Run(t.Context(), test.request)
			if _, incomplete := errors.AsType[*IncompleteError](err); report == nil || incomplete != test.incomplete || err != nil && !incomplete {
				t.Fatalf("report %v, error %v", report, err)
			}
			if diff := cmp.Diff(test.want, l.resumptions); diff != "" {
				t.Errorf("resumptions (-want +got):\n%s", diff)
			}
			if resumed := test.want != nil; report.Resumed != resumed || report.Active == resumed {
				t.Errorf("report: %+v", report)
			}
		})
	}
}

func TestDryRunListsOnlyEventsAfterTheBackup(t *testing.T) {
	for at, want := range map[time.Time]int{backedUp.Add(-clockMargin - time.Second): 0, backedUp.Add(-clockMargin): 1, restored: 1} {
		s, _ := newService(t)
		twice := append(eventsFile(t, "bank-1", at), eventsFile(t, "bank-1", at)...)
		report, err := s.Run(t.Context(), Request{DryRun: true, Events: twice})
		if err != nil || len(report.Actions) != want {
			t.Errorf("credit at %v: report %+v, error %v; want %d actions", at, report, err, want)
		}
	}
}

func TestLostClosingIsRepeated(t *testing.T) {
	for closed, want := range map[domain.UnpaidClosed]bool{{Payout: "P1", Why: "paid in cash"}: true, {Payout: "P1", Instead: "P2"}: false} {
		s, _ := newService(t)
		report, err := s.Run(t.Context(), Request{DryRun: true, Events: fileOf(t, closed, restored)})
		if err != nil {
			t.Fatal(err)
		}
		if repeated := slices.Contains(report.Actions, Action{Action: "close", Merchant: "m1", Subject: "P1"}); repeated != want {
			t.Errorf("%+v: the report has %+v", closed, report.Actions)
		}
	}
}

func TestBadInputGivesTypedErrors(t *testing.T) {
	s, l := newService(t, types.Event{ID: "other", Stream: "merchant-m1", Revision: 1})
	for name, test := range map[string]struct {
		request Request
		want    any
	}{
		"statement without a rail": {Request{Statements: []string{"file.csv"}}, new(*InputError)},
		"missing file":             {Request{Events: []string{filepath.Join(t.TempDir(), "none")}}, new(*InputError)},
		"another ledger":           {Request{Events: eventsFile(t, "bank-1", restored)}, new(*OtherLedgerError)},
	} {
		test.request.Resume = true
		if report, err := s.Run(t.Context(), test.request); report != nil || !errors.As(err, test.want) || l.resumptions != nil {
			t.Errorf("%s: report %v, error %v, resumptions %v", name, report, err, l.resumptions)
		}
	}
}

func TestProvedGapOutlastsARepeatedRun(t *testing.T) {
	s, _ := newService(t)
	request, ctx := Request{Appended: Appended{Tail: rollback.Tail{Whole: true}}}, t.Context()
	first := &run{o: s.o, session: s.o.Importer, request: request}
	err := errors.Join(first.readLedger(ctx), first.loadProgress(ctx))
	first.showFirst(domain.StatementLine{Reference: "P1"}, "m1")
	if err := errors.Join(err, first.saveProgress(ctx)); err != nil {
		t.Fatal(err)
	}
	report, err := s.Run(ctx, request)
	if err != nil || !report.Gap {
		t.Errorf("report %+v, error %v", report, err)
	}
}

// entriesOf returns the wallet entries of a log's payments.
func entriesOf(log []types.Event) (page types.Entries) {
	for _, stored := range log {
		e, _ := domain.Decode(stored.Type, stored.Version, stored.Data) // the recovery reports a bad event
		if paid, ok := e.(domain.PayoutPaid); ok {
			page.Entries = append(page.Entries, types.Entry{Position: stored.Position, Kind: "pay", Category: "payout", PayoutNo: paid.Payout, Rail: paid.Rail})
		}
	}
	return page
}

// completeLedger was restored from the end of a strict backup.
type completeLedger struct{ *restoredLedger }

func (completeLedger) Recovery(context.Context, ...client.Option) (types.Recovery, error) {
	return types.Recovery{Active: true, Complete: true, Since: &backedUp, StartedAt: &restored}, nil
}

func TestAccessStaysOnlyWithoutAGap(t *testing.T) {
	for name, test := range map[string]struct {
		strict, keep, force bool
		want                types.Resumption
	}{
		"nobody left":   {strict: true, keep: true, want: types.Resumption{Complete: true}},
		"somebody left": {strict: true, want: types.Resumption{Complete: true, VoidAccess: true}},
		"a gap":         {keep: true, want: types.Resumption{VoidAccess: true}},
		"forced":        {strict: true, keep: true, force: true, want: types.Resumption{VoidAccess: true}},
	} {
		s, l := newService(t)
		if test.strict {
			s.o.Ledger = completeLedger{l}
		}
		_, err := s.Run(t.Context(), Request{Resume: true, KeepAccess: test.keep, Force: test.force})
		if err != nil || !slices.Equal(l.resumptions, []types.Resumption{test.want}) {
			t.Errorf("%s: %+v, error %v", name, l.resumptions, err)
		}
	}
}
