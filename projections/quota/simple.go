package quota

import (
	"cmp"
	"slices"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/projections"
)

// simple folds events into maps of plain values, one account and one period at a
// time, and keeps everything.
type simple struct {
	merchants map[string]domain.MerchantRegistered
	accounts  map[[2]string]projections.Row
	latest    map[[3]string]string // merchant, account, kind → latest period
	uses      map[[4]string]projections.Row
	open      map[string]simplePayout
	changes   []projections.Row
}

type simplePayout struct {
	merchant, account string
	body              domain.PayoutRequested
	ended             bool
	given             [][4]string
}

func newSimple() *simple {
	return &simple{
		merchants: map[string]domain.MerchantRegistered{}, accounts: map[[2]string]projections.Row{},
		latest: map[[3]string]string{}, uses: map[[4]string]projections.Row{}, open: map[string]simplePayout{},
	}
}

func (s *simple) addChange(e projections.Event) {
	row := projections.Row{"position": int64(e.Position), "merchant": e.Merchant, "revision": e.Revision, "policy": ""}
	switch b := e.Body.(type) {
	case domain.MerchantRegistered:
		row["policy"] = b.Policy
	case domain.MerchantProfileChanged:
		if s.merchants[e.Merchant].Policy == b.Policy {
			return
		}
		row["policy"] = b.Policy
	case domain.PolicyPublished:
		row["policy"] = b.Name
	case domain.AgentAdded, domain.AgentAutomated, domain.AgentRemoved, domain.PermissionsGranted, domain.SMSExemptionSet, domain.SMSCoverSet,
		domain.QuotaSet, domain.QuotaEnabled, domain.QuotaDisabled, domain.QuotaRemoved, domain.OwnerChanged, domain.PhoneChanged:
	default:
		return
	}
	s.changes = append(s.changes, row)
}

func (s *simple) Add(e projections.Event) {
	s.addChange(e)
	switch b := e.Body.(type) {
	case domain.MerchantRegistered:
		s.merchants[e.Merchant] = b
		s.accounts[[2]string{e.Merchant, b.Owner.ID}] = s.account(e, b.Owner.ID, "owner")
	case domain.MerchantProfileChanged:
		m := s.merchants[e.Merchant]
		m.Zone, m.Policy = b.Zone, b.Policy
		s.merchants[e.Merchant] = m
	case domain.AgentAdded:
		k := [2]string{e.Merchant, b.Agent.ID}
		if s.accounts[k] == nil {
			s.accounts[k] = s.account(e, b.Agent.ID, "agent")
		}
		s.set(e, b.Agent.ID, projections.Row{"removed": int64(0)})
	case domain.OwnerChanged:
		m := s.merchants[e.Merchant]
		m.Owner.ID = b.Owner
		s.merchants[e.Merchant] = m
		if k := [2]string{e.Merchant, b.Owner}; s.accounts[k] == nil {
			s.accounts[k] = s.account(e, b.Owner, "owner")
		}
		s.set(e, b.Owner, projections.Row{"removed": int64(0), "role": "owner"})
		s.set(e, b.Former, projections.Row{"removed": int64(1), "role": "agent"})
	case domain.AgentRemoved:
		s.set(e, b.Agent, projections.Row{
			"removed": int64(1), "state": "none", "per_payout": nil, "daily_amount": nil, "daily_count": nil, "monthly_amount": nil,
		})
	case domain.QuotaSet:
		r := projections.Row{"state": "enabled", "per_payout": nil, "daily_amount": nil, "daily_count": nil, "monthly_amount": nil}
		if b.PerPayout != nil {
			r["per_payout"] = b.PerPayout.Minor
		}
		if b.DailyAmount != nil {
			r["daily_amount"] = b.DailyAmount.Minor
		}
		if b.DailyCount != 0 {
			r["daily_count"] = int64(b.DailyCount)
		}
		if b.MonthlyAmount != nil {
			r["monthly_amount"] = b.MonthlyAmount.Minor
		}
		s.set(e, b.Agent, r)
	case domain.QuotaEnabled:
		s.set(e, b.Agent, projections.Row{"state": "enabled"})
	case domain.QuotaDisabled:
		s.set(e, b.Agent, projections.Row{"state": "disabled"})
	case domain.QuotaRemoved:
		s.set(e, b.Agent, projections.Row{"state": "none", "per_payout": nil, "daily_amount": nil, "daily_count": nil, "monthly_amount": nil})
	case domain.PayoutRequested:
		account := s.merchants[e.Merchant].Owner.ID
		if e.Actor.Role == domain.RoleAgent {
			account = e.Actor.ID
		}
		s.open[b.Payout] = simplePayout{merchant: e.Merchant, account: account, body: b}
		s.use(e, account, "day", b.Day, b.Money.Minor)
		s.use(e, account, "month", b.Month, b.Money.Minor)
	case domain.TimeCorrected:
		s.correctTime(e, b)
	case domain.PayoutPaid:
		p := s.open[b.Payout]
		delete(s.open, b.Payout)
		for _, k := range p.given { // back, when it failed
			s.correct(e, k, p.body.Money.Minor, 1)
		}
	case domain.PayoutVoided:
		s.void(e, b)
	case domain.PayoutFailed:
		s.undo(e, b.Payout)
	case domain.PayoutCancelled:
		s.undo(e, b.Payout)
	case domain.PayoutRejected:
		s.undo(e, b.Payout)
	case domain.PayoutExpired:
		s.undo(e, b.Payout)
	}
}

