package compensation

import (
	"cmp"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
)

// link notes that two rows are about one debt.
func (s *summarizer) link(no, with string) {
	from, to := s.row(no).group, s.row(with).group
	for _, r := range s.rows {
		if r.group == from {
			r.group = to
		}
	}
}

// markOtherCustomers keeps the rows of one debt together, under the customer whom the newest names: a correction or an
// erasure may have changed the pseudonym. A row that names nobody belongs to the order's customer of its time.
// If that changed around a record which names nobody, the record counts for neither.
func (s *summarizer) markOtherCustomers(own *row, present string) {
	person := s.people()
	named := map[string]string{} // by group
	for _, r := range s.rows {
		if r.customer != nil {
			named[r.group] = person(r.customer.Pseudonym)
		}
	}
	names := func(r *row) bool { return r.customer != nil }
	accepted := func(r *row) bool { return names(r) && r.Result != ResultRefused }
	buyer := cmp.Or(named[find(s.rows, accepted).group], person(s.buyer), named[find(s.rows, names).group])
	for _, r := range s.rows {
		if accepted(r) {
			buyer = named[r.group]
		}
		if buyer != "" { // else nobody on the order has a name
			named[r.group] = cmp.Or(named[r.group], person(r.paidTo), buyer)
		}
	}
	var undecided []*row // records without a customer, since the last accepted request
	before := ""
	reach := func(after string) {
		for _, r := range undecided {
			r.UnknownCustomer = before != "" && after != "" && before != after
		}
		undecided, before = nil, after
	}
	for _, r := range s.rows {
		if accepted(r) {
			reach(person(r.customer.Pseudonym))
		} else if r.Result == ResultElsewhere && r.paidTo == "" {
			undecided = append(undecided, r)
		}
	}
	reach(person(present))
	for _, r := range s.rows {
		r.OtherCustomer = named[r.group] != named[own.group] || r.UnknownCustomer
		r.FormerCustomer = names(r) && person(r.customer.Pseudonym) != named[r.group]
	}
}

// people returns a function that maps all pseudonyms of a person to one. On one order, two names with the same
// account are one person, as after a change of nickname, unless a case found the account to be somebody else's.
func (s *summarizer) people() func(pseudonym string) string {
	alias := map[string]string{}
	person := func(pseudonym string) string {
		for alias[pseudonym] != "" {
			pseudonym = alias[pseudonym]
		}
		return pseudonym
	}
	for _, r := range s.rows {
		if r.customer == nil {
			continue
		}
		same := strings.Fields(r.customer.Also)
		if r.account != "" && r.Payee != "" && r.Result != string(domain.ResultMisdirected) {
			same = append(same, r.account)
		}
		for _, other := range same {
			if from, to := person(other), person(r.customer.Pseudonym); from != to {
				alias[from] = to
			}
		}
	}
	return person
}

// IsFormerCustomers reports whether a payout names a customer who was corrected since. The summary is then not about them.
func IsFormerCustomers(c *types.Compensation, payout string) bool {
	return slices.ContainsFunc(c.Rows, func(r types.CompensationRow) bool { return r.Number == payout && r.FormerCustomer })
}

// WithOwnAccounts returns the rows with only the accounts of the customer whom a payout names, for readers outside
// the shop. A debt whose customer was corrected has rows of two people.
func WithOwnAccounts(c *types.Compensation, payout string) []types.CompensationRow {
	rows, corrected := slices.Clone(c.Rows), IsFormerCustomers(c, payout)
	for i, r := range rows {
		mayBeAnothers := corrected || r.FormerCustomer || r.OtherCustomer
		if mayBeAnothers && r.Number != payout {
			rows[i].Payee = ""
		}
	}
	return rows
}

// NamePayees replaces pseudonyms with masked accounts.
func NamePayees(c *types.Compensation, masked map[string]string) {
	for i := range c.Rows {
		c.Rows[i].Payee = masked[c.Rows[i].Payee]
	}
}

// DropTotals is for a summary of only some of an order's payouts.
func DropTotals(c *types.Compensation) {
	c.Totals = nil
	for i := range c.Rows {
		c.Rows[i].Total, c.Rows[i].Counted = "", nil
	}
	for i := range c.Cases { // a follow-up may be among the others
		c.Cases[i].PaidSince, c.Cases[i].PaidInFull = nil, false
	}
}

