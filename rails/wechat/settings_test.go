package wechat

import (
	"net/http"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/rails"
)

// Settings come through editors, browsers and files of environment variables.
func TestPastedSettings(t *testing.T) {
	lines := func(end string) func(string) string {
		return func(s string) string { return strings.ReplaceAll(strings.TrimSpace(s), "\n", end) }
	}
	for what, paste := range map[string]func(string) string{
		"Windows": lines("\r\n"), "one line": lines(" "), "a file of variables": lines(`\n`), "indented": lines("\n    "),
		"a byte order mark": func(s string) string { return "\ufeff" + s }, "a remark before it": func(s string) string { return "Bag Attributes\n" + s },
	} {
		_, _, o := newFake(t, false)
		o.Key, o.PublicKey = paste(o.Key), paste(o.PublicKey)
		o.Merchant, o.App, o.APIKey, o.PublicKeyID = " "+o.Merchant, o.App+"\n", "\ufeff"+o.APIKey, o.PublicKeyID+" "
		o.Serial = "serial=" + strings.ToLower(o.Serial[:2]+":"+o.Serial[2:])
		r, err := New(o)
		if err != nil {
			t.Errorf("%s: %v", what, err)
			continue
		}
		if got, err := r.Pay(t.Context(), payTo(1230, "wechat:"+openid+", 李四")); err != nil || got.State != rails.Pending {
			t.Errorf("%s: pay: %+v, %v", what, got, err)
		}
	}
}

// What is wrong with a setting is named, and no secret.
func TestWrongSettings(t *testing.T) {
	_, _, good := newFake(t, false)
	for want, change := range map[string]func(*Options){
		"starts with CERTIFICATE":          func(o *Options) { o.Key = "-----BEGIN CERTIFICATE-----\nc2VjcmV0\n-----END CERTIFICATE-----" },
		"starts with RSA PRIVATE KEY":      func(o *Options) { o.Key = strings.ReplaceAll(o.Key, "PRIVATE", "RSA PRIVATE") },
		"no line -----BEGIN PRIVATE KEY":   func(o *Options) { o.Key = "c2VjcmV0" },
		"incomplete":                       func(o *Options) { o.PublicKey = strings.Replace(o.PublicKey, "M", "", 1) },
		"not 6":                            func(o *Options) { o.APIKey = "secret" },
		"prefix PUB_KEY_ID_":               func(o *Options) { o.PublicKeyID = strings.TrimPrefix(o.PublicKeyID, "PUB_KEY_ID_") },
		"serial number of the merchant's ": func(o *Options) { o.Serial = "apiclient_cert.pem" },
		"mchid must be":                    func(o *Options) { o.Merchant = o.App },
	} {
		o := good
		change(&o)
		if _, err := New(o); err == nil || !strings.Contains(err.Error(), want) || strings.Contains(err.Error(), "secret") || strings.Contains(err.Error(), "c2VjcmV0") {
			t.Errorf("%q is not said: %v", want, err)
		}
	}
}

func TestAPIKeyIsNeededOnlyWhereItIsUsed(t *testing.T) {
	for _, c := range []struct{ certs, notify, needed bool }{{false, false, false}, {false, true, true}, {true, false, true}} {
		_, _, o := newFake(t, c.certs)
		o.APIKey = ""
		if !c.notify {
			o.Notify = ""
		}
		if _, err := New(o); (err != nil) != c.needed {
			t.Errorf("%+v: %v", c, err)
		}
	}
}

// An unsigned response to the probe cannot show that the APIv3 key is wrong.
func TestProbeFetchesPlatformCertificates(t *testing.T) {
	for _, right := range []bool{true, false} {
		_, _, o := newFake(t, true)
		if !right {
			o.APIKey = strings.Repeat("k", 32)
		}
		r, err := New(o)
		if err != nil {
			t.Fatal(err)
		}
		if found := r.theirKey(t.Context(), &http.Response{}); found.OK != right {
			t.Errorf("the key is right: %t, and the probe found %+v", right, found)
		}
	}
}
