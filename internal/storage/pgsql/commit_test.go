package pgsql_test

import (
	"errors"
	"testing"

	"github.com/amends-ledger/amends/internal/dev/test/pgrelay"
	"github.com/amends-ledger/amends/internal/dev/test/projtest"
	"github.com/amends-ledger/amends/internal/storage/pgsql"
)

func TestChangeIsNeverAppliedTwice(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		fault   pgrelay.Fault
		wantErr error
		want    string
	}{
		"the commit is lost":                 {pgrelay.Fault{}, pgsql.ErrUnsure, "a"},
		"its response is lost":               {pgrelay.Fault{Arrives: true}, pgsql.ErrUnsure, "ab"},
		"the server shuts down after it":     {pgrelay.Fault{Arrives: true, Code: "57P01"}, pgsql.ErrUnsure, "ab"},
		"a pooler loses its server after it": {pgrelay.Fault{Arrives: true, Code: "08P01"}, pgsql.ErrUnsure, "ab"},
		"the server refuses it":              {pgrelay.Fault{Code: "40001"}, nil, "ab"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			relay := pgrelay.New(t, projtest.PostgresURL(t))
			d := document(t, open(t, relay.URL), "letters")
			add := func(letter byte) error {
				return d.Change(t.Context(), func(old []byte) ([]byte, error) { return append(old, letter), nil })
			}
			if err := add('a'); err != nil {
				t.Fatal(err)
			}
			relay.FailNextCommit(c.fault)
			if err := add('b'); !errors.Is(err, c.wantErr) {
				t.Errorf("got %v, want %v", err, c.wantErr)
			}
			if got, err := d.Read(); err != nil || string(got) != c.want {
				t.Errorf("the document has %q (%v), want %q", got, err, c.want)
			}
		})
	}
}
