package wechat

import (
	"crypto/x509"
	"testing"
	"time"

	"github.com/wechatpay-apiv3/wechatpay-go/core/cipher/encryptors"
)

// The rail was idle while WeChat changed its certificate, so no response has named the new one.
func TestExpiredCertificateIsReplaced(t *testing.T) {
	t.Parallel()
	for left, wantKept := range map[time.Duration]bool{-time.Hour: false, 24 * time.Hour: true} {
		_, r := connect(t, true)
		r.keys.certs.Reset(map[string]*x509.Certificate{"OLD": {NotAfter: time.Now().Add(left)}})
		encryptor := encryptors.NewWechatPayEncryptor(r.keys)
		serial, err := encryptor.SelectCertificate(t.Context())
		if err != nil || (serial == "OLD") != wantKept {
			t.Fatalf("with %v left, the certificate is %q: %v", left, serial, err)
		}
		if wantKept {
			continue
		}
		if _, err := encryptor.Encrypt(t.Context(), serial, holder); err != nil {
			t.Errorf("encrypt a name with the new certificate: %v", err)
		}
	}
}
