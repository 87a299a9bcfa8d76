package alipay

import (
	"crypto/x509"
	"encoding/base64"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/amends-ledger/amends/internal/dev/test/fakealipay"
	"github.com/amends-ledger/amends/rails"
)

func TestPublishedSerialNumber(t *testing.T) {
	if got := serialOf(parseCertificates([]byte(read(t, "appPublicCert.crt")))[0]); got != "deb4cd7ff642ef1256f9ba63f63cf7b0" {
		t.Errorf("got %s", got)
	}
}

// When Alipay changes its certificate, the response that shows it is verified with the new one, if
// that one can be trusted. It is requested once either way.
func TestNewCertificate(t *testing.T) {
	next := testKeys()[2]
	for name, tt := range map[string]struct {
		chain   func(*fakealipay.Authority) string
		trusted bool
	}{
		"renewed":        {func(a *fakealipay.Authority) string { return a.Issue(t, gateway, next, year) }, true},
		"expired":        {func(a *fakealipay.Authority) string { return a.Issue(t, gateway, next, -time.Hour) }, false},
		"another holder": {func(a *fakealipay.Authority) string { return a.Issue(t, "2088000000000003-2021", next, year) }, false},
		"another issuer": {func(*fakealipay.Authority) string {
			return fakealipay.NewAuthority(t, testKeys()[0]).Issue(t, gateway, next, year)
		}, false},
	} {
		f, r := connect(t)
		f.Theirs, f.Chain = next, tt.chain(f.CA)
		_, payErr := r.Pay(t.Context(), payTo(1230, "alipay:"+user))
		_, queryErr := r.Query(t.Context(), "P1")
		for _, err := range []error{payErr, queryErr} {
			if trouble := rails.TroubleOf(err); tt.trusted && err != nil || !tt.trusted && (trouble == nil || trouble.Code != "ALIPAY_CERT_UNKNOWN") {
				t.Errorf("%s: %v", name, err)
			}
		}
		if len(f.Calls) != 3 || !strings.HasPrefix(f.Calls[1], "alipay.open.app.alipaycert.download") {
			t.Errorf("%s: want an order, a download and a query, got %s", name, f.Calls)
		}
	}
}

func TestProbeCertificates(t *testing.T) {
	for want, change := range map[string]func(*fakealipay.Server, *Options){
		"app_cert": func(f *fakealipay.Server, o *Options) {
			o.AppCert = f.CA.Issue(t, app, f.Ours, -time.Hour)
			f.AppCert = parseCertificates([]byte(o.AppCert))[0]
		},
		"warning:app_cert": func(f *fakealipay.Server, o *Options) {
			o.AppCert = f.CA.Issue(t, app, f.Ours, expiryNotice-time.Hour)
			f.AppCert = parseCertificates([]byte(o.AppCert))[0]
		},
		"warning:alipay_cert": func(f *fakealipay.Server, o *Options) {
			f.Chain = f.CA.Issue(t, gateway, f.Theirs, expiryNotice-time.Hour)
			o.AlipayCert = f.Chain
		},
		"":                    func(f *fakealipay.Server, o *Options) { o.AlipayCert = f.CA.Issue(t, gateway, f.Theirs, -time.Hour) }, // replaced by the download
		"keys order settings": func(f *fakealipay.Server, o *Options) { o.AppCert = f.CA.Issue(t, app, testKeys()[2], year) },
	} {
		f, o := newFake(t)
		change(f, &o)
		var failing []string
		for _, finding := range open(t, o).Probe(t.Context()) {
			if !finding.OK {
				failing = append(failing, finding.What)
			} else if finding.What == "warning" {
				failing = append(failing, "warning:"+strings.Fields(finding.Tell)[0])
			}
		}
		if got := strings.Join(failing, " "); got != want {
			t.Errorf("failing: %q, want %q", got, want)
		}
	}
}

// Queries work with a public key, so Probe can only warn; the first transfer raises the trouble.
func TestKeyMode(t *testing.T) {
	f, o := newFake(t)
	der, err := x509.MarshalPKIXPublicKey(&f.Theirs.PublicKey)
	if err != nil {
		t.Fatal(err)
	}
	o.AppCert, o.AlipayCert, o.RootCert, o.PublicKey = "", "", "", base64.StdEncoding.EncodeToString(der)
	r := open(t, o)
	if found := r.SettingsWarnings(); !slices.ContainsFunc(found, func(text string) bool { return strings.Contains(text, needsCerts) }) {
		t.Errorf("no warning: %+v", found)
	}
	if _, err := r.Pay(t.Context(), payTo(1230, "alipay:"+user)); rails.TroubleOf(err) == nil || !strings.Contains(err.Error(), needsCerts) {
		t.Errorf("pay: %v", err)
	}
}
