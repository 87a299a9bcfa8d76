package fakealipay

import (
	"crypto/md5"
	"crypto/rand"
	"crypto/rsa"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/hex"
	"encoding/pem"
	"testing"
	"time"
)

// Gateway is the holder of Alipay's certificate.
const Gateway = "支付宝(中国)网络技术有限公司-2088000000000002"

// Year is the lifetime of the fake's certificates.
const Year = 365 * 24 * time.Hour

// Authority is a root and an intermediate, as Alipay's certificates have.
type Authority struct {
	key                *rsa.PrivateKey
	root, intermediate *x509.Certificate
}

// NewAuthority signs with key.
func NewAuthority(t testing.TB, key *rsa.PrivateKey) *Authority {
	a := &Authority{key: key}
	a.root = a.sign(t, "root", nil, a.key, Year)
	a.intermediate = a.sign(t, "intermediate", a.root, a.key, Year)
	return a
}

func (a *Authority) sign(t testing.TB, name string, parent *x509.Certificate, key *rsa.PrivateKey, life time.Duration) *x509.Certificate {
	t.Helper()
	template := &x509.Certificate{
		Subject: pkix.Name{CommonName: name}, NotBefore: time.Now().Add(-Year), NotAfter: time.Now().Add(life),
		IsCA: a.intermediate == nil, BasicConstraintsValid: true,
	}
	if parent == nil {
		parent = template
	}
	der, err := x509.CreateCertificate(rand.Reader, template, parent, &key.PublicKey, a.key)
	if err != nil {
		t.Fatal(err)
	}
	cert, err := x509.ParseCertificate(der)
	if err != nil {
		t.Fatal(err)
	}
	return cert
}

// Issue is a certificate followed by its issuer's.
func (a *Authority) Issue(t testing.TB, name string, key *rsa.PrivateKey, life time.Duration) string {
	return encode(a.sign(t, name, a.intermediate, key, life)) + encode(a.intermediate)
}

func encode(cert *x509.Certificate) string {
	return string(pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: cert.Raw}))
}

// first is the leaf of a chain that Issue made.
func first(chain string) *x509.Certificate {
	block, _ := pem.Decode([]byte(chain))
	cert, err := x509.ParseCertificate(block.Bytes)
	if err != nil {
		panic(err)
	}
	return cert
}

// serialOf is the number by which the API names a certificate.
func serialOf(cert *x509.Certificate) string {
	sum := md5.Sum([]byte(cert.Issuer.String() + cert.SerialNumber.String()))
	return hex.EncodeToString(sum[:])
}
