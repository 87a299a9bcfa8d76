package report

import (
	"cmp"
	"slices"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/console/display"
	"github.com/amends-ledger/amends/internal/console/parts"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/report"
)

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
