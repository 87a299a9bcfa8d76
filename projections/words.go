package projections

import (
	"cmp"
	"crypto/sha256"
	"encoding/binary"
	"slices"
	"strings"
)

// Values that rows are looked up by one at a time, a payout's number or a customer, are as
// good as random: each row of an ordinary index changes a page of its own, which soon is most
// of what a view costs, and nearly all that it writes. SQLite's full-text index (FTS5) keeps
// what is new in small runs and merges them, a tenth of the work. So an SQLite file has one
// such index for all tables: words, each standing for a value in a column, and under them the
// keys of rows that may have it. Who looks something up compares the value itself too; a row
// that is no more, or is found by another value of the same sum, does no harm.
//
// Keys are positions in the log. Rows of several tables that come from one event share an
// entry. A table that is made anew adds its words again, which mends what is missing.
const createWords = "CREATE VIRTUAL TABLE IF NOT EXISTS projection_words USING fts5(words, content='', columnsize=0, detail=none, tokenize='ascii')"

// sizeWordRuns lets the words of a large batch form one run, of up to 8 MiB in memory. With the
// default of 1 MiB, a rebuild spends more time merging runs than writing them.
const sizeWordRuns = "INSERT INTO projection_words (projection_words, rank) VALUES ('hashsize', 8388608)"

// addWords adds an entry. Its keys must ascend within a transaction, or it is slow.
const addWords = "INSERT INTO projection_words (rowid, words) VALUES (?, ?)"

// foundBy are the keys of rows that may have one of the words of an expression.
const foundBy = "(SELECT rowid FROM projection_words WHERE projection_words MATCH ?)"

// wordsTogether bounds the words of one expression.
const wordsTogether = 100

// wordSize is how long words are, with the space behind them.
const wordSize = 14

// appendWord adds the word for a value in a column.
func appendWord(b []byte, column, value string) []byte {
	return append(appendHash(b, column, value, wordSize-1), ' ')
}

// appendHash adds so many letters of a value's hash, five bits each and 64 bits at most.
func appendHash(b []byte, column, value string, letters int) []byte {
	var room [128]byte
	sum := sha256.Sum256(append(append(append(room[:0], column...), 0), value...))
	for bits := binary.BigEndian.Uint64(sum[:]); letters > 0; letters-- {
		b = append(b, "0123456789abcdefghijklmnopqrstuv"[bits&31])
		bits >>= 5
	}
	return b
}

// eitherWord is the expression for rows that have one of the values in one of the columns.
func eitherWord(columns, values []string) string {
	var b []byte
	for _, v := range values {
		for _, c := range columns {
			if len(b) > 0 {
				b = append(b, "OR "...)
			}
			b = appendWord(b, c, storable(v))
		}
	}
	return string(b)
}

// entries are what a transaction adds to the words.
type entries struct {
	of   map[int64]int // by key: where in list
	list []entry
}

type entry struct {
	key    int64
	words  []byte
	values []columnValue // of Schema.Found that words has
}

type columnValue struct{ column, value string }

// add notes the words of a table's new or updated rows.
func (e *entries) add(s *Schema, rows [][]any, updated bool) {
	e.addFacets(s, rows, updated)
	if len(s.Found) == 0 {
		return
	}
	key := s.index(s.Key[0])
	found := slices.DeleteFunc(s.places(s.Found), func(p int) bool { return updated && s.Columns[p].Fixed })
	for _, row := range rows {
		var to *entry
		for _, p := range found {
			text := textIn(row[p])
			if text == "" {
				continue
			}
			if to == nil {
				to = e.under(integerIn(row[key]))
			}
			value := columnValue{s.Columns[p].Name, text}
			if !slices.Contains(to.values, value) { // another table's row may have it too
				to.values = append(to.values, value)
				to.words = appendWord(to.words, value.column, text)
			}
		}
	}
}

// under is the entry of a key.
func (e *entries) under(key int64) *entry {
	if at, there := e.of[key]; there {
		return &e.list[at]
	}
	if e.of == nil {
		e.of = map[int64]int{}
	}
	at := len(e.list)
	e.of[key] = at
	if at < cap(e.list) { // with the memory of an earlier one
		e.list = e.list[:at+1]
		e.list[at] = entry{key, e.list[at].words[:0], e.list[at].values[:0]}
	} else {
		e.list = append(e.list, entry{key: key})
	}
	return &e.list[at]
}

// sorted are the entries by key, without those that have no word.
func (e *entries) sorted() []entry {
	list := slices.DeleteFunc(slices.Clone(e.list), func(e entry) bool { return len(e.words) == 0 })
	slices.SortFunc(list, func(a, b entry) int { return cmp.Compare(a.key, b.key) })
	return list
}

func (e *entries) clear() {
	clear(e.of)
	e.list = e.list[:0]
}

// worded tells whether words stand in for an index of these columns.
func (s *Schema) worded(columns []string) bool { return slices.Contains(s.Found, columns[0]) }

// sought is what a condition asks for: one of the values in one of the columns.
type sought struct{ columns, values []string }

// byWords adds a term for each value that w asks for and rows of the table are found by. What
// else it asks for then only chooses among the rows: a + keeps SQLite from going through all
// rows of a merchant by the index that there is for them.
func (w *Where) byWords(s *Schema) {
	var terms []string
	var args []any
	var others []string
	for _, one := range w.sought {
		if slices.ContainsFunc(one.columns, func(c string) bool { return !slices.Contains(s.Found, c) }) {
			others = append(others, one.columns...)
			continue
		}
		var either []string
		for some := range slices.Chunk(one.values, wordsTogether) {
			either, args = append(either, s.Key[0]+" IN "+foundBy), append(args, eitherWord(one.columns, some))
		}
		terms = append(terms, "("+strings.Join(either, " OR ")+")")
	}
	if terms == nil {
		return
	}
	all := make([]string, 0, len(w.terms)+len(terms))
	for _, t := range w.terms {
		if column, _, _ := strings.Cut(t, " "); slices.Contains(others, column) {
			t = "+" + t
		}
		all = append(all, t)
	}
	w.terms, w.Args = append(all, terms...), append(slices.Clip(w.Args), args...)
}
