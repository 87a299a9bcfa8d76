package live

import (
	"cmp"
	"context"
	"maps"
	"slices"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/clock/localday"
	"github.com/amends-ledger/amends/internal/derive/promise"
	"github.com/amends-ledger/amends/internal/workflow"
	"github.com/amends-ledger/amends/ledger"
	"github.com/amends-ledger/amends/rails/sandbox"
)

// test is a payout that no real rail has had, as far as its stream is read.
type test struct {
	no        string
	requested eventstore.Position
	pursued   eventstore.Position // the latest event that asks for its money again; 0 if none does
	resend    string              // the payout that replaced it
	money     domain.Money
	imported  bool
	submitted bool // to the sandbox
	ended     bool
	bookings  []domain.VoidedBooking
}

// sandboxPast is what a merchant's stream has left of the sandbox.
type sandboxPast struct {
	merchant    string
	before      boundary
	calendar    localday.Calendar
	tests       map[string]*test
	voided      map[string]bool            // the tests of an earlier attempt
	breaks      map[string]bool            // of the sandbox: whether each is open
	differences []domain.ReverseAdjustment // that were booked for those
	findings    map[string]string          // the open ones of the detectors, with their payouts
	firstReal   eventstore.Position        // the earliest request that reached a real rail; 0 if none did
}

func newSandboxPast(merchant string, before boundary) *sandboxPast {
	return &sandboxPast{merchant: merchant, before: before, tests: map[string]*test{}, voided: map[string]bool{}, breaks: map[string]bool{}, findings: map[string]string{}}
}

func (s *sandboxPast) read(ctx context.Context, store eventstore.Store) error {
	for rec, err := range store.ReadStream(ctx, domain.MerchantStream(s.merchant), 0, eventstore.ReadOptions{}) {
		if err != nil {
			return err
		}
		isEarlier := rec.Position < s.before.position
		if !isEarlier && len(s.tests)+len(s.breaks) == 0 {
			break
		}
		e, err := domain.Decode(rec.Type, rec.Version, rec.Data)
		if err != nil {
			return err
		}
		meta, _, err := domain.DecodeMeta(rec.Meta)
		if err != nil {
			return err
		}
		t := s.tests[promise.PayoutOf(&rec)]
		if t != nil && asksAgain(e) {
			t.pursued = rec.Position
		}
		switch e := e.(type) {
		case domain.MerchantRegistered:
			s.calendar.SetZone(s.merchant, e.Zone, meta.EffectiveAt)
		case domain.MerchantProfileChanged:
			s.calendar.SetZone(s.merchant, e.Zone, meta.EffectiveAt)
		case domain.PayoutRequested:
			if isEarlier {
				s.tests[e.Payout] = &test{no: e.Payout, requested: rec.Position, money: e.Money, imported: domain.ImportedAfter(e, false)}
			} else {
				s.noteRealRequest(&e)
			}
		case domain.BreakOpened:
			if e.Rail == sandbox.Name {
				s.breaks[e.Break] = true
			}
		case domain.BreakClosed:
			if s.breaks[e.Break] {
				s.breaks[e.Break] = false
			}
		case domain.WalletAdjusted:
			s.noteAdjustment(e)
		case domain.FindingRaised:
			if meta.Actor == detectors {
				s.findings[e.Finding] = e.About
			}
		case domain.FindingClosed:
			delete(s.findings, e.Finding)
		default:
			if t != nil {
				s.follow(t, e, s.calendar.Day(s.merchant, meta.EffectiveAt))
			}
		}
	}
	return nil
}

// noteRealRequest ends the pursuit of a test whose amount is requested in addition to it. If that payout fails, it is listed itself.
func (s *sandboxPast) noteRealRequest(e *domain.PayoutRequested) {
	for _, no := range append([]string{e.Earlier}, domain.Each(e.AdditionalTo)...) {
		if t := s.tests[no]; t != nil && t.money == e.Money {
			t.pursued = 0
		}
	}
}

// asksAgain reports whether an event says that its payout's customer still wants money.
func asksAgain(e domain.Event) bool {
	switch e := e.(type) {
	case domain.DisputeOpened, domain.DisputeJoined:
		return true
	case domain.DisputeResolved:
		return e.Outcome == domain.DisputeUpheld
	}
	return false
}

