package consoletest

import (
	"crypto/rand"
	"net/http"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/internal/api"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/clock/clocktest"
	"github.com/amends-ledger/amends/internal/console/shell"
)

const DeskOrigin = "https://desk.example" // The site that may frame the panel.

// PanelSite is a shop whose help desk has an API key.
type PanelSite struct {
	*FormSite
	Key     types.AccessToken
	Origins []string
	Ahead   atomic.Int64 // of the API's clock, in nanoseconds
}

// Now is the tests' clock, which a test can advance.
func (s *PanelSite) Now() time.Time { return clocktest.Now().Add(time.Duration(s.Ahead.Load())) }

// NewPanelSite lets these origins frame the panel.
func NewPanelSite(t *testing.T, origins ...string) *PanelSite {
	t.Helper()
	s := &PanelSite{FormSite: &FormSite{}, Origins: origins}
	s.Site = NewSiteWith(t,
		func(o *api.Options) {
			o.PanelOrigins, o.Clock, o.ClaimURL, s.Ledger = origins, s, TestClaimURL, o.Ledger
		},
		func(o *shell.Options) { o.PanelOrigins = origins })
	s.Must(nil, s.Shop(t.Context()))
	var err error
	s.Key, err = s.As(apitest.Platform).IssueToken(t.Context(), types.AccessTokenIssue{Role: "platform", Account: "desk", Merchant: "m1", Abilities: "request-payouts"})
	s.Must(nil, err)
	return s
}

// RequestLink asks for a panel link with the help desk's key.
func (s *PanelSite) RequestLink(q types.PanelLinkRequest, actor string) (types.PanelLink, error) {
	return s.As(client.Token(s.Key.Token)).Merchant("m1").CreatePanelLink(s.T.Context(), q, client.As(actor))
}

// Link is for agent amy and ticket T-1.
func (s *PanelSite) Link(order string) string {
	s.T.Helper()
	link, err := s.RequestLink(types.PanelLinkRequest{OrderNo: order, External: "T-1", Origin: s.Origins[0]}, "agent/amy")
	s.Must(nil, err)
	return link.URL
}

// PanelCredential sends requests as the panel's script does.
type PanelCredential string

// CredentialFor makes the credential that the panel's script would.
func CredentialFor(link string) PanelCredential {
	_, code, _ := strings.Cut(link, "#")
	return PanelCredential(code + "." + rand.Text() + rand.Text())
}

// RoundTrip adds the credential to a request.
func (k PanelCredential) RoundTrip(r *http.Request) (*http.Response, error) {
	r = r.Clone(r.Context())
	r.Header.Set(shell.PanelHeader, string(k))
	return Transport.RoundTrip(r)
}

// Frame is a browser that is the panel.
func (s *PanelSite) Frame(k PanelCredential) *Browser {
	return &Browser{&http.Client{Transport: k}, s.Site, "en"}
}

// HasStatus fails unless the page has that status.
func (p Shown) HasStatus(t *testing.T, status int) Shown {
	t.Helper()
	if p.Status != status {
		t.Fatalf("%s: status %d, want %d: %s", p.At, p.Status, status, p.HTML)
	}
	return p
}
