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
		{"order_no,total,快递单号\nA,8.00,7.731E+11\nB,8.00,#N/A\nC,8.00,SF01\nC,,7.731E+11\n", `[null,[]] incomplete`, `[null,[]] incomplete`, `[null,["SF01"]] incomplete`},
		{"order_no,total,other_numbers\nA,8.00,A1 " + strings.Repeat("1", 129) + "\n", `[["A1"],null] incomplete`},
		{"order_no,total,快递单号\nA,8.00,No:7731\nB,8.00,中通快递：7732\nC,8.00,NO.7733(圆通)\n", `[null,["7731"]]`, `[null,["7732"]]`, `[null,["7733"]]`},
		{"order_no,total,快递单号\nA,8.00,\"773,012,345,678\"\nB,8.00,\"7,730,123,456,789,010\"\n", `[null,["773012345678"]]`, `[null,[]] incomplete`},
		{"order_no,total,other_numbers\n100,8.00,\"101,102\"\n100100,8.00,\"100,101\"\n", `[["101","102"],null]`, `[["100101"],null]`},
		{"order_no,total,快递单号\nA,8.00,顺\ufffd SF01\nB,8.00,SF\ufffd2\n", `[null,["SF01"]]`, `[null,[]] incomplete`},
		{"order_no,total,other_numbers\nA,8.00,A1 A\ufffd\n", `[["A1"],null] incomplete`},
		{"order_no,total,other_numbers\nA,8.00,'773.100\nB,8.00,773.100\n", `[["773.100"],null]`, `[[],null] incomplete`},
		{"order_no,total,快递单号,物流单号\nA,8.00,SF01,SF01\n", `[null,["SF01"]]`},
	} {
		in, err := Open(strings.NewReader(test[0]), OrderForm, Options{Say: sayKey})
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { in.Close() })
		var got []string
		r := &Orders{in: in, Zone: time.UTC, Currency: "CNY"}
		err = r.check()
		if err == nil {
			err = r.requests(&OrderResult{}, func(o types.OrderPut) error {
				text, err := json.Marshal([]*[]string{o.OtherNumbers, o.TrackingNumbers})
				if strings.Contains(strings.Join(o.Merge.Keep, " "), "_numbers") {
					text = append(text, " incomplete"...)
				}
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

func TestUnreadNumberIsNamed(t *testing.T) {
	s := sendOrders(t, "order_no,total,快递单号\nA,8.00,SF01\nB,8.00,#N/A\n", Options{})
	if warnings := s.result.Warnings(s.in); !strings.Contains(strings.Join(warnings, " "), "orders.unread_numbers") {
		t.Errorf("got %q", warnings)
	}
}
