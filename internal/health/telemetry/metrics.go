package telemetry

import (
	"github.com/prometheus/client_golang/prometheus"

	"github.com/amends-ledger/amends/domain"
)

// metrics are what is counted and measured as it happens.
type metrics struct {
	commands, refusals, breaks *prometheus.CounterVec
	commandSeconds             prometheus.Histogram
	appendCommands             prometheus.Histogram
	appendSeconds              prometheus.Histogram
	appendFailures             prometheus.Counter
	viewEvents, viewSeconds    prometheus.Histogram
	work                       *prometheus.CounterVec
	workSeconds                *prometheus.HistogramVec
	sends, railResults         *prometheus.CounterVec
	sendSeconds, railSeconds   *prometheus.HistogramVec
}

// Buckets from a sync of a fast disk to one that is broken, and from one to what a
// round holds.
var (
	diskSeconds  = []float64{.0001, .00025, .0005, .001, .0025, .005, .01, .025, .05, .1, .25, .5, 1, 5, 30}
	callSeconds  = []float64{.001, .005, .01, .025, .05, .1, .25, .5, 1, 2.5, 5, 10, 30}
	batchNumbers = []float64{1, 2, 4, 8, 16, 32, 64, 128, 256, 512, 1024, 2048, 4096, 8192, 16384}
)

func newMetrics(r prometheus.Registerer) metrics {
	counters := func(name, help string, labels ...string) *prometheus.CounterVec {
		c := prometheus.NewCounterVec(prometheus.CounterOpts{Name: name, Help: help}, labels)
		r.MustRegister(c)
		return c
	}
	histograms := func(name, help string, buckets []float64, labels ...string) *prometheus.HistogramVec {
		h := prometheus.NewHistogramVec(prometheus.HistogramOpts{Name: name, Help: help, Buckets: buckets}, labels)
		r.MustRegister(h)
		return h
	}
	histogram := func(name, help string, buckets []float64) prometheus.Histogram {
		h := prometheus.NewHistogram(prometheus.HistogramOpts{Name: name, Help: help, Buckets: buckets})
		r.MustRegister(h)
		return h
	}
	m := metrics{
		commands:       counters("amends_commands_total", "Commands by name and outcome: accepted, refused, repeated (idempotent replay), unchanged, key_reused, invalid, busy, unknown or failed.", "command", "outcome"),
		refusals:       counters("amends_refusals_total", "Rule failures in refused commands. One command can fail several rules.", "rule"),
		breaks:         counters("amends_breaks_total", "Reconciliation breaks opened, by kind. amends breaks ls lists those still open.", "kind"),
		commandSeconds: histogram("amends_command_seconds", "Command latency, from submission to the ledger until the result is durable.", diskSeconds),
		appendCommands: histogram("amends_append_commands", "Commands per append. Commands in one append share one fsync.", batchNumbers),
		appendSeconds:  histogram("amends_append_seconds", "Append latency, including fsync.", diskSeconds),
		viewEvents:     histogram("amends_view_batch_events", "Events applied to the views per transaction.", batchNumbers),
		viewSeconds:    histogram("amends_view_batch_seconds", "Duration of a view transaction.", callSeconds),
		work:           counters("amends_work_total", "Dispatcher tasks by outcome: done, again (will be retried), aside (held back) or failed.", "dispatcher", "outcome"),
		workSeconds:    histograms("amends_work_seconds", "Duration of a dispatcher task.", callSeconds, "dispatcher"),
		sends:          counters("amends_sms_sends_total", "Messages submitted to the SMS provider, by outcome: taken (accepted), rejected or failed.", "provider", "outcome"),
		sendSeconds:    histograms("amends_sms_send_seconds", "SMS provider latency per message.", callSeconds, "provider"),
		railResults:    counters("amends_rail_results_total", "Results of rail calls (pay, query): paid, pending, failed, not_found, or unknown if there was no response.", "rail", "call", "result"),
		railSeconds:    histograms("amends_rail_call_seconds", "Rail call latency.", callSeconds, "rail", "call"),
	}
	m.appendFailures = prometheus.NewCounter(prometheus.CounterOpts{Name: "amends_append_failures_total", Help: "Appends that failed in whole or in part."})
	r.MustRegister(m.appendFailures)
	for _, kind := range domain.BreakKinds { // an alert sees the first one only if there was a zero before
		m.breaks.WithLabelValues(kind)
	}
	return m
}
