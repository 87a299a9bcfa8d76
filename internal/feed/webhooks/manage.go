package webhooks

import (
	"cmp"
	"context"
	"crypto/rand"
	"crypto/sha256"
	"encoding/base32"
	"encoding/json"
	"errors"
	"fmt"
	"math"
	"net/url"
	"slices"
	"strings"
	"time"

	"github.com/google/uuid"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/derive/eventtypes"
	"github.com/amends-ledger/amends/internal/feed/bus"
)

// testTimeout bounds a test, for which somebody waits.
const testTimeout = 10 * time.Second

// TestType is the type of the event that Test sends.
const TestType = "WebhookTested"

// Wanted says where events go, and which.
type Wanted struct {
	Address string   // https; what else the operator allows
	Types   []string // such as PayoutPaid; none: all
	// Creator describes who chooses the address, for Options.AccessEnded. With "", the webhook depends on nobody.
	Creator string
	// Record, if set, is called once the request is known to be valid and before any event is sent
	// to the address. from is "" for a new webhook. An error cancels the request.
	Record func(id, from, to string) error
}

func (w Wanted) record(id, from string) error {
	if w.Record == nil {
		return nil
	}
	return w.Record(id, from, w.Address)
}

// checked reads what somebody wants.
func (s *Sender) checked(w Wanted) (Wanted, error) {
	address, err := s.o.Guard.Address(w.Address)
	if err != nil {
		return w, fmt.Errorf("%w: address: %w", ErrInvalid, err)
	}
	types, unknown := eventtypes.Parse(w.Types)
	if len(unknown) > 0 {
		return w, fmt.Errorf("%w: unknown event type %q; use types such as PayoutPaid, or %s", ErrInvalid, unknown[0], eventtypes.Ended)
	}
	w.Address, w.Types = address, eventtypes.CompleteEnds(types)
	return w, nil
}

// Add makes a webhook for what happens from now on. Its secret is told this once.
func (s *Sender) Add(ctx context.Context, merchant string, w Wanted) (made Webhook, secret string, err error) {
	if w, err = s.checked(w); err != nil {
		return Webhook{}, "", err
	}
	var id [10]byte
	_, _ = rand.Read(id[:]) // it never fails
	h := &hook{
		id: "wh_" + strings.ToLower(base32.StdEncoding.EncodeToString(id[:])), merchant: merchant, created: s.o.Clock.Now().UTC(),
		address: w.Address, types: w.Types, place: place{Creator: w.Creator},
	}
	h.secrets.now, secret = s.seal.draw(h.id)
	if err := s.begin(ctx, h, w); err != nil {
		return Webhook{}, "", err
	}
	s.rouse(h) // for what happened since the head was read, when nobody knew the webhook
	return h.tell(), secret, nil
}

// begin stores a new webhook, if there is room for it. It starts after its own record.
func (s *Sender) begin(ctx context.Context, h *hook, w Wanted) error {
	s.turn.Lock()
	defer s.turn.Unlock()
	if err := s.refresh(ctx, h.merchant); err != nil {
		return fmt.Errorf("add webhook: %w", err)
	}
	if err := s.checkRoom(h); err != nil {
		return err
	}
	if err := w.record(h.id, ""); err != nil {
		return err
	}
	if !h.hasLanes() {
		return s.storeAtHead(ctx, h)
	}
	// The endpoint comes last: a lane that is missing then would start at its merchant's first event.
	err := s.eachMerchant(ctx, func(merchant string) error { return s.storeAtHead(ctx, newLane(h, merchant)) })
	if err != nil {
		s.dropLanes(ctx, h)
		return err
	}
	return s.store(ctx, h)
}

func (s *Sender) storeAtHead(ctx context.Context, h *hook) error {
	head, err := s.o.Store.Head(ctx, domain.MerchantStream(h.source()))
	if err != nil {
		return fmt.Errorf("add webhook: %w", err)
	}
	h.place.Next = head + 1
	return s.store(ctx, h)
}

// store adds a hook. It needs the turn.
func (s *Sender) store(ctx context.Context, h *hook) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	if err := s.table.put(ctx, h); err != nil {
		return fmt.Errorf("add webhook: %w", err)
	}
	s.add(h)
	return nil
}

