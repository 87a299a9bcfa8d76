package feedlag

import (
	"context"
	"log/slog"

	"github.com/prometheus/client_golang/prometheus"
)

var (
	lagEvents = prometheus.NewDesc("amends_consumer_lag_events",
		"Events that a durable NATS consumer has not acknowledged.", []string{"consumer"}, nil)
	lagSeconds = prometheus.NewDesc("amends_consumer_lag_seconds",
		"Age of the oldest event that a durable NATS consumer has not acknowledged; 0 if there is none.", []string{"consumer"}, nil)
	retentionUsed = prometheus.NewDesc("amends_consumer_retention_used_ratio",
		"Share of the stream's age or size limit, whichever is larger, that a durable NATS consumer is behind. At about 1, it loses events.", []string{"consumer"}, nil)
)

// Describe implements prometheus.Collector.
func (m Meter) Describe(out chan<- *prometheus.Desc) {
	out <- lagEvents
	out <- lagSeconds
	out <- retentionUsed
}

// Collect implements prometheus.Collector. A lag that cannot be measured is absent rather than 0.
func (m Meter) Collect(out chan<- prometheus.Metric) {
	ctx, cancel := context.WithTimeout(context.Background(), m.Timeout)
	defer cancel()
	all, err := m.measure(ctx)
	if err != nil { // the feed reports a server that is unavailable
		slog.Debug("event feed: cannot measure the lag of consumers", "error", err)
	}
	for name, l := range all {
		out <- prometheus.MustNewConstMetric(lagEvents, prometheus.GaugeValue, float64(l.events), name)
		out <- prometheus.MustNewConstMetric(lagSeconds, prometheus.GaugeValue, l.age.Seconds(), name)
		out <- prometheus.MustNewConstMetric(retentionUsed, prometheus.GaugeValue, l.retentionUsed, name)
	}
}
