package alipay

import (
	"bytes"
	"context"
	"crypto/md5"
	"crypto/x509"
	"encoding/base64"
	"encoding/hex"
	"encoding/json"
	"encoding/pem"
	"io"
	"net/http"
	"slices"
	"sync"
	"time"

	"github.com/smartwalle/alipay/v3"
)

// downloadPause is how long a failed download is not repeated.
const downloadPause = 10 * time.Second

// certificates keeps up with the certificate that Alipay signs with. It is the client's transport:
// when a response names an unknown certificate, it downloads that one before the library verifies
// the response, so that no order has to be sent twice. Alipay's SDK does the same
// (checkResponseSign in v2/aop/AopCertClient.php of alipay-sdk-php-all).
type certificates struct {
	rail   string
	next   http.RoundTripper
	client *alipay.Client
	roots  *x509.CertPool

	mu     sync.Mutex
	known  []*x509.Certificate // the configured one first
	failed time.Time
}

// downloading marks the context of a download, whose own response is not inspected.
type downloading struct{}

// watchCertificates makes client follow changes of Alipay's certificate.
func watchCertificates(client *alipay.Client, o *Options) *certificates {
	c := &certificates{rail: o.Name, next: client.Client.Transport, client: client, roots: x509.NewCertPool(), known: parseCertificates([]byte(o.AlipayCert))[:1]}
	c.roots.AppendCertsFromPEM([]byte(o.RootCert)) // skips the SM2 root, which signs no RSA certificate
	watched := *o.Client
	watched.Transport = c
	client.Client = &watched
	return c
}

// RoundTrip implements http.RoundTripper.
func (c *certificates) RoundTrip(request *http.Request) (*http.Response, error) {
	response, err := c.next.RoundTrip(request)
	if err != nil || request.Context().Value(downloading{}) != nil {
		return response, err
	}
	defer response.Body.Close()
	body, err := io.ReadAll(response.Body)
	if err != nil {
		return nil, err
	}
	response.Body = io.NopCloser(bytes.NewReader(body))
	var envelope struct {
		Serial string `json:"alipay_cert_sn"`
	}
	if json.Unmarshal(body, &envelope) == nil && envelope.Serial != "" {
		c.learn(request.Context(), envelope.Serial)
	}
	return response, nil
}

// learn downloads a certificate unless it is known. If that fails, the library cannot verify the
// response, and ask reports it.
func (c *certificates) learn(ctx context.Context, serial string) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if slices.ContainsFunc(c.known, func(cert *x509.Certificate) bool { return serialOf(cert) == serial }) || time.Since(c.failed) < downloadPause {
		return
	}
	cert := c.download(ctx, serial)
	if cert == nil || c.client.LoadAlipayCertPublicKey(string(pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: cert.Raw}))) != nil {
		if ctx.Err() == nil { // one caller's timeout is no reason for others to wait
			c.failed = time.Now()
		}
		return
	}
	c.known = append(c.known, cert)
}

// download is the certificate with a serial number, or nil if there is none that can be trusted.
// The same root certifies every developer's application, so the holder must be the same as well.
func (c *certificates) download(ctx context.Context, serial string) *x509.Certificate {
	ctx, call := startCall(ctx, c.rail, alipay.CertDownload{}.APIName())
	response, err := c.client.CertDownload(context.WithValue(ctx, downloading{}, true), alipay.CertDownload{AliPayCertSN: serial})
	if err == nil && response != nil && response.IsFailure() {
		err = &response.Error
	}
	if err != nil || response == nil {
		logError(ctx, call, err)
		return nil
	}
	text, err := base64.StdEncoding.DecodeString(response.AliPayCertContent)
	if err != nil {
		return nil
	}
	var leaf *x509.Certificate
	chain := x509.VerifyOptions{Roots: c.roots, Intermediates: x509.NewCertPool(), KeyUsages: []x509.ExtKeyUsage{x509.ExtKeyUsageAny}}
	for _, cert := range parseCertificates(text) {
		if serialOf(cert) == serial {
			leaf = cert
		} else {
			chain.Intermediates.AddCert(cert)
		}
	}
	if leaf == nil || leaf.Subject.CommonName != c.known[0].Subject.CommonName {
		return nil
	}
	if _, err := leaf.Verify(chain); err != nil {
		return nil
	}
	return leaf
}

// newest is the certificate that Alipay was last seen to switch to, or the configured one.
func (c *certificates) newest() *x509.Certificate {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.known[len(c.known)-1]
}

// serialOf is the serial number by which Alipay's API names a certificate.
func serialOf(cert *x509.Certificate) string {
	sum := md5.Sum([]byte(cert.Issuer.String() + cert.SerialNumber.String()))
	return hex.EncodeToString(sum[:])
}

// parseCertificates is the readable certificates of a PEM file.
func parseCertificates(text []byte) (all []*x509.Certificate) {
	for block, rest := pem.Decode(text); block != nil; block, rest = pem.Decode(rest) {
		if cert, err := x509.ParseCertificate(block.Bytes); err == nil {
			all = append(all, cert)
		}
	}
	return all
}
