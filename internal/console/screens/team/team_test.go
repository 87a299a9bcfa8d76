package team

import (
	"strings"
	"testing"

	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
)

// A new agent can pay at once, with the quota of the form; what is changed about one is
// what the next page shows.
func TestTeam(t *testing.T) {
	t.Parallel()
	s := consoletest.NewSite(t)
	boss := s.BrowserAs(apitest.Owner)
	at := boss.Post("/console/team", "key", "k1", "do", "add", "id", "bo", "phone", "139 0013 9001", "pays", "yes", "per_payout", "50", "daily", "¥500", "count", "30", "monthly", "")
	if at.At != "/console/team/bo" || !strings.Contains(at.HTML, `value="50.00"`) || strings.Count(at.HTML, " checked>") != 3 {
		t.Fatalf("%s: %s", at.At, at.HTML)
	}
	for _, step := range []struct{ key, fields, want string }{
		{"k2", "do=disable", `value="enable"`},
		{"k3", "do=enable", `value="disable"`},
		{"k4", "do=quota&per_payout=20.00&count=x", "“x”"},
		{"k5", "do=quota&per_payout=20.00", `value="20.00"`},
		{"k6", "do=grant&may=view", consoletest.English("team.idle.permissions")},
		{"k7", "do=phone&phone=13900139777", "139****9777"},
		{"k8", "do=quota&per_payout=&count=", consoletest.English("quota.empty")},
	} {
		fields := []string{"key", step.key}
		for field := range strings.SplitSeq(step.fields, "&") {
			name, value, _ := strings.Cut(field, "=")
			fields = append(fields, name, value)
		}
		if page := boss.Post("/console/team/bo", fields...); !strings.Contains(page.HTML, step.want) {
			t.Errorf("%s: %d: %s", step.fields, page.Status, page.HTML)
		}
	}
	if page := boss.Confirmed(boss.Post("/console/team/bo", "key", "k9", "do", "remove")); page.At != "/console/team" || strings.Contains(page.HTML, "/team/bo") {
		t.Errorf("removed: %s", page.HTML)
	}
	if page := boss.Post("/console/team", "key", "k10", "do", "exempt", "upto", "9"); !strings.Contains(page.HTML, "¥9.00") {
		t.Errorf("no exemption: %s", page.HTML)
	}
	if page := s.BrowserAs(apitest.Agent).Get("/console/team/amy"); strings.Contains(page.HTML, `value="quota"`) || !strings.Contains(page.HTML, "¥500.00") {
		t.Errorf("an agent sees: %s", page.HTML)
	}
}

// Who runs the platform books money; the shop sees each movement, and what it came from.
func TestWallet(t *testing.T) {
	t.Parallel()
	s := consoletest.NewSite(t)
	no := s.Pay("o1", "12.30")
	market, boss := s.BrowserAs(apitest.Platform), s.BrowserAs(apitest.Owner)
	in := []string{"merchant", "m1", "amount", "5", "reference", "bank-7"}
	if page := market.Confirmed(market.Post("/console/wallet", append(in, "key", "w1", "do", "credit")...)); !strings.Contains(page.HTML, "+¥5.00") || !strings.Contains(page.HTML, "¥992.70") {
		t.Fatalf("%d at %s: %s", page.Status, page.At, page.HTML)
	}
	if page := market.Confirmed(market.Post("/console/wallet", append(in, "key", "w2", "do", "owe")...)); !strings.Contains(page.HTML, consoletest.English("wallet.arrears")) {
		t.Errorf("arrears: %s", page.HTML)
	}
	if page := boss.Get("/console/todo"); !strings.Contains(page.HTML, consoletest.English("todo.arrears")) || !strings.Contains(page.HTML, `<b class="count">1</b>`) {
		t.Errorf("what the owner has to do: %s", page.HTML)
	}
	if page := market.Confirmed(market.Post("/console/wallet", append(in, "key", "w3", "do", "clear")...)); strings.Contains(page.HTML, consoletest.English("wallet.arrears")) {
		t.Errorf("arrears are still there: %s", page.HTML)
	}
	page := boss.Get("/console/wallet?kind=out")
	if !strings.Contains(page.HTML, "/console/records/"+no) || strings.Contains(page.HTML, "bank-7") || strings.Contains(page.HTML, `value="credit"`) {
		t.Errorf("money out: %s", page.HTML)
	}
	if file := boss.Post("/console/exports", "what", "wallet", "format", "csv", "month", ""); strings.Count(file.HTML, "\n") < 5 {
		t.Errorf("a file: %s", file.HTML)
	}
}

func TestTeamAfterAQuotaIsDeleted(t *testing.T) {
	t.Parallel()
	s := consoletest.NewSite(t)
	s.Returned("o1", "15.00", "quality")
	boss := s.BrowserAs(apitest.Owner)
	boss.Post("/console/team", "key", "k1", "do", "add", "id", "zoe", "phone", "13900139001", "pays", "yes", "per_payout", "47")
	boss.Confirmed(boss.Post("/console/team/amy", "key", "k2", "do", "delete_quota"))
	team := s.UpToDate(apitest.Owner).Get(shell.Root + "/team")
	team.Has(t, consoletest.English("team.idle.quota"), "¥47.00")
	_, amy, _ := strings.Cut(team.HTML, `href="/console/team/amy"`)
	if amy, _, _ = strings.Cut(amy, "</tr>"); strings.Count(amy, "–</td>") != 3 {
		t.Errorf("an agent without a quota is shown with one: %s", amy)
	}
}
