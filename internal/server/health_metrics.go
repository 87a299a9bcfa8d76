package server

import (
	"context"
	"errors"
	"slices"

	"github.com/prometheus/client_golang/prometheus"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/backup"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/feed/webhooks"
	"github.com/amends-ledger/amends/internal/node"
	"github.com/amends-ledger/amends/projections"
)

// healthGauges are the metrics from which alerts judge a cluster as a whole.
type healthGauges struct {
	m     *node.Node
	home  datadir.Home
	ready func(context.Context) []types.Check
	hooks *webhooks.Sender // nil if webhooks are disabled
}

var (
	isReady          = prometheus.NewDesc("amends_ready", "1 if this node passes the checks of /readyz.", nil, nil)
	databaseUp       = prometheus.NewDesc("amends_database_up", "1 if this node can query the database of the views, and in a cluster the shared data.", nil, nil)
	backupAge        = prometheus.NewDesc("amends_backup_age_seconds", "Time since the last backup by any node; absent before the first.", nil, nil)
	webhooksSending  = prometheus.NewDesc("amends_webhooks_sending", "1 on the node that delivers webhooks.", nil, nil)
	webhookEndpoints = prometheus.NewDesc("amends_webhook_endpoints", "Webhook endpoints by state: active, retrying, stopped or gone. Reported by the node that delivers webhooks.", []string{"state"}, nil)
)

// Describe implements prometheus.Collector.
func (g healthGauges) Describe(out chan<- *prometheus.Desc) {
	for _, d := range []*prometheus.Desc{isReady, databaseUp, backupAge, webhooksSending, webhookEndpoints} {
		out <- d
	}
}

// Collect implements prometheus.Collector.
func (g healthGauges) Collect(out chan<- prometheus.Metric) {
	ctx, cancel := context.WithTimeout(context.Background(), scrapeTimeout)
	defer cancel()
	gauge := func(d *prometheus.Desc, v float64, labels ...string) {
		out <- prometheus.MustNewConstMetric(d, prometheus.GaugeValue, v, labels...)
	}
	ready := make(chan bool, 1) // checked concurrently, so that a database that hangs does not use up its time
	go func() { ready <- !slices.ContainsFunc(g.ready(ctx), func(c types.Check) bool { return !c.OK }) }()

	backupAt, err := g.m.ClusterBackupAt(ctx)
	gauge(databaseUp, one(err == nil && viewsReachable(ctx, g.m.DB)))
	if last, made, err := backup.Last(g.home); err == nil && made && last.MadeAt.After(backupAt) {
		backupAt = last.MadeAt
	}
	if !backupAt.IsZero() {
		gauge(backupAge, g.m.Time.Now().Sub(backupAt).Seconds())
	}
	sending := g.hooks != nil && g.m.Members.Mine(webhooksPart)
	gauge(webhooksSending, one(sending))
	if sending {
		for state, n := range g.hooks.CountByState() {
			gauge(webhookEndpoints, float64(n), string(state))
		}
	}
	gauge(isReady, one(<-ready))
}

// viewsReachable ignores the state of the view that it reads, which has metrics of its own.
func viewsReachable(ctx context.Context, db *projections.DB) bool {
	err := db.Read(ctx, node.Views()[0].Name, func(*projections.Reader) error { return nil })
	return err == nil || !errors.Is(err, projections.ErrUnreachable) && ctx.Err() == nil
}
