package export

import (
	"bytes"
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
