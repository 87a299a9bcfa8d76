package domain

import (
	"crypto/sha256"
	"encoding/hex"
)

// ApprovalRights is what somebody may do about a payout that awaits approval. It depends on who they
// are, not on the rules that an approval checks again.
type ApprovalRights struct {
	Approve, Reject bool
	Own             bool // they may approve it although it counts as their own request
}

// ApprovalRights returns the rights of meta's actor. administrator is as in ApprovePayout, and policy as
// for Decide.
func (m *Merchant) ApprovalRights(p *Payout, meta Meta, administrator string, policy *PolicyPublished) ApprovalRights {
	m = m.underPolicy(policy)
	_, failures := m.approvalOf(p.No, meta, nil)
	if failures != nil || p.State != AwaitingApproval {
		return ApprovalRights{}
	}
	if _, same := m.sameAsRequester(p, &meta, administrator); same {
		own := m.MayApproveOwn(p, meta.Actor, administrator)
		return ApprovalRights{Approve: own, Reject: true, Own: own}
	}
	return ApprovalRights{Approve: p.reservedForPlatform(meta.Actor) == nil, Reject: true}
}

// RefusesApproval reports whether a payout that awaits approval fails a rule that no approver lifts.
// order is as in ApprovePayout, and policy as for Decide. The payouts of its order must be in memory.
func (m *Merchant) RefusesApproval(p *Payout, meta Meta, order *OrderFacts, policy *PolicyPublished) bool {
	at := atApproval
	if p.claimed() {
		at = atClaimApproval
	}
	return m.underPolicy(policy).reevaluate(at, p, meta, order, nil).refused
}

// underPolicy returns the merchant as its next command would find it, for reading only.
func (m *Merchant) underPolicy(policy *PolicyPublished) *Merchant {
	if policy == nil || m.hasAdopted(policy) {
		return m
	}
	under := *m
	under.Adopted = PolicyAdopted(*policy)
	return &under
}

// sameAsRequester is selfApproval for an approver who may be both administrator and owner. That is no
// second person, even if a backend or the CLI sent the request.
func (m *Merchant) sameAsRequester(p *Payout, meta *Meta, administrator string) (Failure, bool) {
	f, same := m.selfApproval(p, meta)
	if !same && administrator != "" && meta.Actor.Role == RolePlatform && m.CountsAsOwners(p) {
		return Failure{Rule: RuleApproverIsRequester, Name: meta.Actor.String(), Used: samePerson}, true
	}
	return f, same
}

// Figures returns a digest of what approving the payout accepts: its account and what it exceeds.
func (p *Payout) Figures() string {
	fields := appendField(appendField(nil, p.No), p.Payee)
	for _, f := range p.Excess {
		for _, field := range []string{string(f.Rule), f.Name, f.Limit, f.Used, f.Earlier} {
			fields = appendField(fields, field)
		}
	}
	sum := sha256.Sum256(fields)
	return hex.EncodeToString(sum[:8])
}
