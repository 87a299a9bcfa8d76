// Package evidence gathers what a bundle of a payout has: its events and the state before
// them, proofs, and a checkpoint that covers all.
package evidence

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"
	"slices"
	"time"

	"github.com/amends-ledger/amends/audit/replay"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/audit"
	"github.com/amends-ledger/amends/internal/audit/witness"
	"github.com/amends-ledger/amends/internal/derive/compensation"
	"github.com/amends-ledger/amends/internal/dispute/evidence/bundle"
	"github.com/amends-ledger/amends/ledger"
)

// Signed are checkpoints that can prove what they cover, such as *audit.Checkpoints.
type Signed interface {
	Latest() (audit.Checkpoint, bool)
	Key() *audit.Key
	Tree() *audit.Tree
	Sign(ctx context.Context) (audit.Checkpoint, error)
}

const (
	// WholeAtMost is for who asks for all of them: some 30 MB.
	WholeAtMost = 10_000
	// witnessPatience is how long a bundle waits for witnesses to sign what is new.
	witnessPatience = 3 * time.Second
)

// ErrTooMany says that a merchant has more events than a file takes.
var ErrTooMany = errors.New("too many events for one evidence file: the merchant's history up to the end of this payout exceeds the limit")

// Source is the ledger that the evidence is of. Countersigned and Witnesses are optional.
type Source struct {
	Store  eventstore.Store
	Past   *ledger.Past
	Signed Signed
	// Countersigned is the newest checkpoint that a witness has countersigned, if there is one.
	Countersigned func() (audit.Checkpoint, bool, error)
	Witnesses     *witness.Panel
	Log           *slog.Logger
}

// Payout is what evidence is asked for.
type Payout struct {
	No        string
	Stream    string  // of its merchant
	Revisions []int64 // of its events and those of its breaks there, ascending
	Whole     bool    // all events of the merchant before its last one
	Payee     string  // its masked account, if it has one
	Statement string  // that shows its payment, if one does
	MadeAt    time.Time
	Release   string // of the program, one word
	// Promise has the revisions of the events of all payouts of its promise, ascending. Without them, the
	// file does not say what the customer received.
	Promise []int64
	// FollowUps has those of the promises that its cases have led to.
	FollowUps []int64
	// Scope says that Promise and FollowUps together have all events of the customer's order. Without it, the file has no totals.
	Scope *replay.Scope
	// FormerOwners is as in replay.Story.
	FormerOwners []string
}

// Bundle gathers all but personal values and attachments. It is not sealed yet.
func (s *Source) Bundle(ctx context.Context, p Payout) (*bundle.Bundle, error) {
	log, withheld, err := s.stretches(ctx, p)
	if err != nil {
		return nil, err
	}
	b := &bundle.Bundle{Ledger: s.Signed.Key().Public.Origin(), Stream: p.Stream, Payout: p.No, MadeAt: p.MadeAt.UTC().Truncate(time.Second), Release: p.Release}
	story, err := replay.Tell(p.No, log, replay.Options{})
	if err != nil {
		return nil, err
	}
	platform, err := s.published(ctx, story.Decision.Policy)
	if err != nil {
		return nil, err
	}
	if story, err = replay.Tell(p.No, log, replay.Options{Platform: platform}); err != nil {
		return nil, err
	}
	if log, err = s.addPromise(ctx, p, story, log); err != nil {
		return nil, err
	}
	if story.Payee != nil {
		story.Payee.Masked = p.Payee
	}
	story.Statement, b.Withheld = p.Statement, withheld
	for _, e := range withheld {
		story.Skip(e.Revision, e.Type)
	}
	story.Attest(p.Scope, p.FormerOwners)
	order, err := story.Summarize(eventsOf(log), b.MadeAt)
	if err != nil && p.Scope != nil { // without one, the log may lack a payout that this one refers to
		return nil, err
	}
	if b.Summary, err = summary(story, order, p.Whole); err != nil {
		return nil, err
	}
	if b.Story, err = json.Marshal(story); err != nil {
		return nil, err
	}
	return b, s.prove(ctx, b, log, platform)
}

// stretches are the events that a payout's story needs: the merchant's whole history, or the
// payout's own events with an opening before each run of them.
func (s *Source) stretches(ctx context.Context, p Payout) (log []replay.Stretch, withheld []bundle.Withheld, err error) {
	if p.Whole {
		last := slices.Max(slices.Concat(p.Revisions, p.Promise, p.FollowUps))
		if last >= WholeAtMost {
			return nil, nil, ErrTooMany
		}
		events, err := s.recorded(ctx, p.Stream, 0, last)
		return []replay.Stretch{{Events: events}}, nil, err
	}
	if log, withheld, err = s.own(ctx, p); err != nil {
		return nil, nil, err
	}
	next := map[int64]*replay.Stretch{} // by its first revision
	for i := range log {
		next[log[i].Events[0].Revision] = &log[i]
	}
	return log, withheld, s.Past.Visit(ctx, p.Stream, p.Revisions, func(m *domain.Merchant, _ int64, rec *eventstore.Recorded) (err error) {
		if of := next[rec.Revision]; of != nil && rec.Revision > 0 {
			if of.Opening, err = replay.OpenAlone(m, p.No, of.Events); err != nil {
				return err
			}
		}
		return replay.Fold(m, rec)
	})
}

