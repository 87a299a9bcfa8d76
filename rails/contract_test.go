package rails

import (
	"errors"
	"fmt"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/account/accountkind"
)

func TestCorrectable(t *testing.T) {
	for result, want := range map[Result]bool{
		{State: Failed, Code: "NO_ACCOUNT"}:             true,
		{State: Failed, Code: "MCH_CANCEL"}:             false,
		{State: Pending}:                                false,
		{State: Failed, Code: "NO_ACCOUNT", Look: true}: false,
		{State: Failed, Cause: domain.CausePayee}:       true,
		{State: Failed, Cause: domain.CauseUnconfirmed}: true,
		{State: Failed, Cause: domain.CauseStopped}:     false,
		{State: Failed, Cause: domain.CauseAmount}:      false,
		{State: Failed, Cause: domain.CauseFunds}:       false,
	} {
		equal(t, fmt.Sprint(result), result.Correctable(), want)
	}
}

// Account IDs in the log are derived from these values.
func TestAccountIdentity(t *testing.T) {
	if err := accountkind.Declare([]string{"voucher"}, Kinds); err != nil {
		t.Fatal(err)
	}
	for text, want := range map[string]string{
		"bank:de89 3704, Bea":      "bank:DE893704",
		"bank:6222, Shop 24":       "bank:6222",
		"wechat:oAb, Shop 24":      "wechat:oAb",
		"wechat:oA@b":              "wechat:oA@b",
		"wechat:8613800138000":     "wechat:8613800138000",
		"alipay:Bea@Example.com":   "alipay:bea@example.com",
		"alipay:+86 138-0013-8000": "alipay:13800138000",
		"alipay:+852 9123 4567":    "alipay:85291234567",
		"alipay:86123456":          "alipay:86123456",
		"alipay:OpenID":            "alipay:OpenID",
		"voucher:Bea@Example.com":  "voucher:bea@example.com",
		"voucher:AbC":              "voucher:AbC",
		"voucher:12-34":            "voucher:12-34",
	} {
		a, err := ParseAccount(text)
		equal(t, text, err, nil)
		equal(t, text, a.Identity(), want)
	}
	for _, text := range []string{"bank", "seashells:12"} {
		_, err := ParseAccount(text)
		equal(t, text, err, ErrNoAccount)
	}
}

func TestCheckAccount(t *testing.T) {
	kinds := []string{KindBank, KindWechat}
	equal(t, "valid account", CheckAccount(Account{Kind: KindBank, ID: "62220212", Name: "Bea Li"}, kinds), nil)
	for a, want := range map[Account]string{
		{}:                         "no payee account",
		{KindAlipay, "1", ""}:      "not alipay",
		{KindWechat, "", ""}:       "missing",
		{KindWechat, "a\x00", ""}:  "spaces",
		{KindWechat, "a b", ""}:    "spaces",
		{KindWechat, "a,b", ""}:    "spaces",
		{KindWechat, "a，b", ""}:    "spaces",
		{KindBank, "Bea", ""}:      "invalid bank account",
		{KindBank, "1李", ""}:       "invalid bank account",
		{KindBank, "1", "Bea\xff"}: "non-printable",
		{KindBank, "1", "Bea\n"}:   "non-printable",
	} {
		if err := CheckAccount(a, kinds); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%q: %v, want %q", a.Text(), err, want)
		}
	}
}

func TestPersonalDataInText(t *testing.T) {
	phone := Account{Kind: KindAlipay, ID: "+8613800138000"}
	equal(t, "text", phone.Text(), "alipay:+8613800138000")
	equal(t, "hidden", phone.Hide("no user 13800138000"), "no user ****")
	equal(t, "printed", fmt.Sprintf("%v, %v, %#v", phone, Account{}, Record{Name: "Bea"}), "alipay:****, no account, transfer record")
	equal(t, "number in a word", PlainText("card6222021234 closed"), "**** closed")
}

func TestCharactersOfCodesAndReferences(t *testing.T) {
	var inCodes, inReferences string
	for c := range rune(256) {
		inCodes += CodeText(string(c))
		if CheckForm(Payment{Reference: string(c), Money: domain.Money{Minor: 500, Currency: "CNY"}}) == nil {
			inReferences += string(c)
		}
	}
	equal(t, "codes", inCodes, "-.0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZ_abcdefghijklmnopqrstuvwxyz")
	equal(t, "references", inReferences, "0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz")
}

func TestCheckForm(t *testing.T) {
	largest := Payment{Reference: strings.Repeat("P", 32), Money: domain.Money{Minor: domain.MaxMinor, Currency: "CNY"}, Note: strings.Repeat("谢", 32)}
	equal(t, "largest payment", CheckForm(largest), nil)
	for name, change := range map[string]func(*Payment){
		"no reference":     func(p *Payment) { p.Reference = "" },
		"long reference":   func(p *Payment) { p.Reference += "1" },
		"no amount":        func(p *Payment) { p.Money.Minor = 0 },
		"large amount":     func(p *Payment) { p.Money.Minor++ },
		"unknown currency": func(p *Payment) { p.Money.Currency = "ZZZ" },
		"invalid note":     func(p *Payment) { p.Note = "\xff" },
		"long note":        func(p *Payment) { p.Note += "!" },
	} {
		p := largest
		change(&p)
		if CheckForm(p) == nil {
			t.Errorf("%s: accepted", name)
		}
	}
}

func TestProbeFindings(t *testing.T) {
	noon := time.Date(2026, 3, 2, 12, 0, 0, 0, time.UTC)
	header := http.Header{"Date": {"Mon, 02 Mar 2026 12:00:00 GMT"}}
	for skew, want := range map[time.Duration]bool{time.Minute: true, 61 * time.Second: false, -61 * time.Second: false} {
		equal(t, skew.String(), CompareClock(header, noon.Add(skew)).OK, want)
	}
	equal(t, "without a date", CompareClock(nil, noon).OK, true)
	equal(t, "success", Found("balance", "5.00", nil), Finding{What: "balance", OK: true, Tell: "5.00"})
	equal(t, "failure", Found("balance", "5.00", errors.New("unavailable")), Finding{What: "balance", Tell: "unavailable"})
}

func equal[T comparable](t *testing.T, what string, got, want T) {
	t.Helper()
	if got != want {
		t.Errorf("%s: got %+v, want %+v", what, got, want)
	}
}
