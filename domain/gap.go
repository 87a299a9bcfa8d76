package domain

import (
	"cmp"
	"time"
)

// A restore may have lost the newest events. In that gap, a promise may have been paid again or closed,
// even one that the backup shows as paid: its money may have come back first. So one rule covers whatever
// was lost: nothing is sent for a promise from before the gap, unless an approver accepts that risk.
// gap_requests.go covers the promises that were lost whole.

// riskRestored is the name of that REPLACEMENT_AT_RISK failure.
const riskRestored = "restored"

// RecordGap puts a merchant's earlier promises in doubt. The ledger issues it when it resumes after a
// restore that may have lost events.
type RecordGap struct {
	Since time.Time `json:"since"` // time of the last event that survived
	// RestoredAt is the time of the restore. Until GapChecked, a request for an order that may be older needs an
	// approval. It is absent in older events.
	RestoredAt time.Time `json:"restored_at,omitzero"`
}

// GapRecorded records that the stream may lack events. From now on, a payout for an earlier promise is
// sent only with a new approval.
type GapRecorded RecordGap

func (RecordGap) spec() spec { return spec{name: "RecordGap", kind: ordinary} }

func (c RecordGap) decide(m *Merchant, meta Meta) ([]Event, error) {
	if failures := m.only(meta, RolePlatform); failures != nil {
		return refuse(c, "", failures...), nil
	}
	return []Event{GapRecorded{Since: c.Since.UTC(), RestoredAt: c.RestoredAt.UTC()}}, nil
}

func (GapRecorded) spec() eventSpec { return eventSpec{"GapRecorded", 1, "", none} }

func (e GapRecorded) apply(m *Merchant, _ Meta) {
	m.Gap = m.Rev
	if !e.RestoredAt.IsZero() {
		m.awaitStatements(e)
	}
}

// predatesGap reports whether the log may lack a part of the promise's history. That of a follow-up
// begins with the disputed payout.
func (pr Promise) predatesGap() bool {
	return pr.m.Gap > 0 && cmp.Or(pr.first().DisputedBegan, pr.beganAt()) < pr.m.Gap
}

// checkGap is the part of rule 2 for a follow-up that starts a promise. Its case may have had one in the gap.
func checkGap(r *request) {
	if r.candidate.Payout != nil || r.m.caseNamedBy(r.terms) == nil {
		return
	}
	disputed := r.m.findPayout(r.terms.Earlier)
	if disputed != nil && disputed.Began < r.m.Gap {
		r.fail(atRisk(riskRestored, disputed.No))
	}
}

// stoppedByGap reports whether the candidate's promise predates a gap that its approver has not accepted.
func (c candidate) stoppedByGap() bool {
	return c.clearance().Gap < c.others.m.Gap && c.whole().predatesGap()
}

// decidedAfterGap reports whether a payout was requested or approved without the events of a gap.
func (m *Merchant) decidedAfterGap(p *Payout) bool {
	return m.Gap > 0 && !m.candidateOf(p).stoppedByGap()
}

func (f Failure) isAboutGap() bool { return f.Rule == RuleReplacementAtRisk && f.Name == riskRestored }