// DiscountSimulated is for a live ledger, where a reader would take the sandbox's payouts for real ones. A debt that
// To do lists stays.
func DiscountSimulated(c *types.Compensation) {
	for i := range c.Rows {
		r := &c.Rows[i]
		if !r.Simulated {
			continue
		}
		r.Result, r.RailID, r.Payee, r.StaffPayee, r.Lost = ResultSimulated, "", "", false, nil
		if r.Total == Received || r.Total == Pending {
			r.Total, r.Counted = "", nil
		}
		r.Warnings = slices.DeleteFunc(r.Warnings, func(w string) bool { return w == MayHaveArrived })
	}
	c.Totals = totals(c.Rows, c.Totals.Received.Currency)
}

// HideRemarks is for readers outside the shop. The remark of a payment elsewhere cannot be erased.
func HideRemarks(c *types.Compensation) {
	for i := range c.Rows {
		if c.Rows[i].Result == ResultElsewhere {
			c.Rows[i].Created.Why = ""
		}
	}
}

// HideCaseTexts is for readers who may not read what was said in cases.
func HideCaseTexts(c *types.Compensation) {
	for _, k := range c.Cases {
		for i := range k.Complaints {
			k.Complaints[i].Why = ""
		}
		if k.Ruling != nil {
			k.Ruling.Why = ""
		}
	}
	for _, r := range c.Rows {
		for i := range r.Repayments {
			r.Repayments[i].By = ""
		}
		if r.Result == ResultRest && r.Closed != nil {
			r.Closed.Why = ""
		}
	}
}

// HideBreaks is for readers who may not list breaks.
func HideBreaks(c *types.Compensation) {
	for i := range c.Rows {
		r := &c.Rows[i]
		r.BankAmounts, r.Warnings = nil, slices.DeleteFunc(r.Warnings, func(w string) bool { return w == BankDiffers })
	}
}

var unsent = []string{ResultRefused, ResultVoided, string(domain.ResultNotSent), string(domain.ResultWaiting)}

// ForCustomer copies what the customer of a disputed payout may read. A new field stays out until it is listed here.
func ForCustomer(c *types.Compensation, disputed string) *types.Compensation {
	out := &types.Compensation{AsOf: c.AsOf, Orders: c.Orders}
	shown := map[string]string{}
	for _, r := range WithOwnAccounts(c, disputed) {
		isNewOffer := r.Total == Pending && r.Replaces == "" && r.FollowsUp == ""
		standsForDebt := r.Total != "" && !isNewOffer
		internal := slices.Contains(unsent, r.Result) && r.Number != disputed && !standsForDebt
		if r.OtherCustomer || internal {
			continue
		}
		copied := types.CompensationRow{
			Money: r.Money, Result: r.Result, Total: r.Total, Counted: r.Counted, Warnings: r.Warnings, BankAmounts: r.BankAmounts,
			Replaces: shown[r.Replaces], Created: types.CompensationAct{At: r.Created.At}, RailID: r.RailID, Imported: r.Imported,
			PaidAt: r.PaidAt, FormerCustomer: r.FormerCustomer, Simulated: r.Simulated,
		}
		if r.Result != ResultRest { // its number may be another case's
			copied.Number, shown[r.Number] = r.Number, r.Number
		}
		if domain.PayoutOfDispute(r.FollowsUp) == disputed { // without the case's number, which may be the merchant's own
			copied.FollowsUp = disputed
		}
		if r.Closed != nil {
			copied.Closed = &types.CompensationAct{At: r.Closed.At}
		}
		isStrangers := func(other types.CompensationRow) bool {
			return other.Payee == r.Payee && other.Result == string(domain.ResultMisdirected)
		}
		if r.Total == Received || !slices.ContainsFunc(c.Rows, isStrangers) {
			copied.Payee = r.Payee
		}
		if r.Total == Received && *r.Counted != r.Money { // only what has lowered their total
			copied.Repayments = []types.CompensationRepayment{{Money: money(Minor(r.Money)-Minor(*r.Counted), r.Money.Currency)}}
		}
		out.Rows = append(out.Rows, copied)
	}
	if c.Totals != nil {
		out.Totals = totals(out.Rows, c.Totals.Received.Currency)
	}
	return out
}
