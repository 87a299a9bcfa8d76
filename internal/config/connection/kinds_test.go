package connection

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/rails"
)

// A balance is low below an amount with its currency, in either order; what can't be read is
// called what it was meant to be.
func TestLowBalances(t *testing.T) {
	for text, want := range map[string]string{
		"500 CNY": "", "CNY 500": "", "500 cny, 20 USD": "", "": "",
		"500":      `"500" is not an amount with a currency, such as 500 CNY`,
		"５００ CNY":  `amount: "５００" is not an amount, such as 12.30`,
		"500 YUAN": `currency: "YUAN" is not an ISO 4217 code, such as CNY`,
	} {
		got := ""
		if _, err := amounts(text); err != nil {
			got = err.Error()
		}
		if got != want {
			t.Errorf("%q: %s, want %s", text, got, want)
		}
	}
}

// Every kind opens with its settings, and calls nobody for that. The keys are those that
// providers' libraries publish for tests.
func TestEveryKindOpens(t *testing.T) {
	dir := t.TempDir()
	text, err := os.ReadFile("../../../rails/wechat/testdata/merchant.pem")
	if err != nil {
		t.Fatal(err)
	}
	key := "file:" + write(t, filepath.Join(dir, "key.pem"), strings.ReplaceAll(string(text), "TESTING KEY", "PRIVATE KEY"), 0o600)
	t.Setenv("SECRET", "0123456789abcdefghijklmnopqrstuv")
	certs, err := filepath.Abs("../../../rails/alipay/testdata")
	if err != nil {
		t.Fatal(err)
	}
	settings := map[string]map[string]string{
		"http": {"address": "https://bank.example", "token": "env:SECRET", "accounts": "bank, alipay"},
		"wechat": {
			"mchid": "1900001109", "appid": "wx1", "serial": "7132", "key": key, "api_key": "env:SECRET", "scene": "1000",
			"report": "活动名称=满减；奖励说明=差价", "notify": "https://shop.example/v1/rails/wechat/callbacks",
		},
		"alipay": {
			"app_id": "2021", "key": key, "app_cert": "file:" + certs + "/appPublicCert.crt",
			"alipay_cert": "file:" + certs + "/appPublicCert.crt", "root_cert": "file:" + certs + "/alipayRootCert.crt",
		},
	}
	for _, kind := range Kinds {
		c := Connection{Name: kind.Name + "-2", Kind: kind.Name, Settings: settings[kind.Name]}
		if err := c.createIn(filepath.Join(dir, kind.Name)); err != nil {
			t.Errorf("%s: %v", kind.Name, err)
			continue
		}
		rail, err := c.Open(nil)
		if err != nil || rail.Name() != kind.Name+"-2" {
			t.Errorf("%s: %v", kind.Name, err)
			continue
		}
		if checker, ok := rails.As[rails.Checker](rail); !ok || kind.Name == "http" && !slices.Equal(checker.Accounts(), []string{"bank", "alipay"}) {
			t.Errorf("%s does not pay the accounts of its settings", kind.Name)
		}
		for _, s := range kind.Settings { // what is needed is missed
			if !s.Required {
				continue
			}
			less := c
			less.Settings = map[string]string{}
			for name, value := range c.Settings {
				if name != s.Name {
					less.Settings[name] = value
				}
			}
			if err := less.Check(); err == nil || !strings.Contains(err.Error(), s.Name) {
				t.Errorf("%s without %s: %v", kind.Name, s.Name, err)
			}
		}
	}
	// A file of an earlier release keeps opening with a setting that a new rail is refused for.
	old := Connection{Name: "wechat", Kind: "wechat", Settings: settings["wechat"]}
	if _, err := old.CheckRail(); err != nil {
		t.Error(err)
	}
	old.Settings["report"] = "赔付原因=商品破损"
	if _, err := old.Open(nil); err != nil {
		t.Error(err)
	}
	if _, err := old.CheckRail(); err == nil || !strings.Contains(err.Error(), "活动名称") {
		t.Errorf("another scene's report: %v", err)
	}
	bad := Connection{Name: "wechat", Kind: "wechat", Settings: settings["wechat"]}
	bad.Settings["report"] = "满减"
	if _, err := bad.Open(nil); err == nil || !strings.Contains(err.Error(), "report") {
		t.Errorf("a report without its kind: %v", err)
	}
}
