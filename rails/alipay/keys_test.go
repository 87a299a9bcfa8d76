package alipay

import (
	"crypto/x509"
	"encoding/base64"
	"encoding/pem"
	"strings"
	"testing"

	"github.com/smartwalle/alipay/v3"
)

// Keys and certificates count as they were meant, however they were pasted; each call names all
// root certificates, or Alipay refuses it.
func TestPasted(t *testing.T) {
	f, good := newFake(t)
	der8, err := x509.MarshalPKCS8PrivateKey(f.Ours)
	if err != nil {
		t.Fatal(err)
	}
	bare8 := base64.StdEncoding.EncodeToString(der8)
	all := func(change func(string) string) func(*Options) {
		return func(o *Options) {
			o.Key, o.AppCert, o.AlipayCert, o.RootCert = change(o.Key), change(o.AppCert), change(o.AlipayCert), change(o.RootCert)
		}
	}
	for what, change := range map[string]func(*Options){
		"as they are":            func(*Options) {},
		"with Windows' marks":    all(func(s string) string { return "\ufeff" + strings.ReplaceAll(s, "\n", "\r\n") }),
		"blanks for line breaks": all(func(s string) string { return strings.ReplaceAll(s, "\n", " ") }),
		"escaped line breaks":    all(func(s string) string { return strings.ReplaceAll(s, "\n", `\n`) }),
		"PKCS #8":                func(o *Options) { o.Key = string(pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: der8})) },
		"PKCS #8 without header": func(o *Options) { o.Key = "\ufeff" + bare8[:64] + " " + bare8[64:] },
		"notes in the roots": func(o *Options) {
			o.RootCert = "Issuer: Alipay\n" + strings.ReplaceAll(o.RootCert, "-----BEGIN", "Certificate:\n-----BEGIN")
		},
	} {
		o := good
		change(&o)
		r, err := New(o)
		if err != nil {
			t.Errorf("%s: %v", what, err)
			continue
		}
		if got, err := r.Query(t.Context(), "P1"); meaning(got, err) != notFound {
			t.Errorf("%s: %+v, %v", what, got, err)
		}
	}
}

// With its own key in place of Alipay's the rail would pay, and believe no answer.
func TestOwnKey(t *testing.T) {
	f, good := newFake(t)
	public := func(key any) string {
		der, err := x509.MarshalPKIXPublicKey(key)
		if err != nil {
			t.Fatal(err)
		}
		return base64.StdEncoding.EncodeToString(der)
	}
	o := Options{Address: good.Address, App: app, Key: good.Key, Client: good.Client, PublicKey: public(&f.Ours.PublicKey)}
	if _, err := New(o); err == nil || !strings.Contains(err.Error(), "支付宝公钥") {
		t.Errorf("the application's public key: %v", err)
	}
	o.PublicKey = public(&f.Theirs.PublicKey)
	r, err := New(o)
	if err != nil {
		t.Fatal(err)
	}
	if form, err := r.client.URLValues(alipay.BillBalanceQuery{}); err != nil || form.Has("app_cert_sn") {
		t.Errorf("key mode names a certificate: %v, %v", form, err)
	}
	o = good
	o.AlipayCert = good.AppCert
	if _, err := New(o); err == nil || !strings.Contains(err.Error(), "appCertPublicKey.crt") {
		t.Errorf("the application's certificate: %v", err)
	}
	o = good
	o.RootCert = "-----BEGIN CERTIFICATE-----\nbm9uZQ==\n-----END CERTIFICATE-----"
	if _, err := New(o); err == nil || !strings.Contains(err.Error(), "alipayRootCert.crt") {
		t.Errorf("a broken root certificate: %v", err)
	}
}
