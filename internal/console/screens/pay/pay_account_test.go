package pay

import (
	"cmp"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/console/htmlform"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
)

func TestPayAndTheAPIRejectRuinedAccounts(t *testing.T) {
	t.Parallel()
	s := consoletest.NewSite(t)
	amy := s.BrowserAs(apitest.Agent)
	for number, message := range map[string]string{
		"6.22202E+18": "account.rounded", "6,22202E+18": "account.rounded", "6222****0128": "account.masked",
	} {
		form := amy.Get(shell.Root + "/pay?order=o1")
		amy.PressOn(form, "ask", "amount", "5", "reason", "shipping", "payee_kind", "bank", "payee", number, "payee_name", "Lin Mei").Has(t, consoletest.English(message))
		_, err := s.As(apitest.Owner).Merchant("m1").RequestPayout(t.Context(), types.PayoutRequest{OrderNo: "o1", Money: apitest.CNY("5.00"), Reason: "shipping", Payee: "bank:" + number})
		if !shell.RejectsField(err, "payee") {
			t.Errorf("the API takes %s: %v", number, err)
		}
	}
}

func TestAccountThatLooksRoundedCanBePaid(t *testing.T) {
	t.Parallel()
	s := consoletest.NewSite(t)
	amy := s.BrowserAs(apitest.Agent)
	form := amy.Get(shell.Root + "/pay?order=o1")
	amy.PressOn(form, "ask", "amount", "5", "reason", "shipping", "payee_kind", "bank", "payee", "3100012345678910", "payee_name", "Lin Mei").Has(t, consoletest.English("account.card"))
	request := types.PayoutRequest{OrderNo: "o1", Money: apitest.CNY("5.00"), Reason: "shipping", Payee: "bank:3100012345678910, Lin Mei"}
	if _, err := s.As(apitest.Owner).Merchant("m1").RequestPayout(t.Context(), request); err != nil {
		t.Errorf("the API: %v", err)
	}
}

func TestPayWarnsOfAnOrdersDoubtfulAccount(t *testing.T) {
	t.Parallel()
	s := consoletest.NewSite(t)
	for number, want := range map[string]bool{"6222021234567890000": true, "6222021234567890128": false} {
		facts := types.OrderFacts{Total: apitest.CNY("80.00"), Customer: "buyer", Payee: "bank:" + number + ", Lin Mei"}
		if err := s.As(apitest.Platform).Merchant("m1").PutOrder(t.Context(), "o"+number, facts); err != nil {
			t.Fatal(err)
		}
		page := s.BrowserAs(apitest.Agent).Get(shell.Root + "/pay?order=o" + number)
		if got := strings.Contains(page.HTML, `id="payee-doubtful"`); got != want {
			t.Errorf("%s: warned %t", number, got)
		}
	}
}

func TestPastedAccountFillsTheFieldsOrIsAskedFor(t *testing.T) {
	t.Parallel()
	s := consoletest.NewTypingShop(t)
	s.AddOrderWithoutAccount("t1", "lily")
	form := s.Amy.Get(shell.Root + "/pay?order=t1")
	const card = "6200000000000013"
	for _, c := range []struct{ text, typed, number, holder, question string }{
		{card + "，张伟，工商银行，13900139123", "", card, "张伟", ""},
		{card + " 张伟", "张伟", card, "张伟", ""},
		{card + " 张伟 李娜", "", "", "", "pay.payee.holder.missing"},
		{card + " 张伟 李娜", "李娜", card, "李娜", ""},
		{card + " 张伟", "李娜", "", "李娜", "pay.payee.holder.other"},
		{card + " 12", "张伟", "", "张伟", "pay.payee.unread"},
		{"支付宝 13900000000 林梅", "", "", "", "pay.payee.kind.other"},
		{"微信 lin88", "", "", "", "pay.payee.kind.other"},
		{"13900000000", "林梅", "", "林梅", "pay.payee.kind.other"},
		{"bank:13900000000", "林梅", "", "林梅", "pay.payee.kind.doubt"},
	} {
		page := s.Amy.PressOn(form, "check", "amount", "5", "reason", "shipping", "payee", c.text, "payee_name", c.typed)
		value := func(name string) string {
			return htmlform.Attribute(consoletest.ReadDocument(t, page).Find("name", name), "value")
		}
		if value("payee") != cmp.Or(c.number, c.text) || value("payee_name") != c.holder {
			t.Errorf("%s: the fields have %q and %q", c.text, value("payee"), value("payee_name"))
		}
		page.Has(t, consoletest.Fragment(cmp.Or(c.question, "pay.judged.code")))
	}
}
