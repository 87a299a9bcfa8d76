package server

import (
	"strconv"

	"github.com/prometheus/client_golang/prometheus"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/books/funds"
)

var (
	fundsShortfall = prometheus.NewDesc("amends_funds_shortfall",
		"Amount by which a provider account is below the wallets that it backs; 0 if they are covered, absent while that is unknown.", []string{"rail", "currency"}, nil)
	fundsUnknown = prometheus.NewDesc("amends_funds_unknown",
		"1 if it is unknown whether a provider account covers the wallets that it backs. See amends funds show.", []string{"rail", "currency"}, nil)
)

// fundsGauges exports the last funds check.
type fundsGauges struct{ *funds.Checker }

// Describe implements prometheus.Collector.
func (fundsGauges) Describe(out chan<- *prometheus.Desc) {
	out <- fundsShortfall
	out <- fundsUnknown
}

// Collect implements prometheus.Collector.
func (g fundsGauges) Collect(out chan<- prometheus.Metric) {
	results, err := g.Last()
	if err != nil {
		for _, a := range g.Accounts {
			results = append(results, types.FundsAccount{Rail: a.Name(), Status: types.FundsUnknown})
		}
	}
	for _, r := range results {
		out <- prometheus.MustNewConstMetric(fundsUnknown, prometheus.GaugeValue, one(r.Status == types.FundsUnknown), r.Rail, r.Currency)
		if r.Status == types.FundsUnknown {
			continue
		}
		var amount float64
		if r.Shortfall != nil {
			amount, _ = strconv.ParseFloat(r.Shortfall.Amount, 64) // always a decimal number
		}
		out <- prometheus.MustNewConstMetric(fundsShortfall, prometheus.GaugeValue, amount, r.Rail, r.Currency)
	}
}
