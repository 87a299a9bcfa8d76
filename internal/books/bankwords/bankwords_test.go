package bankwords

import "testing"

func TestEveryMeaningHasWords(t *testing.T) {
	for m := Return; m <= OfTransfers; m <<= 1 {
		if m.In("茶叶") { // an empty pattern matches everything
			t.Errorf("meaning %#x matches an unrelated word", m)
		}
	}
}

func TestCauseCode(t *testing.T) {
	for text, want := range map[string]string{
		"退汇 账户已销户":           "account_closed",
		"RTN Account closed": "account_closed",
		"帳戶凍結":               "account_frozen",
		"账号户名不符":             "name_mismatch",
		"户名与账号不一致":           "name_mismatch",
		"收款账号不存在":            "account_not_exist",
		"卡号有误":               "invalid_account",
		"退汇 金额不符":            "",
		"退汇":                 "",
	} {
		if got := CauseCode(text); got != want {
			t.Errorf("%s: %q, want %q", text, got, want)
		}
	}
}
