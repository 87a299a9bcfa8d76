// Package report has the home page, the report and exports.
package report

import (
	"cmp"
	"embed"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/console/display"
	"github.com/amends-ledger/amends/internal/console/parts"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/report"
)

//go:embed templates
var templates embed.FS

// Screen is for console.Screens.
var Screen = shell.Screen{Templates: templates, Handlers: []shell.Handler{exportsHandler, exportHandler, homeHandler, reportHandler}}

// reportHandler shows where the money of a period went, beside the period before, and the
// accounting summary.
var reportHandler = shell.Handler{Of: &shell.ReportPage, Get: showReport}

type reportView struct {
	Form     *display.Form
	Period   parts.Period
	From, To string // in the form: the period, or the invalid one that was entered
	Currency string
	All      bool   // it covers all merchants with that currency
	Merchant string // or what stands for all
	By, Sort string

	Before, After              string // addresses of the neighbouring periods
	Presets, Scopes, Groupings []display.Choice

	Headlines      []headline
	Trend          *chart
	Name, Compared string // of the period, and of the days that it is compared with
	HasEarlier     bool   // those have requests or money
	Running        string // says that the period is not over
	Table          *reportTable

	Money     *types.Period
	Movements []display.KeyValue // between its opening and closing balance
	Held      bool               // at the end
	Outcomes  []outcomeRow
	Files     []string // exports that the person may create
	Formats   []string
	Made      *shell.Moment
	Zone      string
	Latest    *display.Choice // see latestMonth
	Simulated bool            // the figures include payouts that the sandbox paid
}

// outcomeRow is what became of some requests.
type outcomeRow struct {
	Name, Count string
	Sum         types.Sum
	Part        bool // of the accepted ones
}

func (r *reportView) PageTitle(v *shell.Visit) string {
	return v.Say("report.title.of", "period", r.Name)
}

func showReport(v *shell.Visit) (any, error) {
	now := v.Console.Now()
	p, invalid := reportPeriod(v)
	if invalid != nil { // the page stays, so that the dates can be corrected
		p = parts.MonthsUpTo(now.In(v.Zone), 1)
	}
	r := &reportView{
		Form: v.NewForm(), Period: p, Name: name(p, v), Currency: v.About.Profile.Currency, All: v.CoversCurrency(), Merchant: v.ShopName(),
		Made: v.At(&now), Zone: v.Zone.String(),
	}
	r.From, r.To = p.From(), p.To()
	if invalid != nil {
		r.From, r.To = v.FormValue("from"), v.FormValue("to")
	}
	if r.All {
		r.Currency = strings.ToUpper(v.FormValue("currency"))
		r.Merchant = v.Say("report.all", "currency", r.Currency)
		if v.OwnsEveryShop() {
			r.Merchant = v.Say("home.all.own")
		}
		if _, err := domain.ParseMoney("1", domain.Currency(r.Currency)); err != nil {
			return nil, &types.Problem{Status: http.StatusNotFound, Code: "NOT_FOUND"}
		}
	}
	r.addControls(v)
	if err := r.addScopes(v); err != nil {
		return nil, err
	}
	if v.FormValue("format") == "csv" && v.Can("create-export") && invalid == nil {
		return r.download(v)
	}
	if err := r.addFigures(v); err != nil {
		return nil, err
	}
	if !r.All {
		if err := r.addAccounts(v); err != nil {
			return nil, err
		}
	}
	if r.Table == nil {
		var err error
		if r.Latest, err = latestMonth(v, r.Period.Start.Format(parts.MonthLayout)); err != nil {
			return nil, err
		}
	}
	return r, invalid
}

// link is the address of a page about a period of the report's merchants, with further parameters.
func (r *reportView) link(path string, p parts.Period, pairs ...string) string {
	q := query(p)
	if r.All {
		q.Set("currency", r.Currency)
	}
	for pair := range slices.Chunk(pairs, 2) {
		q.Set(pair[0], pair[1])
	}
	return shell.Root + path + "?" + q.Encode()
}