// checkRoom needs the turn, which keeps its result valid.
func (s *Sender) checkRoom(h *hook) error {
	s.mu.RLock()
	defer s.mu.RUnlock()
	others := s.endpoints(h.merchant)
	switch {
	case slices.ContainsFunc(others, func(o *hook) bool { return o.at() == h.address }):
		return ErrTaken
	case s.DeliversLinks(h.address): // an owner must not be able to keep it out by filling the list
		return nil
	case len(others) >= MaxEach:
		return ErrFull
	case len(s.hooks) >= maxAll && len(s.allEndpoints()) >= maxAll:
		return errAll
	}
	return nil
}

func (h *hook) at() string {
	h.mu.Lock()
	defer h.mu.Unlock()
	return h.address
}

// change changes a webhook, durably or not at all, and gives it its turn.
func (s *Sender) change(ctx context.Context, merchant, id string, change func(*hook)) (w Webhook, err error) {
	s.turn.Lock()
	defer s.turn.Unlock()
	for range changeTries {
		if err := s.refresh(ctx, merchant); err != nil {
			return Webhook{}, fmt.Errorf("change webhook %s: %w", id, err)
		}
		var h *hook
		if h, err = s.find(merchant, id); err != nil {
			break
		}
		if w, err = s.changeOnce(ctx, h, change); !errors.Is(err, errChanged) {
			break
		}
	}
	return w, err
}

// changeTries is more than other nodes change a webhook while one does.
const changeTries = 5

func (s *Sender) changeOnce(ctx context.Context, h *hook, change func(*hook)) (_ Webhook, err error) {
	h.mu.Lock()
	address, types, keys, at, epoch := h.address, h.types, h.secrets, h.place, h.epoch
	change(h)
	if h.removed {
		err = ErrUnknown
	} else if err = s.table.put(ctx, h); err != nil {
		err = fmt.Errorf("change webhook %s: %w", h.id, err)
	}
	if err != nil {
		h.address, h.types, h.secrets, h.place, h.epoch = address, types, keys, at, epoch
	}
	changed := h.describe() // before a delivery can move it on
	h.mu.Unlock()
	if err != nil {
		return Webhook{}, err
	}
	s.rouse(h)
	return changed, nil
}

// Change sends a webhook's events elsewhere, or other ones. What waited is sent at once.
func (s *Sender) Change(ctx context.Context, merchant, id string, w Wanted) (Webhook, error) {
	w, err := s.checked(w)
	if err != nil {
		return Webhook{}, err
	}
	if slices.ContainsFunc(s.List(merchant), func(o Webhook) bool { return o.ID != id && o.Address == w.Address }) {
		return Webhook{}, ErrTaken
	}
	old, err := s.find(merchant, id)
	if err == nil {
		err = w.record(id, old.at())
	}
	if err != nil {
		return Webhook{}, err
	}
	changed, err := s.change(ctx, merchant, id, func(h *hook) {
		if h.address != w.Address {
			h.place.Creator = w.Creator
		}
		h.address, h.types = w.Address, w.Types
		h.place.now(s.o.Clock.Now())
		h.epoch++
	})
	if err != nil {
		return Webhook{}, err
	}
	return changed, s.resumeLanes(ctx, changed, nil)
}

// ErrRenewedSince answers the retry of a rotation that another has followed.
var ErrRenewedSince = errors.New("the secret of this idempotency key has been rotated again")

// maxRenewals is how many rotations a retry may be late by.
const maxRenewals = 8

// Renew gives a webhook a new secret. The one before it signs too for Overlap. A key, unless it is "", makes a
// retry change nothing and return the same secret.
func (s *Sender) Renew(ctx context.Context, merchant, id, key string) (w Webhook, secret string, err error) {
	sealed, _ := s.seal.draw(id)
	renewal := fmt.Sprintf("%.16x", sha256.Sum256([]byte(cmp.Or(key, rand.Text()))))
	var current []byte
	w, err = s.change(ctx, merchant, id, func(h *hook) {
		current = nil // an earlier try has lost against another node
		earlier := h.place.Renewals
		if i := slices.Index(earlier, renewal); i >= 0 {
			if i == len(earlier)-1 {
				current = h.secrets.now
			}
			return
		}
		current = sealed
		h.place.Renewals = append(slices.Clone(earlier[max(0, len(earlier)+1-maxRenewals):]), renewal)
		h.secrets = secrets{now: sealed, before: h.secrets.now, until: s.o.Clock.Now().Add(Overlap)}
		if h.place.Tries > 0 { // it may have waited for this
			h.place.now(s.o.Clock.Now())
			h.epoch++
		}
	})
	if err != nil {
		return w, "", err
	}
	if current == nil {
		return w, "", ErrRenewedSince
	}
	if err := s.resumeLanes(ctx, w, nil); err != nil { // the caller must still get the secret
		s.o.Log.Warn("webhooks: retries keep their schedule after a rotation", "error", err)
	}
	secret, err = s.seal.show(id, current)
	return w, secret, err
}

