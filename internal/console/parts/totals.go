package parts

import (
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/console/display"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/report"
)

// SumOf is a labelled sum above a table: of the groups with one of some statuses or kinds.
type SumOf struct {
	Label  string
	Groups []string
}

// BookedSum adds up the money that moved, in minor units of one currency. Home, Records and the
// report all show it, so that a word means the same on each.
type BookedSum struct{ Net, Paid, Returned, Recovered, Payouts int64 }

// Add includes what one group has booked.
func (s *BookedSum) Add(b types.Booked) {
	s.Net += display.MinorOf(b.Net)
	s.Paid += display.MinorOf(b.Paid.Sum)
	s.Returned += display.MinorOf(b.Returned.Sum)
	s.Recovered += display.MinorOf(b.Recovered.Sum)
	s.Payouts += b.Paid.Count
}

// Parts explains the net figure. It is nil if that is simply what was paid.
func (s BookedSum) Parts(v *shell.Visit, currency string) []display.KeyValue {
	if s.Returned == 0 && s.Recovered == 0 {
		return nil
	}
	all := []display.KeyValue{{Key: v.Say("report.paid"), Value: display.ShownIn(s.Paid, currency)}}
	if s.Returned != 0 {
		all = append(all, display.KeyValue{Key: v.Say("report.returned"), Value: display.ShownIn(s.Returned, currency)})
	}
	if s.Recovered != 0 {
		all = append(all, display.KeyValue{Key: v.Say("report.recovered"), Value: display.ShownIn(s.Recovered, currency)})
	}
	return all
}

// OpenStates are those in which a payout reserves its amount.
func OpenStates() []string { return display.StateGroups[1].States }

// TotalsHead is the head of a table whose totals the API has added up. Sums without rows are left out.
func TotalsHead(v *shell.Visit, totals *types.Totals, sums []SumOf) *display.TableHead {
	head := &display.TableHead{Count: totals.Count, More: totals.Truncated}
	for _, s := range sums {
		var shown []string
		for _, t := range Tallies(totals, s.Groups) {
			text, _ := display.ShowMoney(t.Sum) // it accepts a Sum
			shown = append(shown, text)
		}
		if shown != nil {
			head.Sums = append(head.Sums, display.KeyValue{Key: v.Say(s.Label), Value: strings.Join(shown, " + ")})
		}
	}
	return head
}

// Tallies adds up some groups, for each currency.
func Tallies(totals *types.Totals, groups []string) (all []types.Tally) {
	for _, g := range totals.Groups {
		if !slices.Contains(groups, g.Group) {
			continue
		}
		if i := slices.IndexFunc(all, func(t types.Tally) bool { return t.Sum.Currency == g.Sum.Currency }); i >= 0 {
			all[i] = types.Tally{Count: all[i].Count + g.Count, Sum: display.SumIn(display.MinorOf(all[i].Sum)+display.MinorOf(g.Sum), g.Sum.Currency)}
		} else {
			all = append(all, g.Tally)
		}
	}
	return all
}

// ReportSum adds up groups of one currency, in minor units.
type ReportSum struct {
	BookedSum
	Requests, Refused, RefusedAmount int64
	Sales, Orders, NetOfSales        int64 // of the groups whose sales are known
	PayoutsOfSales                   int64 // likewise
	SalesFailed                      bool
}

// SumGroups adds up groups of statistics.
func SumGroups(groups ...types.StatisticsGroup) (s ReportSum) {
	for _, g := range groups {
		s.Add(g.Booked)
		s.Requests, s.Refused, s.RefusedAmount = s.Requests+g.Accepted.Count+g.Refused.Count, s.Refused+g.Refused.Count, s.RefusedAmount+display.MinorOf(g.Refused.Sum)
		if g.Sales != nil {
			s.Sales, s.Orders, s.NetOfSales = s.Sales+display.MinorOf(g.Sales.Sum), s.Orders+g.Sales.Count, s.NetOfSales+display.MinorOf(g.Booked.Net)
			s.PayoutsOfSales += g.Booked.Paid.Count
		}
	}
	return s
}

// ShowCount is a count with separators.
func ShowCount(n int64) string {
	text, _ := display.ShowMoney(types.Sum{Amount: strconv.FormatInt(n, 10)}) // it accepts a Sum
	return text
}

// OnlyNeedsTopUp reports whether the wallet is empty or overdrawn, and nothing else is in the way.
func OnlyNeedsTopUp(obstacles []types.Failure) bool {
	isBalance := func(f types.Failure) bool { return f.Rule == string(domain.RuleInsufficientBalance) }
	isOther := func(f types.Failure) bool {
		isOverdraft := f.Rule == string(domain.RuleArrearsOutstanding) && f.Name == "wallet"
		return !isBalance(f) && !isOverdraft
	}
	return slices.ContainsFunc(obstacles, isBalance) && !slices.ContainsFunc(obstacles, isOther)
}

// LessThan compares two amounts that the API has written.
func LessThan(a, b types.Money, currency domain.Currency) bool {
	x, _ := domain.ParseMoney(a.Amount, currency) // both were written by it
	y, _ := domain.ParseMoney(b.Amount, currency)
	return x.Minor < y.Minor
}

// SumAmounts is what amounts come to.
func SumAmounts(v *shell.Visit, all []types.Money) types.Money {
	currency := domain.Currency(v.About.Profile.Currency)
	var total int64
	for _, m := range all {
		n, _ := domain.ParseMoney(m.Amount, currency) // the API wrote it, or we did
		total += n.Minor
	}
	return display.Minor(total, currency)
}

// RowsShown keeps a page short. A longer table begins with the rows that need a look.
const RowsShown = 60

// Periods of reports.
const (
	MonthLayout = "2006-01"
	// MaxReportYears keeps a report by day within the API's limit of groups.
	MaxReportYears = 25
	// SampleReportDays fill the report of the demo's shop, also on a month's first day.
	SampleReportDays = 30
)

// Period is a range of the merchant's days, as midnights in UTC. It excludes end.
type Period struct{ Start, End time.Time }

// MonthsUpTo is the period of n months whose last one has a day.
func MonthsUpTo(day time.Time, n int) Period {
	end := time.Date(day.Year(), day.Month()+1, 1, 0, 0, 0, 0, time.UTC)
	return Period{end.AddDate(0, -n, 0), end}
}

// From is the first day.
func (p Period) From() string { return p.Span().From() }

// To is the last day.
func (p Period) To() string { return p.Span().To() }

// Month is "" unless the period is one whole month.
func (p Period) Month() string {
	if p.Months() != 1 {
		return ""
	}
	return p.Start.Format(MonthLayout)
}

// Span converts the period.
func (p Period) Span() report.Period { return report.Period{Start: p.Start, End: p.End} }

// Months is the period's length.
func (p Period) Months() int { return p.Span().Months() }
