package records_test

import (
	"database/sql"
	"path/filepath"
	"testing"
	"time"

	"github.com/google/uuid"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/dev/test/projtest"
	"github.com/amends-ledger/amends/projections"
	"github.com/amends-ledger/amends/projections/records"
)

// The history reads the same whether a step is stored or implied by its record.
func TestImpliedSteps(t *testing.T) {
	money := domain.Money{Minor: 100, Currency: "CNY"}
	start := []domain.Event{
		domain.PayoutRequested{Payout: "P1", PayoutTerms: domain.PayoutTerms{Money: money}, Day: "2024-01-01", Confirm: domain.ConfirmExempt},
		domain.PayoutAuthorized{Payout: "P1", By: domain.ConfirmExempt},
		domain.PayoutSubmitted{Payout: "P1", Money: money, Rail: "bank", Reference: "P1"},
	}
	paid := func(id, evidence string) domain.Event {
		return domain.PayoutPaid{Payout: "P1", Money: money, Rail: "bank", RailID: id, Evidence: evidence}
	}
	for name, tc := range map[string]struct {
		then   []domain.Event
		stored int
	}{
		"paid":            {[]domain.Event{paid("R1", "")}, 0},
		"no reference":    {[]domain.Event{paid("", "")}, 1},
		"escaped in JSON": {[]domain.Event{paid(`<"R1">`, "")}, 1},
		"more details":    {[]domain.Event{paid("R1", "statement")}, 1},
		"submitted again": {[]domain.Event{domain.PayoutSubmitted{Payout: "P1", Money: money, Rail: "bank", Reference: "0"}, paid("R1", "")}, 1},
		"returned and paid again": {[]domain.Event{
			paid("R1", ""), domain.PayoutReturned{Payout: "P1", Money: money, Rail: "bank", RailID: "R2"}, paid("R3", ""),
		}, 2},
	} {
		t.Run(name, func(t *testing.T) {
			log, views, path := projtest.NewLog(), []*projections.View{records.View()}, filepath.Join(t.TempDir(), "views.db")
			db, err := projections.OpenSQLite(path, projections.Options{})
			if err != nil {
				t.Fatal(err)
			}
			defer db.Close()
			for _, e := range append(start, tc.then...) {
				appendEvent(t, log, e)
				projtest.Run(t, log, db, views, projections.RunnerOptions{}) // a new runner reads the row back
				projtest.Same(t, log, db, views)
			}
			for _, e := range tc.then {
				id := records.DetailsOf(e).RailID
				if page, err := records.Find(t.Context(), db, records.Filter{Search: id}, projections.PageOptions{}); err != nil || len(page.Rows) != 1 {
					t.Errorf("search for %q: %d rows, %v", id, len(page.Rows), err)
				}
			}
			raw, err := sql.Open("sqlite", path)
			if err != nil {
				t.Fatal(err)
			}
			defer raw.Close()
			var stored int
			if err := raw.QueryRow("SELECT count(*) FROM records_history_g1").Scan(&stored); err != nil || stored != tc.stored {
				t.Errorf("%d steps are stored, want %d: %v", stored, tc.stored, err)
			}
		})
	}
}

func appendEvent(t *testing.T, log *projtest.Log, e domain.Event) {
	t.Helper()
	at := time.Date(2024, 1, 1, 0, 0, log.Len(), 0, time.UTC)
	meta := domain.Meta{ID: uuid.New(), Key: "k", Actor: domain.Actor{Role: domain.RoleProcessor}, EffectiveAt: at, RecordedAt: at}
	s, err := domain.Encode(e, meta, 0, 1)
	if err != nil {
		t.Fatal(err)
	}
	stream := domain.MerchantStream("m")
	head, _ := log.Head(t.Context(), stream)
	if _, err := log.Append(t.Context(), eventstore.Write{Stream: stream, Expect: eventstore.At(head), Events: []eventstore.Event{{
		ID: meta.ID, Type: s.Type, Version: s.Version, RecordedAt: at, Data: s.Data, Meta: s.Meta,
	}}}); err != nil {
		t.Fatal(err)
	}
}
