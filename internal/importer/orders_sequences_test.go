package importer_test

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/importer"
	"github.com/amends-ledger/amends/internal/sheet/columns"
	"github.com/amends-ledger/amends/internal/text/texts"
)

func (s shop) preview(file string) importer.OrderResult {
	s.Helper()
	r, err := s.read(file, "m1")
	s.must(r, err)
	result, err := r.Preview(s.Context(), s.api.Merchant("m1"), func(int) {})
	s.must(result, err)
	return result
}

// stored is an order's state, total and refund.
func (s shop) stored(no string) string {
	s.Helper()
	o, err := s.owner.Order(s.Context(), no)
	if client.IsNotFound(err) {
		return "none"
	}
	s.must(o, err)
	return fmt.Sprint(domain.OrderState(o.State), " ", o.Paid.Amount, " ", o.Refunded.Amount)
}

func previewed(o types.OrderPreview) string {
	refunded := "0.00"
	if o.Refunded != nil {
		refunded = o.Refunded.Amount
	}
	return fmt.Sprint(domain.OrderState(o.State), " ", o.Total.Amount, " ", refunded)
}

// Each file is previewed, and then imported twice.
func TestFilesInSequence(t *testing.T) {
	t.Parallel()
	const (
		items  = "主订单编号,子订单编号,买家实付金额,订单状态,退款状态,退款金额\n"
		net    = "订单编号,买家实际支付金额,订单状态,退款状态,退款金额\n"
		dated  = "order_no,total,state,refund_status,refund_amount,version\n"
		simple = "order_no,total,state\n"

		sent      = items + "#,,129,已发货,没有申请退款,无退款申请"
		requested = items + "#,,129,已发货,买家已经申请退款，等待卖家同意,20"
		closed    = items + "#,,129,交易成功,退款关闭,20"
		paid      = items + "#,,129,交易成功,退款成功,20"
		second    = "\n#,,39,已发货,卖家拒绝退款,39"
	)
	s, n := newShop(t), 0
	for name, test := range map[string]struct {
		files []string
		want  string
	}{
		"requested":                  {[]string{sent, requested}, "refund_open 129.00 0.00"},
		"withdrawn":                  {[]string{sent, requested, closed}, "completed 129.00 0.00"},
		"paid":                       {[]string{requested, paid}, "completed 129.00 20.00"},
		"paid, then stale files":     {[]string{paid, requested, closed, sent}, "completed 129.00 20.00"},
		"paid beside an open one":    {[]string{paid + second}, "refund_open 168.00 59.00"},
		"one that hides a paid one":  {[]string{paid + "\n#,,39,已发货,,", requested + "\n#,,39,已发货,退款成功,30"}, "refund_open 168.00 50.00"},
		"paid beside a closed one":   {[]string{paid + "\n#,,39,已发货,退款关闭,39"}, "completed 168.00 20.00"},
		"a rejected one, dated":      {[]string{dated + "#,80,completed,refunded,20,1", dated + "#,80,completed,rejected,20,2"}, "completed 80.00 20.00"},
		"a withdrawn one, dated":     {[]string{dated + "#,80,completed,refunded,20,1", dated + "#,80,completed,无售后或售后取消,30,2"}, "completed 80.00 20.00"},
		"a correction, dated":        {[]string{dated + "#,80,completed,refunded,20,1", dated + "#,80,completed,,0,2"}, "completed 80.00 0.00"},
		"and then a stale closure":   {[]string{paid + second, closed + "\n#,,39,已发货,,"}, "completed 168.00 59.00"},
		"a second request, dated":    {[]string{dated + "#,80,completed,refunded,20,1", dated + "#,80,completed,pending,30,2"}, "refund_open 80.00 20.00"},
		"deducted, whatever follows": {[]string{net + "#,70,交易成功,退款成功,30", net + "#,70,交易成功,退款关闭,30"}, "completed 100.00 30.00"},
		"all requested, not shipped": {[]string{items + "#,,129,买家已付款,退款中,129"}, "refund_open 129.00 0.00"},

		"all refunded":           {[]string{items + "#,,0,交易关闭,退款成功,129"}, "cancelled 129.00 129.00"},
		"all items refunded":     {[]string{sent, items + "#,,0,交易关闭,退款成功,100\n#,,29,交易关闭,退款成功,29"}, "refunded 129.00 129.00"},
		"all refunded afterward": {[]string{items + "#,,0,交易成功,退款成功,129"}, "completed 129.00 129.00"},
		"without any amount":     {[]string{sent, items + "#,,0,交易关闭,退款成功,0"}, "refunded 129.00 129.00"},
		"without the column":     {[]string{simple + "#,80,completed", simple + "#,0,refunded"}, "refunded 80.00 80.00"},
		"closed before payment":  {[]string{simple + "#,80,pending", simple + "#,0,cancelled"}, "cancelled 0.00 0.00"},

		"a payment that bounces": {[]string{simple + "#,80,completed", simple + "#,80,failed"}, "before_payment 80.00 0.00"},
		"and is made again":      {[]string{simple + "#,80,completed", simple + "#,80,wc-failed", simple + "#,80,processing"}, "paid 80.00 0.00"},
		"an outdated file":       {[]string{simple + "#,80,completed", simple + "#,80,pending"}, "completed 80.00 0.00"},
		"failed after a refund":  {[]string{simple + "#,80,refunded", simple + "#,80,failed"}, "refunded 80.00 0.00"},
	} {
		n++
		no := fmt.Sprint("S", n)
		for _, file := range test.files {
			file = strings.ReplaceAll(file, "#", no) + "\n"
			before, preview := s.stored(no), s.preview(file)
			if after := s.stored(no); after != before {
				t.Errorf("%s: a preview changed %s to %s", name, before, after)
			}
			first := preview.First
			preview.First = nil
			if result := s.store(file); fmt.Sprint(result) != fmt.Sprint(preview) {
				t.Errorf("%s: previewed %+v, imported %+v", name, preview, result)
			}
			s.store(file)
			if len(first) != 1 || previewed(first[0]) != s.stored(no) {
				t.Errorf("%s: previewed %+v, stored %s", name, first, s.stored(no))
			}
		}
		if got := s.stored(no); got != test.want {
			t.Errorf("%s: got %s, want %s", name, got, test.want)
		}
	}
}

