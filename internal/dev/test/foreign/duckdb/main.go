// Command duckdb asks DuckDB the SQL queries that it is given and prints what comes of
// each as a line of JSON, for a test of what docs/warehouse.md says: an object with the
// columns and, as texts, the rows. The first argument is the folder that names of files
// in queries are relative to.
//
// It is a module of its own, because DuckDB is a library in C++: it is linked with cgo,
// and no product binary should be.
package main

import (
	"database/sql"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"time"

	_ "github.com/duckdb/duckdb-go/v2"
)

func main() {
	if err := run(os.Args[1:]); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

func run(args []string) (err error) {
	if len(args) < 2 {
		return errors.New("usage: duckdb FOLDER SQL…")
	}
	if err := os.Chdir(args[0]); err != nil {
		return err
	}
	db, err := sql.Open("duckdb", "")
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, db.Close()) }()
	db.SetMaxOpenConns(1) // what one query sets, the next one has
	out := json.NewEncoder(os.Stdout)
	out.SetEscapeHTML(false)
	for _, query := range args[1:] {
		a, err := ask(db, query)
		if err != nil {
			return fmt.Errorf("%s: %w", query, err)
		}
		if err := out.Encode(a); err != nil {
			return err
		}
	}
	return nil
}

// answer is what comes of a query.
type answer struct {
	Columns []string   `json:"columns"`
	Rows    [][]string `json:"rows"`
}

func ask(db *sql.DB, query string) (a answer, err error) {
	rows, err := db.Query(query)
	if err != nil {
		return a, err
	}
	defer rows.Close()
	if a.Columns, err = rows.Columns(); err != nil {
		return a, err
	}
	values := make([]any, len(a.Columns))
	into := make([]any, len(values))
	for i := range values {
		into[i] = &values[i]
	}
	for rows.Next() {
		if err := rows.Scan(into...); err != nil {
			return a, err
		}
		row := make([]string, len(values))
		for i, v := range values {
			row[i] = text(v)
		}
		a.Rows = append(a.Rows, row)
	}
	return a, rows.Err()
}

func text(v any) string {
	switch v := v.(type) {
	case nil:
		return ""
	case time.Time:
		return v.UTC().Format(time.RFC3339Nano)
	case []byte:
		return string(v)
	}
	return fmt.Sprint(v)
}