func (s *sandboxPast) noteAdjustment(e domain.WalletAdjusted) {
	if _, ofSandbox := s.breaks[e.Reference]; !ofSandbox {
		return
	}
	booked := domain.ReverseAdjustment{Category: cmp.Or(e.Reverses, e.Category), Money: e.Money, Reference: e.Reference}
	if e.Reverses == "" {
		s.differences = append(s.differences, booked)
	} else {
		s.differences = slices.DeleteFunc(s.differences, func(c domain.ReverseAdjustment) bool { return c == booked })
	}
}

// follow folds an event about a test, which was booked on a day.
func (s *sandboxPast) follow(t *test, e domain.Event, day string) {
	switch effect := domain.EffectOf(e); {
	case effect.Is(domain.EffectVoid):
		s.voided[t.no] = true
		delete(s.tests, t.no)
	case effect.Is(domain.EffectStop):
		t.ended = true
	case effect.Category != "":
		t.bookings = append(t.bookings, domain.VoidedBooking{Category: effect.Category, Money: effect.Booked(), Day: day, Rail: effect.Rail})
	}
	switch e := e.(type) {
	case domain.PayoutSubmitted:
		s.noteRail(t, e.Rail)
	case domain.PayoutPaid:
		s.noteRail(t, e.Rail)
		if t.imported {
			delete(s.tests, t.no)
		}
	case domain.PayoutReplaced:
		t.resend = e.By
	}
}

func (s *sandboxPast) noteRail(t *test, rail string) {
	switch rail {
	case sandbox.Name:
		t.submitted = true
	case "": // somebody has reported it as paid, although it was never sent
		t.ended = false
	default:
		s.firstReal = min(cmp.Or(s.firstReal, t.requested), t.requested)
		delete(s.tests, t.no)
	}
}

// isTest is false for an unsent payout that may be real. Earlier releases recorded going live late.
func (s *sandboxPast) isTest(t *test) bool {
	precedesReal := s.firstReal == 0 || t.requested < s.firstReal
	endedEarly := t.ended && precedesReal
	return t.submitted || s.before.endsSandbox || endedEarly
}

// maybeMeant reports whether a real customer may be waiting for a test's money. Earlier releases let a test
// block a real request as its duplicate, and staff then complained of the test, or replaced it.
func (s *sandboxPast) maybeMeant(t *test, liveSince eventstore.Position) bool {
	onLiveLedger := liveSince > 0 && liveSince < max(t.requested, t.pursued)
	afterRealPayout := s.firstReal > 0 && s.firstReal < t.pursued
	return onLiveLedger || afterRealPayout || s.hasRealResend(t)
}

func (s *sandboxPast) hasRealResend(t *test) bool {
	if resend := s.tests[t.resend]; resend != nil {
		return !s.isTest(resend)
	}
	return t.resend != "" && !s.voided[t.resend]
}

// requests voids the tests last, since only a test that is left shows that there is work left.
func (s *sandboxPast) requests(by ledger.Request, liveSince eventstore.Position) (all []ledger.Request) {
	add := func(c domain.Command) {
		by.Key, by.Command = workflow.KeyOrNew(""), c
		all = append(all, by)
	}
	for _, id := range slices.Sorted(maps.Keys(s.breaks)) {
		if s.breaks[id] {
			add(domain.CloseBreak{Break: id, Resolution: resolvedSandbox})
		}
	}
	for _, id := range slices.Sorted(maps.Keys(s.findings)) {
		if t := s.tests[s.findings[id]]; t != nil && s.isTest(t) {
			c := domain.CloseFinding{Finding: id, Why: "it was about tests in the sandbox"}
			all = append(all, ledger.Request{Merchant: s.merchant, Key: workflow.KeyOrNew(""), Actor: detectors, Command: c})
		}
	}
	for _, t := range slices.SortedFunc(maps.Values(s.tests), func(a, b *test) int { return cmp.Compare(a.requested, b.requested) }) {
		if s.isTest(t) {
			add(domain.VoidPayout{Payout: t.no, Bookings: domain.Several(t.bookings), MaybeMeant: s.maybeMeant(t, liveSince)})
		}
	}
	return all
}

// resolvedSandbox is the resolution of a break that was about simulated money.
const resolvedSandbox = "sandbox"

// detectors is who raises a finding about a suspicious pattern.
var detectors = domain.Actor{Role: domain.RoleAuditor, ID: "detectors"}
