package projections

import (
	"context"
	"fmt"
	"path/filepath"
	"slices"
	"testing"
)

type named struct {
	At    int64
	Name  string
	Color string
	Count int64
}

func (n *named) fields() []any { return []any{&n.At, &n.Name, &n.Color, &n.Count} }

var names = &Schema{
	Name: "names", Key: []string{"at"}, Unique: [][]string{{"name"}}, Indexes: [][]string{{"color", "at"}}, Found: []string{"name", "color"},
	Columns: []Column{{Name: "at", Type: Integer}, {Name: "name", Type: Text, Fixed: true}, {Name: "color", Type: Text, Fixed: true}, {Name: "count", Type: Integer}},
}

// Rows are found, changed and removed by a text in them as if there were an index of it,
// whatever is in the text, and however many have the same.
func TestWords(t *testing.T) {
	v := &View{Name: "names", Version: 1, Tables: []*Schema{names}}
	for name, open := range map[string]func() (*DB, error){
		"file":   func() (*DB, error) { return OpenSQLite(filepath.Join(t.TempDir(), "views.db"), Options{}) },
		"memory": func() (*DB, error) { return OpenMemory(Options{}) },
	} {
		t.Run(name, func(t *testing.T) {
			db, err := open()
			if err != nil {
				t.Fatal(err)
			}
			defer db.Close()
			write := func(fn func(*Tx, *Table[string, named]) error) {
				t.Helper()
				if err := db.write(t.Context(), func(tx *Tx) error {
					table := NewTable(names, (*named).fields, names.Unique[0], func(k string) []any { return []any{k} })
					if err := fn(tx.of(1), table); err != nil {
						return err
					}
					return table.Flush(tx.of(1))
				}); err != nil {
					t.Fatal(err)
				}
			}
			write(func(tx *Tx, _ *Table[string, named]) error {
				if _, err := tx.generations(db.dialect); err != nil {
					return err
				}
				_, err := tx.first(v, 1, db.dialect)
				return err
			})
			const rows = 5_000
			colors := []string{"", "red", "Red", "blau grün", `a"b OR c`, "紅"}
			nameOf := func(i int) string { return fmt.Sprint("n ", i) }
			for from := 0; from < rows; from += 500 {
				write(func(tx *Tx, table *Table[string, named]) error {
					for i := from; i < from+500; i++ {
						table.New(nameOf(i))
					}
					if err := table.Load(tx); err != nil {
						return err
					}
					for i := from; i < from+500; i++ {
						table.Insert(nameOf(i), named{int64(i + 1), nameOf(i), colors[i%len(colors)], 0})
					}
					return nil
				})
			}
			write(func(tx *Tx, table *Table[string, named]) error { // which remembers none of them
				for i := range rows {
					table.Want(nameOf(i))
				}
				table.Want("nobody")
				if err := table.Load(tx); err != nil {
					return err
				}
				if table.Get("nobody") != nil {
					t.Error("a row that was never there")
				}
				for i := range rows {
					n := table.Change(nameOf(i))
					if n == nil || n.At != int64(i+1) {
						return fmt.Errorf("row %d is %+v", i, n)
					}
					if n.Count = 1; i == 7 {
						table.Delete(nameOf(i))
					}
				}
				return nil
			})
			list := List[named]{View: v.Name, Table: names, Fields: (*named).fields, Sort: []string{"at"}}
			found := func(set func(*Where)) (at []int64) {
				t.Helper()
				var w Where
				set(&w)
				if _, err := list.Each(t.Context(), db, w, func(n named) error { at = append(at, n.At); return nil }); err != nil {
					t.Fatal(err)
				}
				return at
			}
			if got := found(func(w *Where) { w.Is("name", "n 9") }); !slices.Equal(got, []int64{10}) {
				t.Errorf("by its name: %v", got)
			}
			if got := found(func(w *Where) { w.Is("name", "n 7") }); got != nil {
				t.Errorf("a row that was removed: %v", got)
			}
			many := make([]string, 1_000)
			for i := range many {
				many[i] = nameOf(3 * i)
			}
			if got := found(func(w *Where) { w.In("name", many) }); len(got) != len(many) {
				t.Errorf("%d of %d by their names", len(got), len(many))
			}
			for i, color := range colors[1:] {
				want := 0
				for at := range rows {
					if at%len(colors) == i+1 && at != 7 {
						want++
					}
				}
				if got := found(func(w *Where) { w.Is("color", color); w.And("count = ?", int64(1)) }); len(got) != want {
					t.Errorf("%d rows are %q, found %d", want, color, len(got))
				}
			}
			if got := found(func(w *Where) { w.Either([]string{"name", "color"}, "n 8", "", "color <> '' AND color = ?") }); !slices.Equal(got, []int64{9}) {
				t.Errorf("by its name or color: %v", got)
			}
			look := func() (out []Difference) {
				if err := db.Read(t.Context(), v.Name, func(r *Reader) (err error) { out, err = r.unfound(v); return err }); err != nil {
					t.Fatal(err)
				}
				return out
			}
			if missing := look(); missing != nil {
				t.Errorf("rows that are not found: %v", missing)
			}
			if err := db.write(context.Background(), func(tx *Tx) error {
				if _, err := tx.exec("DROP TABLE projection_words"); err != nil {
					return err
				}
				_, err := tx.exec(createWords)
				return err
			}); err != nil {
				t.Fatal(err)
			}
			if missing := look(); len(missing) != MaxDifferences {
				t.Errorf("without words %d rows are not found", len(missing))
			}
		})
	}
}
