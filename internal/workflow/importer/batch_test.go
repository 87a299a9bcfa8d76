package importer

import (
	"errors"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/explain"
	"github.com/amends-ledger/amends/internal/format/sheet/columns"
	"github.com/amends-ledger/amends/internal/format/texts"
)

const (
	someCard   = "6222021234567890128"
	someOpenID = "oServiceAccount0000000000001"
)

// batchOf returns a batch's requests, the columns that are not read, and the keys of its errors.
func batchOf(t *testing.T, text string, mapping *columns.Layout) (asked []types.PayoutRequest, unread, errs []string) {
	t.Helper()
	in, err := Open(strings.NewReader(text), BatchForm, Options{Mapping: mapping, Say: func(key string, _ ...any) string { return key }})
	if err != nil {
		t.Fatal(err)
	}
	defer in.Close()
	rows, _, err := ReadBatch(in, BatchTerms{Currency: "CNY", PayeeKinds: func() []string { return nil }})
	if file, ok := errors.AsType[*FileError](err); ok {
		for _, m := range file.Mistakes {
			errs = append(errs, m.What)
		}
		return nil, in.unread, errs
	}
	if err != nil {
		t.Fatal(err)
	}
	for _, r := range rows {
		asked = append(asked, r.Request)
	}
	return asked, in.unread, nil
}

func TestBatchReadsTheLabelsOfPay(t *testing.T) {
	numbers := map[string]string{"bank": someCard, "alipay": "13812340001", "wechat": someOpenID, "wechat-auth": "201202504101000123456789012"}
	for _, lang := range explain.Langs() {
		for kind, number := range numbers {
			var header []string
			for _, key := range []string{"order", "amount", "reason", "payee.kind." + kind, "payee.holder", "buyer", "internal"} {
				header = append(header, texts.In(string(lang)).Say("pay."+key))
			}
			asked, unread, errs := batchOf(t, strings.Join(header, ",")+"\no1,3,shipping,"+number+",Li Si,sorry,torn\n", nil)
			want := []types.PayoutRequest{{
				OrderNo: "o1", Money: types.Money{Amount: "3.00", Currency: "CNY"}, Reason: "shipping", Entry: "batch",
				Payee: kind + ":" + number + ", Li Si", BuyerNote: "sorry", InternalNote: "torn",
			}}
			if diff := cmp.Diff(want, asked); diff != "" || len(unread)+len(errs) > 0 {
				t.Errorf("%q: unread %q, errors %q\n%s", header, unread, errs, diff)
			}
		}
	}
}

func TestBatchColumnsThatAreNotRead(t *testing.T) {
	for _, test := range []struct{ name, headings, cells, payee, unread, err string }{
		{"everyday headings", "卡号,姓名", someCard + ",李四", "bank:" + someCard + ", 李四", "", ""},
		{"a column for each kind", "银行卡号,支付宝账号", ",13812340001", "alipay:13812340001", "", ""},
		{"two accounts", "银行卡号,支付宝账号", someCard + ",13812340001", "", "", "batch.accounts"},
		{"a kind against its column", "账户类型,银行卡号", "支付宝,13812340001", "", "", "batch.kind"},
		{"a name without its number", "卡号,姓名", ",李四", "", "", "fault.cell.payee"},
		{"a name in a table without accounts", "姓名", "李四", "", "姓名", ""},
		{"many", "a,b,c,d,e,f,g,h,i", "1,2,3,4,5,6,7,8,9", "", "a b c d e f g h i", ""},
		{"no heading", ",x", "note,1", "", "batch.unnamed x", ""},
		{"a bank's name and a contact", "开户银行,手机", "工商银行,13812340001", "", "开户银行 手机", ""},
		{"an account's heading", "退款账户", "13812340001", "", "退款账户", "batch.account"},
		{"a rounded account", "Card", "6.22202E+18", "", "Card", "batch.account"},
		{"an empty account column", "退款账户", "", "", "退款账户", ""},
		{"cards under any heading", "打到", someCard, "", "打到", "batch.account"},
		{"an openid under no heading", ",x", someOpenID + ",1", "", "batch.unnamed x", "batch.account"},
		{"an export's own column", "payout_no,status,payee_id", "P1,REFUSED,ab1234567", "", "payee_id", ""},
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

func TestIgnoredAccountColumn(t *testing.T) {
	asked, _, errs := batchOf(t, "order_no,amount,reason,退款账户\no1,3,shipping,"+someCard+"\n", &columns.Layout{Ignored: []string{"退款账户"}})
	if len(asked) != 1 || asked[0].Payee != "" {
		t.Errorf("requests %+v, errors %q", asked, errs)
	}
}
