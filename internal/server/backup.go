package server

import (
	"context"

	"github.com/prometheus/client_golang/prometheus"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/backup"
	"github.com/amends-ledger/amends/internal/backup/continuous"
	"github.com/amends-ledger/amends/internal/backup/fileset"
	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/node"
	"github.com/amends-ledger/amends/internal/problem"
	"github.com/amends-ledger/amends/internal/storage/bucket"
)

// backupBucket opens backup.to without a request; nil if it is not set.
func (o *Options) backupBucket() (bucket.Bucket, error) {
	address := o.Config.Text("backup.to")
	if address == "" {
		return nil, nil
	}
	if !bucket.IsURL(address) {
		if o.Home.Contains(address) {
			return nil, problem.Usage("backup.to: %s is inside the data directory and would be lost with it: choose a destination outside", address)
		}
		if sets, _ := fileset.Sets(address); len(sets) > 0 { // an unreadable directory is a failed upload, which stops nothing
			return nil, problem.Usage("backup.to: %s contains backups made by amends backup: choose another directory", address)
		}
	}
	return backup.OpenBucket(address)
}

// continuousBackup starts the continuous backup, if it is configured.
func (o *Options) continuousBackup(ctx context.Context, m *node.Node, h datadir.Home, metrics prometheus.Registerer) error {
	if _, err := o.backupBucket(); err != nil {
		return err
	}
	c, err := m.BackupDestination(ctx, o.Config)
	if err != nil {
		return err
	}
	if c.To == nil {
		return m.Uploader(h).TurnOff(ctx)
	}
	c.Clock = m.Time
	c.Interval, c.Keep = o.Config.Duration("backup.interval"), o.Config.Duration("backup.keep")
	c.Strict, err = backup.IsStrict(ctx, o.Config, m.Store, m.BackupGate.State())
	if err != nil {
		return err
	}
	shipper, err := m.StartBackup(ctx, h, c)
	if err != nil {
		return err
	}
	metrics.MustRegister(backupMetrics{shipper, m.Store, m.Time})
	return nil
}

// backupMetrics are exported by the node that runs the continuous backup.
type backupMetrics struct {
	shipper *continuous.Shipper
	store   eventstore.Store
	clock   clock.Clock
}

var (
	backupLag       = prometheus.NewDesc("amends_backup_lag_seconds", "Time since the continuous backup last had everything, or since it started; at most backup.interval plus one upload when healthy.", nil, nil)
	backupLagEvents = prometheus.NewDesc("amends_backup_lag_events", "Events that the continuous backup does not have yet.", nil, nil)
	backupFailures  = prometheus.NewDesc("amends_backup_failures_total", "Failed attempts of the continuous backup. See the log or amends doctor.", nil, nil)
	backupUploaded  = prometheus.NewDesc("amends_backup_uploaded_bytes_total", "Bytes that the continuous backup uploaded.", nil, nil)
)

// Describe implements prometheus.Collector.
func (b backupMetrics) Describe(out chan<- *prometheus.Desc) {
	for _, d := range []*prometheus.Desc{backupLag, backupLagEvents, backupFailures, backupUploaded} {
		out <- d
	}
}

// Collect implements prometheus.Collector.
func (b backupMetrics) Collect(out chan<- prometheus.Metric) {
	s := b.shipper.Status()
	if !s.Running {
		return
	}
	out <- prometheus.MustNewConstMetric(backupLag, prometheus.GaugeValue, b.clock.Now().Sub(s.At).Seconds())
	out <- prometheus.MustNewConstMetric(backupFailures, prometheus.CounterValue, float64(s.Failures))
	out <- prometheus.MustNewConstMetric(backupUploaded, prometheus.CounterValue, float64(s.Uploaded))
	ctx, cancel := context.WithTimeout(context.Background(), scrapeTimeout)
	defer cancel()
	if tail, err := b.store.Tail(ctx); err == nil {
		out <- prometheus.MustNewConstMetric(backupLagEvents, prometheus.GaugeValue, float64(b.store.Caps().Between(s.Position, tail)))
	}
}
