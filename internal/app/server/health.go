package server

import (
	"context"
	"errors"
	"path/filepath"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/app/backups"
	"github.com/amends-ledger/amends/internal/app/node"
	"github.com/amends-ledger/amends/internal/app/notices"
	"github.com/amends-ledger/amends/webhooks"
)

// lastCertificateNotice is when an expiring certificate is reported a second time.
const lastCertificateNotice = 7 * 24 * time.Hour

func (s *Service) health(ctx context.Context, hooks *webhooks.Sender, version string, now time.Time) (types.Health, error) {
	out := types.Health{Version: version, Certificates: s.allCertificates(now), StoppedWebhooks: stoppedWebhooks(s.Node, hooks)}
	last, _, unreadable := backups.Last(s.Home)
	if out.BackupAt, out.BackupError = last.MadeAt, last.Error; unreadable != nil {
		out.BackupError = unreadable.Error()
	}
	elsewhere, err := s.ClusterBackupAt(ctx)
	if elsewhere.After(out.BackupAt) {
		out.BackupAt = elsewhere
	}
	limits, limitsErr := s.ExcessLimits(ctx, s.Home)
	out.ExcessLimits = limits
	return out, errors.Join(err, limitsErr)
}

// allCertificates lists those of TLS and of the rails. One that renews itself needs attention only if that fails.
func (s *Service) allCertificates(now time.Time) (all []types.Certificate) {
	for _, c := range s.Certificates() {
		one := types.Certificate{Name: filepath.Base(c.Name), ExpiresAt: c.NotAfter}
		if c.Err != nil {
			one.Error = c.Err.Error()
		}
		one.Expiring = c.NotAfter.Sub(now) < node.CertificateNotice && (!c.Renews || c.Err != nil)
		all = append(all, one)
	}
	return append(all, s.Connected.Certificates(now)...)
}

// expiringCertificates has a new subject in the last week and after the expiry, so each is reported.
func expiringCertificates(certificates []types.Certificate, now time.Time) (all []notices.Condition) {
	for _, c := range certificates {
		if !c.Expiring {
			continue
		}
		subject := c.ExpiresAt.UTC().Format(time.DateOnly)
		switch left := c.ExpiresAt.Sub(now); {
		case c.ExpiresAt.IsZero():
			subject = "NOT_ISSUED"
		case left <= 0:
			subject += " EXPIRED"
		case left < lastCertificateNotice:
			subject += " LAST_WEEK"
		}
		all = append(all, notices.Condition{Kind: notices.Certificate, Rail: c.Name, Subject: subject, Detail: c.Error})
	}
	return all
}
