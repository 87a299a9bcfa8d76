package cli

import (
	"maps"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/cli/print"
	"github.com/amends-ledger/amends/internal/report"
)

// comparisonRow is a period beside the one before, in one currency.
type comparisonRow struct {
	Currency      string `json:"currency" col:"currency"`
	From          string `json:"from" col:"from"`
	To            string `json:"to" col:"to"`
	Payouts       int64  `json:"payouts" col:"payouts,right"`
	Net           string `json:"net" col:"net,right,main"`
	BeforeFrom    string `json:"before_from" col:"before from"`
	BeforeTo      string `json:"before_to" col:"before to"`
	BeforePayouts int64  `json:"before_payouts" col:"payouts before,right"`
	BeforeNet     string `json:"before_net" col:"net before,right,main"`
	NetChange     string `json:"net_change" col:"change,right,main"`
}

// netPaid is in minor units.
type netPaid struct{ payouts, net int64 }

func netByCurrency(groups []types.StatisticsGroup) map[string]netPaid {
	all := map[string]netPaid{}
	for _, g := range groups {
		text, negative := strings.CutPrefix(g.Booked.Net.Amount, "-")
		net, _ := domain.ParseMoney(text, domain.Currency(g.Booked.Net.Currency)) // the API wrote it
		if negative {
			net.Minor = -net.Minor
		}
		sum := all[g.Booked.Net.Currency]
		all[g.Booked.Net.Currency] = netPaid{sum.payouts + g.Booked.Paid.Count, sum.net + net.Minor}
	}
	return all
}

func (a *app) showComparison(s *types.Statistics) error {
	now, before := netByCurrency(s.Groups), netByCurrency(s.Before.Groups)
	currencies := slices.AppendSeq(slices.Collect(maps.Keys(now)), maps.Keys(before))
	slices.Sort(currencies)
	var rows []comparisonRow
	for _, c := range slices.Compact(currencies) {
		amount := func(minor int64) string { return domain.Money{Minor: minor, Currency: domain.Currency(c)}.Amount() }
		rows = append(rows, comparisonRow{
			Currency: c, From: s.From, To: s.To, Payouts: now[c].payouts, Net: amount(now[c].net),
			BeforeFrom: s.Before.From, BeforeTo: s.Before.To, BeforePayouts: before[c].payouts, BeforeNet: amount(before[c].net),
			NetChange: report.Change(before[c].net, now[c].net),
		})
	}
	return print.Listing[comparisonRow]{Name: "comparison", Rows: print.Each(rows), Empty: a.Words.Say("none.payouts")}.Show(&a.Printer)
}
