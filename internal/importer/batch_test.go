package importer

import (
	"errors"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/sheet/columns"
	"github.com/amends-ledger/amends/internal/text/explain"
	"github.com/amends-ledger/amends/internal/text/texts"
)

const (
	someCard   = "6222021234567890128"
	someOpenID = "oServiceAccount0000000000001"
)

// decided reads a batch as the CLI does.
func decided(in *Table, terms Terms) ([]BatchRow, *Batch, error) {
	b, err := ReadBatch(in, terms)
	if err != nil {
		return nil, b, err
	}
	rows, err := b.Decide()
	return rows, b, err
}

// batchOf returns a batch's requests, the columns that are not read, and the keys of its errors.
func batchOf(t *testing.T, text string, mapping *columns.Layout) (asked []types.PayoutRequest, unread, errs []string) {
	t.Helper()
	in, err := Open(strings.NewReader(text), BatchForm, Options{Mapping: mapping, Say: func(key string, _ ...any) string { return key }})
	if err != nil {
		t.Fatal(err)
	}
	defer in.Close()
	rows, b, err := decided(in, Terms{Currency: "CNY", PayeeKinds: func() []string { return nil }})
	for _, c := range b.Columns {
		unread = append(unread, c.Name)
	}
	if file, ok := errors.AsType[*FileError](err); ok {
		for _, m := range file.Mistakes {
			errs = append(errs, m.What)
		}
		return nil, unread, errs
	}
	if err != nil {
		t.Fatal(err)
	}
	for _, r := range rows {
		asked = append(asked, r.Request)
	}
	return asked, unread, nil
}

func TestBatchReadsTheLabelsOfPay(t *testing.T) {
	numbers := map[string]string{"bank": someCard, "alipay": "13812340001", "wechat": someOpenID, "wechat-auth": "201202504101000123456789012"}
	for _, lang := range explain.Langs() {
		for kind, number := range numbers {
			var header []string
			for _, key := range []string{"order", "amount", "reason", "payee.kind." + kind, "payee.holder", "buyer", "internal"} {
				header = append(header, texts.In(string(lang)).Say("pay."+key))
			}
			asked, unread, errs := batchOf(t, strings.Join(header, ",")+"\no1,3,shipping,"+number+",Li Si,sorry,torn\n", &columns.Layout{Columns: map[string][]string{"internal_note": header[6:]}})
			want := []types.PayoutRequest{{
				OrderNo: "o1", Money: types.Money{Amount: "3.00", Currency: "CNY"}, Reason: "shipping", Entry: "batch",
				Payee: kind + ":" + number + ", Li Si", BuyerNote: "sorry", InternalNote: "torn",
			}}
			if diff := cmp.Diff(want, asked); diff != "" || len(unread) != 1 || len(errs) > 0 {
				t.Errorf("%q: unread %q, errors %q\n%s", header, unread, errs, diff)
			}
		}
	}
}

func TestBatchAccountColumns(t *testing.T) {
	for _, test := range []struct{ name, headings, cells, payee, unread, err string }{
		{"everyday headings", "卡号,姓名", someCard + ",李四", "bank:" + someCard + ", 李四", "", ""},
		{"a column for each kind", "银行卡号,支付宝账号", ",13812340001", "alipay:13812340001", "", ""},
		{"words for an account", "支付宝账号", "已打款", "", "", "batch.no_account"},
		{"two accounts", "银行卡号,支付宝账号", someCard + ",13812340001", "", "", "batch.accounts"},
		{"a kind against its column", "账户类型,银行卡号", "支付宝,13812340001", "", "", "batch.kind"},
		{"a name without its number", "卡号,姓名", ",李四", "", "", "fault.cell.payee"},
	} {
		t.Run(test.name, func(t *testing.T) {
			asked, unread, errs := batchOf(t, "订单号,金额,原因,"+test.headings+"\no1,3,补运费,"+test.cells+"\n", nil)
			got := []string{"", strings.Join(unread, " "), strings.Join(errs, " ")}
			if len(asked) > 0 {
				got[0] = asked[0].Payee
			}
			if diff := cmp.Diff([]string{test.payee, test.unread, test.err}, got); diff != "" {
				t.Error(diff)
			}
		})
	}
}

func TestBatchNamesTheLinesMarkedAsPaid(t *testing.T) {
	t.Parallel()
	in := opened(t, "订单号,金额,原因,状态\no1,3,shipping,已打款\no2,3,shipping,未打款\no3,3,shipping,已打款\n", BatchForm, Options{})
	_, b, err := decided(in, Terms{Currency: "CNY"})
	if diff := cmp.Diff([]string{"batch.marked_paid 2,4"}, b.LineNotes()); diff != "" || err != nil {
		t.Error(err, diff)
	}
}

