package intake

import (
	"io"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/cli/call"
	"github.com/amends-ledger/amends/internal/cli/print"
	"github.com/amends-ledger/amends/internal/importer"
	"github.com/amends-ledger/amends/internal/sheet/columns"
	"github.com/amends-ledger/amends/internal/text/texts"
)

// shop is an owner's session at a ledger with the orders o1 to o3.
type shop struct {
	*call.Session
	t     *testing.T
	world *apitest.World
	notes strings.Builder
}

func openShop(t *testing.T) *shop {
	w, err := apitest.Open(t.Context(), nil)
	s := &shop{t: t, world: w}
	s.check(err)
	t.Cleanup(func() { s.check(w.Close()) })
	s.check(w.Shop(t.Context()))
	owner := w.As(apitest.Owner)
	printer := print.Printer{Err: &s.notes, Out: io.Discard, Env: func(string) string { return "" }, Words: texts.In("en")}
	s.Session = &call.Session{Client: owner, ThisMerchant: owner.Merchant("m1"), Zone: time.UTC, Call: &call.Call{Printer: printer}}
	return s
}

func (s *shop) check(err error) {
	s.t.Helper()
	if err != nil {
		s.t.Fatal(err)
	}
}

func (s *shop) open(file string, form importer.Form, mapping *columns.Layout) *importer.Table {
	in, err := importer.Open(strings.NewReader(file), form, importer.Options{Mapping: mapping, Say: s.Call.Words.Say})
	s.check(err)
	s.t.Cleanup(func() { s.check(in.Close()) })
	return in
}

func (s *shop) readBatch(file string, mapping *columns.Layout) (string, []importer.BatchRow) {
	in := s.open(file, importer.BatchForm, mapping)
	read, err := importer.ReadBatch(in, importer.Terms{Currency: "CNY"})
	s.check(err)
	rows, err := read.Decide()
	if err != nil {
		s.t.Fatalf("%q: %v", file, in.Mistakes.First)
	}
	key, err := batchKeyOf(s.t.Context(), s.Session, in, read)
	s.check(err)
	return key, rows
}

// requested leaves a payout as an earlier batch did.
func (s *shop) requested(key, order, amount string, cancelled bool) {
	q := types.PayoutRequest{OrderNo: order, Money: apitest.CNY(amount), Reason: "shipping", Entry: importer.BatchEntry}
	answer, err := s.ThisMerchant.RequestPayout(s.t.Context(), q, client.WithKey(key))
	s.check(err)
	if cancelled {
		answer, err = s.ThisMerchant.Cancel(s.t.Context(), answer.Value.PayoutNo, "wrong")
		s.check(err)
	}
	s.Fresh = client.MinPosition(answer.Position)
}

func mapped(field, heading string) *columns.Layout {
	return &columns.Layout{Columns: map[string][]string{field: {heading}}}
}

// keyOfCells is the batch key of a table that is in its normal form.
func keyOfCells(table string) string {
	var rows [][]string
	for line := range strings.SplitSeq(table, "\n") {
		rows = append(rows, strings.Split(line, ","))
	}
	return hashed(rows)
}

func TestRowsMarkedAsPaidKeepTheReleasedKeys(t *testing.T) {
	t.Parallel()
	const (
		plain    = "order_no,amount,reason\no1,3,shipping\no2,4,shipping"
		marked   = "order_no,amount,reason,status\no1,3,shipping,yes\no2,4,shipping,no"
		sent     = "order_no,amount,reason,Sent\no1,3,shipping,yes\no2,4,shipping,no"
		wide     = "order_no,amount,reason,replaces\no1,3,shipping,\no2,4,shipping,"
		wideSent = "order_no,amount,reason,replaces,Sent\no1,3,shipping,,yes\no2,4,shipping,,no"
	)
	paying := func(l *columns.Layout) *columns.Layout { l.Pay = []string{"no"}; return l }
	answer, unmapped := paying(mapped("status", "Sent")), paying(&columns.Layout{})
	for name, c := range map[string]struct {
		file      string
		mapping   *columns.Layout
		earlier   string // what an earlier release read
		cancelled bool
		want      string
	}{
		"new file":                   {sent, answer, "", false, marked},
		"status was read":            {marked, unmapped, marked, false, marked},
		"status was unread":          {wideSent, answer, wide, false, wide},
		"two columns were unread":    {wideSent, answer, plain, false, plain},
		"nothing was paid":           {sent, answer, plain, true, marked},
		"another file":               {marked, unmapped, plain, false, marked},
		"another file and a mapping": {marked, paying(mapped("amount", "amount")), plain, false, marked},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := openShop(t)
			if c.earlier != "" {
				s.requested(rowKey(keyOfCells(c.earlier), 1), "o1", "3.00", c.cancelled)
			}
			key, rows := s.readBatch(c.file, c.mapping)
			if len(rows) != 1 || rows[0].Request.OrderNo != "o2" || rows[0].Number != 2 {
				t.Errorf("requests %+v, want o2 as row 2", rows)
			}
			if key != keyOfCells(c.want) {
				t.Errorf("the key is not that of %q", c.want)
			}
		})
	}
}

