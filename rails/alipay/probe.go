package alipay

import (
	"context"
	"crypto/x509"
	"errors"
	"fmt"
	"net/http"
	"time"

	"github.com/amends-ledger/amends/internal/network/callout"
	"github.com/amends-ledger/amends/rails"
)

// expiryNotice is how long before a certificate expires Probe warns, to leave time for renewing it.
const expiryNotice = 30 * 24 * time.Hour

// Probe implements rails.Prober: it queries the balance and a transfer that cannot exist.
func (r *Rail) Probe(ctx context.Context) []rails.Finding {
	_, err := r.Query(ctx, "AMENDSPROBE")
	all := []rails.Finding{rails.Found("keys", "", err), r.clock(ctx), r.balance(ctx), rails.Found("order settings", "", r.CheckSettings())}
	if r.certs != nil {
		all = append(all, expiry("app_cert", parseCertificates([]byte(r.o.AppCert))[0]), expiry("alipay_cert", r.certs.newest()))
	}
	untested := "only a real payout shows whether 转账到支付宝账户 is signed, the amount is within its limits, and "
	if r.o.Scene == "" {
		untested += "Alipay accepts transfers without a scene; if not, declare 企业退款 in its console and set scene"
	} else {
		untested += "scene " + r.o.Scene + " is declared in Alipay's console"
	}
	return append(all, rails.Finding{What: "not tested", OK: true, Tell: untested})
}

// CertificateExpiries returns when the certificates in use expire, by the name of their setting.
func (r *Rail) CertificateExpiries() map[string]time.Time {
	if r.certs == nil {
		return nil
	}
	return map[string]time.Time{"app_cert": parseCertificates([]byte(r.o.AppCert))[0].NotAfter, "alipay_cert": r.certs.newest().NotAfter}
}

func expiry(setting string, cert *x509.Certificate) rails.Finding {
	day := cert.NotAfter.In(rails.China).Format(time.DateOnly)
	const fix = "renew it in Alipay's console and replace the file"
	switch left := time.Until(cert.NotAfter); {
	case left <= 0:
		return rails.Finding{What: setting, Tell: fmt.Sprintf("expired on %s: %s", day, fix)}
	case left < expiryNotice:
		return rails.Finding{What: "warning", OK: true, Tell: fmt.Sprintf("%s is valid only until %s: %s", setting, day, fix)}
	}
	return rails.Finding{What: setting, OK: true, Tell: "valid until " + day}
}

func (r *Rail) balance(ctx context.Context) rails.Finding {
	balances, err := r.Balances(ctx)
	if err != nil { // some contracts don't have it
		return rails.Finding{What: "balance", OK: true, Tell: "unknown: " + err.Error()}
	}
	return rails.Finding{What: "balance", OK: true, Tell: balances[0].String()}
}

// clock asks for nothing: every answer has a date.
func (r *Rail) clock(ctx context.Context) rails.Finding {
	q, err := http.NewRequestWithContext(ctx, http.MethodGet, r.o.Address, nil)
	if err != nil {
		return rails.Found("clock", "", errors.New("the address is none"))
	}
	a, err := r.o.Client.Do(q)
	if err != nil {
		return rails.Found("clock", "", callout.Cause(err))
	}
	defer a.Body.Close()
	return rails.CompareClock(a.Header, time.Now())
}
