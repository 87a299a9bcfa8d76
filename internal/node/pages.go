package node

import (
	"iter"

	"github.com/amends-ledger/amends/projections"
)

// Pages yields the rows of a list page by page. limit 0 is all of them.
func Pages[R any](limit int, fetch func(projections.PageOptions) (projections.Page[R], error)) iter.Seq2[R, error] {
	return func(yield func(R, error) bool) {
		o, shown := projections.PageOptions{Limit: projections.MaxPage}, 0
		for {
			if limit > 0 {
				o.Limit = min(limit-shown, projections.MaxPage)
			}
			page, err := fetch(o)
			if err != nil {
				var none R
				yield(none, err)
				return
			}
			for _, row := range page.Rows {
				if !yield(row, nil) {
					return
				}
			}
			if shown += len(page.Rows); page.Next == "" || limit > 0 && shown >= limit {
				return
			}
			o.Cursor = page.Next
		}
	}
}
