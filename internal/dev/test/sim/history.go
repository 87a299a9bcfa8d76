package sim

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"

	"github.com/google/uuid"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/ledger"
)

// history is what callers were told, kept outside of every process. It is the
// model that a restarted ledger is held against.
type history struct {
	w     *world
	mu    sync.Mutex
	slots map[string]*slot // by stream and key
}

// slot is one idempotency key in its scope.
type slot struct {
	scope    string
	contents map[string]bool // what was asked under the key: actor and content
	answer   string          // the first answer with events, "" before it
	of       string          // whose content it answers
	id       uuid.UUID       // of the command
	events   []string        // of the answer, as they are stored
	stream   string
}

func scopeOf(r ledger.Request) string { return r.Merchant + "\x00" + r.Key }

// commandID is the id that a key leads to in every log, whichever release wrote it.
func commandID(stream, key string) uuid.UUID {
	return uuid.NewSHA1(uuid.MustParse("b7f0c2f4-93a5-4a0e-8d43-6f1f4a0c9e11"), []byte(stream+"\x00"+key))
}

func contentOf(r ledger.Request) string {
	b, err := domain.AppendFingerprint([]byte(r.Actor.String()+"\x00"), r.Command)
	if err != nil {
		panic("sim: fingerprint of a command of its own: " + err.Error())
	}
	return string(b)
}

// asked notes a call before it is made.
func (h *history) asked(c *call) {
	h.mu.Lock()
	defer h.mu.Unlock()
	s := h.slots[scopeOf(c.req)]
	if s == nil {
		s = &slot{scope: scopeOf(c.req), contents: map[string]bool{}}
		h.slots[s.scope] = s
	}
	s.contents[contentOf(c.req)] = true
}

// answered notes what the ledger of a living process said, whether it reaches the
// caller or not: from that moment on it must hold.
func (h *history) answered(c *call, r ledger.Receipt, err error) {
	h.mu.Lock()
	defer h.mu.Unlock()
	s := h.slots[scopeOf(c.req)]
	what := domain.CommandName(c.req.Command) + " under " + strings.ReplaceAll(s.scope, "\x00", "/")
	switch {
	case err == nil && len(r.Events) == 0:
		h.w.count(func(s *Stats) { s.Nothing++ })
	case err == nil:
		h.w.count(func(s *Stats) {
			s.Acknowledged++
			if r.Refusal() != nil {
				s.Refused++
			}
			if r.Repeated {
				s.Repeated++
			}
		})
		if r.Refusal() == nil {
			h.w.reach(domain.CommandName(c.req.Command))
		}
		if r.ID != commandID(r.Stream, c.req.Key) {
			return // its reference was booked under another key, whose answer it is; this key is still free
		}
		h.compare(s, what, contentOf(c.req), r)
	case errors.Is(err, ledger.ErrKeyReused):
		h.w.count(func(s *Stats) { s.KeyReused++ })
		if len(s.contents) == 1 {
			h.w.violate("I2", "%s: refused as another request, but there was no other", what)
		}
	case isRetryable(err):
		h.w.count(func(s *Stats) { s.Unavailable++ })
	case isFinal(err):
		h.w.count(func(s *Stats) { s.Invalid++ })
	default:
		h.w.violate("I2", "%s: an answer that says neither yes nor no nor try again: %v", what, err)
	}
}

// compare takes the first answer, and holds every later one against it.
func (h *history) compare(s *slot, what, content string, r ledger.Receipt) {
	events, err := encodeAll(r)
	if err != nil {
		h.w.violate("I2", "%s: %v", what, err)
		return
	}
	answer := fmt.Sprintf("%s %s %s %d-%d at %d, %s %s\n%s", r.Merchant, r.Stream, r.ID, r.First, r.Last, r.Position,
		r.EffectiveAt, r.RecordedAt, strings.Join(events, "\n"))
	switch {
	case s.answer == "":
		s.answer, s.of, s.id, s.events, s.stream = answer, content, r.ID, events, r.Stream
	case s.of != content:
		h.w.violate("I2", "%s: another request under the key was answered as well:\n%s\nbefore that:\n%s", what, answer, s.answer)
	case s.answer != answer:
		h.w.violate("I2", "%s: the same key got another answer:\n%s\nbefore that:\n%s", what, answer, s.answer)
	}
}

// encodeAll is the events of a receipt as the log has them.
func encodeAll(r ledger.Receipt) ([]string, error) {
	out := make([]string, len(r.Events))
	for n, e := range r.Events {
		s, err := domain.Encode(e, domain.Meta{}, n, len(r.Events))
		if err != nil {
			return nil, err
		}
		out[n] = fmt.Sprintf("%s/%d %s", s.Type, s.Version, s.Data)
	}
	return out, nil
}

// check holds all acknowledged answers against the log (I2): each is there once,
// with its events.
func (h *history) check(log *observer) {
	h.mu.Lock()
	defer h.mu.Unlock()
	for _, s := range h.slots {
		if s.answer == "" {
			continue
		}
		c := log.commands[s.id]
		if c == nil {
			h.w.count(func(s *Stats) { s.Lost++ })
			h.w.violate("I2", "lost: the log does not have what was acknowledged under %q:\n%s", s.scope, s.answer)
			continue
		}
		events := c.events
		if len(s.events) > len(events) { // the second step of a confirmation is a command of its own
			if second := log.commands[uuid.NewSHA1(s.id, []byte("compare"))]; second != nil {
				events = append(slices.Clone(events), second.events...)
			}
		}
		if c.stream != s.stream || !slices.Equal(events, s.events) {
			h.w.count(func(s *Stats) { s.Lost++ })
			h.w.violate("I2", "the log has something else than what was acknowledged under %q:\n%s\nit has in %s:\n%s",
				s.scope, s.answer, c.stream, strings.Join(events, "\n"))
		}
	}
}