// Remove ends a webhook. A delivery that is under way may still arrive.
func (s *Sender) Remove(ctx context.Context, merchant, id string) error {
	s.turn.Lock()
	defer s.turn.Unlock()
	if err := s.refresh(ctx, merchant); err != nil {
		return fmt.Errorf("remove webhook %s: %w", id, err)
	}
	h, err := s.find(merchant, id)
	if err != nil {
		return err
	}
	if err := s.drop(ctx, h); err != nil {
		return err
	}
	s.dropLanes(ctx, h)
	return nil
}

func (s *Sender) drop(ctx context.Context, h *hook) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	h.mu.Lock()
	defer h.mu.Unlock()
	if h.removed {
		return ErrUnknown
	}
	if err := s.table.remove(ctx, h.id); err != nil {
		return fmt.Errorf("remove webhook %s: %w", h.id, err)
	}
	s.forget(h)
	return nil
}

// forget takes a webhook out of memory. It needs both locks.
func (s *Sender) forget(h *hook) {
	h.removed = true
	if h.alarm != nil {
		h.alarm.Stop()
	}
	delete(s.hooks, h.id)
	s.streams[h.stream] = slices.DeleteFunc(slices.Clone(s.streams[h.stream]), func(o *hook) bool { return o == h })
	if len(s.streams[h.stream]) == 0 {
		delete(s.streams, h.stream)
	}
}

// Deliveries are the latest ones of a webhook, the last one first.
func (s *Sender) Deliveries(ctx context.Context, merchant, id string) ([]Delivery, error) {
	if _, err := s.Get(merchant, id); err != nil {
		return nil, err
	}
	all, err := s.table.deliveries(ctx, id)
	if err != nil {
		return nil, fmt.Errorf("list deliveries of webhook %s: %w", id, err)
	}
	return all, nil
}

// Test sends an event of the type TestType, which is in no log, and tells what became of it.
// It changes nothing of the webhook's place.
func (s *Sender) Test(ctx context.Context, merchant, id string) (Delivery, error) {
	s.look(merchant)
	h, err := s.find(merchant, id)
	if err != nil {
		return Delivery{}, err
	}
	now := s.o.Clock.Now().UTC()
	e := bus.CloudEvent{
		SpecVersion: "1.0", ID: uuid.NewString(), Source: "/merchants/" + url.PathEscape(merchant), Type: bus.TypeOf(TestType, 1), Time: now, RecordedAt: now,
		DataContentType: "application/json", DataSchema: bus.SchemaOf(TestType, 1), Sequence: fmt.Sprintf("%020d", 0), PartitionKey: h.stream, Revision: -1,
		Actor: "platform", Data: json.RawMessage(`{}`),
	}
	if h.hasLanes() {
		e.Source, e.PartitionKey = "/platform", domain.PlatformStream
	}
	if e.Livemode, err = s.payouts.Live(ctx, &eventstore.Recorded{Stream: e.PartitionKey, Position: math.MaxInt64}); err != nil {
		return Delivery{}, err
	}
	body, err := json.Marshal(e)
	if err != nil {
		return Delivery{}, err
	}
	limited, cancel := context.WithTimeout(ctx, testTimeout)
	defer cancel()
	r, took := s.post(limited, h.now(), e.ID, 0, body)
	if err := ctx.Err(); err != nil {
		return Delivery{}, err
	}
	d := Delivery{Event: e.ID, Type: TestType, Revision: -1, At: now, Took: took, Try: 1, Status: r.status, Error: r.err}
	return d, s.table.note(context.WithoutCancel(ctx), id, 0, nil, []Delivery{d})
}

// job is a webhook as a delivery needs it.
type job struct {
	id, address string
	types       []string
	secrets     secrets
	place       place
	epoch       int
}

func (h *hook) now() job {
	h.mu.Lock()
	defer h.mu.Unlock()
	j := job{h.id, h.address, h.types, h.secrets, h.place, h.epoch}
	j.place.Aside = slices.Clone(j.place.Aside)
	return j
}

// wants tells whether events of a type are sent.
func (j *job) wants(typ string) bool { return len(j.types) == 0 || slices.Contains(j.types, typ) }

// since is how long ago something was, by the machine's own clock.
func since(began time.Time) time.Duration { return time.Since(began).Round(time.Millisecond) }
