package refusals

import (
	"slices"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/clock/localday"
	"github.com/amends-ledger/amends/projections"
	"github.com/amends-ledger/amends/projections/internal/deciding"
)

// simple counts refusals one rule at a time.
type simple struct {
	calendar localday.Calendar
	policies deciding.Simple
	rows     map[[6]string]projections.Row
}

func newSimple() *simple {
	return &simple{policies: deciding.Simple{}, rows: map[[6]string]projections.Row{}}
}

func (s *simple) Add(e projections.Event) {
	switch b := e.Body.(type) {
	case domain.MerchantRegistered:
		s.calendar.SetZone(e.Merchant, b.Zone, e.EffectiveAt)
	case domain.MerchantProfileChanged:
		s.calendar.SetZone(e.Merchant, b.Zone, e.EffectiveAt)
	case domain.PolicyAdopted:
		s.policies[e.Merchant] = b.Policy
	case domain.PayoutRefused:
		s.refused(e, RequestPayout, b.Failures, s.policies.Rule(e.Merchant, &b), b.Money)
	case domain.CommandRefused:
		s.refused(e, b.Command, b.Failures, decidingOfCommand(&b), domain.Money{})
	}
}

func (s *simple) refused(e projections.Event, command string, failures []domain.Failure, decided domain.Rule, asked domain.Money) {
	var rules []string
	for _, f := range failures {
		if !slices.Contains(rules, string(f.Rule)) {
			rules = append(rules, string(f.Rule))
		}
	}
	for _, rule := range rules {
		k := [6]string{e.Merchant, s.calendar.Day(e.Merchant, e.EffectiveAt), command, e.Actor.String(), rule, string(asked.Currency)}
		r := s.rows[k]
		if r == nil {
			r = projections.Row{
				"merchant": k[0], "day": k[1], "command": k[2], "actor": k[3], "rule": k[4], "currency": k[5],
				"decided": int64(0), "listed": int64(0), "asked": int64(0),
			}
			s.rows[k] = r
		}
		r["listed"], r["position"] = r["listed"].(int64)+1, int64(e.Position)
		if rule == string(decided) {
			r["decided"], r["asked"] = r["decided"].(int64)+1, r["asked"].(int64)+asked.Minor
		}
	}
}

func (s *simple) Rows() map[string][]projections.Row {
	out := map[string][]projections.Row{}
	for _, row := range s.calendar.Rows() {
		out["refusals_merchants"] = append(out["refusals_merchants"], row)
	}
	s.policies.AddRows(out, policies)
	for _, r := range s.rows {
		out["refusals_daily"] = append(out["refusals_daily"], r)
	}
	return out
}
