package wechat

import (
	"net/http/httptest"
	"os"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/internal/dev/test/fakewechat"
	"github.com/amends-ledger/amends/rails/railtest"
)

const (
	merchant = fakewechat.Merchant
	app      = fakewechat.App
	openid   = fakewechat.OpenID
	closed   = fakewechat.Closed
	foreign  = fakewechat.Foreign
	holder   = fakewechat.Holder
)

var refuse, seal = fakewechat.Refuse, fakewechat.Seal

func newFake(t *testing.T, certs bool) (*fakewechat.Server, *httptest.Server, Options) {
	t.Helper()
	// The merchant's key is the one that wechatpay-go publishes with its vectors.
	text, err := os.ReadFile("testdata/merchant.pem")
	if err != nil {
		t.Fatal(err)
	}
	key := strings.ReplaceAll(string(text), "TESTING KEY", "PRIVATE KEY")
	f := fakewechat.New(t, key)
	f.Certs = certs
	o := Options{
		Address: f.URL, Merchant: merchant, App: app, Serial: fakewechat.Serial, Key: key, APIKey: fakewechat.APIKey,
		Notify: "https://shop.example/v1/rails/wechat/callbacks", Client: railtest.Client(t, f.URL),
	}
	if !certs {
		o.PublicKeyID, o.PublicKey = fakewechat.KeyID, f.PublicKey
	}
	return f, f.Server, o
}

// connect is a rail to a fake.
func connect(t *testing.T, certs bool) (*fakewechat.Server, *Rail) {
	t.Helper()
	f, _, o := newFake(t, certs)
	r, err := New(o)
	if err != nil {
		t.Fatal(err)
	}
	return f, r
}
