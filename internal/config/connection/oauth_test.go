package connection

import (
	"maps"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// No test here calls anybody: the real addresses are only compared.
func TestOpenOAuth(t *testing.T) {
	dir := t.TempDir()
	text, err := os.ReadFile("../../../rails/wechat/testdata/merchant.pem")
	if err != nil {
		t.Fatal(err)
	}
	key := "file:" + write(t, filepath.Join(dir, "key.pem"), strings.ReplaceAll(string(text), "TESTING KEY", "PRIVATE KEY"), 0o600)
	domain := "file:" + write(t, filepath.Join(dir, "MP_verify_AbCd1234.txt"), "AbCd1234", 0o644)
	certs, err := filepath.Abs("../../../rails/alipay/testdata")
	if err != nil {
		t.Fatal(err)
	}
	t.Setenv("SECRET", "0123456789abcdefghijklmnopqrstuv")
	base := map[string]Values{
		"wechat": {"mchid": "1900001109", "appid": "wx1", "serial": "7132", "key": key, "api_key": "env:SECRET"},
		"alipay": {
			"app_id": "2021", "key": key, "app_cert": "file:" + certs + "/appPublicCert.crt",
			"alipay_cert": "file:" + certs + "/appPublicCert.crt", "root_cert": "file:" + certs + "/alipayRootCert.crt",
		},
	}
	const none, invalid, back = "none", "invalid", "redirect_uri=https%3A%2F%2Fshop.example%2Fcb"
	for i, tt := range []struct {
		kind string
		more Values
		want string
	}{
		{"wechat", nil, none},
		{
			"wechat",
			Values{"app_secret": "env:SECRET", "domain_file": domain},
			"https://open.weixin.qq.com/connect/oauth2/authorize?appid=wx1&" + back + "&response_type=code&scope=snsapi_base&state=S1#wechat_redirect",
		},
		{"wechat", Values{"app_secret": "written-out"}, invalid},
		{"wechat", Values{"app_secret": "env:SECRET", "domain_file": key}, invalid},
		{"wechat", Values{"app_secret": "env:SECRET", "oauth_address": "http://shop.example"}, invalid},
		{"wechat", Values{"domain_file": domain}, none},
		{"alipay", nil, none},
		{"alipay", Values{"oauth": "on"}, "https://openauth.alipay.com/oauth2/publicAppAuthorize.htm?app_id=2021&" + back + "&scope=auth_base&state=S1"},
		{"alipay", Values{"oauth": "maybe"}, invalid},
	} {
		c := Connection{Name: tt.kind, Kind: tt.kind, Settings: maps.Clone(base[tt.kind])}
		maps.Copy(c.Settings, tt.more)
		got := none
		if o, err := c.OpenOAuth(nil); err != nil || c.Check() != nil {
			got = invalid
		} else if o != nil {
			got = o.AuthorizeURL("https://shop.example/cb", "S1")
		}
		if got != tt.want {
			t.Errorf("case %d: got %s, want %s", i, got, tt.want)
		}
	}
}
