package conditions

import (
	"context"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/feed/webhooks"
	"github.com/amends-ledger/amends/internal/node"
	"github.com/amends-ledger/amends/internal/problem"
	"github.com/amends-ledger/amends/projections"
	"github.com/amends-ledger/amends/projections/records"
)

// claimsDisabled reads one page, so that a large backlog does not make every round slow.
func (s *Source) claimsDisabled(ctx context.Context) ([]Finding, error) {
	if s.ClaimLinks || s.Views == nil {
		return nil, nil
	}
	filter := records.Filter{Statuses: []string{string(domain.Authorized)}}
	page, err := records.Find(ctx, s.Views, filter, projections.PageOptions{Limit: projections.MaxPage})
	if err != nil {
		return nil, nil // viewStopped reports it
	}
	waiting := 0
	for i := range page.Rows {
		if page.Rows[i].Claim == types.ClaimRequired {
			waiting++
		}
	}
	if waiting == 0 {
		return nil, nil
	}
	count := strconv.Itoa(waiting)
	if page.Next != "" {
		count += " or more"
	}
	return []Finding{{Detail: "claims.url is not set, so no claim link works; payouts that wait for a claim: " + count}}, nil
}

func (s *Source) webhooksStopped(context.Context) ([]Finding, error) {
	if s.Webhooks == nil {
		return nil, nil
	}
	sender, delivers := s.Webhooks()
	if !delivers {
		return nil, nil
	}
	if sender == nil {
		return []Finding{{Detail: "webhooks could not be started", Try: "search the service's log for \"webhooks disabled\", fix the cause, and restart"}}, nil
	}
	stopped := sender.CountByState()[webhooks.Stopped]
	if stopped == 0 {
		return nil, nil
	}
	return []Finding{{Detail: fmt.Sprintf("stopped endpoints, which receive no events: %d", stopped)}}, nil
}

// lastWeek is when an expiring certificate is notified a second time.
const lastWeek = 7 * 24 * time.Hour

func (s *Source) certificateExpiring(context.Context) (all []Finding, _ error) {
	if s.Certificates == nil {
		return nil, nil
	}
	now := s.Now()
	for _, c := range s.Certificates(now) {
		if !c.Expiring {
			continue
		}
		f := Finding{Subject: c.Name, Value: c.ExpiresAt.UTC().Format(time.DateOnly)}
		f.Detail = "certificate " + c.Name + " is valid only until " + f.Value
		switch left := c.ExpiresAt.Sub(now); {
		case c.ExpiresAt.IsZero():
			f.Value, f.Detail = "", "certificate "+c.Name+" is not issued yet"
		case left <= 0:
			f.Stage = "expired"
		case left < lastWeek:
			f.Stage = "last week"
		}
		if c.Error != "" {
			f.Detail += ": " + c.Error
		}
		all = append(all, f)
	}
	return all, nil
}

func (s *Source) settingsUnapplied(context.Context) (all []Finding, _ error) {
	unapplied, err := s.Node.Settings.Unapplied()
	if err != nil {
		all = append(all, Finding{
			Subject: "providers", Fails: true,
			Detail: "the service would fail to restart with its current settings: " + err.Error(), Try: "correct the file, and restart",
		})
	}
	if _, err := s.Node.Settings.LedgerChanged(); err != nil {
		p := problem.Of(err)
		all = append(all, Finding{Subject: "settings", Doctor: "settings", Fails: true, Detail: p.Message, Try: p.Try})
	}
	for _, u := range unapplied {
		if u.New { // railMissing or smsMissing
			continue
		}
		f := Finding{Detail: u.What, Try: u.Fix}
		if u.Rail != nil {
			f.Rail = u.Rail.Name
		}
		all = append(all, f)
	}
	return all, nil
}

// ownRows are the checks of /readyz whose causes have rows of their own.
var ownRows = []string{"log", "clock", "history", "nodes", "views", node.ProvidersCheck, node.MerchantsCheck}

func (s *Source) componentFailed(ctx context.Context) (all []Finding, _ error) {
	ready := s.Ready
	if ready == nil {
		ready = s.Node.Ready
	}
	for _, c := range ready(ctx) {
		if c.OK || slices.Contains(ownRows, c.Name) || strings.HasPrefix(c.Name, "view ") {
			continue
		}
		f := Finding{Subject: c.Name, Doctor: c.Name, Detail: c.Detail}
		if c.Name == node.SecretsCheck {
			f.Try = node.SecretsFix
		}
		all = append(all, f)
	}
	return all, nil
}
