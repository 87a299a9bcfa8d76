package console

import (
	"slices"
	"strings"

	"github.com/amends-ledger/amends/api/types"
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
	s.Net += MinorOf(b.Net)
	s.Paid += MinorOf(b.Paid.Sum)
	s.Returned += MinorOf(b.Returned.Sum)
	s.Recovered += MinorOf(b.Recovered.Sum)
	s.Payouts += b.Paid.Count
}

func asBooked(s BookedSum) bool {
	return s.Paid != 0 || s.Payouts > 0 || s.Returned != 0 || s.Recovered != 0
}

// Parts explains the net figure. It is nil if that is simply what was paid.
func (s BookedSum) Parts(v *Visit, currency string) []KeyValue {
	if s.Returned == 0 && s.Recovered == 0 {
		return nil
	}
	all := []KeyValue{{Key: v.Say("report.paid"), Value: ShownIn(s.Paid, currency)}}
	if s.Returned != 0 {
		all = append(all, KeyValue{Key: v.Say("report.returned"), Value: ShownIn(s.Returned, currency)})
	}
	if s.Recovered != 0 {
		all = append(all, KeyValue{Key: v.Say("report.recovered"), Value: ShownIn(s.Recovered, currency)})
	}
	return all
}

// payoutsHead keeps money that is only reserved apart from money that moved.
func payoutsHead(v *Visit, totals *types.Totals) *TableHead {
	head := TotalsHead(v, totals, []SumOf{{Label: "records.reserved", Groups: OpenStates()}})
	head.Sums = append(netPaid(v, totals.Booked), head.Sums...)
	return head
}

// netPaid is that figure with its parts, for each currency.
func netPaid(v *Visit, booked []types.Booked) (all []KeyValue) {
	for _, b := range booked {
		var s BookedSum
		s.Add(b)
		all = append(all, KeyValue{Key: v.Say("report.net"), Value: ShownIn(s.Net, b.Net.Currency)})
		all = append(all, s.Parts(v, b.Net.Currency)...)
	}
	return all
}

// OpenStates are those in which a payout reserves its amount.
func OpenStates() []string { return StateGroups[1].States }

// TotalsHead is the head of a table whose totals the API has added up. Sums without rows are left out.
func TotalsHead(v *Visit, totals *types.Totals, sums []SumOf) *TableHead {
	head := &TableHead{Count: totals.Count, More: totals.Truncated}
	for _, s := range sums {
		var shown []string
		for _, t := range Tallies(totals, s.Groups) {
			text, _ := ShowMoney(t.Sum) // it accepts a Sum
			shown = append(shown, text)
		}
		if shown != nil {
			head.Sums = append(head.Sums, KeyValue{Key: v.Say(s.Label), Value: strings.Join(shown, " + ")})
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
			all[i] = types.Tally{Count: all[i].Count + g.Count, Sum: SumIn(MinorOf(all[i].Sum)+MinorOf(g.Sum), g.Sum.Currency)}
		} else {
			all = append(all, g.Tally)
		}
	}
	return all
}
