package accountcheck_test

import (
	"errors"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/internal/account/accountcheck"
	"github.com/amends-ledger/amends/internal/text/texts"
	"github.com/amends-ledger/amends/rails"
)

func TestCheck(t *testing.T) {
	for text, want := range map[string]error{
		"bank:6.22202E+18, Lin Mei":           accountcheck.Rounded,
		"bank:6.22202e18":                     accountcheck.Rounded,
		"bank:6E+18":                          accountcheck.Rounded,
		"bank:6,22202E+18":                    accountcheck.Rounded,
		"bank:6,222,021,234,567,890,000":      accountcheck.Rounded,
		"bank:6222021234567890128.00":         accountcheck.Rounded,
		"bank:6222021234567890000":            accountcheck.Rounded,
		"bank:6222 0212 3456 7890 000":        accountcheck.Rounded,
		"bank:6200000000000010":               accountcheck.Rounded,
		"bank:3100012345678910":               accountcheck.Rounded,
		"alipay:2.088E+15":                    accountcheck.Rounded,
		"bank:6222****0128":                   accountcheck.Masked,
		"bank:6222＊＊＊＊0128":                   accountcheck.Masked,
		"bank:6222 XXXX XXXX 0128":            accountcheck.Masked,
		"bank:6222...0128":                    accountcheck.Masked,
		"alipay:138****8000, Lin Mei":         accountcheck.Masked,
		"wechat:o-MYE42l80oe****D456Xoy":      accountcheck.Masked,
		"bank:6200000000000013, 林*":           accountcheck.MaskedName,
		"bank:DE89370400440532013001":         accountcheck.WrongIBAN,
		"bank:DE89370400440532013000":         nil,
		"bank:6200000000000013, Lin Mei":      nil,
		"bank:6222020000000000000":            nil,                  // the example of released templates
		"bank:6222021234567820000":            accountcheck.Rounded, // although it passes the check digit
		"bank:6222030000000000000":            accountcheck.Rounded,
		"bank:622202123456XXXX":               accountcheck.Masked,
		"bank:6200000000000070":               nil, // it passes the check digit
		"bank:6222021437570000":               nil, // only its last zero could be rounding
		"bank:6222021437580000":               accountcheck.Rounded,
		"bank:6222021234567890123":            nil, // a passbook has no check digit
		"bank:1001234567890120":               nil, // nor has a company account
		"bank:0200001234567890000":            nil, // a spreadsheet would have dropped the leading zero
		"bank:1234.56.78901":                  nil,
		"bank:12E345":                         nil,
		"bank:123":                            accountcheck.TooShort,
		"bank:6222, Lin Mei":                  accountcheck.TooShort,
		"bank:12 3-45":                        accountcheck.TooShort,
		"bank:123456":                         nil,
		"alipay:a@b.c":                        nil,
		"alipay:2088000000000010":             nil,
		"alipay:xxxx1@example.com, Lin Mei":   nil,
		"wechat:o-MYE42l80oelYMDE34nYD456Xoy": nil,
	} {
		a, err := rails.ParseAccount(text)
		if err != nil {
			t.Errorf("%s can no longer be read: %v", text, err)
			continue
		}
		if got := accountcheck.CheckCell(a.Kind, a.ID, a.Name); !errors.Is(got, want) {
			t.Errorf("%s in a file: %v, want %v", text, got, want)
		}
		if errors.Is(want, accountcheck.Rounded) && !strings.ContainsAny(text, ",.Ee") { // it may be a real account
			want = nil
			if !accountcheck.Doubtful(a.Kind, a.ID) {
				t.Errorf("nobody is asked about %s", text)
			}
		}
		if got := rails.CheckAccount(a, rails.Kinds); !errors.Is(got, want) {
			t.Errorf("%s at a rail: %v, want %v", text, got, want)
		}
	}
	if err := accountcheck.Check("voucher", "GIFT*1", ""); err != nil {
		t.Errorf("a program's own kind: %v", err)
	}
}

func TestEveryDefectHasAMessage(t *testing.T) {
	for _, d := range []accountcheck.Defect{accountcheck.Rounded, accountcheck.Masked, accountcheck.MaskedName, accountcheck.WrongIBAN, accountcheck.TooShort} {
		if _, ok := texts.In("en").Text(string(d)); !ok {
			t.Errorf("no message %s", string(d))
		}
	}
}
