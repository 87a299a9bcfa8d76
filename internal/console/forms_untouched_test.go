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
	"github.com/amends-ledger/amends/ledger"
)

// Saving a form as it was shown changes no setting.
func TestUntouchedFormsChangeNothing(t *testing.T) {
	if testing.Short() {
		t.Skip("long: exhaustive")
	}
	t.Parallel()
	s, ctx := newFormSite(t, openShop), t.Context()
	perPayout, daily, monthly := apitest.CNY("40.00"), apitest.CNY("400.00"), apitest.CNY("4000.00")
	s.must(s.owner().SetQuota(ctx, "amy", types.QuotaPut{PerPayout: &perPayout, DailyAmount: &daily, DailyCount: 12, MonthlyAmount: &monthly}))
	settings := func() []any {
		s.session(apitest.Owner).get(Root + "/team/amy") // waits for the view of quotas
		m, err := s.platform().Get(ctx)
		s.must(nil, err)
		agents, err := s.owner().Agents(ctx)
		s.must(nil, err)
		q, err := s.owner().Quota(ctx, "amy")
		s.must(nil, err)
		return []any{m.Profile, m.Exemption, m.OwnerPhone, agents.Agents, q.PerPayout, q.DailyAmount, q.DailyCount, q.MonthlyAmount}
	}
	var saved []string
	saveAll := func(as client.Token, path string) {
		load := func() []*htmlForm { return readDocument(t, s.session(as).get(Root+path)).forms }
		for i := range load() {
			f := load()[i] // the forms of one page share an idempotency key
			required := func(n *html.Node) bool { return hasAttribute(n, "required") && attribute(n, "value") == "" }
			if len(visible(f)) == 0 || slices.ContainsFunc(f.fields, required) { // nothing to edit, or a browser would not send it
				continue
			}
			want := settings()
			result := s.session(as).submit(f, pressing(f.values(func(*html.Node) bool { return true }), f.buttons[0]))
			if diff := cmp.Diff(want, settings()); diff != "" {
				t.Errorf("%s at %s changes settings (-before +after):\n%s", f.source, path, diff)
			}
			if result.status == http.StatusOK && result.confirmation() == nil {
				saved = append(saved, attribute(f.buttons[0], "value"))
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
	s.must(nil, s.ledger.View(ctx, "m1", func(m *domain.Merchant) { change.Profile = m.Profile }))
	change.Policy = "unpublished"
	s.must(s.ledger.Do(ctx, ledger.Request{Merchant: "m1", Key: "unpublished", Actor: domain.Actor{Role: domain.RolePlatform}, Command: change}))
	saveAll(apitest.Platform, "/platform/merchants/m1")
}