func (s *simple) account(e projections.Event, id, role string) projections.Row {
	return projections.Row{
		"merchant": e.Merchant, "account": id, "role": role, "state": "none", "removed": int64(0),
		"currency":   string(s.merchants[e.Merchant].Currency),
		"per_payout": nil, "daily_amount": nil, "daily_count": nil, "monthly_amount": nil,
		"changed_at": e.EffectiveAt.UnixNano(), "position": int64(e.Position),
	}
}

func (s *simple) set(e projections.Event, account string, values projections.Row) {
	r := s.accounts[[2]string{e.Merchant, account}]
	for column, v := range values {
		r[column] = v
	}
	r["changed_at"], r["position"] = e.EffectiveAt.UnixNano(), int64(e.Position)
}

func (s *simple) use(e projections.Event, account, kind, period string, minor int64) {
	latest := [3]string{e.Merchant, account, kind}
	if s.latest[latest] < period {
		s.latest[latest] = period
	}
	period = s.latest[latest]
	a := s.accounts[[2]string{e.Merchant, account}]
	k := [4]string{e.Merchant, account, kind, period}
	r := s.uses[k]
	if r == nil {
		r = projections.Row{
			"merchant": e.Merchant, "account": account, "kind": kind, "period": period,
			"amount": int64(0), "count": int64(0), "currency": a["currency"], "first_at": e.EffectiveAt.UnixNano(),
		}
		s.uses[k] = r
	}
	r["amount"], r["count"] = r["amount"].(int64)+minor, r["count"].(int64)+1
	r["limit_amount"], r["limit_count"] = a["monthly_amount"], nil
	if kind == "day" {
		r["limit_amount"], r["limit_count"] = a["daily_amount"], a["daily_count"]
	}
	r["last_at"], r["position"] = e.EffectiveAt.UnixNano(), int64(e.Position)
}

// undo gives a payout back to its periods, and notes which.
func (s *simple) undo(e projections.Event, payout string) {
	p := s.open[payout]
	p.ended = true
	for _, k := range [][2]string{{"day", p.body.Day}, {"month", p.body.Month}} {
		if s.latest[[3]string{p.merchant, p.account, k[0]}] == k[1] {
			use := [4]string{p.merchant, p.account, k[0], k[1]}
			s.correct(e, use, -p.body.Money.Minor, -1)
			p.given = append(p.given, use)
		}
	}
	s.open[payout] = p
}

