package orders

import (
	"cmp"
	"context"
	"encoding/json"
	"slices"
	"strings"
	"unicode"

	"github.com/amends-ledger/amends/internal/storage/lite"
	"github.com/amends-ledger/amends/internal/storage/pgsql"
)

// mention is an order's number among the numbers of another, the lister.
type mention struct{ part, lister, merchant string }

// storedParts returns the sorted numbers of a period's orders that a main order stands for, by the
// rule of Purchases.
func (f *File) storedParts(ctx context.Context, q salesQuery) (parts []string, err error) {
	mentions, err := f.mentions(ctx, q)
	if err != nil {
		return nil, err
	}
	for some := range slices.Chunk(mentions, takenAtOnce) {
		var numbers []string
		for _, m := range some {
			numbers = append(numbers, m.part, m.lister)
		}
		known, err := f.kept.entries(ctx, numbers)
		if err != nil {
			return nil, err
		}
		for _, m := range some {
			part := seenBy(known[m.part], q.merchant)
			lister := seenBy(known[m.lister], cmp.Or(q.merchant, m.merchant))
			if part != nil && lister != nil && lister.replaces(part) {
				parts = append(parts, m.part)
			}
		}
	}
	slices.Sort(parts)
	return slices.Compact(parts), nil
}

// mentions completes those that SQL finds, which capitalizes only the ASCII letters of a number.
func (f *File) mentions(ctx context.Context, q salesQuery) (all []mention, err error) {
	found, err := f.kept.mentions(ctx, q)
	if err != nil {
		return nil, err
	}
	beyondSQL := func(c rune) bool { return c > unicode.MaxASCII && unicode.ToUpper(c) != c }
	for _, m := range found {
		if m.lister != "" {
			all = append(all, m)
		} else if strings.ContainsFunc(m.part, beyondSQL) {
			listers, err := f.kept.listing(ctx, q.merchant, numberKey(m.part))
			if err != nil {
				return nil, err
			}
			for _, lister := range listers {
				all = append(all, mention{m.part, lister, q.merchant})
			}
		}
	}
	return all, nil
}

// seenBy returns a merchant's own order among the entries of a number, or else the shared one, or nil.
func seenBy(known []entry, merchant string) *record {
	if i := indexOf(known, merchant); i >= 0 {
		return known[i].facts
	}
	return sharedOf(known)
}

func (q *salesQuery) isPart(no string) bool {
	_, found := slices.BinarySearch(q.parts, no)
	return found
}

// mentionsQuery selects the mentions of a merchant's orders of a period, and the numbers that are
// not ASCII even without a lister. Any merchant's order may list a shared one.
func mentionsQuery(prefix string) string {
	return `SELECT o.order_no, coalesce(n.order_no, ''), coalesce(n.merchant, '')
		FROM (SELECT order_no, merchant FROM ` + prefix + `orders WHERE merchant = $1 AND placed >= $2 AND placed < $3) o
		LEFT JOIN ` + prefix + `order_numbers n ON n.number = upper(o.order_no) AND (o.merchant = '' OR n.merchant IN ('', o.merchant))
		WHERE n.number IS NOT NULL OR octet_length(o.order_no) > length(o.order_no)`
}

func (f *sqliteTable) mentions(ctx context.Context, q salesQuery) (all []mention, err error) {
	err = f.scan(mentionsQuery(""), func(s *lite.Stmt) error {
		return eachStep(ctx, s, func() {
			all = append(all, mention{string(s.Bytes(0)), string(s.Bytes(1)), string(s.Bytes(2))})
		}, q.merchant, q.from.UnixMicro(), q.to.UnixMicro())
	})
	return all, err
}

func (s *shared) mentions(ctx context.Context, q salesQuery) (all []mention, err error) {
	err = s.db.Scan(ctx, func(ctx context.Context, l pgsql.Look) error {
		all = nil // of an earlier attempt
		var m mention
		return l.Each(ctx, []any{&m.part, &m.lister, &m.merchant}, func() error {
			all = append(all, m)
			return nil
		}, mentionsQuery("~"), q.merchant, q.from.UnixMicro(), q.to.UnixMicro())
	})
	return all, err
}

func (f *sqliteTable) entries(ctx context.Context, numbers []string) (map[string][]entry, error) {
	list, err := json.Marshal(numbers)
	if err != nil {
		return nil, err
	}
	known := map[string][]entry{}
	return known, eachRow(ctx, f.db, func(r *row) error {
		facts, _ := r.record() // nil if it is damaged
		known[r.no] = append(known[r.no], entry{merchant: r.merchant, facts: facts})
		return nil
	}, `SELECT * FROM orders WHERE order_no IN (SELECT value FROM json_each(?))`, string(list))
}

func (s *shared) entries(ctx context.Context, numbers []string) (known map[string][]entry, err error) {
	err = s.db.Read(ctx, func(ctx context.Context, l pgsql.Look) error {
		known, err = knownOf(ctx, l, numbers)
		return err
	})
	return known, err
}
