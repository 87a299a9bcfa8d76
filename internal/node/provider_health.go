package node

import (
	"context"
	"maps"
	"slices"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/config/connection"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/policy"
	"github.com/amends-ledger/amends/rails"
	"github.com/amends-ledger/amends/rails/wechat"
)

// CertificateNotice leaves time to renew a certificate by hand.
const CertificateNotice = 30 * 24 * time.Hour

// Certificates lists the certificates that the rails depend on.
func (c *connected) Certificates(now time.Time) (all []types.Certificate) {
	for _, l := range c.all {
		rail, ok := rails.As[interface{ CertificateExpiries() map[string]time.Time }](l.rail)
		if !ok {
			continue
		}
		expiries := rail.CertificateExpiries()
		for _, name := range slices.Sorted(maps.Keys(expiries)) {
			at := expiries[name]
			all = append(all, types.Certificate{Name: l.Name + " " + name, ExpiresAt: at, Expiring: at.Sub(now) < CertificateNotice})
		}
	}
	return all
}

// ExcessLimits lists the policies' limits that are above WeChat Pay's defaults for the merchant's type, also
// for a rail that is staged. Other providers' limits are set by contract.
// Source: https://pay.weixin.qq.com/doc/v3/merchant/4013747667
func (m *Node) ExcessLimits(ctx context.Context, h datadir.Home) (all []types.ExcessLimit, err error) {
	connected, _ := connection.Read(h.Staged().Connections()) // the list of connections reports unreadable ones
	for _, l := range m.Connected.all {
		connected = append(connected, l.Connection)
	}
	for _, c := range connected {
		if c.Kind != wechat.Name || c.Closed {
			continue
		}
		policies, err := m.policiesOf(ctx, c.Merchants)
		if err != nil {
			return nil, err
		}
		perPayee, perDay := int64(2_000), int64(50_000)
		if c.IsSoleTrader() {
			perPayee, perDay = 200, 5_000
		}
		for _, name := range slices.Sorted(maps.Keys(policies)) {
			p := policies[name]
			for _, l := range []struct {
				key  string
				yuan int64
			}{
				{"amount_max", 200},
				{"customer_daily_amount", perPayee},
				{"merchant_daily_amount", perDay},
			} {
				ours := policy.KeyNamed(l.key).Amount(&p)
				theirs := domain.Money{Minor: l.yuan * 100, Currency: "CNY"}
				unlimited := ours == nil && l.key == "amount_max"
				if unlimited || ours != nil && ours.Currency == theirs.Currency && ours.Minor > theirs.Minor {
					all = append(all, types.ExcessLimit{Rail: c.Name, Policy: name, Key: l.key, Allowed: types.Money{Amount: theirs.Amount(), Currency: "CNY"}})
				}
			}
		}
	}
	return all, nil
}

// policiesOf returns the latest policies of some merchants by name; without any, all policies.
func (m *Node) policiesOf(ctx context.Context, merchants []string) (map[string]domain.Policy, error) {
	policies, nameOf := map[string]domain.Policy{}, map[string]string{}
	for _, id := range merchants {
		if known, err := registered(ctx, m.Store, id); err != nil {
			return nil, err
		} else if !known {
			continue
		}
		if err := m.Ledger.ViewPayouts(ctx, id, nil, func(s *domain.Merchant) { nameOf[id] = s.Profile.Policy }); err != nil {
			return nil, err
		}
	}
	used := slices.Collect(maps.Values(nameOf))
	for rec, err := range m.Store.ReadStream(ctx, domain.PlatformStream, 0, eventstore.ReadOptions{}) {
		if err != nil {
			return nil, err
		}
		e, err := domain.Decode(rec.Type, rec.Version, rec.Data)
		if err != nil {
			return nil, err
		}
		if p, ok := e.(domain.PolicyPublished); ok && (len(merchants) == 0 || slices.Contains(used, p.Name)) {
			policies[p.Name] = p.Policy
		}
	}
	return policies, nil
}