func TestIgnoredAccountColumn(t *testing.T) {
	asked, _, errs := batchOf(t, "order_no,amount,reason,退款账户\no1,3,shipping,"+someCard+"\n", &columns.Layout{Ignored: []string{"退款账户"}})
	if len(asked) != 1 || asked[0].Payee != "" {
		t.Errorf("requests %+v, errors %q", asked, errs)
	}
}

func TestBatchErrors(t *testing.T) {
	for rows, want := range map[string]string{
		"\n": "fault.file.norows",
		"\n" + translations("several.example")[0] + ",3,shipping": "fault.file.norows",
		"\n,3,shipping":                    "fault.cell.empty",
		"\no1,3,":                          "sheet.ask\n  - sheet.ask.reasons",
		"\no1,0,shipping":                  "fault.amount.zero",
		"\no1,-3,shipping":                 "fault.amount.negative",
		"\no1,-0,shipping":                 "fault.amount.zero",
		"\no1,much,shipping":               "fault.amount.not",
		"\no1,3.001.0,shipping":            "fault.amount.not",
		"\no1,999999999999999999,shipping": "fault.amount.invalid",
		"\n" + strings.Repeat("o", 129) + ",3,shipping":                               "fault.cell.long",
		",currency\no1,3,shipping,USD":                                                "fault.batch.currency",
		",currency\no1,3,shipping,XYZ":                                                "fault.cell.currency",
		",payout_no,status\no1,3,shipping,P1,PAID":                                    "batch.asked",
		",payout_no,status\no1,3,shipping,P1,FAULT":                                   "",
		",rail_note\no1,3,shipping," + strings.Repeat("x", domain.MaxRailNoteChars+1): "fault.batch.note",
		",buyer_note\no1,3,shipping,\"two\nlines\"":                                   "",
		",buyer_note\no1,3,shipping,a\x01b":                                           "fault.cell.control",
		",buyer_note\no1,3,shipping,Caf\ufffd":                                        "fault.text.lost",
	} {
		if _, _, errs := batchOf(t, "order_no,amount,reason"+rows+"\n", nil); strings.Join(errs, " ") != want {
			t.Errorf("%.60q gives %q, want %s", rows, errs, want)
		}
	}
}

func TestBatchReasons(t *testing.T) {
	terms := Terms{Policy: domain.Policy{ReasonLabels: map[string]string{"late": "Late parcel", "Quality": "Scratched", "bare": ""}}}
	for text, want := range map[string]string{
		"late parcel": "late", "Scratched": "Quality", "Return-Shipping": "return_shipping", "补运费": "shipping", "unheard of": "unheard of", "": "",
	} {
		if got := terms.reason(text); got != want {
			t.Errorf("%q is %q, want %q", text, got, want)
		}
	}
}

func TestBatchAccountKinds(t *testing.T) {
	for _, test := range []struct{ kinds, cells, want string }{
		{"", ",,13812340001,", "alipay:13812340001"},
		{"bank alipay", ",,13812340001,", "alipay:13812340001"},
		{"points", ",,13812340001,", "points:13812340001"},
		{"points", ",alipay,13812340001,", "alipay:13812340001"},
		{"points", ",,alipay:13812340001,", "alipay:13812340001"},
		{"", "13812340001,,13812340001,", "alipay:13812340001"},
		{"", ",,\"alipay:13812340001, Li Si\",", "alipay:13812340001, Li Si"},
	} {
		in := opened(t, "order_no,amount,reason,支付宝账号,payee_kind,payee,payee_name\no1,3,shipping,"+test.cells+"\n", BatchForm, Options{})
		rows, _, err := decided(in, Terms{Currency: "CNY", PayeeKinds: func() []string { return strings.Fields(test.kinds) }})
		if err != nil || rows[0].Request.Payee != test.want {
			t.Errorf("%+v gives %+v: %v", test, rows, in.Mistakes.First)
		}
	}
}

func TestEverydayWordStaysIfThePolicyAllowsIt(t *testing.T) {
	t.Parallel()
	if got := (Terms{}).reason("退差价"); got != "price_difference" {
		t.Errorf("the everyday word is %q", got)
	}
	if got := (Terms{Policy: domain.Policy{ReasonsAllowed: []string{"退差价"}}}).reason("退差价"); got != "退差价" {
		t.Errorf("the policy's own reason is %q", got)
	}
}
