package report

import (
	"bytes"
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/console/display"
	"github.com/amends-ledger/amends/internal/console/parts"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/report"
	"github.com/amends-ledger/amends/internal/report/export"
)

// groupsShown items or customers are listed at first, and moreGroupsShown on request. The download has more.
const groupsShown, moreGroupsShown = 10, 200

func rowLimit(v *shell.Visit, by string) int {
	if by == "rule" || v.FormValue("more") != "" {
		return moreGroupsShown
	}
	return groupsShown
}

// reportTable is a report's period in groups.
type reportTable struct {
	Rows            []reportRow
	Total           reportRow
	Longest         int64 // bar
	ByTime, ByRule  bool
	About, Download string
	Headings        map[string]display.Choice // by what they sort
	Articles        *articleFindings          // only by item
	Pager           *display.Pager
}

type reportRow struct {
	Name, Href, RefusedHref         string
	Amount, Payouts, Share, Refused string
	Orders, Rate                    string // of an article
	Unusual                         bool
	Bar                             int64
	Rest                            bool // it has no name of its own
}

func (r *reportView) table(v *shell.Visit, found *types.Statistics) *reportTable {
	groups := found.Groups
	t, total := &reportTable{ByTime: byTime(r.By), ByRule: r.By == "rule"}, parts.SumGroups(groups...)
	if about := "report.about." + r.By; display.HasText(about) {
		t.About = v.Say(about)
	}
	if v.Can("create-export") {
		t.Download = r.link("/report", r.Period, "by", r.By, "sort", r.Sort, "format", "csv")
	}
	t.Headings = r.headings(v)
	row := func(name string, s parts.ReportSum, p parts.Period, filter ...string) reportRow {
		out := reportRow{
			Name: name, Href: r.link("/records", p, filter...), Bar: s.Net,
			Amount: display.ShownIn(s.Net, r.Currency), Payouts: parts.ShowCount(s.Payouts), Share: percent(s.Net, total.Net, 1), Refused: parts.ShowCount(s.Refused),
		}
		if asBooked(s.BookedSum) {
			out.Href += "&booked=yes"
		}
		if s.Refused > 0 { // a refused request may be in any currency
			out.RefusedHref = r.link("/records", p, append(filter, "status", string(domain.Refused), "currency", r.Currency)...)
		}
		if r.Sort == report.SortPayouts || r.Sort == report.SortRefused || r.Sort == sortRequested {
			out.Bar = figureOf(s, r.Sort)
		}
		switch {
		case t.ByTime:
			out.Share = shareOfSales(s)
		case t.ByRule:
			out.Href, out.Amount, out.Share = out.RefusedHref, display.ShownIn(s.RefusedAmount, r.Currency), percent(s.Refused, total.Refused, 1)
		}
		return out
	}
	t.Total = row(v.Say("report.total"), total, r.Period)
	names, periods := split(r.Period, r.By)
	groups = r.sorted(groups)
	if r.All && (r.By == "merchant" || r.By == "agent") { // a platform has thousands
		groups, t.Pager = parts.PageOf(v, groups)
	}
	profiles := parts.MerchantProfiles{}
	for _, g := range groups {
		p, filter := r.Period, []string{groupFilters[r.By], g.Group}
		switch i, found := slices.BinarySearch(names, g.Group); {
		case t.ByTime && found:
			p, filter = periods[i], nil
		case g.Group == "" && t.ByRule:
			continue
		case g.Group == "":
			filter = []string{"without", r.By}
		}
		one := row(r.groupName(v, g), sumGroup(g), p, filter...)
		if r.By == "merchant" && g.Group != "" {
			one.Name, _ = profiles.Visit(v, g.Group)
		}
		if r.By == report.ByCustomer && g.Group != "" && len(t.Rows) < groupsShown { // each name takes a search of the period
			one.Name = r.customerName(v, g.Group)
		}
		one.addRate(g.Article)
		if one.Rest = g.Group == ""; g.Others > 0 || one.Rest && !display.HasText("report.without."+r.By) { // no filter selects these
			one.Href, one.RefusedHref, one.Bar = "", "", 0
		}
		if g.Others > 0 && rankedByAPI(r.By) && rowLimit(v, r.By) == groupsShown {
			one.Href = r.link("/report", r.Period, "by", r.By, "sort", r.Sort, "more", "yes") + "#groups"
		}
		t.Rows, t.Longest = append(t.Rows, one), max(t.Longest, one.Bar)
	}
	for _, c := range countRows(v, found.Groups) {
		signed := strings.NewReplacer("-", "−").Replace
		t.Rows = append(t.Rows, reportRow{
			Name: c.name, Rest: true, Payouts: signed(parts.ShowCount(c.payouts)), Refused: signed(parts.ShowCount(c.refused)),
			Amount: "–", Share: "–", Orders: "–", Rate: "–",
		})
	}
	if r.By == report.ByItem {
		r.addArticles(v, t, found)
	}
	return t
}

