package packed

import (
	"database/sql"
	"reflect"
	"testing"

	_ "modernc.org/sqlite"
)

func TestRoundTrip(t *testing.T) {
	db, err := sql.Open("sqlite", ":memory:")
	if err != nil {
		t.Fatal(err)
	}
	defer db.Close()
	for _, tc := range []struct {
		format       Format
		like         any
		short, other []any
	}{
		{Format{Like: "b"}, new("P1"), []any{new("P1")}, []any{new(""), new("0"), nil}},
		{Format{Like: "b"}, new(int64(7)), []any{new(int64(7))}, []any{new(int64(0)), new(int64(-1 << 63)), nil}},
		{Format{OneOf: []string{"x", "y"}}, nil, []any{new("x"), new("y")}, []any{new(""), new("1"), new("X")}},
		{
			Format{Date: true},
			nil,
			[]any{new("1970-01-01"), new("2024-02-29"), new("9999-12-31")},
			[]any{new(""), new("1969-12-31"), new("2023-02-29"), new("2460000")},
		},
	} {
		_, number := tc.like.(*int64)
		for i, v := range append(tc.short, tc.other...) {
			stored := tc.format.Pack(v, tc.like)
			var got, want any
			err := db.QueryRow("SELECT "+tc.format.Unpack("a", number)+", c FROM (SELECT ? AS a, ? AS b, ? AS c)", stored, tc.like, v).Scan(&got, &want)
			if short := reflect.TypeOf(stored) != reflect.TypeOf(v); err != nil || got != want || short != (i < len(tc.short)) {
				t.Errorf("%+v: %#v is read as %#v, shortened: %t, error: %v", tc.format, want, got, short, err)
			}
		}
	}
}
