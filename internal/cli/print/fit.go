package print

import "slices"

// fit lays out columns, by index, for lines of a width; 0 is unlimited. It hides columns from the
// right, but no main one. Main columns that still do not fit continue in a further table, which
// repeats the first column.
func fit(columns []column, rows [][]string, width int) (tables [][]int, hidden []int) {
	widths, shown := make([]int, len(columns)), make([]int, len(columns))
	for i := range columns {
		shown[i] = i
		for _, row := range rows {
			widths[i] = max(widths[i], Width(row[i])+len(between))
		}
	}
	fits := func(indexes []int) bool {
		total := 0
		for _, i := range indexes {
			total += widths[i]
		}
		return width == 0 || total <= width
	}
	for i := len(columns) - 1; i > 0 && !fits(shown); i-- {
		if c := columns[i]; !c.Main && c.Key != "amount" && c.Key != "currency" {
			shown = slices.Delete(shown, i, i+1)
			hidden = slices.Insert(hidden, 0, i)
		}
	}
	current := []int{0}
	for _, i := range shown[1:] {
		if len(current) > 1 && !fits(append(current, i)) {
			tables = append(tables, current)
			current = []int{0}
		}
		current = append(current, i)
	}
	return append(tables, current), hidden
}

func pick[T any](all []T, indexes []int) []T {
	picked := make([]T, len(indexes))
	for n, i := range indexes {
		picked[n] = all[i]
	}
	return picked
}
