package domain

import (
	"cmp"
	"slices"
	"time"
)

// PayeeAccount describes the account that receives a payout, without personal data. The
// domain cannot read accounts, so the caller supplies this with the request.
type PayeeAccount struct {
	Pseudonym  string `json:"pseudonym"`            // pseudonym of the payee account
	Commitment string `json:"commitment,omitempty"` // salted hash of the account details
	// ID is a keyed hash that identifies the account within one merchant, independent of the
	// customer, formatting and holder name.
	ID     string      `json:"id"`
	Origin PayeeOrigin `json:"origin"` // how the account relates to the order
}

// PayeeOrigin is how the account of a payout relates to its order.
type PayeeOrigin string

const (
	PayeeOfOrder  PayeeOrigin = "order"    // the order names this account
	PayeeReplaced PayeeOrigin = "replaced" // staff named it, and the order, or the platform, names another
	PayeeAdded    PayeeOrigin = "added"    // staff named it, in the request or in an upload, and the platform names none
	PayeeClaimed  PayeeOrigin = "claimed"  // the customer supplied it, through a link that staff have not seen
)

// NotOnOrder reports whether the account came from the requester or from staff's upload of the order.
func (o PayeeOrigin) NotOnOrder() bool { return o == PayeeReplaced || o == PayeeAdded }

// Values of Policy.PayeeNotOnOrder. A policy without one decides as with PayeeAllow.
const (
	PayeeAllow           = "allow"
	PayeeRequireApproval = "require_approval"
	PayeeForbid          = "forbid"
)

// PayeeModes lists the values of Policy.PayeeNotOnOrder, the loosest first.
func PayeeModes() []string { return []string{PayeeAllow, PayeeRequireApproval, PayeeForbid} }

// Values of Policy.PayeeSource. A policy without one is read as PayeeSourceNone.
const (
	PayeeSourceNone  = "none"  // the sandbox pays without an account
	PayeeSourceOrder = "order" // orders carry the account
	PayeeSourceTyped = "typed" // staff type it
	PayeeSourceClaim = "claim" // the customer supplies it through a claim link
)

// PayeeSources lists the values of Policy.PayeeSource, the default first.
func PayeeSources() []string {
	return []string{PayeeSourceNone, PayeeSourceOrder, PayeeSourceTyped, PayeeSourceClaim}
}

// PayeeOrigin is "" where neither the request nor the order names an account. Terms without an
// Account (from earlier releases, or from a program that uses the ledger directly) are judged by
// their pseudonyms, so an account that cannot be shown to be the order's counts as another one.
func (t *PayoutTerms) PayeeOrigin() PayeeOrigin {
	var ordered string
	var supplied PayeeOrigin
	if t.Order != nil {
		ordered, supplied = t.orderedPayee(), t.Order.Supplied.Account
	}
	switch {
	case t.Account != nil:
		return t.Account.Origin
	case t.Payee == "" && ordered == "":
		return ""
	case t.Payee == "" || t.Payee == ordered:
		return cmp.Or(supplied, PayeeOfOrder)
	case ordered == "":
		return cmp.Or(supplied, PayeeAdded)
	}
	return PayeeReplaced
}

// orderedPayee is the pseudonym of the order's account. It counts as absent if the customer is to
// claim the payout, because no rail pays it or a provider has refused it.
func (t *PayoutTerms) orderedPayee() string {
	if t.Order == nil || t.Claim == ClaimAccount {
		return ""
	}
	return t.Order.Payee
}

func (a *PayeeAccount) check(t *PayoutTerms) error {
	switch {
	case a == nil:
		return nil
	case a.Pseudonym == "" || a.Pseudonym != t.PaidTo():
		return &Invalid{"payee_account.pseudonym", "must be the pseudonym of the payee account"}
	case a.Origin != PayeeOfOrder && !a.Origin.NotOnOrder():
		return &Invalid{"payee_account.origin", "must be order, replaced or added"}
	}
	if err := checkOptionalID("payee_account.commitment", a.Commitment, MaxReferenceBytes); err != nil {
		return err
	}
	return checkID("payee_account.id", a.ID, MaxReferenceBytes)
}

// payeeFacts is what the rules read of the account to pay.
type payeeFacts struct {
	account   account
	origin    PayeeOrigin
	counted   string // see countedAccount
	byAgent   bool   // if staff chose the account, an agent did
	fromStaff bool   // staff chose who is paid
	outdated  bool   // it followed from the order, which has changed it since
}

