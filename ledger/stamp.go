package ledger

import (
	"crypto/hmac"
	"crypto/sha256"
	"encoding/base64"
	"errors"
	"fmt"
	"hash"
	"time"

	"github.com/google/uuid"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/eventlog/commandid"
)

// stamp turns a request into what a loop works on: its stream, its id (a pure
// function of scope and key), its keyed fingerprint and its two times.
func (l *Ledger) stamp(r Request) (*task, error) {
	if r.Key == "" || len(r.Key) > MaxKeyBytes {
		return nil, fmt.Errorf("%s: %w: 1 to %d bytes", domain.CommandName(r.Command), ErrKeyMissing, MaxKeyBytes)
	}
	if len(r.Merchant) > domain.MaxIDBytes {
		return nil, &domain.Invalid{Field: "merchant", Why: fmt.Sprintf("longer than %d bytes", domain.MaxIDBytes)}
	}
	st := l.stampers.Get().(*stamper)
	defer l.stampers.Put(st)
	stream := route(r)
	fingerprint, err := st.fingerprint(&r)
	if err != nil {
		return nil, err
	}
	if l.o.Guard != nil {
		if err := l.o.Guard(); err != nil && !correctsClock(r.Command, err) {
			return nil, fmt.Errorf("%s: %w", domain.CommandName(r.Command), err)
		}
	}
	if _, expires := r.Command.(domain.ExpirePayout); expires && l.o.ExpiryGuard != nil {
		if err := l.o.ExpiryGuard(); err != nil {
			return nil, fmt.Errorf("%s: %w", domain.CommandName(r.Command), err)
		}
	}
	now := l.o.Clock.Now().UTC()
	if r.EffectiveAt.IsZero() {
		r.EffectiveAt = now
	}
	t := l.newTask()
	t.merchant, t.stream, t.command, t.said, t.again = r.Merchant, stream, r.Command, r.Said, r.Again
	t.bindKey = r.BindKey
	t.meta = domain.Meta{
		ID: l.commandID(st, stream, r.Key), Key: r.Key, Fingerprint: fingerprint, Actor: r.Actor, Via: r.Via, Person: r.Person, Credential: r.Credential,
		EffectiveAt: r.EffectiveAt.UTC().Round(0), RecordedAt: now.Round(0),
	}
	return t, nil
}

func (l *Ledger) commandID(st *stamper, stream, key string) uuid.UUID {
	id := st.id(stream, key)
	if l.o.LiveIDs != nil && l.o.LiveIDs() {
		return twin(id)
	}
	return id
}

// payoutNo is the number that a request for a payout will get.
func (l *Ledger) payoutNo(r Request) string {
	st := l.stampers.Get().(*stamper)
	defer l.stampers.Put(st)
	return domain.PayoutNo(l.commandID(st, route(r), r.Key))
}

// stamper keeps what hashing needs from one request to the next. It is not safe for
// concurrent use.
type stamper struct {
	mac hash.Hash
	buf []byte
}

func newStamper(key []byte) *stamper {
	return &stamper{mac: hmac.New(sha256.New, key), buf: make([]byte, 0, 512)}
}

// id is the command's id for ever: the UUID, version 5, of scope and key.
func (s *stamper) id(stream, key string) (id uuid.UUID) {
	id, s.buf = commandid.Of(s.buf, stream, key)
	return id
}

// fingerprint is a keyed hash of who asks for what, 128 bits of it. The time of
// the request and SMS codes are not in it: a retry is later, and a code secret.
func (s *stamper) fingerprint(r *Request) (string, error) {
	content := append(s.buf[:0], r.Actor.Role...) // as Actor.String writes it
	if r.Actor.ID != "" {
		content = append(append(content, '/'), r.Actor.ID...)
	}
	content = append(content, 0)
	var err error
	if r.Said == nil {
		content, err = domain.AppendFingerprint(content, r.Command)
	} else {
		content, err = domain.AppendSaid(content, r.Command, *r.Said)
	}
	if err != nil {
		return "", fmt.Errorf("fingerprint of %s: %w", domain.CommandName(r.Command), err)
	}
	s.mac.Reset()
	s.mac.Write(content)
	begin := len(content)
	s.buf = s.mac.Sum(content)
	s.buf = base64.RawURLEncoding.AppendEncode(s.buf, s.buf[begin:begin+16])
	return string(s.buf[begin+sha256.Size:]), nil
}

// route is the stream that a command is decided in.
func route(r Request) string { return domain.StreamOf(r.Command, r.Merchant, r.Phone) }

// zone is a merchant's calendar. The name was checked when it was stored; should
// a later system not know it any more, no decision is better than a wrong day.
func (l *Ledger) zone(name string) (*time.Location, error) {
	if name == "" {
		return time.UTC, nil
	}
	if known, ok := l.zones.Load(name); ok {
		return known.(*time.Location), nil
	}
	zone, err := l.o.Zones(name)
	if err != nil {
		return nil, err
	}
	l.zones.Store(name, zone) // as many as the calendar has names
	return zone, nil
}

// checkZone refuses a zone that no calendar has, before it becomes an event.
func (l *Ledger) checkZone(c domain.Command) error {
	profile, ok := domain.ProfileOf(c)
	if !ok {
		return nil
	}
	name := profile.Zone
	if name == "" || name == "Local" { // Local is wherever this machine is
		return &domain.Invalid{Field: "zone", Why: "name an IANA time zone, such as Asia/Shanghai"}
	}
	if _, err := l.zone(name); err != nil {
		return &domain.Invalid{Field: "zone", Why: fmt.Sprintf("%q is not an IANA time zone, such as Asia/Shanghai", name)}
	}
	return nil
}

// isInvalid tells malformed commands from faults.
func isInvalid(err error) bool {
	var invalid *domain.Invalid
	return errors.As(err, &invalid)
}
