package importer

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/sheet/columns"
)

// described lists what a request states.
func described(o types.OrderPut) string {
	all := []string{o.Total.Amount}
	add := func(name, value string) {
		if value != "" {
			all = append(all, name+"="+value)
		}
	}
	if o.Refunded != nil {
		add("refunded", o.Refunded.Amount)
	}
	add("state", o.State)
	add("customer", o.Customer)
	add("payee", o.Payee)
	for i, at := range []*time.Time{o.PlacedAt, o.CompletedAt, o.ChangedAt} {
		if at != nil {
			add([]string{"placed", "completed", "changed"}[i], at.Format("01-02"))
		}
	}
	return strings.Join(all, " ")
}

func TestRowsOfOneOrder(t *testing.T) {
	const add, same = columns.Add, columns.Same
	most := domain.Money{Minor: domain.MaxMinor, Currency: "CNY"}.Amount()
	for _, test := range []struct {
		together, headings, first, second, want string
		assumed                                 int
	}{
		{add, "total,refunded", "5,1", "3,2", "8.00 refunded=3.00", 0},
		{add, "total,refunded", "5,", "3,2", "8.00 refunded=2.00", 0},
		{add, "total,state", "5,paid", "3,shipped", "8.00 state=paid", 0},
		{add, "total,state", "5,", "3,shipped", "8.00 state=shipped", 0},
		{add, "total,state", "5,", "3,cancelled", "5.00", 0},
		{add, "total,state", "5,paid", "3,refunded", "8.00 refunded=3.00 state=paid", 1},
		{add, "total,state", "5,refunded", "2,cancelled\nA,3,paid", "8.00 refunded=5.00 state=paid", 1},
		{add, "total,state", "5,refunded", "3,paid", "8.00 refunded=5.00 state=paid", 1},
		{add, "total,refunded,state", "5,0,交易成功", "3,3,交易关闭", "8.00 refunded=3.00 state=交易成功", 0},
		{add, "total,refunded,state", "5,4,交易关闭", "3,1,交易成功", "8.00 refunded=5.00 state=交易成功", 0},
		{add, "total,refunded,state", "5,0,交易成功", "0,3,交易关闭", "8.00 refunded=3.00 state=交易成功", 0},
		{add, "total,refunded,state", "5,0,交易关闭", "3,0,交易成功", "3.00 refunded=0.00 state=交易成功", 0},
		{add, "total,refunded,state", "5,0,交易关闭", "2,2,交易关闭\nA,1,1,交易关闭\nA,3,0,交易成功", "6.00 refunded=3.00 state=交易成功", 0},
		{add, "total,state,refund_state", "5,已完成,", "3,已关闭,退款成功", "8.00 refunded=3.00 state=已完成", 1},
		{add, "total,state,shipped_at", "5,交易成功,2026-03-01", "3,交易关闭,2026-03-01", "8.00 refunded=3.00 state=交易成功", 1},
		{add, "total,refunded,state,shipped_at", "5,0,交易成功,2026-03-01", "3,0,交易关闭,2026-03-01", "5.00 refunded=0.00 state=交易成功", 0},
		{add, "total,state", "5,cancelled", "3,paid", "3.00 state=paid", 0},
		{add, "total,state", "5,cancelled", "3,cancelled", "8.00 state=cancelled", 0},
		{add, "total,refund_state", "5,退款成功", "3,", "8.00 refunded=5.00", 1},
		{add, "total,refund_state", "5,", "3,退款成功", "8.00 refunded=3.00", 1},
		{add, "total,refund_state", "5,售后中", "3,", "8.00 state=refund_open", 0},
		{add, "total,refund_state", "5,", "3,售后中", "8.00 state=refund_open", 0},
		{add, "total,state,refund_state", "0,paid,退款成功", "0,paid,", "0.00 refunded=0.00 state=refunded_unshipped", 1},
		{add, "total,completed_at,changed_at", "5,2026-03-01,2026-03-04", "3,2026-03-02,2026-03-03", "8.00 completed=03-02 changed=03-04", 0},
		{add, "total,completed_at,changed_at", "5,2026-03-02,2026-03-03", "3,2026-03-01,2026-03-04", "8.00 completed=03-02 changed=03-04", 0},
		{add, "total,state,shipped_at", "5,退款成功,", "3,退款成功,2026-03-01", "8.00 state=退款成功", 0},
		{add, "total,state,shipped_at", "5,退款成功,2026-03-01", "3,退款成功,", "8.00 state=退款成功", 0},
		{add, "total,state,shipped_at", "5,退款成功,", "3,退款成功,", "8.00 state=refunded_unshipped", 0},
		{add, "total,state,shipped_at", "5,refunded_unshipped,", "3,refunded_unshipped,2026-03-01", "8.00 state=refunded_unshipped", 0},
		{add, "total,refunded,state,shipped_at", "5,5,paid,2026-03-01", "3,0,paid,2026-03-01", "8.00 refunded=5.00 state=paid", 0},
		{add, "total", most, "1", "0", 0},
		{same, "total,refunded", "8,1", "8,2", "8.00 refunded=2.00", 0},
		{same, "total,refunded", "8,2", "8,1", "8.00 refunded=2.00", 0},
		{same, "total,state", "8,", "8,cancelled", "8.00 state=cancelled", 0},
		{same, "total,customer,placed_at", "8,,", "8,ann,2026-03-01", "8.00 customer=ann placed=03-01", 0},
	} {
		for _, between := range []string{"", "Z," + test.first + "\n"} {
			file := "order_no," + test.headings + "\nY," + test.first + "\nA," + test.first + "\n" + between + "A," + test.second + "\n"
			s := sendOrders(t, file, Options{Mapping: &columns.Layout{Rows: test.together}})
			a := s.puts[slices.IndexFunc(s.puts, func(o types.OrderPut) bool { return o.OrderNo == "A" })]
			scatteredZero := between != "" && strings.HasPrefix(test.first, "0,") // the ledger then judges the refund
			if got := described(a); got != test.want && !scatteredZero {
				t.Errorf("rows=%s\n%sgives %s, want %s", test.together, file, got, test.want)
			}
			if s.Count != len(s.puts) || (s.result.Assumed > 0) != (test.assumed > 0) {
				t.Errorf("%sgives %d of %d orders, %+v", file, len(s.puts), s.Count, s.result)
			}
		}
	}
}