// groupFilters are the parameters by which Records selects a group.
var groupFilters = map[string]string{"reason": "reason", "agent": "requester", "item": "item", "customer": "label", "rule": "rule", "merchant": "merchant"}

func (r *reportView) groupName(v *shell.Visit, g types.StatisticsGroup) string {
	switch without := "report.without." + r.By; {
	case g.Others > 0:
		return v.Say("report.others", "n", g.Others)
	case g.Group == "" && display.HasText(without):
		return v.Say(without)
	case g.Group == "":
		return "–"
	case r.By == "reason":
		return parts.ReasonName(v, g.Group)
	case r.By == "agent":
		return requesters(v, []types.StatisticsGroup{g})(g.Group)
	case r.By == "rule":
		return parts.RuleName(v, g.Group)
	}
	return g.Group
}

// customerName returns a customer's masked account, or else their label, which is all that statistics have.
func (r *reportView) customerName(v *shell.Visit, label string) string {
	filter := client.PayoutFilter{CustomerLabel: label, Currency: r.Currency, On: client.Days{From: r.Period.From(), Before: r.Period.End.Format(time.DateOnly)}}
	found, err := parts.Covered(v).PayoutsPage(v.Context(), filter, client.Page{Limit: 1})
	if err != nil || len(found.Payouts) == 0 || display.IsErased(found.Payouts[0].Customer) {
		return label
	}
	return found.Payouts[0].Customer
}

// downloadRow is a row of the report's CSV file.
type downloadRow struct {
	parts.ReportSum
	name       string
	hasSales   bool
	article    types.ArticleRate
	onlyCounts bool // see countRow
}

func (r *reportView) downloadFields() (fields export.Fields[downloadRow]) {
	add := func(name string, kind export.Kind, cell func(*downloadRow) export.Cell) {
		fields = append(fields, export.Field[downloadRow]{Name: name, Kind: kind, Cell: cell})
	}
	currency := domain.Currency(r.Currency)
	add("report.by."+r.By, export.Text, func(d *downloadRow) export.Cell { return export.Cell{Text: d.name} })
	add("column.currency", export.Text, func(*downloadRow) export.Cell { return export.Cell{Text: r.Currency} })
	add("report.net", export.Amount, func(d *downloadRow) export.Cell { return export.Cell{Int: d.Net, Currency: currency} })
	add("report.payouts", export.Integer, func(d *downloadRow) export.Cell { return export.Cell{Int: d.Payouts} })
	add("report.outcome.refused", export.Integer, func(d *downloadRow) export.Cell { return export.Cell{Int: d.Refused} })
	add("report.requested", export.Amount, func(d *downloadRow) export.Cell { return export.Cell{Int: d.RefusedAmount, Currency: currency} })
	if byTime(r.By) {
		add("report.sales.amount", export.Amount, func(d *downloadRow) export.Cell {
			return export.Cell{Int: d.Sales, Currency: currency, None: !d.hasSales}
		})
	}
	if r.By == report.ByItem {
		add("report.orders", export.Integer, func(d *downloadRow) export.Cell {
			return export.Cell{Int: d.article.Orders, None: d.article.Orders == 0}
		})
		add("report.rate", export.Text, func(d *downloadRow) export.Cell { return export.Cell{Text: d.article.Rate, None: d.onlyCounts} })
	}
	return fields
}