func (s *simple) void(e projections.Event, b domain.PayoutVoided) {
	if b.State == "" {
		return
	}
	given := s.open[b.Payout].given
	delete(s.open, b.Payout)
	for kind, period := range map[string]string{"day": b.Day, "month": b.Month} {
		use := [4]string{e.Merchant, cmp.Or(b.Agent, s.merchants[e.Merchant].Owner.ID), kind, period}
		r := s.uses[use]
		if r == nil || slices.Contains(given, use) {
			continue
		}
		s.correct(e, use, -b.Money.Minor, -1)
		if r["count"].(int64) <= 0 || r["amount"].(int64) < 0 {
			r["amount"], r["count"] = int64(0), int64(0)
		}
	}
}

func (s *simple) correct(e projections.Event, use [4]string, minor, n int64) {
	r := s.uses[use]
	r["amount"], r["count"] = r["amount"].(int64)+minor, r["count"].(int64)+n
	r["last_at"], r["position"] = e.EffectiveAt.UnixNano(), int64(e.Position)
}

func (s *simple) correctTime(e projections.Event, b domain.TimeCorrected) {
	for _, u := range b.Accounts {
		account := cmp.Or(u.Agent, s.merchants[e.Merchant].Owner.ID)
		totals := map[string]domain.UseTotal{b.Day: u.Day, b.Month: u.Month}
		for _, period := range slices.Concat(u.Vacated, []string{b.Day, b.Month}) {
			k := [4]string{e.Merchant, account, kindOf(period), period}
			s.latest[[3]string(k[:3])] = period
			if s.uses[k] == nil {
				s.use(e, account, k[2], period, 0)
				s.uses[k]["limit_amount"], s.uses[k]["limit_count"] = nil, nil
			}
			s.uses[k]["amount"], s.uses[k]["count"] = int64(0), int64(0)
			s.correct(e, k, totals[period].Money.Minor, int64(totals[period].Count))
		}
	}
	for _, payout := range b.Payouts {
		p := s.open[payout]
		p.body.Day, p.body.Month = min(p.body.Day, b.Day), min(p.body.Month, b.Month)
		s.open[payout] = p
	}
}

func (s *simple) Rows() map[string][]projections.Row {
	out := map[string][]projections.Row{"quota_changes": s.changes}
	add := func(table string, r projections.Row) { out[table] = append(out[table], r) }
	for id, m := range s.merchants {
		add("quota_merchants", projections.Row{"merchant": id, "zone": m.Zone, "currency": string(m.Currency), "owner": m.Owner.ID, "policy": m.Policy})
	}
	for k, a := range s.accounts {
		r := projections.Row{}
		for column, v := range a {
			r[column] = v
		}
		for _, kind := range []string{"day", "month"} {
			period := s.latest[[3]string{k[0], k[1], kind}]
			r[kind], r[kind+"_amount"], r[kind+"_count"] = period, int64(0), int64(0)
			if u := s.uses[[4]string{k[0], k[1], kind, period}]; u != nil {
				r[kind+"_amount"], r[kind+"_count"] = u["amount"], u["count"]
			}
		}
		add("quota_accounts", r)
	}
	for _, u := range s.uses {
		add("quota_uses", u)
	}
	for payout, p := range s.open {
		r := projections.Row{
			"payout_no": payout, "merchant": p.merchant, "account": p.account,
			"day": p.body.Day, "month": p.body.Month, "amount": p.body.Money.Minor, "ended": int64(0),
		}
		if p.ended {
			r["day"], r["month"], r["ended"] = "", "", int64(1)
			for _, k := range p.given {
				r[k[2]] = k[3]
			}
		}
		add("quota_open_payouts", r)
	}
	return out
}
