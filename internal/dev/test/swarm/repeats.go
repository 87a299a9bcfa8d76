package swarm

import "slices"

// unsettledKey is the policy key under which a request must name the promises of its order that are not plainly paid.
const unsettledKey = "name_unsettled"

// acceptedOn returns the requests of an order that the ledger has.
func (w *world) acceptedOn(o *order) []*request {
	return slices.DeleteFunc(slices.Clone(w.requests), func(r *request) bool { return r.order != o || r.No == "" })
}

// declareAdditional has a request name every payout of its order as another compensation.
func (w *world) declareAdditional(r *request) {
	for _, earlier := range w.acceptedOn(r.order) {
		r.onTopOf = append(r.onTopOf, earlier.No)
	}
}

// requestTwin requests a second compensation with the order, amount and reason of an earlier payout.
// The customer is owed both, whatever happens to either.
func (w *world) requestTwin() {
	old := w.payoutToPayAgain(func(r *request) bool { return !r.unsure })
	r := w.intend(pick(w.dice, old.by, old.order.shop.owner), old.order, old.amount)
	r.reason = old.reason
	if old.order.account == "" || w.chance(50) {
		r.typed = w.newAccount()
	}
	w.declareAdditional(r)
	w.requestAndConfirm(r)
}

// repeatSilently is a program that pays a listed customer again by sending the same terms under a new key.
func (w *world) repeatSilently() {
	unclear := func(r *request) bool {
		return r.unsure || r.early || r.failedByHand || r.contradicted || r.undeclared || waits(r) || underWay(r) || bankPaid(r)
	}
	old := w.payoutToPayAgain(func(r *request) bool {
		cameToNothing := r.Status == "FAILED" || r.Status == "RETURNED"
		return cameToNothing && !slices.ContainsFunc(w.attempts(r), unclear)
	})
	_, listed := w.readInbox(old.order.shop).lists([]*request{old})
	w.need(listed)
	r := w.intend(old.by, old.order, old.amount)
	r.original, r.reason, r.typed = old.original, old.reason, w.newAccount()
	w.requestAndConfirm(r)
	r.send = nil // later on, the same terms could mean a new promise
	if r.No != "" && !r.linked {
		w.broke(customersPaid, r, "a repeated request replaces nothing", "the %s repeats the %s", r, old)
	}
}

// noteLink follows the ledger if it takes a request for the repetition of another, as the manual lets it.
// It may choose among promises with the same terms, but not one that the request set apart.
func (w *world) noteLink(r *request, e event) {
	r.linked = e.Data.Replaces != ""
	onOrder := slices.DeleteFunc(slices.Clone(w.requests), func(other *request) bool { return other.order != r.order })
	i := slices.IndexFunc(onOrder, func(other *request) bool { return other.No != "" && other.No == e.Data.Replaces })
	if i < 0 || onOrder[i].original == r.original || r.replaces != "" || r.form {
		return
	}
	replaced := onOrder[i]
	if slices.Contains(r.onTopOf, replaced.No) {
		w.broke(customersPaid, r, "an additional payout replaces another", "the %s replaces the %s", r, replaced)
		return
	}
	sameTerms := func(other *request) bool { return other.amount == r.amount && other.reason == r.reason }
	// A gap may have lost a closing, so every unpaid promise before it is compared like a closed one.
	resembled := func(other *request) bool {
		return other.beforeGap && (other.amount == r.amount || other.reason == r.reason)
	}
	switch attempts := w.attempts(replaced); {
	case slices.ContainsFunc(attempts, sameTerms):
		r.original = replaced.original
	case slices.ContainsFunc(attempts, resembled):
		r.original, r.resembles = replaced.original, true
	}
}

// repeatSlowTransfer asks again for money that is on its way, in other words or in the same.
func (w *world) repeatSlowTransfer() {
	old := w.startStory(slowAccount)
	w.payUntil(old, isDelayed)
	w.need(old.order.shop.policy.keys[unsettledKey] == true)
	r := w.intendRepeat(old)
	r.reason = pick(w.dice, old.reason, "other", "quality")
	w.expectStopped(r, "a slow transfer is repeated without being named")
	r.send = nil                                        // once the first is paid, the same terms mean a new promise
	old.refusals, r.refusals = maxRefusals, maxRefusals // the two are no chain, which other actions assume
}
