package recovery

import (
	"errors"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/config/connection"
	"github.com/amends-ledger/amends/internal/importer"
	"github.com/amends-ledger/amends/rails"
)

func TestEveryLiveRailNeedsAStatement(t *testing.T) {
	var log []types.Event
	for _, data := range []string{`{"rail":"own","merchant":"m1"}`, `{"rail":"bank"}`, `{"rail":"gone","merchant":"m2"}`} {
		log = append(log, types.Event{Stream: "live", Type: "RailWentLive", Version: 1, Data: []byte(data)})
	}
	s, _ := newService(t, log...)
	errOpened := errors.New("the file was opened")
	s.o.Biller = func(string) (rails.Biller, error) { return nil, errors.New("none") }
	s.o.OpenTable = func(string, importer.Form) (*importer.Table, error) { return nil, errOpened }
	r := &run{o: s.o, session: s.o.Importer}
	if err := r.readLedger(t.Context()); err != nil {
		t.Fatal(err)
	}
	r.rails = []connection.Connection{{Name: "bank"}}
	if err := errors.Join(r.readAbsentRails(t.Context()), r.readStatements(t.Context())); err != nil {
		t.Fatal(err)
	}
	want := []string{
		"rail gone has no settings here: put them back, or pass --statement gone=FILE",
		"rail own has no settings here: put them back, or pass --statement own=FILE",
		"rail bank: cannot download statements (none): pass --statement bank=FILE",
	}
	if diff := cmp.Diff(want, r.report.Unresolved); diff != "" {
		t.Errorf("unresolved (-want +got):\n%s", diff)
	}
	if !r.hasAbsentRail("m1") || r.hasAbsentRail("m3") {
		t.Errorf("absent rails: %v", r.absent)
	}

	r.request.Statements = []string{"own=day.csv"}
	if err := r.readStatements(t.Context()); !errors.Is(err, errOpened) {
		t.Errorf("the statement of an absent rail: %v", err)
	}
	r.request.Statements = []string{"typo=day.csv"}
	if _, unknown := errors.AsType[*UnknownRailError](r.readStatements(t.Context())); !unknown {
		t.Error("the statement of an unknown rail is accepted")
	}
}
