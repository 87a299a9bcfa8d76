package orders

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/amends-ledger/amends/internal/storage/lite"
)

// overwrite zeroes a replaced row, whose item would otherwise outlast an erasure in free space.
const overwrite = "secure_delete(ON)"

// Items returns the item of each of a merchant's orders: "" if the order or its item is unknown.
func (f *File) Items(ctx context.Context, merchant string, numbers []string) ([]string, error) {
	sales, err := f.SalesOf(ctx, merchant, numbers)
	if err != nil {
		return nil, err
	}
	items := make([]string, len(sales))
	for i := range sales {
		items[i] = sales[i].Item
	}
	return items, nil
}

// SalesOf returns the item, state and time of each of a merchant's orders: the zero Sale if it is unknown.
func (f *File) SalesOf(ctx context.Context, merchant string, numbers []string) ([]Sale, error) {
	sales := make([]Sale, len(numbers))
	if err := f.kept.salesOf(ctx, merchant, numbers, sales); err != nil {
		return nil, fmt.Errorf("look up the items of orders: %w", err)
	}
	return sales, nil
}

// maxSteps is how many rows salesOf passes on the way to the next number, before it seeks that instead.
const maxSteps = 2

func (f *sqliteTable) salesOf(ctx context.Context, merchant string, numbers []string, into []Sale) error {
	sorted := sortedIndexes(numbers) // in the table's order, each page is read once
	return f.scan(`SELECT order_no, merchant, item, state, placed FROM orders WHERE order_no >= ? ORDER BY order_no, merchant`, func(s *lite.Stmt) error {
		if err := s.Bind(""); err != nil {
			return err
		}
		more, err := s.Next()
		for n, i := range sorted {
			no := numbers[i]
			if n > 0 && no == numbers[sorted[n-1]] {
				into[i] = into[sorted[n-1]]
				continue
			}
			for steps := 0; more && err == nil; more, err = s.Next() {
				at := s.Bytes(0)
				if string(at) > no {
					break
				}
				if string(at) == no {
					owner := s.Bytes(1)
					visible := len(owner) == 0 || string(owner) == merchant
					if visible && s.Int(4) != placedNever { // its own follows a shared one
						into[i] = Sale{Orders: 1, Item: string(s.Bytes(2)), State: string(s.Bytes(3)), PlacedAt: time.UnixMicro(s.Int(4))}
					}
				} else if steps++; steps > maxSteps {
					s.Reset()
					if err := cmp.Or(ctx.Err(), s.Bind(no)); err != nil {
						return err
					}
				}
			}
		}
		return err
	})
}

// sortedIndexes returns the indexes of numbers in ascending order of the numbers.
func sortedIndexes(numbers []string) []int {
	sorted := make([]int, len(numbers))
	for i := range sorted {
		sorted[i] = i
	}
	slices.SortFunc(sorted, func(a, b int) int { return strings.Compare(numbers[a], numbers[b]) })
	return sorted
}

// EraseItems removes the items and the other numbers of orders, and changes nothing else. It can be repeated.
func (f *File) EraseItems(ctx context.Context, of []Found) error {
	err := f.kept.rewrite(ctx, of, (*record).eraseItem)
	if err == nil {
		err = f.kept.dropOldCopies(ctx)
	}
	if err != nil {
		return fmt.Errorf("erase the items of orders: %w", err)
	}
	return nil
}

// eraseItem reports whether there was anything to erase.
func (r *record) eraseItem() bool {
	if r == nil {
		return false
	}
	had := r.Item != "" || !r.Numbers.none() || r.Digest != ""
	r.Item, r.Numbers = "", numbers{}
	r.Digest = "" // it would confirm a guess of the customer's account
	// A report's share can name a parcel.
	if r.Reports != nil {
		had = had || r.Reports.Shares != nil
		r.Reports.Shares = nil
	}
	if r.Uncorrected != nil {
		had = had || r.Uncorrected.Item != ""
		r.Uncorrected.Item = ""
	}
	return r.Platform.eraseItem() || had
}
