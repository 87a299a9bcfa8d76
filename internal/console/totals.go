package console

import (
	"slices"
	"strings"

	"github.com/amends-ledger/amends/api/types"
)

// sumOf is a labelled sum above a table: of the groups with one of some statuses or kinds.
type sumOf struct {
	label  string
	groups []string
}

// bookedSum adds up the money that moved, in minor units of one currency. Home, Records and the
// report all show it, so that a word means the same on each.
type bookedSum struct{ net, paid, returned, recovered, payouts int64 }

func (s *bookedSum) add(b types.Booked) {
	s.net += minorOf(b.Net)
	s.paid += minorOf(b.Paid.Sum)
	s.returned += minorOf(b.Returned.Sum)
	s.recovered += minorOf(b.Recovered.Sum)
	s.payouts += b.Paid.Count
}

func asBooked(s bookedSum) bool {
	return s.paid != 0 || s.payouts > 0 || s.returned != 0 || s.recovered != 0
}

// parts explains the net figure. It is nil if that is simply what was paid.
func (s bookedSum) parts(v *visit, currency string) []keyValue {
	if s.returned == 0 && s.recovered == 0 {
		return nil
	}
	all := []keyValue{{v.say("report.paid"), shownIn(s.paid, currency)}}
	if s.returned != 0 {
		all = append(all, keyValue{v.say("report.returned"), shownIn(s.returned, currency)})
	}
	if s.recovered != 0 {
		all = append(all, keyValue{v.say("report.recovered"), shownIn(s.recovered, currency)})
	}
	return all
}

// payoutsHead keeps money that is only reserved apart from money that moved.
func payoutsHead(v *visit, totals *types.Totals) *tableHead {
	head := totalsHead(v, totals, []sumOf{{"records.reserved", openStates()}})
	head.Sums = append(netPaid(v, totals.Booked), head.Sums...)
	return head
}

// netPaid is that figure with its parts, for each currency.
func netPaid(v *visit, booked []types.Booked) (all []keyValue) {
	for _, b := range booked {
		var s bookedSum
		s.add(b)
		all = append(all, keyValue{v.say("report.net"), shownIn(s.net, b.Net.Currency)})
		all = append(all, s.parts(v, b.Net.Currency)...)
	}
	return all
}

// openStates are those in which a payout reserves its amount.
func openStates() []string { return stateGroups[1].states }

// totalsHead is the head of a table whose totals the API has added up. Sums without rows are left out.
func totalsHead(v *visit, totals *types.Totals, sums []sumOf) *tableHead {
	head := &tableHead{Count: totals.Count, More: totals.Truncated}
	for _, s := range sums {
		var shown []string
		for _, t := range tallies(totals, s.groups) {
			text, _ := showMoney(t.Sum) // it accepts a Sum
			shown = append(shown, text)
		}
		if shown != nil {
			head.Sums = append(head.Sums, keyValue{v.say(s.label), strings.Join(shown, " + ")})
		}
	}
	return head
}

// tallies adds up some groups, for each currency.
func tallies(totals *types.Totals, groups []string) (all []types.Tally) {
	for _, g := range totals.Groups {
		if !slices.Contains(groups, g.Group) {
			continue
		}
		if i := slices.IndexFunc(all, func(t types.Tally) bool { return t.Sum.Currency == g.Sum.Currency }); i >= 0 {
			all[i] = types.Tally{Count: all[i].Count + g.Count, Sum: sumIn(minorOf(all[i].Sum)+minorOf(g.Sum), g.Sum.Currency)}
		} else {
			all = append(all, g.Tally)
		}
	}
	return all
}
