package provider

import (
	"strings"
	"testing"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/rails"
)

func TestExplain(t *testing.T) {
	payee := rails.Account{Kind: rails.KindWechat, ID: "oTeaFriendWithoutAnyDigits", Name: "王小茶"}
	for message, want := range map[string]string{
		"": "refused",
		"用户姓名与收款微信实名不一致":                                "refused (用户姓名与收款微信实名不一致)",
		"姓名王小茶不一致":                                      "refused (姓名 **** 不一致)",
		"账号" + payee.ID:                                 "refused (账号 ****)",
		"账号13900000077不存在":                              "refused (账号 **** 不存在)",
		"账号bea@example.com不存在":                          "refused (账号 **** 不存在)",
		"缺少序列号，解决方案：https://open.example/check?id=21bb": "refused (缺少序列号)",
		strings.Repeat("长", 200):                        "refused (" + strings.Repeat("长", maxMessage) + ")",
	} {
		if got := Explain("refused", message, payee); got != want {
			t.Errorf("%q: got %q, want %q", message, got, want)
		}
	}
}

func TestSettings(t *testing.T) {
	type settings struct{ Scene, Title string }
	current := settings{Scene: "new", Title: "new"}
	for recorded, want := range map[string]settings{"": current, EncodeSettings(settings{Scene: "old"}): {Scene: "old"}} {
		if got, err := DecodeSettings(rails.Payment{Settings: recorded}, current); err != nil || got != want {
			t.Errorf("%q: got %+v, %v; want %+v", recorded, got, err, want)
		}
	}
	if _, err := DecodeSettings(rails.Payment{Settings: "{"}, current); rails.TroubleOf(err) == nil {
		t.Errorf("damaged settings: %v", err)
	}
	if got := EncodeSettings(settings{Title: strings.Repeat("x", domain.MaxSettingsBytes)}); got != "" {
		t.Errorf("%d bytes of settings would be recorded", len(got))
	}
}
