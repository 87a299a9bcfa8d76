package console

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
)

// reportPage is a month on one page, to look at and to print: what was there before and
// after, what became of all requests, and the files for the books.
var reportPage = page{
	name: "report", path: "/report", needs: []string{"get-statistics", "get-wallet-period", "list-payouts"},
	get: showReport,
}

type reportView struct {
	Form       *form
	Merchant   string // for the paper
	Month      string
	Before     string // addresses of the months beside it
	After      string
	Money      types.Period
	Outcomes   []outcomeRow
	Days       []groupRow
	Reasons    []groupRow
	People     []groupRow
	DayChart   *chart
	ReasonBars *chart
	PeopleBars *chart
	Files      []string // exports that the person may create
	Formats    []string
	Made       *moment
	Zone       string
	Latest     string // see latestMonth
	Empty      bool   // nothing was requested or booked
	Simulated  bool   // the figures include payouts that the sandbox paid
}

// outcomeRow is what became of some requests.
type outcomeRow struct {
	Name string
	types.Tally
	Part bool // of the accepted ones
}

// groupRow is a day, a reason or a person.
type groupRow struct {
	Name    string
	Asked   types.Tally // accepted
	Paid    types.Tally // booked, as in the wallet summary
	Refused int64
	minor   int64 // paid
}

func (r *reportView) title(v *visit) string { return v.say("report.title.of", "month", r.Month) }

func showReport(v *visit) (any, error) {
	now := v.c.now()
	month, err := time.ParseInLocation("2006-01", cmp.Or(strings.TrimSpace(v.FormValue("month")), now.In(v.zone).Format("2006-01")), v.zone)
	if err != nil {
		return nil, v.wrong("report.month", "text", v.FormValue("month"))
	}
	at := func(m time.Time) string { return Root + "/report?month=" + m.Format("2006-01") }
	view := &reportView{Form: v.newForm(), Month: month.Format("2006-01"), Before: at(month.AddDate(0, -1, 0)), Made: v.at(&now), Zone: v.about.Profile.Zone}
	if view.Merchant = v.about.Profile.Name; view.Merchant == "" {
		view.Merchant = v.merchant.ID()
	}
	if next := month.AddDate(0, 1, 0); next.Before(now) {
		view.After = at(next)
	}
	if v.can("create-export") {
		view.Files, view.Formats = []string{"payouts", "wallet", "quota"}, exportFormats
		if v.can("get-reconciliation") { // the roles that see the books
			view.Files = append(view.Files, "journal", "trial-balance")
		}
	}
	if view.Money, err = v.merchant.WalletPeriod(v.Context(), client.Days{Month: view.Month}); err != nil {
		return nil, err
	}
	reasons, err := v.groups("reason", view.Month)
	if err != nil {
		return nil, err
	}
	view.Outcomes, view.Empty = v.outcomes(reasons), len(reasons) == 0
	if view.Empty {
		view.Latest, err = v.latestMonth(view.Month)
		return view, err
	}
	if view.Simulated, err = v.hasSimulated(view.Month); err != nil {
		return nil, err
	}
	people, err := v.groups("requested_by", view.Month)
	if err != nil {
		return nil, err
	}
	days, err := v.groups("day", view.Month)
	if err != nil {
		return nil, err
	}
	view.Reasons = v.rows(reasons, v.reason)
	view.People = v.rows(people, v.requesters(people))
	view.Days = v.rows(days, func(day string) string { return day })
	slices.SortFunc(view.Days, func(a, b groupRow) int { return strings.Compare(a.Name, b.Name) })
	view.DayChart = v.monthChart(month, days)
	view.ReasonBars = v.barChart("report.reasons", view.Reasons)
	view.PeopleBars = v.barChart("report.people", view.People)
	return view, nil
}

// latestMonth is the month of the merchant's newest request; "" unless it is before the given one.
func (v *visit) latestMonth(before string) (string, error) {
	page, err := v.merchant.PayoutsPage(v.Context(), client.PayoutFilter{}, client.Page{Limit: 1})
	if err != nil || len(page.Payouts) == 0 || page.Payouts[0].RequestedAt == nil {
		return "", err
	}
	if month := page.Payouts[0].RequestedAt.In(v.zone).Format("2006-01"); month < before {
		return month, nil
	}
	return "", nil
}

