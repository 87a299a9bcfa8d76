package swarm

import (
	"cmp"
	"slices"
	"strings"
)

// Requests share orders, amounts and reasons, so each carries a tag of its own as its internal note, or as
// a program's ticket. The feed shows which payout numbers a tag got, and a bank's reference begins with
// such a number. A request that the ledger accepts under two numbers is therefore still one request.

// hasNumber reports whether a payout number or a reference is the request's.
func (r *request) hasNumber(reference string) bool {
	return slices.ContainsFunc(r.numbers, func(no string) bool { return strings.HasPrefix(reference, no) })
}

// requestOf returns the request of a payout number or a reference, or nil. The amount must be the request's
// own: a key that a restore has freed gives another request the same number.
func (w *world) requestOf(reference string, amount cents) *request {
	alike := w.requestsFor(amount)
	if i := slices.IndexFunc(alike, func(r *request) bool { return r.hasNumber(reference) }); i >= 0 {
		return alike[i]
	}
	if len(alike) == 1 && alike[0].numbers == nil { // a replaced server has no part in the feed
		return alike[0]
	}
	return nil
}

func (w *world) requestsFor(amount cents) []*request {
	return slices.DeleteFunc(slices.Clone(w.requests), func(r *request) bool { return r.amount != amount })
}

// identify returns the request that a PayoutRequested accepts, or nil, and notes its number. A payout that
// a recovery books has no tag.
func (w *world) identify(e event) *request {
	tag := cmp.Or(e.Data.Note, e.External)
	r := w.requestOf(e.payout(), e.Amount)
	if i := slices.IndexFunc(w.requests, func(r *request) bool { return r.tag == tag }); i >= 0 {
		r = w.requests[i]
	}
	if r == nil || r.amount != e.Amount {
		return nil
	}
	if !r.hasNumber(e.payout()) {
		r.numbers = append(r.numbers, e.payout())
	}
	return r
}

// unusedAmount returns the least amount from the given one on that no request has.
func (w *world) unusedAmount(amount cents) cents {
	for len(w.requestsFor(amount)) > 0 {
		amount++
	}
	return amount
}
