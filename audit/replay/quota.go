package replay

import (
	"strconv"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
)

// FormQuota is the form of a story in evidence that has a QuotaChange.
const FormQuota = 12

// QuotaChange is a limit of the requester's quota that was changed while the payout waited for its approval.
type QuotaChange struct {
	Name  string `json:"name"`            // as in the failure that the approval repeats
	Limit string `json:"limit,omitempty"` // at the approval; "" if it was lifted
	// At is when it was changed, if the log says so. See DateQuotaChanges. Evidence omits it.
	At time.Time `json:"at,omitzero"`
}

// quotaChanges compares the figures of an approval with the quota of its time. requester may be nil.
func quotaChanges(e domain.Event, requester *domain.Account) (all []QuotaChange) {
	approved, _ := e.(domain.PayoutApproved)
	if requester == nil || requester.Quota == nil {
		return nil
	}
	for _, f := range approved.Excess {
		if f.Rule != domain.RuleQuotaExceeded {
			continue
		}
		if now := limitOf(requester.Quota, f.Name); now != f.Limit {
			all = append(all, QuotaChange{Name: f.Name, Limit: now})
		}
	}
	return all
}

// limitOf writes a limit as a failure has it. It is "" if the quota sets none.
func limitOf(q *domain.Quota, name string) string {
	if name == "daily_count" && q.DailyCount > 0 {
		return strconv.Itoa(q.DailyCount)
	}
	amounts := map[string]*domain.Money{"per_payout": q.PerPayout, "daily_amount": q.DailyAmount, "monthly_amount": q.MonthlyAmount}
	if amounts[name] == nil {
		return ""
	}
	return amounts[name].Amount()
}

// LastQuotaChange is the revision of the latest step with a QuotaChange, or 0.
func (s *Story) LastQuotaChange() (revision int64) {
	for i := range s.Steps {
		if s.Steps[i].Quota != nil {
			revision = s.Steps[i].Revision
		}
	}
	return revision
}

// DateQuotaChanges takes each event of the merchant from the request to LastQuotaChange, in order. Tell may not
// see those that are no steps, so it leaves this to the caller.
func (s *Story) DateQuotaChanges(rec *eventstore.Recorded) error {
	if rec.Type != domain.TypeName(domain.QuotaSet{}) {
		return nil
	}
	event, meta, err := decode(rec)
	set, _ := event.(domain.QuotaSet)
	if err != nil || set.Agent != domain.ParseActor(s.Decision.By).ID {
		return err
	}
	quota := domain.Quota{PerPayout: set.PerPayout, DailyAmount: set.DailyAmount, DailyCount: set.DailyCount, MonthlyAmount: set.MonthlyAmount}
	for _, step := range s.Steps {
		for i := range step.Quota {
			switch change := &step.Quota[i]; {
			case step.Revision < rec.Revision:
			case limitOf(&quota, change.Name) != change.Limit:
				change.At = time.Time{}
			case change.At.IsZero(): // a later edit of another limit repeats this one
				change.At = meta.EffectiveAt.UTC()
			}
		}
	}
	return nil
}
