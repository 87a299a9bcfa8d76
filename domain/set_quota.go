package domain

// SetQuota creates or replaces an agent's quota (打款配額) and enables it.
type SetQuota struct {
	Agent         string `json:"agent"`
	PerPayout     *Money `json:"per_payout,omitempty"`
	DailyAmount   *Money `json:"daily_amount,omitempty"`
	DailyCount    int    `json:"daily_count,omitempty"`
	MonthlyAmount *Money `json:"monthly_amount,omitempty"`
	// KeepDisabled leaves a disabled quota disabled.
	KeepDisabled bool `json:"keep_disabled,omitempty"`
}

// QuotaSet records an agent's new quota. Existing usage is kept. If the quota was disabled,
// QuotaEnabled or QuotaDisabled follows.
type QuotaSet struct {
	Agent         string `json:"agent"`
	PerPayout     *Money `json:"per_payout,omitempty"`
	DailyAmount   *Money `json:"daily_amount,omitempty"`
	DailyCount    int    `json:"daily_count,omitempty"`
	MonthlyAmount *Money `json:"monthly_amount,omitempty"`
	// KeepDisabled is never set. It lets programs convert between the event and SetQuota.
	KeepDisabled bool `json:"-"`
}

func (SetQuota) spec() spec { return spec{name: "SetQuota", kind: ordinary} }
func (c SetQuota) withLookup(Subject) Command {
	return SetQuota{Agent: c.Agent, KeepDisabled: c.KeepDisabled}
}

func (c SetQuota) decide(m *Merchant, meta Meta) ([]Event, error) {
	if err := c.check(m.Profile.Currency); err != nil {
		return nil, err
	}
	if failures := m.ownerOnly(meta); failures != nil {
		return refuse(c, "", failures...), nil
	}
	if _, failures := m.agent(c.Agent); failures != nil {
		return refuse(c, "", failures...), nil
	}
	if err := c.checkCumulative(); err != nil && m.Agents[c.Agent].Automated() {
		return nil, err
	}
	set := QuotaSet(c)
	set.KeepDisabled = false
	switch was := m.Agents[c.Agent].Quota; {
	case was == nil || was.Enabled:
		return []Event{set}, nil
	case c.KeepDisabled: // QuotaSet has always folded to an enabled quota
		return []Event{set, QuotaDisabled{Agent: c.Agent}}, nil
	}
	return []Event{set, QuotaEnabled{Agent: c.Agent}}, nil
}

func (c SetQuota) check(currency Currency) error {
	for _, limit := range [...]struct {
		field string
		money *Money
	}{{"per_payout", c.PerPayout}, {"daily_amount", c.DailyAmount}, {"monthly_amount", c.MonthlyAmount}} {
		if limit.money == nil {
			continue
		}
		if err := checkPositive(limit.field, *limit.money, currency); err != nil {
			return err
		}
	}
	if c.DailyCount < 0 {
		return &Invalid{"daily_count", "must not be negative"}
	}
	if c.PerPayout == nil && c.DailyAmount == nil && c.DailyCount == 0 && c.MonthlyAmount == nil {
		return &Invalid{"quota", "must set at least one limit"}
	}
	return nil
}

func (QuotaSet) spec() eventSpec { return eventSpec{"QuotaSet", 1, "", none} }

func (e QuotaSet) apply(m *Merchant, _ Meta) {
	m.Agents[e.Agent].Quota = &Quota{
		Enabled: true, PerPayout: e.PerPayout, DailyAmount: e.DailyAmount,
		DailyCount: e.DailyCount, MonthlyAmount: e.MonthlyAmount,
	}
}