// addPromise completes the story. It returns the log with the events that this took.
func (s *Source) addPromise(ctx context.Context, p Payout, story *replay.Story, log []replay.Stretch) ([]replay.Stretch, error) {
	if p.Promise == nil && p.FollowUps == nil {
		return log, nil
	}
	for _, revision := range slices.Concat(p.Promise, p.FollowUps) {
		if p.Whole || slices.Contains(p.Revisions, revision) {
			continue
		}
		events, err := s.recorded(ctx, p.Stream, revision, revision)
		if err != nil {
			return nil, err
		}
		if len(events) > 0 && compensation.Concerns(events[0].Type) {
			log = append(log, replay.Stretch{Events: events})
		}
	}
	slices.SortFunc(log, func(a, b replay.Stretch) int { return cmp.Compare(a.Events[0].Revision, b.Events[0].Revision) })
	events := eventsOf(log)
	if err := story.AddPromise(events); err != nil {
		return nil, err
	}
	return log, story.AddFollowUps(events)
}

func eventsOf(log []replay.Stretch) (events []eventstore.Recorded) {
	for _, stretch := range log {
		events = append(events, stretch.Events...)
	}
	return events
}

// own groups a payout's events into runs without a gap, leaving out those that name other payouts.
func (s *Source) own(ctx context.Context, p Payout) (log []replay.Stretch, withheld []bundle.Withheld, err error) {
	last := int64(0)
	for _, revision := range p.Revisions {
		events, err := s.recorded(ctx, p.Stream, revision, revision)
		switch {
		case err != nil:
			return nil, nil, err
		case len(events) == 0:
			return nil, nil, fmt.Errorf("%s has no revision %d: %w", p.Stream, revision, eventstore.ErrCorrupt)
		case replay.Shared(&events[0], p.No):
			withheld = append(withheld, bundle.Withheld{Revision: revision, Type: events[0].Type})
			continue
		case len(log) == 0 || revision != last+1:
			log = append(log, replay.Stretch{})
		}
		run := &log[len(log)-1]
		run.Events, last = append(run.Events, events[0]), revision
	}
	return log, withheld, nil
}

// recorded are the events of a stream from one revision to another, both included.
func (s *Source) recorded(ctx context.Context, stream string, from, to int64) (all []eventstore.Recorded, err error) {
	for e, err := range s.Store.ReadStream(ctx, stream, from, eventstore.ReadOptions{Limit: int(to - from + 1)}) {
		if err != nil {
			return nil, err
		}
		e.Data, e.Meta = bytes.Clone(e.Data), bytes.Clone(e.Meta)
		all = append(all, e)
	}
	return all, nil
}

// published is the platform's event with a policy; none for the one that the product has.
func (s *Source) published(ctx context.Context, p replay.Policy) ([]eventstore.Recorded, error) {
	for rec, err := range s.Store.ReadStream(ctx, domain.PlatformStream, 0, eventstore.ReadOptions{}) {
		if err != nil {
			return nil, err
		}
		if rec.Type != domain.TypeName(domain.PolicyPublished{}) {
			continue
		}
		e, err := domain.Decode(rec.Type, rec.Version, rec.Data)
		if err != nil {
			return nil, err
		}
		if of := e.(domain.PolicyPublished); of.Name == p.Name && of.Version == p.Version {
			rec.Data, rec.Meta = bytes.Clone(rec.Data), bytes.Clone(rec.Meta)
			return []eventstore.Recorded{rec}, nil
		}
	}
	return nil, nil
}

// prove adds the events with their proofs, and the checkpoint that these lead to.
func (s *Source) prove(ctx context.Context, b *bundle.Bundle, log []replay.Stretch, platform []eventstore.Recorded) error {
	var positions []eventstore.Position
	for i := range log {
		for j := range log[i].Events {
			positions = append(positions, log[i].Events[j].Position)
		}
	}
	for i := range platform {
		positions = append(positions, platform[i].Position)
	}
	var err error
	if b.Checkpoint, err = s.covering(ctx, slices.Max(positions)); err != nil {
		return err
	}
	proofs, err := s.Signed.Tree().ProveEvents(ctx, b.Checkpoint.Size, positions)
	if err != nil {
		return err
	}
	add := func(p bundle.Part, events []eventstore.Recorded) {
		for i := range events {
			p.Events = append(p.Events, bundle.Event{Recorded: events[i], Included: proofs[0]})
			proofs = proofs[1:]
		}
		b.Parts = append(b.Parts, p)
	}
	for i := range log {
		p := bundle.Part{Stream: b.Stream}
		if log[i].Opening != nil {
			if p.Opening, err = json.Marshal(log[i].Opening); err != nil {
				return err
			}
		}
		add(p, log[i].Events)
	}
	if len(platform) > 0 {
		add(bundle.Part{Stream: domain.PlatformStream}, platform)
	}
	return nil
}

// covering is a checkpoint that covers the event at a position: one that witnesses have
// countersigned if there is one, and if they can be asked in a moment.
func (s *Source) covering(ctx context.Context, at eventstore.Position) (c audit.Checkpoint, err error) {
	if s.Signed.Tree().Position() < at {
		if _, err := s.Signed.Sign(ctx); err != nil {
			return c, err
		}
	}
	need, err := s.Signed.Tree().SizeTo(ctx, at)
	if err != nil {
		return c, err
	}
	c, ok := s.Signed.Latest()
	if !ok || c.Size < need { // the tree is ahead of what is signed
		if c, err = s.Signed.Sign(ctx); err != nil {
			return c, err
		}
	}
	if s.Countersigned == nil {
		return c, nil
	}
	with, ok, err := s.Countersigned()
	if s.Witnesses != nil && (!ok || with.Size < need) {
		soon, cancel := context.WithTimeout(ctx, witnessPatience)
		defer cancel()
		if s.Witnesses.Offer(soon, false) == nil {
			with, ok, err = s.Countersigned()
		}
	}
	if err != nil || !ok || with.Size < need {
		if err != nil {
			s.Log.WarnContext(ctx, "evidence: created without witness signatures", "error", err)
		}
		return c, nil
	}
	return with, nil
}
