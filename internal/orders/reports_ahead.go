package orders

import (
	"cmp"
	"context"
	"time"

	"github.com/amends-ledger/amends/domain"
)

// ahead is what dated copies have shown of an update that is still to come. It limits an order until that arrives.
type ahead struct {
	Version   string    `json:"version,omitempty"`
	ChangedAt time.Time `json:"changed_at,omitzero"`
	Total     int64     `json:"total,omitempty"` // the lowest
	Payee     string    `json:"payee,omitempty"` // the newest one's account
}

func (a *ahead) revision() *domain.OrderFacts {
	return &domain.OrderFacts{Version: a.Version, ChangedAt: a.ChangedAt}
}

// provenRevision returns the version and change time of a request's copy. A time in the last minute proves nothing,
// because programs stamp their copies as they send them.
func provenRevision(stated *domain.OrderFacts, now time.Time) domain.OrderFacts {
	earlier := Origin{Now: now.Add(-2 * maxClockSkew)} // to which the last minute is the future
	revision, _ := earlier.revision(stated)
	return revision
}

// ProvesNewer reports whether a request's copy is a later revision of the stored sale. If stored is nil, it reports
// whether the copy can be later than an order that has yet to arrive.
func ProvesNewer(stated, stored *domain.OrderFacts, now time.Time) bool {
	revision := provenRevision(stated, now)
	if stored == nil {
		return dated(&revision)
	}
	return mayBeOneCustomer(stated, stored) && stored.OlderThan(&revision)
}

// aheadOf returns what a copy shows that its order lacks, or nil. stored may be nil.
func (b *batch) aheadOf(p *Patch, stored *record) *ahead {
	if !ProvesNewer(&p.Facts, stored.orderFacts(), b.Now) {
		return nil
	}
	revision := provenRevision(&p.Facts, b.Now)
	next := ahead{Version: revision.Version, ChangedAt: revision.ChangedAt, Total: p.Facts.Total.Minor}
	if p.states("payee") {
		next.Payee = p.Facts.Payee
	}
	if stored == nil {
		return &next
	}
	return next.beyond(&stored.OrderFacts)
}

// beyond returns the lower total and the other account, if an order is older. Otherwise it returns nil. a may be nil.
func (a *ahead) beyond(order *domain.OrderFacts) *ahead {
	if a == nil || !order.OlderThan(a.revision()) {
		return nil
	}
	rest := *a
	if a.Total >= order.Total.Minor {
		rest.Total = 0
	}
	if a.Payee == order.Payee {
		rest.Payee = ""
	}
	if rest.Total == 0 && rest.Payee == "" {
		return nil
	}
	return &rest
}

// joinAhead returns what lasts as long as either. Each may be nil.
func joinAhead(earlier, later *ahead) *ahead {
	if earlier == nil || later == nil {
		return cmp.Or(earlier, later)
	}
	if later.revision().OlderThan(earlier.revision()) {
		earlier, later = later, earlier
	}
	both := *later
	both.Payee = cmp.Or(later.Payee, earlier.Payee)
	if both.Total == 0 || earlier.Total > 0 && earlier.Total < both.Total {
		both.Total = earlier.Total
	}
	return &both
}

// aheadAfterUpdate returns what the platform's update has not caught up with, or nil. a may be nil.
func (b *batch) aheadAfterUpdate(p *Patch, a *ahead) *ahead {
	if a == nil || b.older(&p.Facts, a.revision()) {
		return a
	}
	rest := *a
	if p.states("total") {
		rest.Total = 0
	}
	if p.states("payee") {
		rest.Payee = ""
	}
	if rest.Total == 0 && rest.Payee == "" {
		return nil
	}
	return &rest
}

// meeting returns a report, which may be nil, for an order that was not stored when the copies came.
func (r *record) meeting(order *domain.OrderFacts) *record {
	if r == nil {
		return nil
	}
	met := *r
	met.Ahead = r.Ahead.beyond(order)
	return &met
}

// showAhead limits an order that has a report. A block is firmer than any stop, and stays.
func (r *record) showAhead(a *ahead) {
	if a == nil {
		return
	}
	if a.Total > 0 && a.Total < r.Total.Minor {
		r.Reports.Total, r.Total.Minor = r.Total.Minor, a.Total
	}
	if a.Payee != "" && r.Payee != "" && a.Payee != r.Payee && r.Block == nil {
		r.State = domain.OrderOutdated
	}
}

// onlyAhead reports whether a row, which may be nil, says nothing until its order arrives.
func (r *record) onlyAhead() bool {
	return r.onlyReported() && r.report().Ahead != nil && !r.narrowedByReport() && r.Numbers.none()
}

// NewerAccount returns the account that a later copy than a request's has named for a stored order, or "".
func (f *File) NewerAccount(ctx context.Context, merchant string, stated *domain.OrderFacts, now time.Time) (string, error) {
	shown, err := f.shown(ctx, merchant, stated.ID)
	if shown.report() == nil || shown.onlyReported() {
		return "", err
	}
	if a := shown.report().Ahead; a != nil && IsOlder(stated, a.revision(), now) {
		return a.Payee, nil
	}
	return "", nil
}