// checkPayeeOnOrder fails if the payee account is not the order's. Under
// PayeeRequireApproval the failure can be approved, and the owner's own request passes
// because the owner is the approver.
func checkPayeeOnOrder(r *request) {
	mode := r.policy.PayeeNotOnOrder
	if !r.appliesIf(mode != "") || mode != PayeeForbid && (mode != PayeeRequireApproval || !r.payee.byAgent) {
		return
	}
	if r.payee.origin.NotOnOrder() && !r.reviewSuffices() {
		r.fail(Failure{Rule: RulePayeeNotOnOrder, Name: string(r.payee.origin)})
	}
}

// checkAccountUnchanged: a payout that relied on the order for its account stops if the order names
// another one, under any policy.
func checkAccountUnchanged(r *request) {
	if r.payee.outdated {
		r.fail(Failure{Rule: RulePayeeNotOnOrder, Name: "account_changed"})
	}
}

// checkLinkHolder: a claim needs approval if an agent who may no longer pay has seen its link.
func checkLinkHolder(r *request) {
	if a := r.account; r.payee.byAgent && (a == nil || missingPermissions(a) != "" || a.Quota == nil || !a.Quota.Enabled) {
		r.fail(Failure{Rule: RulePayeeNotOnOrder, Name: "seen_by_former_agent"})
	}
}

// payeeNeedsCode reports whether the account rules out the SMS exemption. An approved payout
// always needs a code, so this concerns the owner: sending money away from the account that the
// order names takes the second factor. Supplying an account that the order lacks does not, or a
// shop whose orders carry no accounts could never use the exemption that the owner set.
func (r *request) payeeNeedsCode() bool {
	return r.policy.PayeeNotOnOrder == PayeeRequireApproval && r.terms.PayeeOrigin() == PayeeReplaced
}

// countedAccount is the key in Merchant.Customers under which payouts to the account are counted.
// It is "" for the order's own account, which comes from the trusted source and has no limit.
func (t *PayoutTerms) countedAccount() string {
	if t.Account == nil || !t.Account.Origin.NotOnOrder() {
		return ""
	}
	return t.Account.ID
}

// countedAccount is PayoutTerms.countedAccount of the payout's request.
func (p *Payout) countedAccount() string {
	if !p.NotOnOrder {
		return ""
	}
	return p.AccountID
}

// beneficiary is whom the payout compensates. Without a customer each order counts as one, and
// without an order each payout, so that leaving them out does not evade the limit.
func (p *Payout) beneficiary() string { return cmp.Or(p.Customer.Pseudonym, p.Order, p.No) }

// checkPayeeLimit limits the number of customers whose payouts one account receives.
func checkPayeeLimit(r *request) {
	limit := r.policy.PayeeCustomersMax
	if r.step == atClaim {
		limit = orDefault(limit, DefaultClaimCustomersMax)
	}
	if !r.appliesIf(limit > 0) || r.payee.counted == "" {
		return
	}
	others := r.otherCustomers()
	if over := len(others) >= limit; r.needsFigures(over) {
		var resets time.Time
		if over { // there is room again when all but limit-1 of them have left the window
			resets = others[limit-1].Add(r.policy.payeeWindow())
		}
		r.report(over, Failure{
			Rule: RulePayeeLimitExceeded, Name: "payee_customers_max", Unit: UnitCustomers,
			Limit: itoa(limit), Used: itoa(len(others)), Asked: "1", ResetsAt: resets,
		})
	}
}

// otherCustomers returns, for each other customer that the request's account collected for
// within the window, the time of the latest payout, newest first.
func (r *request) otherCustomers() (latest []time.Time) {
	self := Subject{Pseudonym: r.orderNo}
	if r.hasCustomer() {
		self = *r.terms.Customer
	}
	seen := map[string]bool{}
	for _, p := range slices.Backward(r.m.window(r.payee.counted).since(r.at.Add(-r.policy.payeeWindow()))) {
		if !seen[p.For] && !self.Is(p.For) {
			seen[p.For] = true
			latest = append(latest, p.At)
		}
	}
	return latest
}

func (p *Policy) payeeWindow() time.Duration {
	return time.Duration(orDefault(p.PayeeCustomersDays, DefaultPayeeCustomersDays)) * day24
}
