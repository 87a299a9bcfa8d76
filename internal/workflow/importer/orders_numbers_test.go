package importer

import (
	"encoding/json"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/amends-ledger/amends/api/types"
)

func TestOtherNumbersOfAnOrder(t *testing.T) {
	for _, test := range [][]string{ // file, then the other and the tracking numbers of each order
		{"order_no,total\nA,8.00\n", `[null,null]`},
		{"order_no,total,other_numbers\nA,8.00,\"A1, A2；A3\"\nB,8.00,\nC,8.00,-\n", `[["A1","A2","A3"],null]`, `[[],null]`, `[[],null]`},
		{"order_no,total,快递单号\nA,8.00,中通 773100000001\nA,,SF01\nA,,SF01\n", `[null,["773100000001","SF01"]]`},
		{"order_no,total,快递单号\nA,8.00,7.731E+11\n", "error"},
	} {
		in, err := Open(strings.NewReader(test[0]), OrderForm, Options{Say: sayKey})
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { in.Close() })
		var got []string
		r := &Orders{in: in, Zone: time.UTC, Currency: "CNY"}
		if err = r.check(); err == nil {
			err = r.requests(&OrderResult{}, func(o types.OrderPut) error {
				text, err := json.Marshal([]*[]string{o.OtherNumbers, o.TrackingNumbers})
				got = append(got, string(text))
				return err
			})
		}
		if err != nil {
			got = []string{"error"}
		}
		if diff := cmp.Diff(test[1:], got); diff != "" {
			t.Error(test[0], err, diff)
		}
	}
}
