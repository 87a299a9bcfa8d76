package orders

import (
	"cmp"
	"context"
	"fmt"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/storage/pgsql"
)

// Query selects stored orders. Without a number, an ending or a customer it selects all of a merchant's.
type Query struct {
	// Merchant selects its orders and those that all merchants share. "" selects every merchant's,
	// and needs one of them.
	Merchant string
	// An order matches if it has this number, a number with this ending, or one of these customers,
	// by pseudonym. An ending of fewer than four characters matches only a whole number.
	Number    string
	Numbers   []string // further whole numbers
	Ending    string
	AnyCase   string // a whole number whose letters may be in the other case
	Customers []string
	After     string // Key of the last order of the previous page
	Limit     int
	// PlacedBefore, if set, starts the first page with the orders placed before it.
	PlacedBefore time.Time
}

// Found is a stored order.
type Found struct {
	domain.OrderFacts
	Merchant string // "" if all merchants share the order
	Key      string // its position in the sort order
	Item     string // see Patch

	OtherNumbers, TrackingNumbers *[]string // see Patch; nil for none
	// FirstSeen is when an order without a date was first stored. See also NoteSeen.
	FirstSeen time.Time

	CustomerNamespace string // see Patch
}

// dialect has the expressions that the indexes cover. PostgreSQL's are computed from the stored facts,
// so that they also hold for rows written by an earlier release, and tolerate a corrupt row.
type dialect struct {
	table    string
	columns  string
	customer string
	sortKey  []string               // time of placing, number and merchant
	position func(key string) []any // values of sortKey for a Found.Key
	ending   string                 // format of the last %d characters of the number
	sale     string                 // further columns of the index by time, from which alone Sales reads
	isOrder  string                 // condition that leaves out the row of a report without an order
	// endingKey is the format of what endingIndex has of an ending.
	endingKey, endingIndex string
	marker                 string // before the number of a parameter
}

const postgresKey = `(coalesce(substring(facts COLLATE "C" FROM '"placed_at":"([^"]*)"'), '') || ' ' || order_no || ' ' || merchant)`

var (
	sqlite = dialect{
		table: "orders", marker: "?", ending: `substr(order_no, -%d)`, columns: "*", customer: "customer",
		sortKey: []string{"placed", "order_no", "merchant"}, position: splitKey, sale: ", order_no, total, currency, state, fetched_at",
		// With all four characters, each order of an import would change another page of a large index.
		// Without the last, ten consecutive orders share one, and a search filters within the index.
		endingKey: `substr(%s, 1, 3)`, endingIndex: "orders_by_ending_start",
		isOrder: "placed <> " + strconv.FormatInt(placedNever, 10),
	}
	postgres = dialect{
		table: "~orders", marker: "$", ending: `right(order_no, %d)`, columns: "order_no, merchant, facts, sum, " + postgresKey,
		customer: `(substring(facts COLLATE "C" FROM '"customer":"([^"]*)"'))`,
		sortKey:  []string{postgresKey}, position: func(key string) []any { return []any{key} },
		endingKey: "%s", endingIndex: endingIndex,
		isOrder: `facts NOT LIKE '%"alone":true%'`,
	}
)

// key has the form of postgresKey, in which earlier releases handed out cursors.
func (r *row) key() string { return r.times[0] + " " + r.no + " " + url.PathEscape(r.merchant) }

// splitKey reverses row.key. Any other string is some position too.
func splitKey(key string) []any {
	text, rest, _ := strings.Cut(key, " ")
	placed, _ := time.Parse(time.RFC3339, text)
	end := strings.LastIndexByte(rest, ' ')
	merchant, _ := url.PathUnescape(rest[end+1:])
	return []any{placed.UnixMicro(), rest[:max(end, 0)], merchant}
}

// endingIndex is created last in PostgreSQL, so its presence shows that all exist. In a file it is obsolete.
const endingIndex = "orders_by_ending"

// indexedEnding is how many of a number's last characters are indexed: the fewest that people
// quote. A longer ending is looked for among the orders that share them.
const indexedEnding = 4

// indexes creates the indexes that are missing. SQLite appends the rest of its sort key, the primary key.
func (d dialect) indexes() string {
	return `CREATE INDEX IF NOT EXISTS orders_by_time ON ` + d.table + ` (merchant, ` + d.sortKey[0] + d.sale + `);
		CREATE INDEX IF NOT EXISTS orders_by_customer ON ` + d.table + ` (` + d.customer + `, ` + d.sortKey[0] + `);
		CREATE INDEX IF NOT EXISTS ` + d.endingIndex + ` ON ` + d.table + ` (` + d.byEnding() + `, ` + d.sortKey[0] + `)`
}

func (d dialect) byEnding() string {
	return fmt.Sprintf(d.endingKey, fmt.Sprintf(d.ending, indexedEnding))
}

// lookup is a statement that reads one range of one index.
type lookup struct {
	sql  string
	args []any
}

