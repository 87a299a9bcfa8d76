package merchants

import (
	"cmp"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"net/http"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/route"
	"github.com/amends-ledger/amends/internal/auth/access"
	"github.com/amends-ledger/amends/internal/policy/defaults"
	"github.com/amends-ledger/amends/internal/text/texts"
	"github.com/amends-ledger/amends/internal/workflow"
	"github.com/amends-ledger/amends/ledger"
)

// This file has the answers with which a shop is opened: how its customers are paid, and whether one SMS code
// covers a session.

// follow issues a further step of the call that has the key, at a merchant or with "" at the platform. A retry of
// the call completes the step, and never repeats it.
func (s *Handlers) follow(ctx context.Context, c *route.Call, merchant, key, step string, command domain.Command) error {
	r := c.Request(fmt.Sprintf("%s:%x", step, sha256.Sum256([]byte(c.Merchant+"\x00"+workflow.KeyOrNew(key)))), command)
	r.Merchant, r.Said, r.Again = merchant, nil, nil
	_, err := workflow.Do(ctx, s.Ledger, r)
	if errors.Is(err, ledger.ErrKeyReused) { // what the step was made from has changed since
		return nil
	}
	return err
}

// ownersPolicy is what a profile's payee_source publishes; nil without one.
func (s *Handlers) ownersPolicy(c *route.Call, p domain.Profile, payeeSource string) (*domain.PublishPolicy, error) {
	published, exists := s.Ledger.Policy(p.Policy)
	_, isCurrency := p.Currency.Scale()
	switch {
	case payeeSource == "" || !isCurrency: // the ledger reports the currency
		return nil, nil
	case c.Principal.Abilities != "" || c.Principal.Merchant != "":
		return nil, route.Denied(&access.Denial{Status: http.StatusForbidden, Code: string(domain.RuleRoleForbidden), Why: "only an administrator can give payee_source, because it publishes a policy"})
	case exists && published.Policy.PayeeSource != payeeSource:
		return nil, route.BadRequest("body.payee_source", "cannot change the policy "+p.Policy+", which is published; omit it, and set payee_source in that policy")
	}
	return &domain.PublishPolicy{Name: p.Policy, Policy: defaults.OwnerPolicy(p.Currency, payeeSource, c.Lang), IfAbsent: true}, nil
}

// firstCover is the cover that an owner asks for on opening the service. Later it takes set-sms-cover, which needs
// the second factor.
func (s *Handlers) firstCover(ctx context.Context, c *route.Call, key string, opening domain.Command) (cover domain.SetSMSCover, _ error) {
	var name string
	var isFirst bool
	if err := s.View(ctx, c, func(m *domain.Merchant) { name, isFirst = m.Profile.Policy, m.Service == domain.ServiceIsNone }); err != nil {
		return cover, err
	}
	published, _ := s.Ledger.Policy(name)
	total, minutes, allowed := defaults.Cover(&published.Policy)
	var problem error
	switch {
	case !allowed:
		problem = route.BadRequest("body.sms_cover", "needs sms_cover_max, which the policy "+name+" lacks; publish that key first")
	case !isFirst:
		problem = route.BadRequest("body.sms_cover", "is only for the first opening; set the cover on the console's Team page, or with set-sms-cover")
	}
	return domain.SetSMSCover{CoverLimit: domain.CoverLimit{Total: total, Minutes: minutes}}, s.unlessRepeated(ctx, c, key, opening, problem)
}

// noteCodeLimit says when an agent's phone gets fewer codes than the quota has payouts, and nothing saves codes.
func (s *Handlers) noteCodeLimit(ctx context.Context, c *route.Call, body *types.Changed, quota domain.SetQuota) {
	_ = s.Ledger.View(ctx, c.Merchant, func(m *domain.Merchant) { // the quota is set either way
		p, agent := &m.Adopted.Policy, m.Agents[quota.Agent]
		savesCodes := m.CoverLimit.Total.Minor > 0 || m.Exemption.Minor > 0 || agent == nil || agent.Automated()
		if !savesCodes && p.SMSPhoneDayMax > 0 && quota.DailyCount > p.SMSPhoneDayMax {
			hourly := cmp.Or(p.SMSPhoneHourMax, p.SMSPhoneDayMax)
			body.Notes = append(body.Notes, texts.In(string(c.Lang)).Say("quota.few_codes", "hourly", hourly, "daily", p.SMSPhoneDayMax, "payouts", quota.DailyCount))
		}
	})
}
