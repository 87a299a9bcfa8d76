package domain

import (
	"slices"
	"strings"
	"time"
)

// SetCustomerMark marks a customer, so that each of their payouts needs approval, or removes the
// mark. It takes no note: the log could not forget what a note says about a person.
type SetCustomerMark struct {
	Customer Subject `json:"customer"`
	Marked   bool    `json:"marked"`             // false removes the mark
	OrderNo  string  `json:"order_no,omitempty"` // the order by which the owner found the customer
}

// CustomerMarked records that each payout to a customer needs approval, including those that are
// not yet authorized. It also holds if the customer is erased and orders again. A repeated one adds an order.
type CustomerMarked struct {
	Pseudonym string `json:"pseudonym"`
	OrderNo   string `json:"order_no,omitempty"` // the order by which the owner found the customer
}

// CustomerUnmarked ends a mark. Payouts that await approval still need it.
type CustomerUnmarked CustomerMarked

// CustomerMark is a mark that is in force.
type CustomerMark struct {
	OrderNo string
	At      time.Time
	// MoreOrders are the further orders by which the owner has marked the customer.
	MoreOrders *[]string `json:",omitempty"`
	// Accounts are the PayeeAccount.ID of the customer's recent payouts, and of those on these orders.
	Accounts *[]string `json:",omitempty"`
}

func (k CustomerMark) covers(orderNo string) bool {
	return orderNo != "" && (k.OrderNo == orderNo || slices.Contains(Each(k.MoreOrders), orderNo))
}

// maxMarks limits the marks of a merchant, which are always in memory.
const maxMarks = 10_000

func (SetCustomerMark) spec() spec { return spec{name: "SetCustomerMark", kind: ordinary} }

func (c SetCustomerMark) person() Subject { return c.Customer }

func (c SetCustomerMark) withLookup(s Subject) Command { c.Customer = s; return c }

func (c SetCustomerMark) decide(m *Merchant, meta Meta) ([]Event, error) {
	if err := checkID("customer", c.Customer.Pseudonym, MaxReferenceBytes); err != nil {
		return nil, err
	}
	if err := c.Customer.check("customer"); err != nil {
		return nil, err
	}
	if err := checkOptionalID("order_no", c.OrderNo, MaxReferenceBytes); err != nil {
		return nil, err
	}
	if failures := m.ownerOnly(meta); failures != nil {
		return refuse(c, "", failures...), nil
	}
	marked := m.MarksOf(c.Customer)
	if !c.Marked {
		if marked == nil { // the order may have named another customer when it was marked
			marked = m.marksOn(c.OrderNo)
		}
		var events []Event
		for _, pseudonym := range marked {
			events = append(events, CustomerUnmarked{pseudonym, m.MarkedCustomers[pseudonym].OrderNo})
		}
		return events, nil
	}
	if marked != nil {
		if c.OrderNo == "" || m.MarkedCustomers[marked[0]].covers(c.OrderNo) {
			return nil, nil
		}
		return []Event{CustomerMarked{marked[0], c.OrderNo}}, nil
	}
	if len(m.MarkedCustomers) >= maxMarks {
		return nil, &Invalid{"customer", "the merchant has reached the limit of " + itoa(maxMarks) + " marked customers; remove a mark first"}
	}
	return []Event{CustomerMarked{c.Customer.Pseudonym, c.OrderNo}}, nil
}

// MarksOf returns those of a customer's pseudonyms that are marked, or nil.
func (m *Merchant) MarksOf(customer Subject) (pseudonyms []string) {
	if _, ok := m.MarkedCustomers[customer.Pseudonym]; ok {
		pseudonyms = append(pseudonyms, customer.Pseudonym)
	}
	for also := range strings.FieldsSeq(customer.Also) {
		if _, ok := m.MarkedCustomers[also]; ok && also != customer.Pseudonym {
			pseudonyms = append(pseudonyms, also)
		}
	}
	return pseudonyms
}

// marksOn returns the sorted pseudonyms of the customers who were marked by an order.
func (m *Merchant) marksOn(orderNo string) (pseudonyms []string) {
	for pseudonym, mark := range m.MarkedCustomers {
		if mark.covers(orderNo) {
			pseudonyms = append(pseudonyms, pseudonym)
		}
	}
	slices.Sort(pseudonyms)
	return pseudonyms
}

// checkCustomerMark also reads the order's customer, because a policy may let a request name none.
func checkCustomerMark(r *request) {
	marked := r.hasCustomer() && r.m.MarksOf(*r.terms.Customer) != nil
	if o := r.terms.Order; o != nil && !marked {
		_, marked = r.m.MarkedCustomers[o.Customer]
	}
	r.appliesIf(false)
	switch {
	case marked:
		r.fail(Failure{Rule: RuleCustomerMarked})
	case r.recorded != nil:
		r.repeatRecorded(func(f Failure) bool { return f.Rule == RuleCustomerMarked && f.Name != "" })
	default:
		checkMarkedOtherwise(r)
	}
}

// checkMarkedOtherwise recognizes a marked customer whose name staff type, and may spell in any way.
// A mark stays on its orders even if they name a customer later: an update must not lift it.
func checkMarkedOtherwise(r *request) {
	name := ""
	unnamed := r.terms.Order == nil || r.terms.Order.Customer == ""
	for _, mark := range r.m.MarkedCustomers {
		if mark.covers(r.orderNo) || slices.ContainsFunc(r.terms.Order.parts(), mark.covers) {
			name = "order"
			break
		}
		if unnamed && slices.Contains(Each(mark.Accounts), r.payee.account.id) {
			name = "account"
		}
	}
	if name != "" {
		r.fail(Failure{Rule: RuleCustomerMarked, Name: name})
	}
}

func (CustomerMarked) spec() eventSpec   { return eventSpec{"CustomerMarked", 1, "", none} }
func (CustomerUnmarked) spec() eventSpec { return eventSpec{"CustomerUnmarked", 1, "", none} }

func (e CustomerMarked) apply(m *Merchant, meta Meta) {
	if m.MarkedCustomers == nil {
		m.MarkedCustomers = map[string]CustomerMark{}
	}
	mark, marked := m.MarkedCustomers[e.Pseudonym]
	if marked {
		mark.MoreOrders = Several(append(slices.Clip(Each(mark.MoreOrders)), e.OrderNo))
	} else {
		mark.OrderNo, mark.At = e.OrderNo, meta.EffectiveAt
	}
	accounts := slices.Clip(Each(mark.Accounts))
	for _, no := range m.payoutsOfCustomer(e.Pseudonym, e.OrderNo) {
		p := m.findPayout(no)
		if p != nil && p.AccountID != "" && !slices.Contains(accounts, p.AccountID) {
			accounts = append(accounts, p.AccountID)
		}
	}
	mark.Accounts = Several(accounts)
	m.MarkedCustomers[e.Pseudonym] = mark
}

func (e CustomerUnmarked) apply(m *Merchant, _ Meta) {
	delete(m.MarkedCustomers, e.Pseudonym)
	if len(m.MarkedCustomers) == 0 {
		m.MarkedCustomers = nil // as a snapshot restores it
	}
}
