package swarm

import (
	"cmp"
	"encoding/json"
	"maps"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"
)

// event is a CloudEvent of docs/events.md.
type event struct {
	ID, Type, Subject, Sequence string
	Entry, External             string
	Time                        time.Time
	Amount, NetAmount           cents
	BookingDay, Reason          string
	Requester                   string
	Promise, Standing, Merged   string
	Livemode                    *bool
	Data                        struct {
		Note     string `json:"internal_note"`
		Replaces string
	}
}

func (e event) payout() string { return strings.TrimPrefix(e.Subject, "payouts/") }

const (
	typeRequested = "io.amends.PayoutRequested.v1"
	typePaid      = "io.amends.PayoutPaid.v1"
	typeReturned  = "io.amends.PayoutReturned.v1"
	typeVoided    = "io.amends.PayoutVoided.v1"
	typeReversed  = "io.amends.ReturnReversed.v1"
	typeFailed    = "io.amends.PayoutFailed.v1"
	typeCancelled = "io.amends.PayoutCancelled.v1"
	typeRejected  = "io.amends.PayoutRejected.v1"
	typeExpired   = "io.amends.PayoutExpired.v1"
)

func (e event) position() int64 {
	n, _ := strconv.ParseInt(e.Sequence, 10, 64) // none is the start
	return n
}

func (w *world) eventsIn(r reply) (all []event) {
	for line := range strings.Lines(r.body) {
		all = append(all, decode[event](w, line))
	}
	return all
}

const feedRoute = "GET /v1/events?format=cloudevents&after="

// consumer follows docs/events.md: it deduplicates by ID, and discards what a new epoch has lost.
type consumer struct {
	name, url string

	mu      sync.Mutex
	events  map[string]event // by ID
	epoch   string
	last    event
	secrets []string
	live    bool // for releases whose events lack livemode
}

func (c *consumer) add(e event) {
	if _, known := c.events[e.ID]; !known {
		e.Livemode = cmp.Or(e.Livemode, new(c.live))
		c.events[e.ID] = e
	}
	c.last = e
}

func (c *consumer) discardAfter(position int64) {
	maps.DeleteFunc(c.events, func(_ string, e event) bool { return e.position() > position })
	c.last = event{Sequence: strconv.FormatInt(position, 10)}
}

func (c *consumer) update(change func()) {
	c.mu.Lock()
	defer c.mu.Unlock()
	change()
}

// payments counts the real payments of a request, less its returns.
func (c *consumer) payments(r *request) (n int) {
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, e := range c.events {
		switch {
		case e.Amount != r.amount || !r.hasNumber(e.payout()) || !*e.Livemode:
		case e.Type == typePaid, e.Type == typeReversed:
			n++
		case e.Type == typeReturned:
			n--
		}
	}
	return n
}

// serve receives a webhook.
func (c *consumer) serve(out http.ResponseWriter, r *http.Request, body []byte) {
	c.mu.Lock()
	defer c.mu.Unlock()
	var e event
	if !slices.ContainsFunc(c.secrets, func(s string) bool { return signed(s, body, r.Header) }) || json.Unmarshal(body, &e) != nil {
		out.WriteHeader(http.StatusUnauthorized)
		return
	}
	common, err := strconv.ParseInt(r.Header.Get("Ledger-Last-Common-Position"), 10, 64)
	if epoch := r.Header.Get("Ledger-Epoch"); err == nil && epoch != c.epoch {
		c.epoch = epoch
		c.discardAfter(common)
	}
	e.ID = r.Header.Get("webhook-id")
	c.add(e)
}

// readFeed catches up from the position that the feed's consumer has kept.
func (w *world) readFeed() {
	for c := w.feed; ; {
		from := c.last.position()
		r := w.api(w.backend, feedRoute+strconv.FormatInt(from, 10), nil, "Ledger-Epoch", c.epoch)
		w.note("after %d: %s", from, r)
		if r.Code == "POSITION_LOST" {
			common := decode[struct {
				Position int64 `json:"last_common_position"`
			}](w, r.body).Position
			if c.discardAfter(common); common < from {
				continue
			}
		}
		if !r.ok() {
			w.broke(consumersAgree, nil, "the feed refuses its own position", "%s", r.body)
			return
		}
		if c.epoch = r.header.Get("Ledger-Epoch"); r.body == "" {
			return
		}
		for _, e := range w.eventsIn(r) {
			c.add(e)
		}
	}
}
