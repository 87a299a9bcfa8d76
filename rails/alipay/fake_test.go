package alipay

import (
	"os"
	"testing"

	"github.com/amends-ledger/amends/internal/dev/test/fakealipay"
	"github.com/amends-ledger/amends/rails/railtest"
)

const (
	app     = fakealipay.App
	closed  = fakealipay.Closed
	holder  = fakealipay.Holder
	gateway = fakealipay.Gateway
	year    = fakealipay.Year
)

var refuse, text, testKeys = fakealipay.Refuse, fakealipay.SignedText, fakealipay.Keys

func newFake(t *testing.T) (*fakealipay.Server, Options) {
	t.Helper()
	f := fakealipay.New(t, read(t, "alipayRootCert.crt"))
	return f, Options{
		Address: f.URL + "/gateway.do", App: app, Client: railtest.Client(t, f.URL),
		Key: f.Key, AppCert: f.AppChain, AlipayCert: f.Chain, RootCert: f.Roots,
	}
}

func read(t *testing.T, name string) string {
	t.Helper()
	b, err := os.ReadFile("testdata/" + name)
	if err != nil {
		t.Fatal(err)
	}
	return string(b)
}

func connect(t *testing.T) (*fakealipay.Server, *Rail) {
	t.Helper()
	f, o := newFake(t)
	r, err := New(o)
	if err != nil {
		t.Fatal(err)
	}
	return f, r
}
