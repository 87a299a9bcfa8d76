package importer

import (
	"testing"

	"github.com/amends-ledger/amends/internal/sheet/columns"
)

func TestRefundsOfItems(t *testing.T) {
	t.Parallel()
	net := columns.Layout{Rows: columns.Add, Totals: columns.AfterRefunds}
	for _, test := range []struct {
		mapping    columns.Layout
		rows, want string
	}{
		{columns.Layout{Rows: columns.Add}, "A,8,1,paid\nA,,2,", "8.00 refunded=3.00 state=paid"},
		{columns.Layout{Rows: columns.Same}, "A,8,1,paid\nA,,2,\nA,,1,", "8.00 refunded=2.00 state=paid"},
		{columns.Layout{}, "A,8,2,paid\nA,,2,\nB,1,,", "0"}, // blocked
		{columns.Layout{Rows: columns.Add}, "A,3,,cancelled\nA,,3,\nA,5,,paid", "8.00 refunded=3.00 state=paid"},
		{net, "A,5,0,paid\nA,0,3,cancelled", "5.00 refunded=3.00 state=paid"},
		{net, "A,5,,paid\nA,3,,refunded", "5.00 state=paid"},
	} {
		s := sendOrders(t, "order_no,total,refunded,state\n"+test.rows+"\n", Options{Mapping: &test.mapping})
		if got := described(s.puts[0]); got != test.want {
			t.Errorf("%s\ngives %s, want %s", test.rows, got, test.want)
		}
	}
}

func TestRowWithoutAnOrderNumberIsSkipped(t *testing.T) {
	t.Parallel()
	s := sendOrders(t, "order_no,total\nA,8\n..,9\n", Options{})
	if len(s.puts) != 1 || s.result.Skipped != 1 {
		t.Errorf("got %d orders, %+v", len(s.puts), s.result)
	}
}

func TestRefundOfAnUnreadableOrderIsNoFurtherError(t *testing.T) {
	t.Parallel()
	s := sendOrders(t, "order_no,total,currency,refunded\nA,8,XYZ,\nA,,,2\nA,,,3\nB,1,CNY,\n", Options{})
	alone := sendOrders(t, "order_no,total,currency,refunded\nA,8,XYZ,\nB,1,CNY,\n", Options{})
	if s.result.Unreadable != 1 || len(s.result.Cells) != len(alone.result.Cells) {
		t.Errorf("got %+v", s.result)
	}
}

func TestClosedItemsAreNamedAmongTheRefunds(t *testing.T) {
	t.Parallel()
	for rows, want := range map[string]string{
		"A,5,1,paid\nA,3,3,cancelled":                  "3.00",
		"A,3,3,cancelled\nA,5,1,paid\nA,2,2,cancelled": "5.00",
		"A,5,1,paid\nA,3,3,paid":                       "",
		"A,5,5,cancelled\nA,3,3,cancelled":             "",
	} {
		s := sendOrders(t, "order_no,total,refunded,state\n"+rows+"\n", Options{Mapping: &columns.Layout{Rows: columns.Add}})
		got := ""
		if closed := s.puts[0].Merge.ClosedItems; closed != nil {
			got = closed.Amount
		}
		if got != want {
			t.Errorf("%s\nhas closed items of %q, want %q", rows, got, want)
		}
	}
}
