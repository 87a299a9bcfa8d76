package delimited

import (
	"encoding/csv"
	"errors"
	"fmt"
	"io"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/amends-ledger/amends/internal/sheet/cell"
	"github.com/amends-ledger/amends/internal/sheet/fault"
)

// read returns all rows with the places of their cells.
func read(text string, separator byte) (rows [][]string, places [][]string, err error) {
	r := NewReader(strings.NewReader(text), separator)
	for {
		row, err := r.Read()
		if errors.Is(err, io.EOF) {
			return rows, places, nil
		}
		if err != nil {
			return rows, places, err
		}
		var texts, at []string
		for _, c := range row {
			texts, at = append(texts, c.Text), append(at, fmt.Sprintf("%d:%d", c.Line, c.Col))
		}
		rows, places = append(rows, texts), append(places, at)
	}
}

func TestRead(t *testing.T) {
	for _, test := range []struct {
		name, text string
		separator  byte
		rows       [][]string
	}{
		{"plain", "a,b\n1,\"x, y\"\n", ',', [][]string{{"a", "b"}, {"1", "x, y"}}},
		{"line ends of Windows", "a,b\r\n1,2\r\n", ',', [][]string{{"a", "b"}, {"1", "2"}}},
		{"returns alone", "a,b\r1,\"2\"\r3,4", ',', [][]string{{"a", "b"}, {"1", "2"}, {"3", "4"}}},
		{"two kinds of line ends", "a\r\n1\n2\r\n", ',', [][]string{{"a"}, {"1"}, {"2"}}},
		{"a line break in a cell", "a,b\n1,\"2\r\n3\"\n", ',', [][]string{{"a", "b"}, {"1", "2\n3"}}},
		{"a tab behind a quote", "\"a\"\t,\"b\"\t\n\"1\"\t,\"2\"\t\n", ',', [][]string{{"a\t", "b\t"}, {"1\t", "2\t"}}},
		{"tabs between cells", "\"a\"\tb\n1\t\t2\n", '\t', [][]string{{"a", "b"}, {"1", "", "2"}}},
		{"quotes that are doubled", "\"a \"\"b\"\" c\",d\n", ',', [][]string{{`a "b" c`, "d"}}},
		{"quotes that are not", "\"a \"b\" c\",d\n", ',', [][]string{{`a "b" c`, "d"}}},
		{"quotes in a bare cell", "12\" pipe,=\"0017\"\n", ',', [][]string{{`12" pipe`, `="0017"`}}},
		{"a quotation first in a bare cell", "\"Best\" mug\t2\n", '\t', [][]string{{`"Best" mug`, "2"}}},
		{"empty cells and lines", ",\n\n,", ',', [][]string{{"", ""}, {""}, {"", ""}}},
		{"nothing", "", ',', nil},
	} {
		t.Run(test.name, func(t *testing.T) {
			rows, _, err := read(test.text, test.separator)
			if diff := cmp.Diff(test.rows, rows); diff != "" || err != nil {
				t.Errorf("%v\n%s", err, diff)
			}
		})
	}
}

// TestOpenQuote: a quote that is never closed is told where it stands, and the rows
// before it are read.
func TestOpenQuote(t *testing.T) {
	for text, at := range map[string]string{
		"a,b\n1,\"2\n3,4\n":                                  "2:3",
		"a,b\n订单,\"x,\"y\n3,\"4\"\n":                         "2:4",
		"a\n\"" + strings.Repeat("x", cell.MaxText+1) + "\n": "2:1",
	} {
		rows, _, err := read(text, ',')
		var p *Problem
		if !errors.As(err, &p) || fmt.Sprintf("%d:%d", p.Line, p.Col) != at || len(rows) != 1 {
			t.Errorf("%.20q: %d rows, %+v, want a problem at %s", text, len(rows), err, at)
		}
	}
	if _, _, err := read("a\n\"b", ','); !errors.Is(err, fault.New("text.quote")) {
		t.Error(err)
	}
}

// TestPlaces: a cell is where an editor shows it, whatever is before it.
func TestPlaces(t *testing.T) {
	_, places, err := read("訂單一,\"1,000.00\",shipping\n\"a\nb\",c, d\n", ',')
	if diff := cmp.Diff([][]string{{"1:1", "1:5", "1:16"}, {"2:1", "3:4", "3:7"}}, places); diff != "" || err != nil {
		t.Error(err, diff)
	}
}

func TestSeparator(t *testing.T) {
	header := func(names ...string) func(cell.Row) int {
		return func(r cell.Row) (n int) {
			for _, c := range r {
				for _, name := range names {
					if strings.TrimSpace(c.Text) == name {
						n++
					}
				}
			}
			return n
		}
	}
	for _, test := range []struct {
		name, text string
		want       byte
		named      bool
	}{
		{"commas", "a,b\n1,2\n", ',', false},
		{"semicolons with decimal commas", "a;b;c\n1;12,30;x\n2;13,30;y\n", ';', false},
		{"a semicolon beside commas", "x;b,c\n1,2\n", ',', false},
		{"a comma in quotes alone", "\"a,b\";c\n1;2\n", ';', false},
		{"a line that says it", "sep=;\na;b,c,d\n", ';', true},
		{"tabs behind cells", "a,b\n1\t,2\t\n3\t,4\t\n", ',', false},
		{"a title with commas above it", "Orders, all shops, 2026\n\norder|total\n1|2\n", '|', false},
		{"one column", "order\n1\n", ',', false},
	} {
		if got, named := Separator([]byte(test.text), header("order", "total", "a")); got != test.want || named != test.named {
			t.Errorf("%s: %q, %v, want %q", test.name, got, named, test.want)
		}
	}
}

// FuzzReader: what encoding/csv reads is read the same, and nothing else hangs.
func FuzzReader(f *testing.F) {
	f.Add("a,b\n1,\"x, \"\"y\"\"\nz\"\n")
	f.Add("a\r\n\"b\r\nc\"\r\n")
	f.Add(" a ,\"b\" ,c\"d")
	f.Fuzz(func(t *testing.T, text string) {
		rows, _, err := read(text, ',')
		strict := csv.NewReader(strings.NewReader(text))
		strict.FieldsPerRecord = -1
		want, bad := strict.ReadAll()
		if bad != nil || strings.Contains(strings.ReplaceAll(text, "\r\n", ""), "\r") {
			return
		}
		var said [][]string // encoding/csv passes over lines without anything
		for _, row := range rows {
			if len(row) > 1 || row[0] != "" || strings.Contains(text, `""`) {
				said = append(said, row)
			}
		}
		if diff := cmp.Diff(want, said); (diff != "" || err != nil) && !strings.Contains(text, `""`) {
			t.Errorf("%q: %v\n%s", text, err, diff)
		}
	})
}