func TestPreviewOfOrders(t *testing.T) {
	t.Parallel()
	s := newShop(t)
	s.store("order_no,total,customer,payee,state\nA,80,ann@example.com,alipay:ann@example.com,completed\nB,80,bob@example.com,,completed\nU,0,,,unpaid\n")
	result := s.preview("order_no,total,customer,state,item\nA,90,ann@example.com,shipped,Mug\nB,90,t**,completed,\nC,much,,,\nU,9,new@example.com,paid,\nE,1,,,\nF,1,,,\n")
	var got []string
	for _, o := range result.First {
		got = append(got, strings.Join(strings.Fields(fmt.Sprintln(o.OrderNo, previewed(o), o.Customer, o.Item)), " "))
	}
	stored, err := s.owner.Order(t.Context(), "B")
	s.must(stored, err)
	want := []string{
		"A completed 80.00 0.00 ann@example.com Mug", "B completed 90.00 0.00 " + stored.Customer, "C import_unreadable 0.00 0.00", "U paid 9.00 0.00 new@example.com", "E 1.00 0.00",
	}
	if diff := cmp.Diff(want, got); diff != "" || result.Raised != 1 || result.Protected != 1 || result.Unreadable != 1 || result.RefundList {
		t.Errorf("got %+v\n%s", result, diff)
	}
	if payee := result.First[0].Payee; payee == "" || strings.Contains(payee, "ann@") {
		t.Errorf("a stored account is shown as %q", payee)
	}
	_, err = s.owner.CheckOrders(t.Context(), []types.OrderPut{{OrderNo: "A", OrderFacts: result.First[4].OrderFacts}})
	if p, refused := errors.AsType[*client.Problem](err); !refused || p.Status != 403 {
		t.Errorf("an owner who may not upload: %v", err)
	}
}

func TestListOfRefundsIsPointedOut(t *testing.T) {
	t.Parallel()
	s := newShop(t)
	const refunded = "order_no,total,refunded\nA,8,1\nB,8,1\nC,8,1\nD,8,1\n"
	withStatus := func(status string) string {
		return strings.ReplaceAll("order_no,total,refund_state\nA,8,#\nB,8,#\nC,8,#\nD,8,#\nE,8,#\n", "#", status)
	}
	for file, want := range map[string]bool{
		refunded: false, refunded + "E,8,1\n": true, refunded + "E,8,0\n": false,
		withStatus("退款关闭"): true, withStatus("无售后或售后取消"): false,
		"order_no,total,refund_id\nA,8,r1\n": true, "order_no,total,refund_id,state\nA,8,r1,paid\n": false,
	} {
		if got := s.preview(file).RefundList; got != want {
			t.Errorf("%sgives %t", file, got)
		}
	}
	// The console's mapping repeats what the detected layout says of totals.
	mapping := &columns.Layout{Totals: columns.AfterRefunds, Columns: map[string][]string{"order_no": {"订单编号"}, "total": {"买家实际支付金额"}, "refunded": {"买家退款金额"}}}
	const taobao = "订单编号,退款编号,买家实际支付金额,买家退款金额\nT,7,120.00,120.00\n"
	in, err := importer.Open(strings.NewReader(taobao), importer.OrderForm, importer.Options{Say: texts.In("en").Say, Mapping: mapping})
	s.must(in, err)
	defer in.Close()
	r, err := importer.ReadOrders(t.Context(), s.api, in, []string{"m1"})
	s.must(r, err)
	result, err := r.Preview(t.Context(), s.api.Merchant("m1"), func(int) {})
	s.must(result, err)
	if got := previewed(result.First[0]); got != " 120.00 120.00" || !slices.Contains(result.Warnings(in), in.Say("orders.refund_list")) {
		t.Errorf("got %s, %q", got, result.Warnings(in))
	}
}
