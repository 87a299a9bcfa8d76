package counterparty

import "testing"

func TestOnlyAMaskIsKept(t *testing.T) {
	for text, want := range map[string]string{
		"6222021200000152, 孙小梅":                     "****0152, 孙**",
		"孙梅 6222 0212 0000 0152 工商银行":               "****0152, 孙**",
		"６２２２＊＊＊＊０１５２, 孙*":                          "****0152, 孙**",
		"6222xxxxx0152, ":                           "****0152",
		"尾号0152":                                    "****0152",
		"622202******, 孙某":                          "孙**",
		"*梅(138******78)":                           "138****78, **梅",
		"+86 13800135678":                           "138****5678",
		"Sunmei88@Example.com":                      "sun****@example.com",
		"ab@example.com":                            "a****@example.com",
		"20880000000012340156":                      "****1234",
		"DE89 3704 0044 0532 0130 00, Erika Muster": "****3000, E**",
		"6.22202E+15, 孙梅":                           "孙**",
		"6222021200000150000, 孙梅":                   "孙**",
		"6222021200000150":                          "",
		"5105105105105100":                          "****5100",
		"9001000152, 待清算款项":                         "",
		"000000, 无":                                 "",
		"/, --":                                     "",
		"***":                                       "",
	} {
		if p := Parse(text); p.String() != want || Parse(want) != p {
			t.Errorf("%s: %q, which reads as %q; want %q", text, p, Parse(p.String()), want)
		}
	}
}

func TestCompare(t *testing.T) {
	const card, phone, mail = "bank:6222021200000152, 孙小梅", "alipay:13800135678,孙小梅", "alipay:sunmei@example.com"
	for _, c := range []struct {
		row, payee string
		want       Likeness
	}{
		{"6222****0152, 孙*", card, Same},
		{"****0152, SUN XIAOMEI", card, Same},
		{"****0152, 王伟", card, Mixed},
		{"****0153, 孙小梅", card, Mixed},
		{"****0153", card, Other},
		{"****52", card, Unknown},
		{"孙小梅", card, Namesake},
		{"**梅", card, Namesake},
		{"王伟", card, Other},
		{"", card, Unknown},
		{"138******78", phone, Same},
		{"139****5678", phone, Other},
		{"sun***@example.com", phone, Unknown},
		{"2088000000001234", phone, Unknown},
		{"sun***@example.com", mail, Same},
		{"s***@example.com", mail, Unknown},
		{"wan***@example.com", mail, Other},
		{"王伟", "wechat:o123456, 孙小梅", Unknown},
	} {
		row, payee := Parse(c.row), OfPayee(c.payee)
		if got := row.Compare(payee); got != c.want {
			t.Errorf("%s and %s: %d, want %d", c.row, c.payee, got, c.want)
		}
		if c.want == Same && row.Key() != payee.Key() {
			t.Errorf("%s and %s have different keys", c.row, c.payee)
		}
	}
}
