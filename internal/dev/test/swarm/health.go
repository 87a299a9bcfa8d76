package swarm

import (
	"net/http"
	"slices"
)

// heldUp reports whether Health names something that keeps payouts from their rail.
func (w *world) heldUp() bool {
	health := decode[struct{ Conditions []struct{ Stops string } }](w, w.must(operator, "GET /v1/health", nil).body)
	return slices.ContainsFunc(health.Conditions, func(c struct{ Stops string }) bool { return c.Stops == "payouts" || c.Stops == "rail" })
}

// yieldsToAnother reports whether Health leaves a payout to a person, and its promise has another request.
func (w *world) yieldsToAnother(r *request) bool {
	samePromise := func(other *request) bool { return other != r && other.original == r.original }
	if !slices.ContainsFunc(w.requests, samePromise) {
		return false
	}
	type condition struct{ Name, Subject string }
	health := decode[struct{ Conditions []condition }](w, w.must(operator, "GET /v1/health", nil).body)
	return slices.Contains(health.Conditions, condition{"payout_stuck", r.No})
}

// payDuringOutage requests a valid payout while its banks fail in one of three ways. It runs after all
// other faults have ended, so the outage is the only cause that Health can name.
func (w *world) payDuringOutage(s *shop) {
	fail := func(status int, drops bool) {
		for _, b := range s.banks() {
			b.update(func() { b.failsWith, b.dropsOrders = status, drops })
		}
	}
	status := []int{http.StatusUnauthorized, http.StatusBadGateway, 0}[w.seed%3]
	fail(status, status == 0)
	r := w.intend(s.owner, w.newOrder(s), 24_00)
	w.requestAndConfirm(r)
	if !within(hangTimeout, w.heldUp) {
		w.broke(causeIsNamed, r, "Health names no cause while the bank fails", "status %d; the %s is %s", status, r, r.Status)
	}
	fail(0, false)
}