// groups are the sums of a month in the merchant's currency.
func (v *visit) groups(by, month string) ([]types.StatisticsGroup, error) {
	all, err := v.merchant.Statistics(v.Context(), client.StatisticsFilter{By: by, Month: month, Currency: v.about.Profile.Currency})
	return all.Groups, err
}

// hasSimulated reports whether the sandbox paid a payout of the month on a ledger that is live now.
func (v *visit) hasSimulated(month string) (bool, error) {
	filter := client.PayoutFilter{On: client.Days{Month: month}, Statuses: []string{string(domain.Paid)}, Rail: types.SandboxRail}
	page, err := v.merchant.PayoutsPage(v.Context(), filter, client.Page{Limit: 1})
	return len(page.Payouts) > 0 && page.Payouts[0].Simulated, err
}

// outcomes adds up what became of all requests.
func (v *visit) outcomes(groups []types.StatisticsGroup) []outcomeRow {
	rows := make([]outcomeRow, 0, 9)
	for _, o := range []struct {
		name string
		of   func(*types.StatisticsGroup) types.Tally
	}{
		{"accepted", func(g *types.StatisticsGroup) types.Tally { return g.Accepted }},
		{"paid", func(g *types.StatisticsGroup) types.Tally { return g.Paid }},
		{"open", func(g *types.StatisticsGroup) types.Tally { return g.Open }},
		{"returned", func(g *types.StatisticsGroup) types.Tally { return g.Returned }},
		{"failed", func(g *types.StatisticsGroup) types.Tally { return g.Failed }},
		{"cancelled", func(g *types.StatisticsGroup) types.Tally { return g.Cancelled }},
		{"rejected", func(g *types.StatisticsGroup) types.Tally { return g.Rejected }},
		{"expired", func(g *types.StatisticsGroup) types.Tally { return g.Expired }},
		{"refused", func(g *types.StatisticsGroup) types.Tally { return g.Refused }},
	} {
		var count, sum int64
		for i := range groups {
			t := o.of(&groups[i])
			count, sum = count+t.Count, sum+minorOf(t.Sum)
		}
		if count == 0 && o.name != "accepted" && o.name != "paid" {
			continue
		}
		rows = append(rows, outcomeRow{v.say("report.outcome." + o.name), types.Tally{Count: count, Sum: v.fromMinor(sum)}, o.name != "accepted" && o.name != "refused"})
	}
	return rows
}

// groupsShown bounds the people of a report; the others are one row.
const groupsShown = 40

// rows are groups for people, the one that most was paid for first.
func (v *visit) rows(groups []types.StatisticsGroup, name func(string) string) []groupRow {
	all := make([]groupRow, 0, len(groups))
	for _, g := range groups {
		all = append(all, groupRow{name(g.Group), g.Accepted, g.Booked.Paid, g.Refused.Count, minorOf(g.Booked.Paid.Sum)})
	}
	slices.SortStableFunc(all, func(a, b groupRow) int { return cmp.Compare(b.minor, a.minor) })
	if len(all) <= groupsShown {
		return all
	}
	rest := groupRow{Name: v.say("report.others", "n", len(all)-groupsShown+1)}
	var asked int64
	for _, r := range all[groupsShown-1:] {
		rest.Asked.Count, rest.Paid.Count, rest.Refused = rest.Asked.Count+r.Asked.Count, rest.Paid.Count+r.Paid.Count, rest.Refused+r.Refused
		asked, rest.minor = asked+minorOf(r.Asked.Sum), rest.minor+r.minor
	}
	rest.Asked.Sum, rest.Paid.Sum = v.fromMinor(asked), v.fromMinor(rest.minor)
	return append(all[:groupsShown-1], rest)
}

// minorOf is a sum that the API wrote, in minor units.
func minorOf(s types.Sum) int64 {
	text, negative := strings.CutPrefix(s.Amount, "-")
	m, _ := domain.ParseMoney(text, domain.Currency(s.Currency)) // it wrote it
	if negative {
		return -m.Minor
	}
	return m.Minor
}

// fromMinor is an amount in the merchant's currency.
func (v *visit) fromMinor(minor int64) types.Sum { return sumIn(minor, v.about.Profile.Currency) }

func sumIn(n int64, currency string) types.Sum { return types.Sum(minor(n, domain.Currency(currency))) }