// lookups returns the statements whose results together contain the page.
func (d dialect) lookups(q Query) (all []lookup) {
	ending := []rune(q.Ending)
	anyCase := false
	byEnding := d.byEnding()
	add := func(column, value string) {
		l := lookup{}
		arg := func(v any) string {
			l.args = append(l.args, v)
			return d.marker + strconv.Itoa(len(l.args))
		}
		wanted := arg(value)
		if column == byEnding {
			wanted = fmt.Sprintf(d.endingKey, wanted)
			whole := fmt.Sprintf(d.ending, max(len(ending), indexedEnding))
			if anyCase {
				wanted += " AND upper(order_no) = " + arg(numberKey(q.AnyCase))
			} else if whole != byEnding {
				wanted += " AND " + whole + " = " + arg(q.Ending)
			}
		}
		where := column + " = " + wanted + " AND " + d.isOrder
		if q.Merchant != "" && (column != "merchant" || value == "") {
			// A merchant's own order hides a shared one with its number. With NOT EXISTS, the planner
			// may read all of the merchant's orders, and with IS NULL all shared ones.
			m := arg(q.Merchant)
			visible := `coalesce((SELECT false FROM ` + d.table + ` own WHERE own.order_no = o.order_no AND own.merchant = ` + m + ` AND ` + d.isOrder + `), true)`
			if column != "merchant" { // || '' rules out the index by merchant
				visible = `(merchant || '' = ` + m + ` OR merchant || '' = '' AND ` + visible + `)`
			}
			where += " AND " + visible
		}
		if q.After != "" {
			var after []string
			for _, v := range d.position(q.After) {
				after = append(after, arg(v))
			}
			where += " AND (" + strings.Join(d.sortKey, ", ") + ") < (" + strings.Join(after, ", ") + ")"
		}
		l.sql = fmt.Sprintf("SELECT %s FROM %s o WHERE %s ORDER BY %s DESC LIMIT %d", d.columns, d.table, where, strings.Join(d.sortKey, " DESC, "), q.Limit)
		all = append(all, l)
	}
	if q.Number != "" {
		add("order_no", q.Number)
	}
	for _, number := range q.Numbers {
		add("order_no", number)
	}
	if len(ending) > 0 {
		add(byEnding, string(ending[max(len(ending)-indexedEnding, 0):]))
	}
	if number := []rune(q.AnyCase); len(number) > 0 {
		anyCase = true
		for _, spelling := range inEveryCase(number[max(len(number)-indexedEnding, 0):]) {
			add(byEnding, spelling)
		}
	}
	for _, customer := range q.Customers {
		add(d.customer, customer)
	}
	if all == nil && q.Merchant != "" {
		add("merchant", q.Merchant)
		add("merchant", "")
	}
	return all
}

// inEveryCase returns a few characters in each combination of upper and lower case.
func inEveryCase(text []rune) []string {
	all := []string{""}
	for _, c := range text {
		var longer []string
		for _, start := range all {
			for _, next := range slices.Compact([]rune{unicode.ToUpper(c), c, unicode.ToLower(c)}) {
				longer = append(longer, start+string(next))
			}
		}
		all = longer
	}
	return all
}

// foundRow is a row of a lookup.
type foundRow struct {
	no, merchant, key string
	placed            int64 // with rank, it sorts rows as their database does
	rank              string
	read              func() (*record, error)
}

// Search returns up to q.Limit orders, the most recently placed first. It reads only the index
// ranges that match, never the whole table.
func (f *File) Search(ctx context.Context, q Query) ([]Found, error) {
	if q.After == "" && !q.PlacedBefore.IsZero() {
		// As text, "+00:00" sorts before both "Z" and a fraction of that second.
		q.After = q.PlacedBefore.UTC().Format("2006-01-02T15:04:05-07:00")
	}
	rows, err := f.kept.search(ctx, q)
	if err != nil {
		return nil, fmt.Errorf("search orders: %w", err)
	}
	slices.SortFunc(rows, func(a, b foundRow) int {
		return cmp.Or(cmp.Compare(b.placed, a.placed), strings.Compare(b.rank, a.rank))
	})
	rows = slices.CompactFunc(rows, func(a, b foundRow) bool { return a.no == b.no && a.merchant == b.merchant })
	all := make([]Found, min(len(rows), q.Limit))
	for i := range all {
		r := &rows[i]
		stored, err := r.read()
		if err != nil {
			return nil, fmt.Errorf("read order %s: %w", r.no, err)
		}
		all[i] = stored.found(r.merchant, r.key)
	}
	return all, nil
}

func (f *sqliteTable) search(ctx context.Context, q Query) (all []foundRow, err error) {
	if !f.some.Load() {
		return nil, nil
	}
	for _, l := range sqlite.lookups(q) {
		err := eachRow(ctx, &f.searches, func(r *row) error {
			all = append(all, foundRow{no: r.no, merchant: r.merchant, key: r.key(), placed: r.placed, rank: r.no + "\x00" + r.merchant, read: r.record})
			return nil
		}, l.sql, l.args...)
		if err != nil {
			return nil, err
		}
	}
	return all, nil
}

func (s *shared) search(ctx context.Context, q Query) (all []foundRow, err error) {
	err = s.db.Read(ctx, func(ctx context.Context, look pgsql.Look) error {
		all = nil // the function is called again after a lost connection
		for _, l := range postgres.lookups(q) {
			var no, merchant, text, key string
			var sum int64
			err := look.Each(ctx, []any{&no, &merchant, &text, &sum, &key}, func() error {
				facts, err := readRow(no, merchant, text, sum)
				all = append(all, foundRow{no: no, merchant: merchant, key: key, rank: key, read: func() (*record, error) { return facts, err }})
				return nil
			}, l.sql, l.args...)
			if err != nil {
				return err
			}
		}
		return nil
	})
	return all, err
}
