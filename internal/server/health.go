package server

import (
	"context"
	"path/filepath"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/backup"
	"github.com/amends-ledger/amends/internal/feed/webhooks"
	"github.com/amends-ledger/amends/internal/health/conditions"
	"github.com/amends-ledger/amends/internal/health/telemetry"
	"github.com/amends-ledger/amends/internal/node"
)

// watchConditions starts the checks that Health, the console, doctor, the metric and the notifications share.
func (o *Options) watchConditions(s *Service, source *conditions.Source, metrics prometheus.Registerer) {
	source.Home, source.Now, source.FreeBytes = s.Home, s.Time.Now, o.freeBytes
	source.Node, source.Store, source.Views, source.ClaimLinks = s.Node, s.Unchecked, s.DB, s.Claims != nil
	source.Certificates, source.Damaged = s.allCertificates, s.WatchStreams()
	s.conditions = conditions.NewMonitor(source)
	metrics.MustRegister(s.conditions)
	s.Start("conditions", s.conditions.Run)
	if s.Members != nil {
		source.Calls.ShareSuccesses(s.Cursor(s.Home, telemetry.WorkedCursor))
	}
	s.Start("rail probes", source.Calls.Run)
}

func (s *Service) health(ctx context.Context, hooks *webhooks.Sender, version string, now time.Time) types.Health {
	out := types.Health{Version: version, Certificates: s.allCertificates(now), StoppedWebhooks: stoppedWebhooks(s.Node, hooks)}
	for _, f := range s.conditions.Check(ctx) {
		out.Conditions = append(out.Conditions, f.Condition())
	}
	ctx, cancel := context.WithTimeout(ctx, scrapeTimeout)
	defer cancel()
	last, _, unreadable := backup.Last(s.Home)
	if out.BackupAt, out.BackupError = last.MadeAt, last.Error; unreadable != nil {
		out.BackupError = unreadable.Error()
	}
	out.BackupStrict = s.BackupGate.State().Strict
	elsewhere, _ := s.ClusterBackupAt(ctx) // a condition reports a database or log that is unavailable
	if elsewhere.After(out.BackupAt) {
		out.BackupAt = elsewhere
	}
	out.ExcessLimits, _ = s.ExcessLimits(ctx, s.Home)
	return out
}

// allCertificates lists those of TLS and of the rails.
func (s *Service) allCertificates(now time.Time) (all []types.Certificate) {
	for _, c := range s.Certificates() {
		one := types.Certificate{Name: filepath.Base(c.Name), ExpiresAt: c.NotAfter}
		if c.Err != nil {
			one.Error = c.Err.Error()
		}
		one.Expiring = c.isExpiring(now)
		all = append(all, one)
	}
	return append(all, s.Connected.Certificates(now)...)
}

// isExpiring waits for the last quarter of a short life, because certbot renews with a third left. A certificate
// that the service renews needs attention only if that fails.
func (c Certificate) isExpiring(now time.Time) bool {
	if c.Renews && c.Err == nil {
		return false
	}
	return c.NotAfter.Sub(now) < min(node.CertificateNotice, c.NotAfter.Sub(c.NotBefore)/4)
}