func (r *reportView) addControls(v *shell.Visit) {
	groupings := []string{"month", "day", "reason", "agent", "item", "customer", "rule"}
	if r.All {
		groupings = append(groupings, "merchant")
	}
	if r.By = v.FormValue("by"); !slices.Contains(groupings, r.By) {
		r.By = "reason"
	}
	for _, by := range groupings {
		r.Groupings = append(r.Groupings, display.Choice{Name: v.Say("report.by." + by), Href: r.link("/report", r.Period, "by", by) + "#groups", Here: by == r.By})
	}
	r.Sort = v.FormValue("sort")
	if !slices.Contains(sortsBy(r.By), r.Sort) {
		r.Sort = sortsBy(r.By)[0]
	}
	for _, preset := range []struct {
		name string
		days int
	}{{"report.preset.today", 1}, {"report.preset.week", 7}} {
		p := periodOf(report.LastDays(v.Console.Now().In(v.Zone), preset.days))
		r.Presets = append(r.Presets, display.Choice{Name: v.Say(preset.name), Href: r.link("/report", p, "by", r.By), Here: p == r.Period})
	}
	for _, n := range []int{1, 3, 12} {
		r.Presets = append(r.Presets, display.Choice{Name: v.Say("report.preset." + strconv.Itoa(n)), Href: r.link("/report", parts.MonthsUpTo(last(r.Period), n), "by", r.By), Here: n == r.Period.Months()})
	}
	if r.Before = r.link("/report", shift(r.Period, -1), "by", r.By); r.Period.To() < v.Console.Now().In(v.Zone).Format(time.DateOnly) {
		r.After = r.link("/report", shift(r.Period, 1), "by", r.By)
	}
}

// addScopes links from a merchant to its currency, and from there to the others.
func (r *reportView) addScopes(v *shell.Visit) (err error) {
	if v.OneShop() {
		return nil
	}
	currencies := []string{r.Currency}
	if r.All {
		currencies, err = parts.AllCurrencies(v)
		currencies = slices.DeleteFunc(currencies, func(c string) bool { return c == r.Currency })
	}
	for _, c := range currencies {
		r.Scopes = append(r.Scopes, display.Choice{Name: v.Say("report.all", "currency", c), Href: r.link("/report", r.Period, "by", r.By, "merchant", "", "currency", c)})
	}
	return err
}

// days is the period as lists take it.
func (r *reportView) days() client.Days {
	return client.Days{From: r.Period.From(), Before: r.Period.End.Format(time.DateOnly)}
}

// addAccounts adds the wallet's summary and the files for the books.
func (r *reportView) addAccounts(v *shell.Visit) error {
	if v.Can("create-export") {
		r.Files, r.Formats = []string{"payouts", "wallet", "quota"}, parts.ExportFormats
		if v.Can("get-reconciliation") { // the roles that see the books
			r.Files = append(r.Files, "journal", "trial-balance")
		}
	}
	m, err := v.Merchant.WalletPeriod(v.Context(), r.days())
	r.Money, r.Held = &m, display.MinorOf(types.Sum(m.Closing.Held)) != 0
	for _, row := range []struct {
		sign, name string
		sum        types.Sum
	}{
		{"+", "report.credited", m.ToppedUp},
		{"−", "report.reversed", m.Reversed},
		{"−", "report.debited", m.Withdrawn},
		{"−", "report.fees", m.Fees},
		{"−", "report.differences", m.Differences},
		{"−", "report.paid", m.Paid},
		{"+", "report.returned", m.Returned},
		{"+", "report.recovered", m.Recovered},
	} {
		if n := display.MinorOf(row.sum); n != 0 {
			r.Movements = append(r.Movements, display.KeyValue{Key: row.sign + " " + v.Say(row.name), Value: display.ShownIn(n, row.sum.Currency)})
		}
	}
	return err
}

// latestMonth leads to the report for the month of the page's newest request. It is nil unless that
// month is before the given one.
func latestMonth(v *shell.Visit, before string) (*display.Choice, error) {
	q := url.Values{}
	if v.CoversCurrency() {
		q.Set("currency", strings.ToUpper(v.FormValue("currency")))
	}
	page, err := parts.Covered(v).PayoutsPage(v.Context(), client.PayoutFilter{Currency: q.Get("currency")}, client.Page{Limit: 1})
	if err != nil || len(page.Payouts) == 0 || page.Payouts[0].RequestedDay == "" {
		return nil, err
	}
	month := page.Payouts[0].RequestedDay[:len(parts.MonthLayout)]
	if month >= before {
		return nil, nil
	}
	q.Set("month", month)
	return &display.Choice{Name: month, Href: shell.Root + "/report?" + q.Encode()}, nil
}

