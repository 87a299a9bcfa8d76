package console

import (
	"net/http"
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"
	"golang.org/x/net/html"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/console/htmlform"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
	"github.com/amends-ledger/amends/ledger"
)

// Saving a form as it was shown changes no setting.
func TestUntouchedFormsChangeNothing(t *testing.T) {
	if testing.Short() {
		t.Skip("long: exhaustive")
	}
	t.Parallel()
	s, ctx := consoletest.NewFormSite(t, consoletest.OpenShop), t.Context()
	perPayout, daily, monthly := apitest.CNY("40.00"), apitest.CNY("400.00"), apitest.CNY("4000.00")
	s.Must(s.Owner().SetQuota(ctx, "amy", types.QuotaPut{PerPayout: &perPayout, DailyAmount: &daily, DailyCount: 12, MonthlyAmount: &monthly}))
	settings := func() []any {
		s.Session(apitest.Owner).Get(shell.Root + "/team/amy") // waits for the view of quotas
		m, err := s.Platform().Get(ctx)
		s.Must(nil, err)
		agents, err := s.Owner().Agents(ctx)
		s.Must(nil, err)
		q, err := s.Owner().Quota(ctx, "amy")
		s.Must(nil, err)
		return []any{m.Profile, m.Exemption, m.OwnerPhone, agents.Agents, q.PerPayout, q.DailyAmount, q.DailyCount, q.MonthlyAmount}
	}
	var saved []string
	saveAll := func(as client.Token, path string) {
		load := func() []*consoletest.HtmlForm {
			return consoletest.ReadDocument(t, s.Session(as).Get(shell.Root+path)).Forms
		}
		for i := range load() {
			f := load()[i] // the forms of one page share an idempotency key
			required := func(n *html.Node) bool {
				return consoletest.HasAttribute(n, "required") && htmlform.Attribute(n, "value") == ""
			}
			if len(visible(f)) == 0 || slices.ContainsFunc(f.Fields, required) { // nothing to edit, or a browser would not send it
				continue
			}
			want := settings()
			result := s.Session(as).Submit(f, consoletest.Pressing(f.Values(func(*html.Node) bool { return true }), f.Buttons[0]))
			if diff := cmp.Diff(want, settings()); diff != "" {
				t.Errorf("%s at %s changes settings (-before +after):\n%s", f.Source, path, diff)
			}
			if result.Status == http.StatusOK && result.Confirmation() == nil {
				saved = append(saved, htmlform.Attribute(f.Buttons[0], "value"))
			}
		}
	}
	for _, path := range []string{"/team", "/team/amy"} {
		saveAll(apitest.Owner, path)
	}
	saveAll(apitest.Platform, "/platform/merchants/m1")
	if want := []string{"exempt", "quota", "grant", "profile"}; !slices.Equal(saved, want) {
		t.Errorf("saved the forms %v, want %v", saved, want)
	}

	// Earlier releases let a merchant name a policy that is not published.
	var change domain.UpdateMerchantProfile
	s.Must(nil, s.Ledger.View(ctx, "m1", func(m *domain.Merchant) { change.Profile = m.Profile }))
	change.Policy = "unpublished"
	s.Must(s.Ledger.Do(ctx, ledger.Request{Merchant: "m1", Key: "unpublished", Actor: domain.Actor{Role: domain.RolePlatform}, Command: change}))
	saveAll(apitest.Platform, "/platform/merchants/m1")
}
