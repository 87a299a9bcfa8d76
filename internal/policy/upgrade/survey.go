// Package upgrade gives a ledger of 0.11.0 or earlier the protections that those releases only warned
// about, and keeps what an administrator declined. Read works out the Plan, and Plan.Apply carries it
// out once. Stored events are never changed: a policy gets a new version.
package upgrade

import (
	"cmp"
	"context"
	"fmt"
	"iter"
	"strconv"
	"strings"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
)

// safeLevel is the first ledger level at which publishing fills in omitted protections. What a policy
// lacks from then on, somebody has lifted.
const safeLevel = 10

// Choices were recorded like saved connections, under one of these prefixes and the setting's name.
const (
	acceptedID = "recommended/accepted/"
	declinedID = "recommended/declined/"
)

// The upgrade has two parts, and records each in the same way. Release 0.12.0 made only the first.
const (
	defaultsID  = "upgrade/safe-defaults"
	approvalsID = "upgrade/approvals"
)

// survey folds the events that a Plan depends on. Its zero value is ready.
type survey struct {
	level     int
	upgraded  bool            // a release below safeLevel has published a policy
	done      map[string]bool // by the part's ID
	declined  map[string]bool
	policies  map[string]*storedPolicy
	merchants map[string]*merchant
}

type storedPolicy struct {
	domain.PolicyPublished      // the latest version
	level                  int  // of the ledger, when that version was published
	byUpgrade              bool // nobody has chosen what it lacks
	gapSince               int  // the version from which on it has lacked the same basic limits

	hadOrderLimit, hadDuplicateCheck bool // in any version
}

type merchant struct {
	profile  domain.Profile
	deciding string // the policy that it has adopted
}

// EventTypes lists what Read reads, of any stream.
func EventTypes() []string {
	return append(merchantTypes(), domain.TypeName(domain.NewerReleaseRequired{}), domain.TypeName(domain.PolicyPublished{}), domain.TypeName(domain.AccessChanged{}))
}

func merchantTypes() []string {
	return []string{domain.TypeName(domain.MerchantRegistered{}), domain.TypeName(domain.MerchantProfileChanged{}), domain.TypeName(domain.PolicyAdopted{})}
}

// note folds a stored event. The events of each stream must come in order.
func (s *survey) note(stream string, event domain.Event, by domain.Actor) {
	if s.policies == nil {
		s.declined, s.policies, s.merchants = map[string]bool{}, map[string]*storedPolicy{}, map[string]*merchant{}
		s.done = map[string]bool{}
	}
	id, _ := domain.MerchantOfStream(stream)
	switch e := event.(type) {
	case domain.NewerReleaseRequired:
		s.level = max(s.level, e.Level)
	case domain.PolicyPublished:
		next := &storedPolicy{PolicyPublished: e, level: s.level, byUpgrade: by == upgrader, gapSince: e.Version}
		was := cmp.Or(s.policies[e.Name], next)
		if gapOf(&was.Policy) == gapOf(&e.Policy) {
			next.gapSince = was.gapSince
		}
		next.hadOrderLimit = was.hadOrderLimit || e.Policy.OrderPercentMax != nil
		next.hadDuplicateCheck = was.hadDuplicateCheck || e.Policy.DuplicateMinutes > 0
		s.policies[e.Name], s.upgraded = next, s.upgraded || s.level < safeLevel
	case domain.AccessChanged:
		s.noteChoice(e)
	case domain.MerchantRegistered:
		s.merchants[id] = &merchant{profile: e.Profile}
	case domain.MerchantProfileChanged:
		s.merchants[id].profile = e.Profile
	case domain.PolicyAdopted:
		s.merchants[id].deciding = e.Name
	}
}

func (s *survey) noteChoice(e domain.AccessChanged) {
	if e.Action != domain.AccessConnectionSaved {
		return
	}
	s.done[e.ID] = true
	if name, ok := strings.CutPrefix(e.ID, declinedID); ok {
		s.declined[name] = true
	}
	if name, ok := strings.CutPrefix(e.ID, acceptedID); ok {
		delete(s.declined, name)
	}
}

// gapOf is what the condition limits_missing looked at.
func gapOf(p *domain.Policy) [2]bool {
	return [2]bool{p.AmountMax == nil, len(p.OrderStatesDenied) == 0}
}

// gapName is the name under which an administrator declined a policy's basic limits.
func (p *storedPolicy) gapName() string {
	return "limits_missing:" + p.Name + "@" + strconv.Itoa(p.gapSince)
}

// isPending reports whether an earlier release has used the ledger, and the upgrade is not recorded.
func (s *survey) isPending() bool { return s.upgraded && !s.done[approvalsID] }

// Read returns the plan for a log, or nil if it needs none. Only a log that needs one is read through.
func Read(ctx context.Context, log eventstore.Store) (*Plan, error) {
	var s survey
	if err := s.noteAll(log.ReadStream(ctx, domain.PlatformStream, 0, eventstore.ReadOptions{})); err != nil || !s.isPending() {
		return nil, err
	}
	if err := s.noteAll(log.ReadStream(ctx, domain.AccessStream, 0, eventstore.ReadOptions{})); err != nil || !s.isPending() {
		return nil, err
	}
	if err := s.noteAll(log.ReadAll(ctx, 0, eventstore.Filter{Types: merchantTypes()}, 0)); err != nil {
		return nil, err
	}
	return s.plan(), nil
}

// Declined reports whether an administrator has declined a setting under an earlier release.
func Declined(ctx context.Context, log eventstore.Store, setting string) (bool, error) {
	var s survey
	err := s.noteAll(log.ReadStream(ctx, domain.AccessStream, 0, eventstore.ReadOptions{}))
	return s.declined[setting], err
}

func (s *survey) noteAll(events iter.Seq2[eventstore.Recorded, error]) error {
	for rec, err := range events {
		if err != nil {
			return err
		}
		event, err := domain.Decode(rec.Type, rec.Version, rec.Data)
		meta, _, metaErr := domain.DecodeMeta(rec.Meta)
		if err := cmp.Or(err, metaErr); err != nil {
			return fmt.Errorf("read %s of %s: %w", rec.Type, rec.Stream, err)
		}
		s.note(rec.Stream, event, meta.Actor)
	}
	return nil
}
