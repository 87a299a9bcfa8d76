package projections

import (
	"fmt"
	"slices"
	"strconv"
)

// A filtered list can be read in two ways. Going through an index in the list's order fills a
// page at once if many rows match, and reads the whole table if few do. Fetching the matching
// rows by key and sorting them is the opposite. SQLite has no statistics to choose by, and
// PostgreSQL's assume that matches are spread evenly over time. So plan tries both within a
// budget of rows and raises it until one succeeds: a query costs a small multiple of the
// cheaper way.
const (
	// firstBudget fills a default page if one row in twenty matches.
	firstBudget  = 1_000
	budgetGrowth = 4
	// maxSorted limits the rows that are sorted for a query without a limit. More are streamed
	// from the table, which starts at once and needs no temporary files.
	maxSorted = 100_000
)

// shortcut is a query for keys, among which are those of all rows that a Where chooses.
type shortcut struct {
	query string
	args  []any
}

// Sift declares that the terms so far select a range of an index in the list's order, and that
// those which follow only discard rows of it. If they discard most, the rows are found through
// the table's Facets or through Among instead.
func (w *Where) Sift() {
	w.indexed = &Where{terms: slices.Clone(w.terms), Args: slices.Clone(w.Args)}
}

// Among offers a query that returns the key of every row that w chooses, and possibly others.
// It adds no term; see Sift.
func (w *Where) Among(query string, args ...any) {
	w.shortcuts = append(w.shortcuts, shortcut{query, args})
}

// EveryMerchant lets an index that starts with the merchant serve a query that names none, with
// one seek for each merchant. It does not change which rows are chosen.
func (w *Where) EveryMerchant() { w.everyMerchant = true }

// Only limits a List to the rows with these keys. The keys may change from page to page: a cursor
// does not depend on them.
func (w *Where) Only(keys []int64) {
	var list []byte
	for i, key := range keys {
		if i > 0 {
			list = append(list, ',')
		}
		list = strconv.AppendInt(list, key, 10)
	}
	w.keys = new(string(list))
}

// merchantsOf is a query for the merchants of a table, which skips from each to the next.
func merchantsOf(s *Schema) string {
	first := "SELECT min(merchant) FROM " + s.Name
	return "WITH RECURSIVE seen (id) AS (" + first + " UNION ALL SELECT (" + first + " WHERE merchant > id) FROM seen WHERE id IS NOT NULL) SELECT id FROM seen"
}

// plan returns the query for the first limit rows that w chooses, without its LIMIT. A limit
// of 0 is for all rows.
func (l *List[R]) plan(r *Reader, w Where, limit int) (query string, args []any, err error) {
	var shortcuts []shortcut
	if w.indexed != nil {
		shortcuts = slices.Concat(w.shortcuts, l.Table.facetShortcuts(&w, r.d))
	}
	if w.keys != nil {
		w.bound(fmt.Sprintf(r.d.listed, l.Table.Key[0]), *w.keys)
	}
	if w.everyMerchant {
		w.bound(fmt.Sprintf(r.d.oneOf, "merchant", merchantsOf(l.Table)))
	}
	if r.d.words {
		w.byWords(l.Table)
	}
	for budget := firstBudget + limit; len(shortcuts) > 0 && (limit > 0 || budget <= maxSorted); budget *= budgetGrowth {
		if near, ok, err := l.within(r, w, limit, budget); ok || err != nil {
			return l.query(l.Table.Name, near), near.Args, err
		}
		for _, s := range shortcuts {
			n, err := r.countUpTo(budget, s.query, s.args)
			if n < budget || err != nil {
				// The outer LIMIT keeps the engine from mixing w's terms and order into the lookup.
				most := " LIMIT " + strconv.Itoa(budget)
				from := "(SELECT * FROM " + l.Table.Name + " WHERE " + fmt.Sprintf(r.d.oneOf, l.Table.Key[0], s.query+most) + most + ") AS found"
				return l.query(from, w), slices.Concat(s.args, w.Args), err
			}
		}
	}
	return l.query(l.Table.Name, w), w.Args, nil
}

// within reports whether the first budget rows of w's range answer the query, and returns w
// limited to them. The list must be sorted by a number first.
func (l *List[R]) within(r *Reader, w Where, limit, budget int) (near Where, ok bool, err error) {
	query := "SELECT " + l.Sort[0] + " FROM " + l.Table.Name + w.indexed.String()
	if limit > 0 {
		query += l.order()
	}
	var edge int64
	longer := false
	err = r.s.rows(r.ctx, query+" LIMIT 1 OFFSET "+strconv.Itoa(budget), w.indexed.Args, []any{&edge}, func() bool { longer = true; return false })
	if err != nil || !longer || limit == 0 {
		return w, !longer, err
	}
	comparison := " <= ?"
	if l.Descending {
		comparison = " >= ?"
	}
	w.bound(l.Sort[0]+comparison, edge)
	n, err := r.countUpTo(limit, "SELECT 1 FROM "+l.Table.Name+w.String()+l.order(), w.Args)
	return w, n == limit, err
}

// countUpTo counts the rows of a query, and stops at most.
func (r *Reader) countUpTo(most int, query string, args []any) (int, error) {
	var n int64
	err := r.s.rows(r.ctx, "SELECT count(*) FROM ("+query+" LIMIT "+strconv.Itoa(most)+") AS counted", args, []any{&n}, func() bool { return false })
	return int(n), err
}
