package orders

import (
	"fmt"
	"path/filepath"
	"testing"
	"time"

	"github.com/amends-ledger/amends/domain"
)

// BenchmarkImport stores consecutive orders of 1,000 customers in an import's batches. Each batch
// then touches every customer, and 2,000 of the 10,000 endings of a number.
func BenchmarkImport(b *testing.B) {
	for _, size := range []int{100_000, 1_000_000} {
		b.Run(fmt.Sprint(size), func(b *testing.B) {
			for b.Loop() {
				importConsecutive(b, size)
			}
		})
	}
}

func importConsecutive(b *testing.B, size int) {
	f, err := OpenFile(filepath.Join(b.TempDir(), "orders.db"))
	if err != nil {
		b.Fatal(err)
	}
	defer f.Close()
	batch := make([]domain.OrderFacts, 2_000)
	for n := 0; n < size; {
		for i := range batch {
			n++
			batch[i] = domain.OrderFacts{
				ID: fmt.Sprint(70_000_000 + n), Customer: fmt.Sprintf("cu_%026d", n%1_000), State: "completed", PlacedAt: time.Unix(1_770_000_000+int64(n), 0).UTC(),
				Total: domain.Money{Minor: 88_00, Currency: "CNY"}, Refunded: domain.Money{Currency: "CNY"},
			}
		}
		if _, err := f.Update(b.Context(), "m1", batch...); err != nil {
			b.Fatal(err)
		}
	}
}
