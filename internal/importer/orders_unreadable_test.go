package importer

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"golang.org/x/text/encoding/simplifiedchinese"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/sheet/columns"
)

// sent is what an import sends and reports.
type sent struct {
	*Orders
	puts   []types.OrderPut
	result OrderResult
}

func checkedOrders(t *testing.T, file string, o Options, policies ...domain.Policy) (*Orders, error) {
	t.Helper()
	o.Say = sayKey
	in, err := Open(strings.NewReader(file), OrderForm, o)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { in.Close() })
	if err := Readable(in); err != nil {
		return nil, err
	}
	r := newOrders(in)
	r.Currency, r.policies = "CNY", policies
	return r, r.check()
}

func sendOrders(t *testing.T, file string, o Options, policies ...domain.Policy) (s sent) {
	t.Helper()
	var err error
	s.Orders, err = checkedOrders(t, file, o, policies...)
	if err != nil {
		t.Fatalf("%.300s: %+v", file, *err.(*FileError))
	}
	err = s.requests(&s.result, func(o types.OrderPut) error {
		s.puts = append(s.puts, o)
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
	return s
}

// outcomes are the orders with their total, or "kept", and whether they are blocked.
func (s sent) outcomes() string {
	var all []string
	for _, o := range s.puts {
		text := o.OrderNo + " " + o.Total.Amount
		if slices.Contains(o.Merge.Keep, "total") || slices.Contains(o.Merge.Unreadable, "total") {
			text = o.OrderNo + " kept"
		}
		if len(o.Merge.Unreadable) > 0 {
			text += " blocked"
		}
		all = append(all, text)
	}
	return strings.Join(all, ", ")
}

func (s sent) cells() (all []string) {
	for _, c := range s.result.Cells {
		key, _, _ := strings.Cut(c.Problem, " ")
		all = append(all, fmt.Sprintf("%d %s %s %s %s", c.Line, c.Column, c.Order, c.Effect, key))
	}
	return all
}

// Whatever is wrong with whichever cell, the other orders are sent as from a clean file.
func TestBadCellAffectsOnlyItsOrder(t *testing.T) {
	const kept, partial, opaque, skipped = "B 80.00", "B 80.00 blocked", "B kept blocked", ""
	long := strings.Repeat("x", 300)
	table := []struct {
		field, good, outcome string
		bad                  []string
	}{
		{"order_no", "", skipped, []string{"", "2.31201E+18", "#N/A", "B\x01B", long}},
		{"total", "80.00", opaque, []string{"", "much", "-5.00", "8.001.0", "#REF!"}},
		{"currency", "CNY", opaque, []string{"XYZ"}},
		{"refunded", "30.00", opaque, []string{"some"}},
		{"state", "已完成", opaque, []string{"a\x01b", long[:65], strings.Repeat("已", 43)}},
		{"refund_state", "退款成功", opaque, []string{"a\x01b"}},
		{"cancelled_at", "no", opaque, nil},
		{"customer", "小红", partial, []string{"a\x01b", long[:257]}},
		{"payee", "alipay:bea@example.com", partial, []string{"nobody", "bank:6222****0128"}},
		{"placed_at", "2026-03-01", partial, []string{"soon", "1/2/2026"}},
		{"completed_at", "2026-03-02", partial, []string{"2026-02-30"}},
		{"changed_at", "2026-03-03", partial, []string{"soon"}},
		{"version", "7", partial, []string{"a\x01b", long[:65]}},
		{"item", "紫砂壶", kept, nil},
		{"shipped_at", "2026-03-02", kept, nil},
	}
	file := func(at int, bad string) string {
		var rows [4][]string
		for i, c := range table {
			rows[0] = append(rows[0], c.field)
			for n, no := range []string{"A", "B", "C"} {
				text := c.good
				if i == 0 {
					text = no
				}
				if i == at && no == "B" {
					text = bad
				}
				rows[n+1] = append(rows[n+1], text)
			}
		}
		return string(Canonical(rows[:]))
	}
	clean := sendOrders(t, file(-1, ""), Options{})
	if clean.outcomes() != "A 80.00, B 80.00, C 80.00" || clean.result.Warnings(clean.in) != nil {
		t.Fatal(clean.outcomes(), clean.result.Warnings(clean.in))
	}
	for i, c := range table {
		for _, bad := range append(c.bad, c.good+"\ufffd1", c.good+"\xe5\xa3") {
			s := sendOrders(t, file(i, bad), Options{})
			want, warning := "A 80.00, "+c.outcome+", C 80.00", "orders.unreadable 1"
			switch c.outcome {
			case skipped:
				want, warning = "A 80.00, C 80.00", "orders.skipped_rows 1"
			case kept:
				warning = "orders.damaged 1"
			}
			warnings, cells := s.result.Warnings(s.in), s.result.Cells
			if s.outcomes() != want || len(cells) != 1 || cells[0].Line != 3 || cells[0].Column != c.field || warnings[0] != warning || !strings.HasPrefix(warnings[1], "orders.cell 3 "+c.field) {
				t.Errorf("%s %.20q: %s, %q", c.field, bad, s.outcomes(), warnings)
				continue
			}
			if !cmp.Equal(s.puts[0], clean.puts[0]) || !cmp.Equal(s.puts[len(s.puts)-1], clean.puts[2]) {
				t.Errorf("%s %.20q changes another order", c.field, bad)
			}
			if incomplete := s.Incomplete() != nil; incomplete != (c.outcome == skipped) {
				t.Errorf("%s %.20q: incomplete is %t", c.field, bad, incomplete)
			}
			b := s.puts[1]
			if c.outcome == partial && (b.Refunded.Amount != "30.00" || !slices.Equal(b.Merge.Keep, []string{c.field})) {
				t.Errorf("%s %.20q: refunded %v, keeps %v", c.field, bad, b.Refunded, b.Merge.Keep)
			}
			if strings.ContainsAny(b.Customer+b.Payee+b.Version+b.State, "\x01\ufffd") || len(b.Customer) > 256 || len(b.Version) > 64 {
				t.Errorf("%s %.20q is sent", c.field, bad)
			}
		}
	}
}

func TestBadRowsAffectOnlyTheirOrder(t *testing.T) {
	const (
		own   = "order_no,total,item\n"
		lines = "主订单编号,子订单编号,买家实付金额,退款金额\n"
		jd    = "订单号,京东价,订单金额,应付金额\n"
		woo   = "Date,Order #,Net sales,Status,Customer type\n2026-03-01,A,8.00,completed,new\n"
		net   = "订单编号,买家实际支付金额,退款金额\n"
	)
	most := domain.Money{Minor: domain.MaxMinor, Currency: "CNY"}.Amount()
	for _, test := range [][]string{ // file, outcomes, cells
		{own + "A,8,x\nB,8,x\nB,9,y\n", "A 8.00, B kept blocked", "4  B blocked order.twice"},
		{own + "B,8,x\nA,8,x\nB,9,y\n", "A 8.00, B kept blocked", "4  B blocked order.twice"},
		{own + "A,8,x\nB,8,Tea, green\nC,8,x\n", "A 8.00, B kept blocked, C 8.00", "3   skipped fault.text.width"},
		{own + "A,8,x\nB,8,x\nB,8\n", "A 8.00, B kept blocked", "4   skipped fault.text.width"},
		{own + "A,8,x\n#N/A,8\nB\ufffd,8\n", "A 8.00", "3   skipped fault.text.width", "4   skipped fault.text.width"},
		{"order_no,item,total,refunded\nA,x,8,0\nB,\"x,8,0\nC,x,8,8\nD,pan 12\",8,0\n", "A 8.00, B kept blocked", "3   skipped fault.text.quote"},
		{"order_no,item,total,refunded\nA,\"cup, red\npan, 12\",8,0\n", "A 8.00"},
		{own + "A,8,\"Best\" mug\n", "A 8.00"},
		{own + "A,8,Caf\ufffd\nA,,Th\ufffd\n", "A 8.00", "2 item A kept fault.text.lost", "3 item A kept fault.text.lost"},
		{"order_no,total,item,Item\nA,8,x,y\n", "A 8.00"},
		{lines + "A,1,8,0\nB,2,8,0\nB,3,8,some\nB,4,8,0\n", "A 8.00, B kept blocked", "4 退款金额 B blocked fault.amount.not"},
		{lines + "B,2,8,0\nA,1,8,0\nB,3,8,some\n", "A 8.00, B kept blocked", "4 退款金额 B blocked fault.amount.not"},
		{jd + "B,1,1,8\nA,1,1,8\nB,1,1,9\n", "A 8.00, B kept blocked", "4  B blocked order.twice"},
		{woo + "soon,B,-2.00,completed,new\n", "A 8.00, B kept blocked", "3 Date B blocked fault.time.not"},
		{net + "A,8,0\nB," + most + ",1\n", "A 8.00, B kept blocked", "3 买家实际支付金额 B blocked fault.amount.invalid"},
	} {
		s := sendOrders(t, test[0], Options{})
		if diff := cmp.Diff(test[1:], append([]string{s.outcomes()}, s.cells()...)); diff != "" {
			t.Errorf("%s%s", test[0], diff)
		}
		if b := s.puts[len(s.puts)-1]; len(b.Merge.Refunds) > 0 {
			t.Errorf("%ssends %v", test[0], b.Merge.Refunds)
		}
	}
}

func TestDamagedTitleKeepsItsRefundRow(t *testing.T) {
	s := sendOrders(t, "Date,Order #,Net sales,Status,Customer type,Product(s)\n2026-03-01,A,-2.00,completed,new,1× Caf\ufffd\n", Options{})
	if s.outcomes() != "A kept" || len(s.puts[0].Merge.Refunds) != 1 || s.result.Damaged != 1 {
		t.Errorf("got %s, %+v", s.outcomes(), s.result)
	}
}

func TestBlockIdentifiesItsOrderAndRevision(t *testing.T) {
	s := sendOrders(t, "order_no,total,version,changed_at,customer,placed_at\nA,8,,,,\nB,much,7,2026-03-02,bob,2026-03-01\n", Options{})
	if b := s.puts[1]; b.Version != "7" || described(b) != "0 customer=bob placed=03-01 changed=03-02" || !slices.Contains(b.Merge.Keep, "changed_at") {
		t.Errorf("got %+v, %+v", b, b.Merge)
	}
}

func TestBlockNamesWhatItsFileWouldGive(t *testing.T) {
	for file, want := range map[string]string{
		"order_no,total\nA,8\nB,much\n":                          "[total], adds true",
		"order_no,total,state,refunded\nA,8,,\nB,8,,some\n":      "[total state refunded], adds true",
		"order_no,total,state\nA,8,\nB,8\n":                      "[total state], adds false",
		"order_no,total,state,placed_at\nA,8,,\nB,8,paid,soon\n": "[placed_at], adds true",
		"Date,Order #,Net sales,Status,Customer type\n2026-03-01,A,8.00,completed,new\nsoon,B,-2.00,completed,new\n": "[total], adds true",
	} {
		merge := sendOrders(t, file, Options{}).puts[1].Merge
		if got := fmt.Sprintf("%v, adds %t", merge.Unreadable, !slices.Contains(merge.Keep, "total")); got != want {
			t.Errorf("%sgives %s, want %s", file, got, want)
		}
	}
}

func TestManyBadRowsAmongMoreGoodOnes(t *testing.T) {
	file := "order_no,total\n"
	for i := range 3 * maxMistakes {
		file += fmt.Sprintf("good%d,8\nfine%d,8\nbad%d,much\n", i, i, i)
	}
	s := sendOrders(t, file, Options{})
	if len(s.puts) != 9*maxMistakes || s.result.Unreadable != 3*maxMistakes || len(s.result.Cells) != 10 {
		t.Errorf("%d orders, %d unreadable, %d named", len(s.puts), s.result.Unreadable, len(s.result.Cells))
	}
}

func TestBadRowsAtTheTopRefuseAFileOnlyIfTheyAreMost(t *testing.T) {
	for good, refused := range map[int]bool{150: false, 149: true} {
		file := "order_no,total\n"
		for i := range 150 {
			file += fmt.Sprintf("bad%d,much\n", i)
		}
		for i := range good {
			file += fmt.Sprintf("good%d,8\n", i)
		}
		if _, err := checkedOrders(t, file, Options{}); (err != nil) != refused {
			t.Errorf("with %d good rows: %v", good, err)
		}
	}
}

func TestFilesThatAreRefusedWhole(t *testing.T) {
	gbk := func(text string) string {
		encoded, err := simplifiedchinese.GBK.NewEncoder().String(text)
		if err != nil {
			t.Fatal(err)
		}
		return encoded
	}
	const titles = "order_no,total,item\nA,8,Mug\nB,8,上海商品订单\nC,8,北京商品订单\n"
	refunds := "order_no,total\n"
	for i := range 2 * maxMistakes {
		refunds += fmt.Sprintf("a%d,8\nb%d,8\na%d,-1\n", i, i, i)
	}
	for name, test := range map[string]struct{ file, encoding, want string }{
		"GBK behind a mark of UTF-8":     {"\ufeff" + gbk(titles), "", "fault.text.broken"},
		"GBK named UTF-8":                {gbk(titles), "utf-8", "fault.text.broken"},
		"GBK with a cut title":           {gbk(titles) + "D,8,\xb2\n", "gbk", ""},
		"no readable order":              {"order_no,total\nA,much\nB,\n", "", "fault.amount.not"},
		"no rows":                        {"order_no,total\n", "", "table.empty"},
		"an open quote":                  {"order_no,total,item\nA,8,x\nB,8,\"x\nC,8,x\n", "", "fault.text.quote"},
		"an open quote in the first row": {"order_no,total\nA,\"8\n", "", "fault.text.quote"},
		"refund rows":                    {refunds, "", "order.negative"},
	} {
		_, err := checkedOrders(t, test.file, Options{Encoding: test.encoding})
		got := ""
		if file, ok := errors.AsType[*FileError](err); ok {
			got, _, _ = strings.Cut(file.Mistakes[0].What, " ")
		}
		if got != test.want {
			t.Errorf("%s: got %q, want %q", name, got, test.want)
		}
	}
	s := sendOrders(t, "order_no,total\nA,-1\nB,much\n", Options{Mapping: &columns.Layout{Negative: columns.Refund}})
	if s.outcomes() != "B kept blocked, A kept" {
		t.Errorf("a file whose only readable row is a refund gives %s", s.outcomes())
	}
}
