package alipay

import (
	"crypto"
	"crypto/x509"
	"encoding/base64"
	"encoding/pem"
	"errors"
	"strings"

	"github.com/smartwalle/alipay/v3"
)

// der is the first key or certificate of a text that pasted.PEM has read.
func der(text string) []byte {
	if b, _ := pem.Decode([]byte(text)); b != nil {
		return b.Bytes
	}
	b, err := base64.StdEncoding.DecodeString(text)
	if err != nil {
		return nil
	}
	return b
}

// ours tells whether a public key, or a certificate's, belongs to the application's private key.
func ours(private, public string) bool {
	var key any
	key, err := x509.ParsePKCS1PrivateKey(der(private))
	if err != nil {
		if key, err = x509.ParsePKCS8PrivateKey(der(private)); err != nil {
			return false
		}
	}
	signer, ok := key.(crypto.Signer)
	if !ok {
		return false
	}
	other, err := x509.ParsePKIXPublicKey(der(public))
	if err != nil {
		c, err := x509.ParseCertificate(der(public))
		if err != nil {
			return false
		}
		other = c.PublicKey
	}
	own, ok := signer.Public().(interface{ Equal(crypto.PublicKey) bool })
	return ok && own.Equal(other)
}

// loadPublicKey loads what Alipay signs with. The console shows two public keys, and with the
// wrong one payments would go out while no answer about them could be believed.
func loadPublicKey(client *alipay.Client, o *Options) error {
	if ours(o.Key, o.PublicKey) {
		return errors.New("the public key is the application's own (应用公钥): use Alipay's (支付宝公钥), which its console shows next to it")
	}
	if client.LoadAliPayPublicKey(o.PublicKey) != nil {
		return errors.New("the Alipay public key is invalid")
	}
	return nil
}

// loadCertificates loads the three files of certificate mode.
func loadCertificates(client *alipay.Client, o *Options) error {
	for _, c := range []struct {
		what, text string
		load       func(string) error
	}{
		{"app_cert: the application's certificate (appCertPublicKey.crt)", o.AppCert, client.LoadAppCertPublicKey},
		{"alipay_cert: Alipay's certificate (alipayCertPublicKey_RSA2.crt)", o.AlipayCert, client.LoadAlipayCertPublicKey},
		{"root_cert: Alipay's root certificate (alipayRootCert.crt)", o.RootCert, client.LoadAliPayRootCert},
	} {
		if !strings.Contains(c.text, "BEGIN CERTIFICATE") || c.load(c.text) != nil {
			return errors.New(c.what + " is missing or invalid")
		}
	}
	if parseCertificates([]byte(o.AppCert)) == nil || parseCertificates([]byte(o.AlipayCert)) == nil {
		return errors.New("app_cert or alipay_cert is not a complete PEM file: download it from Alipay's console again")
	}
	if ours(o.Key, o.AlipayCert) {
		return errors.New("the certificate of Alipay (alipayCertPublicKey_RSA2.crt) is the application's own (appCertPublicKey.crt)")
	}
	form, err := client.URLValues(alipay.BillBalanceQuery{})
	if err != nil || form.Get("alipay_root_cert_sn") == "" { // loading it never fails
		return errors.New("the Alipay root certificate (alipayRootCert.crt) is missing or invalid")
	}
	return nil
}
