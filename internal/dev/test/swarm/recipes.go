package swarm

import (
	"cmp"
	"maps"
	"slices"
	"strconv"
)

// recipes is the consumer of docs/events.md. It names no event type.
type recipes struct {
	net    map[[2]string]cents // by grouping and group, without zeros
	unpaid map[string]bool     // by promise
}

func (r recipes) add(e event) {
	for _, group := range [][2]string{{"day", e.BookingDay}, {"reason", e.Reason}, {"requested_by", e.Requester}} {
		r.net[group] += e.NetAmount
		if r.net[group] == 0 {
			delete(r.net, group)
		}
	}
	if e.Standing == "unpaid" {
		r.unpaid[e.Promise] = true
	} else if e.Standing != "" {
		delete(r.unpaid, e.Promise)
	}
	delete(r.unpaid, e.Merged)
}

// checkRecipes compares that consumer with a shop's report and To do.
func (w *world) checkRecipes(s *shop) {
	var got, want recipes
	agree := within(shortWait, func() bool { // a transfer that has just become overdue gets its event from a timer
		got, want = w.followRecipes(s), w.readReportAndToDo(s)
		return maps.Equal(got.net, want.net) && maps.Equal(got.unpaid, want.unpaid)
	})
	if !agree {
		w.broke(consumersAgree, nil, "a consumer differs from the report or To do", "the consumer has %v, and the ledger %v", got, want)
	}
}

func (w *world) followRecipes(s *shop) recipes {
	r := recipes{map[[2]string]cents{}, map[string]bool{}}
	for after := int64(0); ; {
		route := s.route("GET", "/events?format=cloudevents&after="+strconv.FormatInt(after, 10))
		events := w.eventsIn(w.must(w.backend, route, nil, "Ledger-Epoch", w.feed.epoch))
		if len(events) == 0 {
			return r
		}
		for _, e := range events {
			r.add(e)
			after = e.position()
		}
	}
}

func (w *world) readReportAndToDo(s *shop) recipes {
	r := recipes{map[[2]string]cents{}, map[string]bool{}}
	type group struct {
		Group  string
		Booked struct{ Net money }
	}
	for _, by := range []string{"day", "reason", "requested_by"} {
		for _, g := range decode[struct{ Groups []group }](w, w.must(w.backend, s.route("GET", "/statistics?by="+by), nil).body).Groups {
			if net := g.Booked.Net.Amount; net != 0 {
				r.net[[2]string{by, g.Group}] = net
			}
		}
	}
	type payout struct {
		Promise struct {
			No string `json:"promise_no"`
		}
	}
	for _, t := range slices.DeleteFunc(w.readInbox(s).Tasks, func(t task) bool { return !t.isUnpaidPromise() }) {
		listed := decode[payout](w, w.must(w.backend, s.route("GET", "/payouts/"+t.Payout), nil).body)
		r.unpaid[cmp.Or(listed.Promise.No, t.Payout)] = true
	}
	return r
}