// download sends the table as CSV. It names customers only by label.
func (r *reportView) download(v *shell.Visit) (any, error) {
	found, err := r.statistics(v, r.Period, r.By, 0)
	if err != nil {
		return nil, err
	}
	fields := r.downloadFields()
	var headers []string
	for _, f := range fields {
		headers = append(headers, display.Capital(v.Lang, v.Say(f.Name)))
	}
	var rows []downloadRow
	for _, g := range r.sorted(found.Groups) {
		row := downloadRow{ReportSum: sumGroup(g), name: r.groupName(v, g), hasSales: g.Sales != nil}
		if g.Article != nil {
			row.article = *g.Article
		}
		rows = append(rows, row)
	}
	for _, c := range countRows(v, found.Groups) {
		row := downloadRow{name: c.name, onlyCounts: true}
		row.Payouts, row.Refused = c.payouts, c.refused
		rows = append(rows, row)
	}
	var file bytes.Buffer
	out, cells := export.NewCSV(&file, true), make([]export.Cell, len(fields))
	err = out.Begin("report", fields.Columns(), headers)
	for i := range rows {
		fields.Fill(cells, &rows[i])
		err = cmp.Or(err, out.Row(cells))
	}
	if err = cmp.Or(err, out.End()); err != nil {
		return nil, err
	}
	name := fmt.Sprintf("%s-by-%s-%s-%s.csv", cmp.Or(v.Merchant.ID(), r.Currency), r.By, r.Period.From(), r.Period.To())
	return parts.SendFile(v, strings.ReplaceAll(name, "/", "-"), "text/csv; charset=utf-8", file.Bytes())
}

// requesters names the groups of statistics by requester in the same way.
func requesters(v *shell.Visit, groups []types.StatisticsGroup) func(string) string {
	automated := map[string]bool{}
	for _, g := range groups {
		automated[g.Group] = g.Automated.Count > 0
	}
	return func(actor string) string {
		if automated[actor] {
			return v.Say("team.automated.name", "id", parts.Who(v, actor))
		}
		return parts.Who(v, actor)
	}
}

// The orders of rows that only the console has.
const sortTime, sortShareOfSales, sortRequested = "time", "sales", "requested"

// sortsBy returns what the rows of a grouping can be sorted by, the default first.
func sortsBy(by string) []string {
	switch {
	case byTime(by):
		return []string{sortTime, report.SortNet, sortShareOfSales, report.SortPayouts, report.SortRefused}
	case by == report.ByRule:
		return []string{report.SortRefused, sortRequested}
	case by == report.ByItem:
		return []string{report.SortNet, report.SortPayouts, report.SortRefused, report.SortOrders, report.SortRate}
	}
	return []string{report.SortNet, report.SortPayouts, report.SortRefused}
}

// rankedByAPI reports whether a grouping may have more groups than are listed.
func rankedByAPI(by string) bool { return by == report.ByItem || by == report.ByCustomer }

func (r *reportView) headings(v *shell.Visit) map[string]display.Choice {
	names := map[string]string{
		sortTime: "report.by." + r.By, sortShareOfSales: "report.sales", sortRequested: "report.requested",
		report.SortNet: "report.net", report.SortPayouts: "report.payouts", report.SortRefused: "report.outcome.refused",
		report.SortOrders: "report.orders", report.SortRate: "report.rate",
	}
	all := map[string]display.Choice{}
	for _, sort := range sortsBy(r.By) {
		pairs := []string{"by", r.By, "sort", sort}
		if v.FormValue("more") != "" {
			pairs = append(pairs, "more", "yes")
		}
		all[sort] = display.Choice{Name: v.Say(names[sort]), Href: r.link("/report", r.Period, pairs...) + "#groups", Here: sort == r.Sort}
	}
	return all
}

func figureOf(s parts.ReportSum, sort string) int64 {
	switch sort {
	case report.SortPayouts:
		return s.Payouts
	case report.SortRefused:
		return s.Refused
	case sortRequested:
		return s.RefusedAmount
	case sortShareOfSales:
		if s.Sales <= 0 {
			return -1
		}
		return int64(1e9 * float64(s.NetOfSales) / float64(s.Sales))
	}
	return s.Net
}

// sorted puts the highest figure first, and the rows without a name last.
func (r *reportView) sorted(groups []types.StatisticsGroup) []types.StatisticsGroup {
	type summed struct {
		*types.StatisticsGroup
		sum parts.ReportSum
	}
	rows := make([]*summed, len(groups)) // a platform has thousands, so each is added up once
	for i := range groups {
		rows[i] = &summed{&groups[i], parts.SumGroups(groups[i])}
	}
	slices.SortStableFunc(rows, func(a, b *summed) int {
		if a.Group == "" || b.Group == "" {
			return cmp.Or(cmp.Compare(b.Group, a.Group), cmp.Compare(b.Others, a.Others))
		}
		if r.Sort == sortTime || rankedByAPI(r.By) {
			return 0
		}
		return cmp.Or(cmp.Compare(figureOf(b.sum, r.Sort), figureOf(a.sum, r.Sort)), cmp.Compare(b.sum.Net, a.sum.Net))
	})
	sorted := make([]types.StatisticsGroup, len(rows))
	for i, row := range rows {
		sorted[i] = *row.StatisticsGroup
	}
	return sorted
}
