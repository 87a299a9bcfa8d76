package domain

import "slices"

// Parties is what separation of duties needs to know of a payout besides its requester's account.
// A value is replaced, never changed.
type Parties struct {
	Requester     string `json:",omitempty"` // Meta.Person, if that is one human
	ApproverPhone string `json:",omitempty"` // pseudonym of the approver's phone at the approval
}

// What requester and approver have in common, in Failure.Used of RuleApproverIsRequester. It is
// empty if they are the same account.
const (
	samePerson = "person"
	samePhone  = "phone"
	sameKey    = "key" // of an automated agent
)

// CountsAsOwners reports whether the owner is the payout's requester for separation of duties. The
// owner holds the key of an automated agent, and so approves for it only what the owner could pay alone.
func (m *Merchant) CountsAsOwners(p *Payout) bool {
	return p.By.Role == RoleOwner || m.spender(p.By).Automated() && slices.ContainsFunc(p.Excess, func(f Failure) bool {
		ownersOwnRule := f.Rule == RulePersonRequired || f.Rule == RuleCustomerMarked
		return !ownersOwnRule && (f.Rule != RulePayeeNotOnOrder || !PayeeOrigin(f.Name).NotOnOrder())
	})
}

// selfApproval reports whether the actor is the payout's requester: by account, by person or by phone.
func (m *Merchant) selfApproval(p *Payout, meta *Meta) (Failure, bool) {
	f := Failure{Rule: RuleApproverIsRequester, Name: meta.Actor.String()}
	approver, requester := m.account(meta.Actor), m.spender(p.By)
	keyHolder, codePhone := requester.KeyHolder, p.Challenge.Phone
	if requester.Automated() {
		if !m.CountsAsOwners(p) {
			return Failure{}, false
		}
		requester, codePhone = &m.Owner, "" // its codes go to its approver
	}
	switch {
	case approver == requester && p.By.Role != meta.Actor.Role:
		f.Used = sameKey
	case approver == requester:
	case meta.Person != "" && (meta.Person == keyHolder || p.Parties != nil && p.Parties.Requester == meta.Person):
		f.Used = samePerson
	case approver != nil && (approver.hasPhone(requester.Phone.Pseudonym) || requester.hasPhone(approver.Phone.Pseudonym) || approver.hasPhone(codePhone)):
		f.Used = samePhone
	default:
		return Failure{}, false
	}
	return f, true
}

func (a *Account) hasPhone(pseudonym string) bool { return pseudonym != "" && a.Phone.Is(pseudonym) }

// noteApprover remembers the approver's phone. Approvals of earlier releases, which name no person,
// fold as they always did.
func (m *Merchant) noteApprover(p *Payout, meta *Meta) {
	approver := m.account(meta.Actor)
	if approver == nil || meta.Person == "" && meta.Actor.Role == RoleOwner {
		return
	}
	parties := Parties{ApproverPhone: approver.Phone.Pseudonym}
	if p.Parties != nil {
		parties.Requester = p.Parties.Requester
	}
	p.Parties = &parties
}

// checkApproverPhone keeps an owner from approving first and then moving the requester's codes to
// the owner's own phone.
func (r *request) checkApproverPhone(p *Payout) {
	if p.Parties != nil && r.m.spender(p.By).hasPhone(p.Parties.ApproverPhone) {
		r.fail(Failure{Rule: RuleApproverIsRequester, Name: Actor{RoleOwner, r.m.Owner.ID}.String(), Used: samePhone})
	}
}
