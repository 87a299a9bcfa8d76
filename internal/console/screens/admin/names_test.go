package admin

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"golang.org/x/net/html/atom"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/console/htmlform"
	"github.com/amends-ledger/amends/internal/console/parts"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
	"github.com/amends-ledger/amends/internal/text/explain"
)

// internalWord matches what only programs should read: the names of rails, providers and the
// merchant, codes, field names, digests and the IDs of logins. On a Chinese page none of them is prose.
var internalWord = regexp.MustCompile(`\b(http|shop|webhook|inbox|sandbox|wechat|m1|[A-Z]+(_[A-Z]+)+|[a-z]+(_[a-z]+)+|[0-9a-f]{64}|SHA-256|login:\w+)\b|编号\w{12,}`)

// technicalPages are about IDs and keys: the policy as a document, a merchant's registration, the
// operator's settings and API tokens, and the evidence of who had access.
var technicalPages = regexp.MustCompile(`^/console/(platform$|platform/(policies|merchants|connections/|health|tokens)|access|webhooks)`)

func TestStaffSeeNames(t *testing.T) {
	if testing.Short() {
		t.Skip("long: reads every page")
	}
	t.Parallel()
	s, ctx := consoletest.NewFormSite(t, consoletest.LedgerState{SetUp: (*consoletest.FormSite).AddLogins}), t.Context()
	shop, err := s.Platform().Get(ctx)
	s.Must(nil, err)
	shop.Profile.Name = "灯笼茶铺"
	s.Must(s.Platform().Change(ctx, patchOf(shop.Profile)))
	login := s.As(s.Sessions[0]).Merchant("m1")
	s.Must(nil, s.Orders(ctx, "own"))
	asked, err := login.RequestPayout(ctx, types.PayoutRequest{Money: apitest.CNY("2.00"), Reason: "shipping", OrderNo: "own"})
	s.Must(nil, err)
	s.AwaitStatus(asked.Value.PayoutNo, "PAID")
	s.GiveBack(asked.Value.PayoutNo)
	confirmed := s.Pay("o1", "12.30")
	s.Must(s.Owner().Attach(ctx, confirmed, types.AttachmentUpload{Name: "lid.png", Content: consoletest.PngFile(1)}))
	s.AddCase(confirmed)
	s.Refuse("o2")
	member, err := s.As(apitest.Platform).Members(ctx)
	s.Must(nil, err)
	var ids []string
	for _, m := range member.Members {
		ids = parts.WithThe(strings.TrimPrefix(m.Person, domain.PersonLogin), ids...)
	}

	for _, as := range []client.Token{s.Sessions[0], apitest.Agent, apitest.Finance} {
		b := s.Session(as)
		b.Lang = string(explain.Simplified)
		queue := []string{shell.Root + "/settings"}
		for i := 0; i < len(queue); i++ {
			page := consoletest.ReadDocument(t, b.Get(queue[i]))
			if !strings.HasPrefix(page.Header.Get("Content-Type"), "text/html") || strings.HasSuffix(page.At, "/file") {
				continue
			}
			text := consoletest.StaffText(page.Root)
			found := internalWord.FindAllString(text, -1)
			if slices.ContainsFunc(ids, func(id string) bool { return strings.Contains(text, id) }) {
				found = append(found, "a login's ID")
			}
			if len(found) > 0 && !technicalPages.MatchString(page.At) {
				t.Errorf("%s shows %q", page.At, found)
			}
			for n := range page.Root.Descendants() {
				to, _, _ := strings.Cut(htmlform.Attribute(n, "href"), "?")
				to, _, _ = strings.Cut(to, "#")
				if n.DataAtom == atom.A && strings.HasPrefix(to, shell.Root+"/") && !slices.Contains(queue, to) {
					queue = append(queue, to)
				}
			}
		}
		if !slices.Contains(queue, shell.PayoutAddress(confirmed)) {
			t.Errorf("the crawl reached only %q", queue)
		}
	}
}
