package connection

import (
	"crypto/rand"
	"crypto/rsa"
	"crypto/x509"
	"encoding/pem"
	"maps"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/internal/text/railtext"
)

func TestRailSettingsAreReviewed(t *testing.T) {
	text, err := os.ReadFile("../../../rails/wechat/testdata/merchant.pem")
	if err != nil {
		t.Fatal(err)
	}
	alipays, err := rsa.GenerateKey(rand.Reader, 2048)
	if err != nil {
		t.Fatal(err)
	}
	public, err := x509.MarshalPKIXPublicKey(&alipays.PublicKey)
	if err != nil {
		t.Fatal(err)
	}
	key := "file:" + write(t, filepath.Join(t.TempDir(), "key.pem"), strings.ReplaceAll(string(text), "TESTING KEY", "PRIVATE KEY"), 0o600)
	t.Setenv("SECRET", "0123456789abcdefghijklmnopqrstuv")
	provider := httptest.NewServer(http.HandlerFunc(func(http.ResponseWriter, *http.Request) { t.Error("the provider was called") }))
	defer provider.Close()
	base := map[string]map[string]string{
		"wechat": {"address": provider.URL, "mchid": "1900001109", "appid": "wx1", "serial": "7132", "key": key, "api_key": "env:SECRET", "confirm": "https://shop.example/{package}"},
		"alipay": {"address": provider.URL, "app_id": "2021", "key": key, "public_key": string(pem.EncodeToMemory(&pem.Block{Type: "PUBLIC KEY", Bytes: public}))},
	}
	for _, c := range []struct {
		kind, setting, value, refusal string
		warnings                      []string
	}{
		{"wechat", "confirm", "https://shop.example/c?p={package}&n={payout}&m={mchid}&a={appid}", "", nil},
		{"wechat", "confirm", "https://shop.example/c?p={pakage}", "", []string{"{pakage}", "no {package}"}},
		{"wechat", "notify", "https://shop.example/amends/v1/rails/own/callbacks", "", nil},
		{"wechat", "notify", "https://shop.example/v1/rails/wechat/callbacks", "", []string{"/v1/rails/own/callbacks"}},
		{"wechat", "scene", "企业赔付", "use 1011", nil},
		{"alipay", "scene", "企业退款", "", []string{"app_cert"}},
		{"alipay", "scene", "", "", []string{"app_cert", "scene"}},
	} {
		rail := Connection{Name: "own", Kind: c.kind, Settings: maps.Clone(base[c.kind])}
		rail.Settings[c.setting] = c.value
		warnings, err := rail.CheckRail()
		for _, lack := range rail.Lacks(false) {
			warnings = append(warnings, lack.Tell)
		}
		if (err != nil) != (c.refusal != "") || err != nil && !strings.Contains(err.Error(), c.refusal) || !slices.EqualFunc(warnings, c.warnings, strings.Contains) {
			t.Errorf("%s with %s=%s: %q, %v", c.kind, c.setting, c.value, warnings, err)
		}
	}
}

func TestLacks(t *testing.T) {
	for _, c := range []struct {
		rail      Connection
		set       string
		claimPage bool
		want      string // a warning ends in ?
	}{
		{Connection{Kind: "wechat"}, "", false, "app_secret claims.url domain_file?"},
		{Connection{Kind: "wechat"}, "app_secret domain_file", false, "claims.url"},
		{Connection{Kind: "wechat"}, "app_secret domain_file", true, ""},
		{Connection{Kind: "wechat"}, "confirm", false, ""},
		{Connection{Kind: "wechat", ClaimsOnly: true}, "confirm", true, "app_secret domain_file?"},
		{Connection{Kind: "wechat", Closed: true}, "", false, ""},
		{Connection{Kind: "alipay"}, "public_key", false, "app_cert scene?"},
		{Connection{Kind: "alipay"}, "app_cert scene", false, ""},
		{Connection{Kind: "http"}, "", false, ""},
		{Connection{Kind: "http", ClaimsOnly: true}, "", false, "claims.url"},
	} {
		c.rail.Settings = map[string]string{}
		for name := range strings.FieldsSeq(c.set) {
			c.rail.Settings[name] = "set"
		}
		var got []string
		for _, lack := range c.rail.Lacks(c.claimPage) {
			name := strings.Fields(lack.Tell)[0]
			if lack.OK {
				name += "?"
			}
			got = append(got, name)
			if railtext.ExplainLack("zh-Hans", lack.Tell) == "" {
				t.Errorf("%s has no translation", name)
			}
		}
		if strings.Join(got, " ") != c.want {
			t.Errorf("%+v lacks %q", c, got)
		}
	}
}
