package parquet

import (
	"bytes"
	"fmt"
	"io"
	"math"
	"math/big"
	"runtime"
	"strings"
	"testing"

	"github.com/parquet-go/parquet-go"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/report/export"
)

// TestDecimals: amounts at the ends of what there is, in every number of digits.
func TestDecimals(t *testing.T) {
	var b bytes.Buffer
	w := Format().Open(&b)
	if err := w.Begin("t", []export.Column{{Name: "amount", Kind: export.Amount}}, nil); err != nil {
		t.Fatal(err)
	}
	var want []string
	for _, minor := range []int64{0, 1, -1, 1234, -1234, math.MaxInt64, math.MinInt64} {
		for currency, factor := range map[domain.Currency]int64{"JPY": 10_000, "CNY": 100, "KWD": 10, "CLF": 1} {
			if err := w.Row([]export.Cell{{Int: minor, Currency: currency}}); err != nil {
				t.Fatal(err)
			}
			want = append(want, new(big.Int).Mul(big.NewInt(minor), big.NewInt(factor)).String())
		}
	}
	if err := w.End(); err != nil {
		t.Fatal(err)
	}
	for i, v := range column(t, b.Bytes(), 0) {
		n := new(big.Int).SetBytes(v.Bytes())
		if v.Bytes()[0] >= 0x80 {
			n.Sub(n, new(big.Int).Lsh(big.NewInt(1), 128))
		}
		if n.String() != want[i] {
			t.Errorf("amount %d is %s ten-thousandths, want %s", i, n, want[i])
		}
		if digits := len(strings.TrimPrefix(n.String(), "-")); digits > decimalDigits {
			t.Errorf("%s has %d digits", n, digits)
		}
	}
}

func TestTimes(t *testing.T) {
	for nanoseconds, want := range map[int64]int64{0: 0, 999: 0, 1_000: 1, -1: -1, -1_000: -1, -1_001: -2, math.MinInt64: -9_223_372_036_854_776, math.MaxInt64: 9_223_372_036_854_775} {
		if got := microseconds(nanoseconds); got != want {
			t.Errorf("%d ns are %d µs, want %d", nanoseconds, got, want)
		}
	}
}

// column reads the values of one column.
func column(t *testing.T, file []byte, n int) (all []parquet.Value) {
	t.Helper()
	f, err := parquet.OpenFile(bytes.NewReader(file), int64(len(file)))
	if err != nil {
		t.Fatal(err)
	}
	for _, g := range f.RowGroups() {
		rows := g.Rows()
		defer rows.Close()
		buf := make([]parquet.Row, 64)
		for {
			got, err := rows.ReadRows(buf)
			for _, r := range buf[:got] {
				all = append(all, r[n].Clone())
			}
			if err == io.EOF {
				break
			}
			if err != nil {
				t.Fatal(err)
			}
		}
	}
	return all
}

// counted keeps nothing of a file but its length.
type counted int64

func (c *counted) Write(p []byte) (int, error) {
	*c += counted(len(p))
	return len(p), nil
}

// held is the heap in use once nobody holds what is free. The library keeps its
// buffers in pools, which the collector empties at the second time it runs: after one,
// the buffers of the last group may be there twice or not at all, by chance.
func held() uint64 {
	runtime.GC()
	runtime.GC()
	var m runtime.MemStats
	runtime.ReadMemStats(&m)
	return m.HeapAlloc
}

// maxGrowth is what the footer may need more for ten groups: where each column of each
// begins, its lowest and highest value. It is some tens of kilobytes; a group that was
// kept would be a megabyte or more.
const maxGrowth = 512 << 10

// TestConstantMemory: more rows need no more memory than a group or two do.
func TestConstantMemory(t *testing.T) {
	if testing.Short() {
		t.Skip("long: many rows")
	}
	most := func(rows int) uint64 {
		var size counted
		w := Format().Open(&size)
		columns := []export.Column{
			{Name: "id", Kind: export.ID},
			{Name: "text", Kind: export.Text},
			{Name: "amount", Kind: export.Amount},
			{Name: "at", Kind: export.Time},
			{Name: "n", Kind: export.Integer},
		}
		if err := w.Begin("t", columns, nil); err != nil {
			t.Fatal(err)
		}
		peak := uint64(0)
		for n := range rows {
			err := w.Row([]export.Cell{
				{Text: fmt.Sprintf("P%020d", n)},
				{Text: []string{"PAID", "REFUSED", "=1+1"}[n%3]},
				{Int: int64(n), Currency: "CNY"},
				{Int: int64(n) * 1e9},
				{Int: int64(n), None: n%7 == 0},
			})
			if err != nil {
				t.Fatal(err)
			}
			if n%(groupRows/2) == groupRows/2-1 {
				peak = max(peak, held())
			}
		}
		if err := w.End(); err != nil {
			t.Fatal(err)
		}
		if size < counted(rows) {
			t.Fatalf("%d rows are %d bytes", rows, size)
		}
		return peak
	}
	before := held()
	few, many := most(2*groupRows)-before, most(12*groupRows)-before
	t.Logf("%d KB for two groups of rows, %d KB for twelve", few>>10, many>>10)
	if few < 256<<10 {
		t.Errorf("%d KB for two groups: less than a group has, so it was not measured", few>>10)
	}
	if many > few+maxGrowth {
		t.Errorf("%d KB for two groups of rows, %d KB for twelve", few>>10, many>>10)
	}
}
