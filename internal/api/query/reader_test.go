package query

import (
	"testing"

	"github.com/amends-ledger/amends/domain"
)

func TestTotalsLimit(t *testing.T) {
	for _, rows := range []int{maxTotaled, maxTotaled + 1} {
		got, err := TotalsOf(func(limit int, each func(string, string, int64)) error {
			for range min(rows, limit) {
				each("REFUSED", "CNY", domain.MaxMinor)
			}
			return nil
		})
		over := rows > maxTotaled
		if err != nil || got.Count != maxTotaled || got.Truncated != over || (len(got.Groups) == 0) != over || !over && got.Groups[0].Sum.Amount[0] == '-' {
			t.Errorf("%d rows: %+v, %v", rows, got, err)
		}
	}
}
