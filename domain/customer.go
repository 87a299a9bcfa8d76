package domain

import (
	"slices"
	"sort"
	"strings"
	"time"
)

// Customer is what payouts went to one customer lately, or to one account that their
// orders do not name. Failed, expired, cancelled and rejected payouts are not in it.
type Customer struct {
	Day    Use
	Recent []CustomerPayout // in order of time, no older than MaxWindowDays
	Open   int              // payouts to them that are not yet closed

	resident // cache bookkeeping
}

// CustomerPayout is one payout in a customer's window.
type CustomerPayout struct {
	Payout string
	Amount int64 // minor units
	At     time.Time
	For    string `json:",omitempty"` // in the window of an account: the customer that it collected for
}

// windows are the keys in Merchant.Customers that the payout counts under; "" is none.
func (p *Payout) windows() [2]string { return [...]string{p.Customer.Pseudonym, p.countedAccount()} }

// in is the payout as the window with that key holds it.
func (p *Payout) in(window string) CustomerPayout {
	entry := CustomerPayout{Payout: p.No, Amount: p.Money.Minor, At: p.RequestedAt}
	if window != p.Customer.Pseudonym {
		entry.For = p.beneficiary()
		if p.claimed() { // the account counts from its claim
			entry.At = p.Claim.At
		}
	}
	return entry
}

// since is the payouts after t, oldest first.
func (c *Customer) since(t time.Time) []CustomerPayout {
	if c == nil {
		return nil
	}
	n := len(c.Recent)
	return c.Recent[sort.Search(n, func(i int) bool { return c.Recent[i].At.After(t) }):]
}

// customerOf is what payouts went to a person lately, under whichever of its pseudonyms.
// day is the merchant's today.
func (m *Merchant) customerOf(s *Subject, day string) *Customer {
	c := m.window(s.Pseudonym)
	if s.Also == "" {
		return c
	}
	var all Customer
	all.Day.Period = day
	count := func(c *Customer) {
		if c == nil {
			return
		}
		use := c.Day.in(day)
		all.Day.Amount += use.Amount
		all.Day.Count += use.Count
		all.Recent = append(all.Recent, c.Recent...)
	}
	count(c)
	for also := range strings.FieldsSeq(s.Also) {
		if also != s.Pseudonym {
			count(m.window(also))
		}
	}
	slices.SortStableFunc(all.Recent, func(a, b CustomerPayout) int { return a.At.Compare(b.At) })
	return &all
}

// customer is the customer's state, made if need be.
func (m *Merchant) customer(pseudonym string) *Customer {
	c := m.findCustomer(pseudonym)
	if c == nil {
		c = &Customer{}
		m.addCustomer(pseudonym, c)
	} else if m.Corrected.Day != "" {
		fixed := m.window(pseudonym)
		c.Day, c.Recent = fixed.Day, fixed.Recent
	}
	return c
}

func (c *Customer) add(p *Payout, key string) {
	c.Day.add(p.Day, p.Money.Minor)
	c.Open++
	if n := len(c.Recent); n == cap(c.Recent) {
		// By half instead of by all of it: most customers have few payouts, and there
		// are many customers.
		c.Recent = append(make([]CustomerPayout, 0, n+n/2+2), c.Recent...)
	}
	c.Recent = append(c.Recent, p.in(key))
	old, late := p.RequestedAt.Add(-MaxWindowDays*day24), p.RequestedAt.Add(-MaxDuplicateMinutes*time.Minute)
	drop := 0
	for ; drop < len(c.Recent); drop++ {
		r := &c.Recent[drop]
		// An open payout may yet be taken out again: there must be enough left then.
		if !r.At.Before(old) && (len(c.Recent)-drop <= MaxWindowCount+c.Open || !r.At.Before(late)) {
			break
		}
	}
	c.Recent = c.Recent[drop:]
}

// addAgain undoes remove: the payout is at its own time again.
func (c *Customer) addAgain(p *Payout, key string) {
	c.Day.takeAgain(p.Day, p.Money.Minor)
	c.Open++
	entry := p.in(key)
	at := sort.Search(len(c.Recent), func(i int) bool { return c.Recent[i].At.After(entry.At) })
	c.Recent = slices.Insert(c.Recent, at, entry)
}

// remove undoes add.
func (c *Customer) remove(p *Payout) {
	c.Day.giveBack(p.Day, p.Money.Minor)
	if c.Day.Count <= 0 || c.Day.Amount < 0 { // a corrected day lacks what had left the window
		c.Day = Use{Period: c.Day.Period}
	}
	for i := range c.Recent {
		if c.Recent[i].Payout == p.No {
			c.Recent = append(c.Recent[:i:i], c.Recent[i+1:]...)
			return
		}
	}
}