// The keys are those that release 0.11.0 printed when it paid these files.
func TestFilesThatAReleasePaidAreNotPaidAgain(t *testing.T) {
	t.Parallel()
	const (
		plain      = "batch:01c664129c0efa8c13ca7465ad7511a6be0150ce1db02b07020ada1d2a8d5d88"
		withStatus = "batch:92cdd497e00ecef9845b044b74cd3699112e3a7f9c8b2665e2a30f7528f7f5db"
		named      = "order_no=单,amount=钱,reason=因,"
	)
	for _, c := range []struct {
		file, key string
		answers   []string
		otherKey  []string // answers with which only the comparison with earlier batches finds the rows
	}{
		{"order_no,amount,reason\no1,3,shipping\no2,4,shipping\n", plain, []string{""}, nil},
		{
			"1月补偿,,,,\n序号,订单号,金额,原因,快递\n1,o1,3,补运费,中通\n2,o2,4,补运费,圆通\n合计,,7,,\n", plain,
			[]string{"ignore=快递", "pay=快递:圆通", "customer=快递", "external=快递", "internal_note=快递", "status=快递,pay=圆通", "ignore=快递,external=序号"},
			nil,
		},
		{
			"订单号,金额,原因,状态\no1,3,补运费,已发货\no2,4,补运费,待审核\n", withStatus,
			[]string{"pay=已发货", "pay=待审核", "pay=已发货,pay=待审核", "ignore=状态"},
			nil,
		},
		{"订单号,金额,原因,打款状态\no1,3,补运费,待打款\no2,4,补运费,未打款\n", plain, []string{"", "ignore=打款状态"}, nil},
		{
			"订单号,金额,原因,应退\no1,3,补运费,1\no2,4,补运费,2\n", plain,
			[]string{"ignore=应退", "amount=应退,ignore=金额", "amount=应退,ignore=金额,reason==quality,ignore=原因"},
			nil,
		},
		{
			"单,钱,因,备注,应退\no1,3,补运费,老客,1\no2,4,补运费,破损,2\n", plain,
			[]string{named + "ignore=备注,ignore=应退"},
			[]string{named + "buyer_note=备注,ignore=应退", "order_no=单,amount=应退,reason=因,ignore=钱,ignore=备注"},
		},
	} {
		s := openShop(t)
		s.requested(rowKey(c.key, 1), "o1", "3.00", false)
		s.requested(rowKey(c.key, 2), "o2", "4.00", false)
		for _, answer := range slices.Concat(c.answers, c.otherKey) {
			mapping, err := columns.ParseFlag(answer, importer.BatchForm.Fields)
			s.check(err)
			b := batch{Session: s.Session}
			b.key, b.rows = s.readBatch(c.file, mapping)
			s.check(b.prepare(t.Context(), false))
			out, err := s.ThisMerchant.Batch(t.Context(), b.asked, b.who...)
			s.check(err)
			keepsKey := slices.Contains(c.answers, answer)
			if keepsKey != (b.key == c.key) {
				t.Errorf("%q with %s has the key %s", c.file, answer, b.key)
			}
			if !keepsKey && slices.ContainsFunc(out.Value, func(r types.BatchRow) bool { return r.Status != types.RowSkipped }) {
				t.Errorf("%q with %s: %+v", c.file, answer, out.Value)
			}
		}
		if all, err := s.ThisMerchant.PayoutsPage(t.Context(), client.PayoutFilter{}, client.Page{Limit: 100}); err != nil || len(all.Payouts) != 2 {
			t.Errorf("%q has led to %d requests: %v", c.file, len(all.Payouts), err)
		}
	}
}

// Staff may have paid such a row by hand meanwhile.
func TestRowThatWasRefusedForItsWordIsRequestedOnlyWithAgain(t *testing.T) {
	t.Parallel()
	s := openShop(t)
	const file = "order_no,amount,reason\no1,3,shipping\no2,4,torn"
	for _, c := range []struct {
		answer, status string
		again          bool
	}{{"", "", false}, {"reason:torn=quality", "", false}, {"reason:torn=quality", "AWAITING_SMS", true}, {"reason:torn=other", "", true}} {
		mapping, err := columns.ParseFlag(c.answer, importer.BatchForm.Fields)
		s.check(err)
		b := batch{Session: s.Session}
		b.key, b.rows = s.readBatch(file, mapping)
		s.check(b.prepare(t.Context(), c.again))
		out, err := s.ThisMerchant.Batch(t.Context(), b.asked, b.who...)
		s.check(err)
		if s.Fresh = client.MinPosition(out.Position); b.key != keyOfCells(file) || out.Value[1].Status != c.status {
			t.Errorf("%q has the key %s, and gives %+v", c.answer, b.key, out.Value)
		}
	}
	if all, err := s.ThisMerchant.PayoutsPage(t.Context(), client.PayoutFilter{}, client.Page{Limit: 100}, s.Fresh); err != nil || len(all.Payouts) != 3 {
		t.Errorf("%d requests: %v", len(all.Payouts), err)
	}
}
