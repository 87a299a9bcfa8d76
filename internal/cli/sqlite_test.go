package cli

import (
	"database/sql"
	"fmt"
	"path/filepath"
	"testing"
)

// sqliteRows are all rows of the databases of a home, by file.
func sqliteRows(t *testing.T, home string) map[string]string {
	t.Helper()
	all := map[string]string{}
	for _, name := range []string{"vault.db", "sandbox/book.db", "views.db", "orders.db"} {
		rows := sqliteRow(filepath.Join(home, name))
		if len(rows) < 20 {
			t.Fatalf("%s: %s", name, rows)
		}
		all[filepath.Base(name)] = rows
	}
	return all
}

// sqliteRow is every row of every table of a database, or the error that says that
// they can't be read.
func sqliteRow(path string) (all string) {
	db, err := sql.Open("sqlite", "file:"+path+"?mode=ro&immutable=1")
	if err != nil {
		return err.Error()
	}
	defer db.Close()
	// SQLite itself does not mind a capital in the word for a table.
	// How far a view is, is compared with the log when the view is next used.
	tables, err := db.Query(`SELECT name FROM sqlite_schema WHERE lower(type) = 'table' AND name != 'projection_generations' ORDER BY name`)
	if err != nil {
		return err.Error()
	}
	var names []string
	for tables.Next() {
		var name string
		if err := tables.Scan(&name); err != nil {
			return err.Error()
		}
		names = append(names, name)
	}
	if err := tables.Err(); err != nil {
		return err.Error()
	}
	for _, name := range names {
		rows, err := db.Query(`SELECT * FROM "` + name + `"`)
		if err != nil {
			return err.Error()
		}
		columns, _ := rows.Columns()
		values := make([]any, len(columns))
		into := make([]any, len(columns))
		for i := range values {
			into[i] = &values[i]
		}
		for rows.Next() {
			if err := rows.Scan(into...); err != nil {
				return err.Error()
			}
			all += fmt.Sprintln(name, values)
		}
		if err := rows.Err(); err != nil {
			return err.Error()
		}
	}
	return all
}
