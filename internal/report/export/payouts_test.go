package export

import (
	"bytes"
	"errors"
	"io"
	"strconv"
	"testing"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/projections/records"
)

func TestItemsWithoutGoods(t *testing.T) {
	o := Options{Format: JSONLFormat(), Items: func([]records.Record) ([]string, error) { return []string{"Mug"}, nil }}
	one := func(each func(records.Record) error) (eventstore.Position, error) {
		return 1, each(records.Record{Currency: "CNY"})
	}
	var b bytes.Buffer
	if _, err := payouts(o).write(&b, one, nil, o); err != nil {
		t.Fatal(err)
	}
	if row := lines(t, &b)[0]; row["item"] != "Mug" || row["articles"] != "" {
		t.Errorf("the row is %v", row)
	}
}

func TestPrefetchPrecedesEachBatch(t *testing.T) {
	const rows = (inFlight+3)*handOver + 1
	many := func(each func(records.Record) error) (_ eventstore.Position, err error) {
		for i := 0; err == nil && i < rows; i++ {
			err = each(records.Record{Currency: "CNY", Customer: strconv.Itoa(i)})
		}
		return 1, err
	}
	fetched, written := map[string]bool{}, 0
	o := Options{
		Prefetch: func(batch []records.Record) error {
			clear(fetched)
			for _, r := range batch {
				fetched[r.Customer] = true
			}
			return nil
		},
		CustomerAt: func(_, pseudonym string) string {
			if fetched[pseudonym] && pseudonym == strconv.Itoa(written) {
				written++
			}
			return ""
		},
	}
	if _, err := payouts(o).write(io.Discard, many, nil, o); err != nil || written != rows {
		t.Errorf("%d of %d customers were prefetched and written in order: %v", written, rows, err)
	}
	failure := errors.New("the vault is unavailable")
	o.Prefetch = func([]records.Record) error { return failure }
	if _, err := payouts(o).write(io.Discard, many, nil, o); !errors.Is(err, failure) {
		t.Errorf("got %v, want %v", err, failure)
	}
}
