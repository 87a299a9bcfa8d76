package server

import (
	"log/slog"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"github.com/amends-ledger/amends/internal/audit/witness"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/config/settings"
	"github.com/amends-ledger/amends/internal/node"
	"github.com/amends-ledger/amends/internal/problem"
)

// witnesses starts what offers the checkpoints to others. No payout waits for them.
func (o *Options) witnesses(m *node.Node, h datadir.Home, metrics prometheus.Registerer) (*witness.Panel, error) {
	all, err := settings.ParseWitnesses(o.Config.Text("audit.witnesses"))
	if err != nil {
		return nil, problem.Usage("audit.witnesses: %v", err)
	}
	if len(all) == 0 || m.Checkpoints == nil {
		return nil, nil
	}
	p := witness.NewPanel(witness.PanelOptions{Checkpoints: m.Checkpoints, Witnesses: all, Dir: h.Checkpoints(), Log: slog.Default()})
	metrics.MustRegister(witnessGauges{p})
	m.StartOne("witnesses", m.AfterRecovery(p.Run))
	return p, nil
}

// witnessGauges tell how each witness stands.
type witnessGauges struct{ panel *witness.Panel }

var (
	witnessSize      = prometheus.NewDesc("amends_witness_events", "Events covered by the last checkpoint that a witness countersigned; 0 until the first after startup.", []string{"witness"}, nil)
	witnessAge       = prometheus.NewDesc("amends_witness_age_seconds", "Time since a witness last countersigned; absent until the first time after startup.", []string{"witness"}, nil)
	witnessAway      = prometheus.NewDesc("amends_witness_away", "1 if the last request to a witness for a countersignature failed.", []string{"witness"}, nil)
	witnessDisagrees = prometheus.NewDesc("amends_witness_disagrees", "1 if a witness has signed a conflicting history of this ledger. Investigate immediately.", []string{"witness"}, nil)
)

// Describe implements prometheus.Collector.
func (g witnessGauges) Describe(out chan<- *prometheus.Desc) {
	for _, d := range []*prometheus.Desc{witnessSize, witnessAge, witnessAway, witnessDisagrees} {
		out <- d
	}
}

// Collect implements prometheus.Collector.
func (g witnessGauges) Collect(out chan<- prometheus.Metric) {
	for _, s := range g.panel.States() {
		gauge := func(d *prometheus.Desc, v float64) {
			out <- prometheus.MustNewConstMetric(d, prometheus.GaugeValue, v, s.Name)
		}
		gauge(witnessSize, float64(s.Size))
		if !s.At.IsZero() {
			gauge(witnessAge, time.Since(s.At).Seconds())
		}
		gauge(witnessAway, one(s.Why != ""))
		gauge(witnessDisagrees, one(s.Disagrees))
	}
}
