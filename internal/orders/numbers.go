package orders

import (
	"slices"
	"strings"

	"github.com/amends-ledger/amends/domain"
)

// numbers are those that an order has besides its main one. Each list is sorted, and never changed
// in place.
type numbers struct {
	Other []string `json:"other,omitempty"` // sub-orders and parts, as the platform states them
	// Staff are further ones from staff, who cannot remove the platform's: that would widen a limit.
	Staff    []string `json:"staff,omitempty"`
	Tracking []string `json:"tracking,omitempty"`
}

// with returns the numbers after a patch.
func (n numbers) with(p *Patch, fromStaff bool) numbers {
	// Exports repeat the main number for an order that has only one part.
	sorted := func(field string, stated *[]string, stored, except []string) []string {
		all := slices.Clone(*stated)
		if p.keeps(field) {
			all = append(all, stored...)
		}
		all = slices.DeleteFunc(all, func(no string) bool {
			return no == "" || no == p.Facts.ID || slices.Contains(except, no)
		})
		if len(all) == 0 {
			return nil
		}
		slices.Sort(all)
		return slices.Compact(all)
	}
	switch {
	case p.OtherNumbers == nil:
	case fromStaff:
		n.Staff = sorted("other_numbers", p.OtherNumbers, n.Staff, n.Other)
	case p.keeps("other_numbers"): // numbers that only join the stored ones remove none
		n.Other = sorted("other_numbers", p.OtherNumbers, n.Other, nil)
		n.Staff = sorted("other_numbers", &n.Staff, nil, n.Other)
	default:
		n.Other, n.Staff = sorted("other_numbers", p.OtherNumbers, n.Other, nil), nil
	}
	if p.TrackingNumbers != nil {
		n.Tracking = sorted("tracking_numbers", p.TrackingNumbers, n.Tracking, nil)
	}
	return n
}

func (n numbers) parts() []string { return slices.Concat(n.Other, n.Staff) }

func (n numbers) all() []string { return slices.Concat(n.Other, n.Staff, n.Tracking) }

func (n numbers) none() bool { return len(n.Other)+len(n.Staff)+len(n.Tracking) == 0 }

func (n numbers) equal(to numbers) bool {
	return slices.Equal(n.Other, to.Other) && slices.Equal(n.Staff, to.Staff) && slices.Equal(n.Tracking, to.Tracking)
}

// numberKey is the form in which a number is looked up: people type letters in either case.
func numberKey(no string) string { return strings.ToUpper(no) }

// keys returns what the index of numbers has for an order, which may be nil.
func (r *record) keys() []string {
	if r == nil || r.Numbers.none() {
		return nil
	}
	all := r.Numbers.all()
	for i, no := range all {
		all[i] = numberKey(no)
	}
	slices.Sort(all)
	return slices.Compact(all)
}

// carryOver gives next what is stored beside the facts of an order, and reports whether that
// has changed. stored may be nil.
func (b *batch) carryOver(p *Patch, stored, next *record) (changed bool) {
	if stored == nil {
		stored = &record{}
	}
	next.Numbers = stored.Numbers.with(p, b.Staff != "")
	if next.undated() {
		next.FirstSeen = stored.FirstSeen
		next.noteSeen(b.Now)
	}
	next.CustomerNamespace = p.namespaceOf(next.Customer, stored)
	return !next.Numbers.equal(stored.Numbers) || next.CustomerNamespace != stored.CustomerNamespace
}

func (r *record) found(merchant, key string) Found {
	return Found{
		OrderFacts: r.OrderFacts, Merchant: merchant, Key: key, Item: r.Item, FirstSeen: r.FirstSeen, CustomerNamespace: r.CustomerNamespace,
		OtherNumbers: domain.Several(r.Numbers.parts()), TrackingNumbers: domain.Several(r.Numbers.Tracking),
	}
}
