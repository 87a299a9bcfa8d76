package console

import (
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/auth/access"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
)

// open tells whether a page is for a caller of merchant m1, by the API's table alone.
func open(p *shell.Page, role domain.Role, subject string, bound bool) bool {
	return !slices.ContainsFunc(p.Needs, func(op string) bool {
		e := access.Of(op)
		switch {
		case !slices.Contains(e.Roles, role), bound && (e.Scope == access.Whole || slices.Contains(e.PlatformWide, role)):
			return true
		case role != domain.RoleAgent || e.Scope != access.Merchant || subject == "amy":
			return false
		}
		return subject != "ned" || e.Permission != "" || e.Command != "" // ned has no permission, and others are nobody's agent
	})
}

// Every page and every form of the table as everybody: who may not use it is told so, a form
// of theirs does nothing, and nobody sees another merchant or acts for one. A new page is
// in it by being in the table.
func TestMatrix(t *testing.T) {
	if testing.Short() {
		t.Skip("long: exhaustive")
	}
	t.Parallel()
	s := consoletest.NewSite(t)
	if _, err := s.As(apitest.Owner).Merchant("m1").AddAgent(t.Context(), types.Operator{ID: "ned", Phone: "+8613700137000"}); err != nil {
		t.Fatal(err)
	}
	if _, err := s.As(apitest.Platform).Merchant("m2").Put(t.Context(), types.MerchantPut{
		Profile: types.MerchantProfile{Mode: "POP-SOP", SelfAfterSales: true, WalletOpen: true, Zone: "Asia/Shanghai", Currency: "CNY", Policy: "standard"},
		Owner:   &types.Operator{ID: "chief", Phone: "+8613800138222"},
	}); err != nil {
		t.Fatal(err)
	}
	paid := s.Pay("o1", "12.30")
	cells := map[int]int{}
	ask := func(b *consoletest.Browser, method string, p *shell.Page, merchant string) consoletest.Shown {
		at := "/console" + strings.ReplaceAll(consoletest.Sample.Replace(p.Path), consoletest.SamplePayout, paid)
		if method == http.MethodGet {
			return b.Get(at + "?merchant=" + merchant)
		}
		return b.Post(at, "merchant", merchant, "key", client.NewKey(), "do", "nothing")
	}
	for _, token := range []client.Token{
		"", "nonsense", "platform::market", "platform:m1:branch", "owner:m1:boss", "agent:m1:amy", "agent:m1:ned", "agent:m1:who",
		"auditor::eve", "auditor:m1:bob", "finance::fay", "finance:m1:fred", "processor::sandbox", "processor:m1:sandbox", "owner:m2:chief",
	} {
		b := s.Browser()
		known := strings.Count(string(token), ":") == 2
		if known {
			b = s.BrowserAs(token)
		} else if token != "" {
			b.Post("/console/login", "token", string(token))
		}
		part := append(strings.Split(string(token), ":"), "", "")
		role, merchant, subject := domain.Role(part[0]), part[1], part[2]
		for _, p := range consoletest.AllPages() {
			methods := []string{http.MethodGet}
			if p.Post != nil {
				methods = append(methods, http.MethodPost)
			}
			for _, method := range methods {
				got, name := ask(b, method, &p, "m1"), fmt.Sprintf("%s %s as %q", method, p.Path, token)
				want := http.StatusOK
				switch {
				case !known:
					if !strings.HasPrefix(got.At, "/console/login") {
						t.Errorf("%s leads to %s", name, got.At)
					}
					want = http.StatusFound
				case merchant == "m2":
					if strings.Contains(got.HTML, "12.30") || method == http.MethodPost && got.Status < 400 {
						t.Errorf("%s: another's merchant: %d %s", name, got.Status, got.HTML)
					}
					want = http.StatusNotFound
				case !open(&p, role, subject, merchant != ""):
					want = http.StatusForbidden
					if got.Status != want || !strings.Contains(got.HTML, "denied") {
						t.Errorf("%s: %d, and it is forbidden: %s", name, got.Status, got.HTML)
					}
				case got.Status == http.StatusForbidden || got.Status >= 500:
					t.Errorf("%s: %d, and it is allowed: %s", name, got.Status, got.HTML)
				}
				cells[want]++
			}
		}
	}
	t.Logf("cells by the answer that was wanted: %v", cells)
	for want, least := range map[int]int{http.StatusOK: 60, http.StatusFound: 30, http.StatusForbidden: 60, http.StatusNotFound: 15} {
		if cells[want] < least {
			t.Errorf("%d cells of %d", cells[want], want)
		}
	}
	// A form that was open when somebody logged in for another shop does nothing there.
	b := s.BrowserAs("owner:m1:boss")
	if got := b.Post("/console/service", "merchant", "m2", "key", client.NewKey(), "do", "suspend"); got.Status != http.StatusUnprocessableEntity || !strings.Contains(got.HTML, consoletest.English("problem.merchant", "merchant", "m2")) {
		t.Errorf("a form of another merchant: %d: %s", got.Status, got.HTML)
	}
	if about, err := s.As(apitest.Owner).Merchant("m1").Get(t.Context()); err != nil || about.Service.State != "open" {
		t.Errorf("the service is %s, %v", about.Service.State, err)
	}
}
