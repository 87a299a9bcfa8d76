package report

import (
	"strings"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/clock/clocktest"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
	"github.com/amends-ledger/amends/internal/network/inprocess"
)

// The report of this month has what was paid in it, the balances fit, and its pictures say
// in words what they show.
func TestReport(t *testing.T) {
	t.Parallel()
	s := consoletest.NewSite(t)
	s.Pay("o1", "12.30")
	s.Refuse("o2")
	b := s.BrowserAs(apitest.Owner)
	page, month := b.Get("/console/report"), consoletest.MonthOf(clocktest.Now())
	for _, want := range []string{month, "¥1,000.00", "¥12.30", "¥987.70", "¥999.00", ">1.37%<", ">50.0%<", consoletest.Fragment("report.days.desc"), `name="month" value="` + month} {
		if !strings.Contains(page.HTML, want) {
			t.Errorf("the report lacks %s", want)
		}
	}
	if strings.Contains(page.HTML, consoletest.English("report.fees")) {
		t.Error("the summary has a row of zeros")
	}
	before := b.Get("/console/report?month=2001-02")
	if !strings.Contains(before.HTML, consoletest.English("report.empty")) || !strings.Contains(before.HTML, "month=2001-01") || !strings.Contains(before.HTML, "month=2001-03") {
		t.Errorf("a month without payouts: %s", before.HTML)
	}
	if wrong := b.Get("/console/report?month=May"); wrong.Status != 422 || !strings.Contains(wrong.HTML, "“May”") {
		t.Errorf("no month: %d", wrong.Status)
	}
}

func TestRoundUp(t *testing.T) {
	t.Parallel()
	for n, want := range map[int64]int64{0: 2, 1: 2, 2: 2, 3: 4, 7: 10, 11: 20, 3870: 4000, 5000: 6000, 100_001: 200_000} {
		if got := roundUp(n); got != want {
			t.Errorf("above %d: %d, not %d", n, got, want)
		}
	}
}

// The owner is one requester, whether a command names their ID or, as the CLI does, only their role.
func TestStatisticsHaveOneOwner(t *testing.T) {
	t.Parallel()
	s := consoletest.NewSite(t)
	ctx := t.Context()
	s.Ask(apitest.Owner, types.PayoutRequest{Money: apitest.CNY("1.00"), Reason: "other", OrderNo: "o1"})
	local, err := client.New("http://localhost", client.Options{Tokens: apitest.Platform, Transport: &inprocess.Transport{Handler: s.Servers[0].Owned()}})
	if err != nil {
		t.Fatal(err)
	}
	_, err = local.Merchant("m1").RequestPayout(ctx, types.PayoutRequest{Money: apitest.CNY("2.00"), Reason: "other", OrderNo: "o2"}, client.As("owner"))
	if err != nil {
		t.Fatal(err)
	}
	platform := s.As(apitest.Platform)
	for _, scope := range []client.Merchant{platform.Merchant("m1"), platform.AllMerchants()} {
		got, err := scope.Statistics(ctx, client.StatisticsFilter{By: "requested_by"})
		if err != nil || len(got.Groups) != 1 || got.Groups[0].Group != "owner/boss" || got.Groups[0].Accepted != (types.Tally{Count: 2, Sum: types.Sum(apitest.CNY("3.00"))}) {
			t.Errorf("merchant %s: %+v, %v", scope.ID(), got.Groups, err)
		}
		for name, want := range map[string]int{"owner": 2, "owner/boss": 2, "owner/another": 0} {
			var found int
			for _, err := range scope.Payouts(ctx, client.PayoutFilter{RequestedBy: name}) {
				if err != nil {
					t.Fatal(err)
				}
				found++
			}
			if found != want {
				t.Errorf("merchant %s: %d payouts were requested by %s, want %d", scope.ID(), found, name, want)
			}
		}
	}
}

func TestReportOffersNoBooksToAgents(t *testing.T) {
	t.Parallel()
	s := consoletest.NewSite(t)
	agent, owner := s.BrowserAs(apitest.Agent).Get(shell.Root+"/report"), s.BrowserAs(apitest.Owner).Get(shell.Root+"/report")
	agent.Has(t, `value="payouts"`)
	for _, button := range []string{`value="journal"`, `value="trial-balance"`} {
		if owner.Has(t, button); strings.Contains(agent.HTML, button) {
			t.Errorf("an agent is offered %s", button)
		}
	}
}