// hasSimulated reports whether the sandbox paid a payout of the period on a ledger that is live now.
// It looks at the newest, since test payouts come after imported history.
func hasSimulated(v *shell.Visit, days client.Days) (bool, error) {
	filter := client.PayoutFilter{On: days, Statuses: []string{string(domain.Paid)}, Rail: types.SandboxRail}
	page, err := parts.Covered(v).PayoutsPage(v.Context(), filter, client.Page{Limit: 1})
	return len(page.Payouts) > 0 && parts.IsTestPayout(&page.Payouts[0]), err
}

// outcomes adds up what became of all requests.
func outcomes(v *shell.Visit, groups []types.StatisticsGroup, currency string) []outcomeRow {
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
			count, sum = count+t.Count, sum+display.MinorOf(t.Sum)
		}
		if count == 0 {
			continue
		}
		rows = append(rows, outcomeRow{v.Say("report.outcome." + o.name), parts.ShowCount(count), display.SumIn(sum, currency), o.name != "accepted" && o.name != "refused"})
	}
	return rows
}

// reportPeriod reads from and to, or else month. The default is the current month.
func reportPeriod(v *shell.Visit) (p parts.Period, err error) {
	now := v.Console.Now().In(v.Zone)
	from, to := strings.TrimSpace(v.FormValue("from")), strings.TrimSpace(v.FormValue("to"))
	if from+to+v.FormValue("month") == "" && isSampleShop(v) {
		return periodOf(report.LastDays(now, parts.SampleReportDays)), nil
	}
	if from+to == "" {
		month, err := time.Parse(parts.MonthLayout, cmp.Or(strings.TrimSpace(v.FormValue("month")), now.Format(parts.MonthLayout)))
		if err != nil {
			return p, v.Wrong("report.month", "text", v.FormValue("month"))
		}
		return parts.MonthsUpTo(month, 1), nil
	}
	if p.Start, err = time.Parse(time.DateOnly, cmp.Or(from, to)); err != nil {
		return p, v.Wrong("records.day", "day", cmp.Or(from, to))
	}
	if p.End, err = time.Parse(time.DateOnly, cmp.Or(to, now.Format(time.DateOnly))); err != nil {
		return p, v.Wrong("records.day", "day", to)
	}
	if p.End = p.End.AddDate(0, 0, 1); days(p) < 1 || p.End.After(p.Start.AddDate(parts.MaxReportYears, 0, 0)) {
		return p, v.Wrong("report.span.wrong", "years", parts.MaxReportYears)
	}
	return p, nil
}

func last(p parts.Period) time.Time { return p.End.AddDate(0, 0, -1) }

func periodOf(p report.Period) parts.Period { return parts.Period{Start: p.Start, End: p.End} }

func days(p parts.Period) int { return p.Span().Days() }

func shift(p parts.Period, n int) parts.Period { return periodOf(p.Span().Shift(n)) }

// split returns the period's days or months, with the names that the statistics give them.
func split(p parts.Period, by string) (names []string, periods []parts.Period) {
	for at := p.Start; at.Before(p.End); {
		name, next := at.Format(time.DateOnly), at.AddDate(0, 0, 1)
		if by == "month" {
			name, next = at.Format(parts.MonthLayout), parts.MonthsUpTo(at, 1).End
		}
		if next.After(p.End) {
			next = p.End
		}
		names, periods, at = append(names, name), append(periods, parts.Period{Start: at, End: next}), next
	}
	return names, periods
}

// query is the period as the report and the records read it.
func query(p parts.Period) url.Values {
	if p.Month() != "" {
		return url.Values{"month": {p.Month()}}
	}
	return url.Values{"from": {p.From()}, "to": {p.To()}}
}

func name(p parts.Period, v *shell.Visit) string {
	switch {
	case days(p) == 1:
		return p.From()
	case p.Months() == 0:
		return v.Say("report.span", "from", p.From(), "to", p.To())
	}
	return cmp.Or(p.Month(), v.Say("report.span", "from", p.Start.Format(parts.MonthLayout), "to", last(p).Format(parts.MonthLayout)))
}