func TestCellsOfAnOrder(t *testing.T) {
	const shopify = "Name,Financial Status,Currency,Total,Email,Phone,Billing Phone\nA,,CNY,8,"
	for file, want := range map[string]string{
		"order_no,total,cancelled_at\nA,8,2026-03-01":                                  "8.00 state=cancelled",
		"order_no,total,refunded\nA,8,\nA,,3\nA,,0":                                    "8.00 refunded=3.00",
		"order_no,total,refund_state\nA,8,\nA,,退款成功":                                   "8.00 refunded=8.00",
		"order_no,total,refunded,refund_state\nA,8,3,退款成功\nA,,,退款成功":                   "8.00 refunded=3.00",
		"order_no,total,cancelled_at\nA,8,No":                                          "8.00",
		"order_no,total,customer\nA,8,\nA,,ann\nA,,bob":                                "8.00 customer=ann",
		"order_no,total,refunded,refund_state\nA,8,0.00,退款成功":                          "8.00 refunded=8.00",
		"order_no,total,refunded,refund_state\nA,8,无退款申请,退款成功":                         "8.00 refunded=8.00",
		"order_no,total,refunded,refund_state\nA,8,3,退款成功":                             "8.00 refunded=3.00",
		"order_no,total,refunded,refund_state\nA,8,,退款关闭":                              "8.00",
		"order_no,total,refund_items,refund_state\nA,8,amount:3,退款成功":                  "8.00 refunded=3.00",
		"order_no,total,refund_items,refund_state\nA,8,amount:3,部分退款":                  "8.00 refunded=3.00",
		"order_no,total,state,refund_state\nA,8,S3,售后中":                                "8.00 state=S3",
		"order_no,total,payee\nA,8,alipay：bea@example.com":                             "8.00 payee=alipay:bea@example.com",
		"order_no,total,payee\nZ,8,alipay：bea@example.com\nA,8,alipay：bea@example.com": "8.00 payee=alipay:bea@example.com",

		shopify + "a**,b**,cyd":       "8.00 customer=cyd",
		shopify + "a**,null,cyd":      "8.00 customer=cyd",
		shopify + "a**,b\x01b,cyd":    "8.00 customer=cyd",
		shopify + "ann,\ufffd,\ufffd": "8.00 customer=ann",
	} {
		s := sendOrders(t, file+"\n", Options{})
		if got := described(s.puts[len(s.puts)-1]); got != want || s.result.Unreadable > 0 {
			t.Errorf("%s\ngives %s, want %s", file, got, want)
		}
	}
	net := Options{Mapping: &columns.Layout{Totals: columns.AfterRefunds}}
	if o := sendOrders(t, "order_no,total,refund_state\nA,8,退款成功\n", net).puts[0]; o.Refunded != nil || !o.Merge.TotalAfterRefunds {
		t.Errorf("a total after refunds is taken for the refund: %s", described(o))
	}
}

