package console

import (
	"strings"
	"testing"

	"github.com/amends-ledger/amends/internal/api/apitest"
)

// A new agent can pay at once, with the quota of the form; what is changed about one is
// what the next page shows.
func TestTeam(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	boss := s.as(apitest.Owner)
	at := boss.post("/console/team", "key", "k1", "do", "add", "id", "bo", "phone", "139 0013 9001", "pays", "yes", "per_payout", "50", "daily", "¥500", "count", "30", "monthly", "")
	if at.at != "/console/team/bo" || !strings.Contains(at.html, `value="50.00"`) || strings.Count(at.html, " checked>") != 3 {
		t.Fatalf("%s: %s", at.at, at.html)
	}
	for _, step := range []struct{ key, fields, want string }{
		{"k2", "do=disable", `value="enable"`},
		{"k3", "do=enable", `value="disable"`},
		{"k4", "do=quota&per_payout=20.00&count=x", "“x”"},
		{"k5", "do=quota&per_payout=20.00", `value="20.00"`},
		{"k6", "do=grant&may=view", english("team.idle.permissions")},
		{"k7", "do=phone&phone=13900139777", "139****9777"},
		{"k8", "do=quota&per_payout=&count=", english("quota.empty")},
	} {
		fields := []string{"key", step.key}
		for field := range strings.SplitSeq(step.fields, "&") {
			name, value, _ := strings.Cut(field, "=")
			fields = append(fields, name, value)
		}
		if page := boss.post("/console/team/bo", fields...); !strings.Contains(page.html, step.want) {
			t.Errorf("%s: %d: %s", step.fields, page.status, page.html)
		}
	}
	if page := boss.confirmed(boss.post("/console/team/bo", "key", "k9", "do", "remove")); page.at != "/console/team" || strings.Contains(page.html, "/team/bo") {
		t.Errorf("removed: %s", page.html)
	}
	if page := boss.post("/console/team", "key", "k10", "do", "exempt", "upto", "9"); !strings.Contains(page.html, "¥9.00") {
		t.Errorf("no exemption: %s", page.html)
	}
	if page := s.as(apitest.Agent).get("/console/team/amy"); strings.Contains(page.html, `value="quota"`) || !strings.Contains(page.html, "¥500.00") {
		t.Errorf("an agent sees: %s", page.html)
	}
}

// Who runs the platform books money; the shop sees each movement, and what it came from.
func TestWallet(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	no := s.pay("o1", "12.30")
	market, boss := s.as(apitest.Platform), s.as(apitest.Owner)
	in := []string{"merchant", "m1", "amount", "5", "reference", "bank-7"}
	if page := market.confirmed(market.post("/console/wallet", append(in, "key", "w1", "do", "credit")...)); !strings.Contains(page.html, "+¥5.00") || !strings.Contains(page.html, "¥992.70") {
		t.Fatalf("%d at %s: %s", page.status, page.at, page.html)
	}
	if page := market.confirmed(market.post("/console/wallet", append(in, "key", "w2", "do", "owe")...)); !strings.Contains(page.html, english("wallet.arrears")) {
		t.Errorf("arrears: %s", page.html)
	}
	if page := boss.get("/console/todo"); !strings.Contains(page.html, english("todo.arrears")) || !strings.Contains(page.html, `<b class="count">1</b>`) {
		t.Errorf("what the owner has to do: %s", page.html)
	}
	if page := market.confirmed(market.post("/console/wallet", append(in, "key", "w3", "do", "clear")...)); strings.Contains(page.html, english("wallet.arrears")) {
		t.Errorf("arrears are still there: %s", page.html)
	}
	page := boss.get("/console/wallet?kind=out")
	if !strings.Contains(page.html, "/console/records/"+no) || strings.Contains(page.html, "bank-7") || strings.Contains(page.html, `value="credit"`) {
		t.Errorf("money out: %s", page.html)
	}
	if file := boss.post("/console/exports", "what", "wallet", "format", "csv", "month", ""); strings.Count(file.html, "\n") < 5 {
		t.Errorf("a file: %s", file.html)
	}
}

func TestTeamAfterAQuotaIsDeleted(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	s.returned("o1", "15.00", "quality")
	boss := s.as(apitest.Owner)
	boss.post("/console/team", "key", "k1", "do", "add", "id", "zoe", "phone", "13900139001", "pays", "yes", "per_payout", "47")
	boss.confirmed(boss.post("/console/team/amy", "key", "k2", "do", "delete_quota"))
	team := s.upToDate(apitest.Owner).get(Root + "/team")
	team.has(t, english("team.idle.quota"), "¥47.00")
	_, amy, _ := strings.Cut(team.html, `href="/console/team/amy"`)
	if amy, _, _ = strings.Cut(amy, "</tr>"); strings.Count(amy, "–</td>") != 3 {
		t.Errorf("an agent without a quota is shown with one: %s", amy)
	}
}
