package replaycheck

import (
	"context"
	"encoding/json"
	"fmt"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/audit/replay"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/policy"
)

// Moment is what a dry run of the owner used at one time.
type Moment struct {
	merchant  string
	at        time.Time
	limits    map[string]types.Money // by the policy's key
	exemption int64                  // in minor units
}

// Sample asks for a dry run on an order. Nothing may change the policy or the exemption meanwhile.
func Sample(ctx context.Context, c *client.Client, merchant, order string) (Moment, error) {
	m := c.Merchant(merchant)
	now, err := pastAt(ctx, m, "")
	if err != nil {
		return Moment{}, err
	}
	dry, err := m.PayoutLimits(ctx, order, "", client.As("owner"))
	if err != nil {
		return Moment{}, err
	}
	sample := Moment{merchant: m.ID(), at: now.At, limits: map[string]types.Money{}}
	for _, l := range dry.Amounts {
		sample.limits[l.Name] = l.Limit
	}
	sample.exemption, err = exemptionOf(ctx, c, m, now.Profile.Policy)
	return sample, err
}

// exemptionOf is the owner's, as far as the policy in force allows it.
func exemptionOf(ctx context.Context, c *client.Client, m client.Merchant, policyName string) (int64, error) {
	own, err := m.SMSExemption(ctx)
	if err != nil {
		return 0, err
	}
	inForce, err := c.Policy(ctx, policyName)
	if err != nil {
		return 0, err
	}
	p, err := policy.ReadJSON(inForce.Policy)
	if err != nil || p.SMSExemptMax == nil {
		return 0, err
	}
	limit, err := domain.ParseMoney(own.Max.Amount, p.SMSExemptMax.Currency)
	return min(limit.Minor, p.SMSExemptMax.Minor), err
}

// Check compares the sample with the replay of its time.
func (s Moment) Check(ctx context.Context, c *client.Client, report Report) error {
	then, err := pastAt(ctx, c.Merchant(s.merchant), s.at.Format(time.RFC3339Nano))
	if err != nil {
		return err
	}
	var p domain.Policy
	if then.Limits != nil {
		p = *then.Limits
	}
	said := map[string]*domain.Money{"amount_max": p.AmountMax, "merchant_daily_amount": p.MerchantDailyAmount, "customer_daily_amount": p.CustomerDailyAmount}
	for key, limit := range said {
		used, applied := s.limits[key]
		agrees := limit != nil && wire(*limit) == used
		if applied && !agrees {
			report("a past moment has a limit that was not in force", fmt.Sprintf("%s at %s: it says %v, and a dry run used %v", key, s.at, limit, used))
		}
	}
	exemption, _ := domain.ParseMoney(then.Exemption, then.Profile.Currency) // zero if there is none
	if exemption.Minor != s.exemption {
		report("a past moment has an exemption that was not in force", fmt.Sprintf("at %s: it says %d, want %d", s.at, exemption.Minor, s.exemption))
	}
	return nil
}

func pastAt(ctx context.Context, m client.Merchant, at string) (moment replay.Moment, err error) {
	got, err := m.Past(ctx, at, "")
	if err == nil {
		err = json.Unmarshal(got.Moment, &moment)
	}
	return moment, err
}