func TestFactsThatAreKept(t *testing.T) {
	for file, want := range map[string]string{
		"order_no,total\nA,8":                           "currency state refunded",
		"order_no,total\nA,8 USD":                       "state refunded",
		"order_no,total,currency\nA,8,USD":              "state refunded",
		"order_no,total,state,refunded\nA,8,,":          "currency",
		"order_no,total,refund_items\nA,8,":             "currency state",
		"order_no,total,refund_state\nA,8,售后中":          "currency state refunded",
		"order_no,total,state,refund_state\nA,8,,售后中":   "currency refunded",
		"order_no,total,cancelled_at\nA,8,2026-03-01":   "currency refunded",
		"order_no,total,other_numbers\nA,8,A1\nA,,#N/A": "currency other_numbers state refunded",
	} {
		kept := sendOrders(t, file+"\n", Options{}).puts[0].Merge.Keep
		if got := strings.Join(kept, " "); got != strings.Join(plainFacts, " ")+" "+want {
			t.Errorf("%s\nkeeps %s", file, got)
		}
	}
}

func TestRefundRows(t *testing.T) {
	negative := Options{Mapping: &columns.Layout{Negative: columns.Refund}}
	s := sendOrders(t, "order_no,total,currency,placed_at\nA,8,USD,\nA,-1,USD,2026-03-01\nA,-2,USD,2026-03-01\nA,-1,USD,2026-03-01\nB,-3,USD,\n", negative)
	var got []string
	for _, o := range s.puts {
		for _, refund := range o.Merge.Refunds {
			got = append(got, fmt.Sprint(o.OrderNo, " ", o.Total, " ", refund.Reference))
		}
	}
	want := []string{
		"A {8.00 USD} 2026-03-01T00:00:00Z 100 1", "A {8.00 USD} 2026-03-01T00:00:00Z 200 1", "A {8.00 USD} 2026-03-01T00:00:00Z 100 2",
		"B {0 USD} 0001-01-01T00:00:00Z 300 1",
	}
	if diff := cmp.Diff(want, got); diff != "" || s.result.NoRefunds != 0 {
		t.Error(s.result.NoRefunds, diff)
	}
	if s := sendOrders(t, "order_no,total,currency\nA,8,USD\nB,-1,XYZ\n", negative); s.outcomes() != "A 8.00, B kept blocked" || s.puts[1].Merge.Refunds != nil {
		t.Errorf("a refund in an unknown currency gives %s, %+v", s.outcomes(), s.puts[1].Merge)
	}
	if _, err := checkedOrders(t, "order_no,total\n"+strings.Repeat("A,-1\n", maxOrderRefunds+1), negative); err == nil {
		t.Error("too many refunds of one order are accepted")
	}
	full := newOrders(opened(t, "order_no,total,currency\nA,-1,CNY\n", OrderForm, negative))
	full.listed = maxRefundRows
	if full.check() == nil {
		t.Error("too many refunds in one file are accepted")
	}
}
