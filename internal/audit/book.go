package audit

import (
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
)

// book is a merchant as the second evaluator sees it: running sums and the payouts
// that are open, kept in the plainest way. Nothing here calls a rule of the domain,
// nor the fold of its state.
type book struct {
	merchant string
	currency domain.Currency
	left     int // events that the current command still has

	credited, debited, paid, returned int64
	available, held                   int64 // available is negative while the wallet owes it

	open map[string]*payout
	// settled are payouts that were paid lately: they can come back, or be disputed.
	settled recent[settled]
	// ended are payouts that ended unpaid lately: one of them can turn out to be paid.
	ended recent[*payout]
	// followUps are the payouts that have settled a dispute.
	followUps map[string]bool

	chains chains
	limits
}

// phase is where an open payout stands.
type phase uint8

const (
	requested phase = iota
	awaitingSMS
	awaitingApproval
	authorized
	submitted
	unknown
)

func (p phase) String() string {
	return [...]string{"requested", "awaiting SMS", "awaiting approval", "authorized", "submitted", "unknown"}[p]
}

// payout is an open one.
type payout struct {
	minor      int64
	phase      phase
	account    string // of the agent; "" is the owner
	day, month string // that it was counted in
	order      uint64 // keyed hash; 0 for none
	customer   uint64
	payee      uint64 // of an account that the order does not name
	at         time.Time
	payeeAt    time.Time // when that account was named
	claim      *claim    // nil unless it needs the customer's account
	exempt     bool
	apart      bool // it counts against the order's allowance
	replaced   replaced

	over      []excess // limits that it was over when it was requested
	approved  bool
	heldBack  bool
	facts     *facts // nil if an earlier release may have decided it
	reasonKey uint64 // in limits.reasons

	challenge string
	tried     uint32 // bit n: attempt n was counted
	first     string // payout that counts the tries of a code that several share; "": this one
	confirmed bool

	session, administrator string             // as in the request
	cover                  string             // challenge whose code covers it
	offer                  *domain.CoverLimit // of its last code
	codeFirst              bool               // its approval follows its code

	rail     string
	sent     uint64 // keyed hash of what was submitted
	attempts attempts
}

type settled struct {
	minor, returned int64
	order           uint64
	apart           bool
	test            *payout // nil if a real rail paid it
	terms
}

// step is one event of a merchant's stream on its way through the book.
type step struct {
	e    *eventstore.Recorded
	meta domain.Meta // Actor and EffectiveAt, where they are needed
	fail func(i Invariant, format string, args ...any)
}

// silent is the step for checks whose failures do not count.
func (s *step) silent() *step {
	return &step{e: s.e, meta: s.meta, fail: func(Invariant, string, ...any) {}}
}

// take folds one event in, and tells what is wrong with it.
func (b *book) take(c *Checker, s *step, body domain.Event) {
	b.takeFacts(c, s, body)
	b.takeChain(c, s, body)
	b.takeAttempt(s, body)
	switch v := body.(type) {
	case domain.MerchantRegistered:
		b.currency, b.owner = v.Currency, v.Owner.ID
		b.account("").phone = v.Owner.Phone.Pseudonym
	case domain.OwnerChanged:
		b.owner, b.account("").exemptDay = v.Owner, b.account(v.Owner).exemptDay
	case domain.WalletCredited:
		b.same(s, v.Money)
		b.credited, b.available = b.credited+v.Money.Minor, b.available+v.Money.Minor
	case domain.WalletDebited:
		b.same(s, v.Money)
		b.debited, b.available = b.debited+v.Money.Minor, b.available-v.Money.Minor
		if v.Payout != "" {
			b.recover(c, v.Payout, -v.Money.Minor)
		}
	case domain.WalletAdjusted:
		b.adjust(s, v)
	case domain.TopUpReversed:
		b.same(s, v.TopUp)
		if v.Money.Minor < 0 || v.Money.Minor > v.TopUp.Minor {
			s.fail(I1, "the reversal of a top-up of %v deducts %v", v.TopUp, v.Money)
		}
		b.debited, b.available = b.debited+v.Money.Minor, b.available-v.Money.Minor
	case domain.PayoutRequested:
		c.found.Payouts++
		b.request(c, s, &v)
	case domain.ApprovalRequested:
		from := requested
		if p := b.open[v.Payout]; p != nil && p.claim != nil && p.claim.rail != "" {
			from = authorized
		} else if p != nil && p.confirmed {
			from = awaitingSMS
		}
		if p := b.move(s, v.Payout, awaitingApproval, from, awaitingApproval); p != nil && p.approved {
			p.over, p.approved = nil, false // that approval settled the limits of the request, and no more
		}
	case domain.PayoutRefused:
		b.checkRemedy(s, v)
	case domain.PayoutApproved:
		b.approve(s, v)
	case domain.SMSChallengeIssued:
		b.challenge(s, v)
	case domain.SMSAttempted:
		if p := b.payout(s, I5, v.Payout); p != nil && p.challenge == v.Challenge && v.Attempt < 32 {
			p.tried |= 1 << v.Attempt
		}
	case domain.SMSConfirmed:
		b.confirm(s, v)
	case domain.PayoutAuthorized:
		b.authorize(s, v)
	case domain.PayoutSubmitted:
		b.submit(c, s, v)
	case domain.PayoutOutcomeUnknown:
		b.move(s, v.Payout, unknown, submitted)
	case domain.PayeeAsked:
		if v.After != "" {
			b.move(s, v.Payout, submitted, unknown)
		}
	case domain.PayoutPaid:
		b.pay(c, s, v)
	case domain.PayoutFailed:
		b.fail(c, s, v)
	case domain.PayoutCancelled:
		b.giveUp(c, s, v.Payout, v.Money)
	case domain.PayoutExpired:
		b.giveUp(c, s, v.Payout, v.Money)
	case domain.PayoutRejected:
		b.giveUp(c, s, v.Payout, v.Money)
	case domain.PayoutVoided:
		b.void(c, s, v)
	case domain.PayoutReturned:
		b.giveBack(c, s, v)
	case domain.ReturnReversed:
		b.reverseReturn(c, s, v)
	case domain.DisputeResolved:
		b.resolve(c, s, v)
	case domain.StatementSealed:
		b.compare(s, v)
	default:
		if !b.takeClaim(c, s, body) && !b.takeClearance(s, body) {
			b.set(c, s, body)
		}
		return
	}
	b.sums(s)
	if takes(body) && b.available < 0 {
		s.fail(I1, "available is %s", b.money(b.available))
	}
}

// takes tells whether an event needs that what it takes is there. A payout that was
// taken for unpaid and went out asks nobody.
func takes(body domain.Event) bool {
	switch v := body.(type) {
	case domain.PayoutRequested:
		return v.Confirm != domain.ConfirmRecovered
	case domain.WalletDebited:
		return true
	}
	return false
}

// sums is I1 as a whole.
func (b *book) sums(s *step) {
	if in, out := b.credited-b.debited, b.available+b.held+b.paid-b.returned; in != out {
		s.fail(I1, "credited − debited is %d, available + held + paid − returned is %d", in, out)
	}
	for _, v := range [...]struct {
		name  string
		minor int64
	}{{"held", b.held}, {"paid − returned", b.paid - b.returned}} {
		if v.minor < 0 {
			s.fail(I1, "%s is %s", v.name, b.money(v.minor))
		}
	}
}

func (b *book) money(minor int64) string {
	return domain.Money{Minor: minor, Currency: b.currency}.String()
}

// same is I1's "per currency": a wallet has one.
func (b *book) same(s *step, m domain.Money) {
	if m.Currency != b.currency || m.Minor <= 0 {
		s.fail(I1, "%v is posted to a wallet in %s", m, b.currency)
	}
}

// compare checks a sealed statement against the sums.
func (b *book) compare(s *step, v domain.StatementSealed) {
	for _, f := range [...]struct {
		name         string
		stated, ours int64
	}{
		{"available", v.Available.Minor, max(b.available, 0)},
		{"owed", v.Owed.Minor, max(-b.available, 0)},
		{"held", v.Held.Minor, b.held},
		{"credited", v.Credited.Minor, b.credited},
		{"debited", v.Debited.Minor, b.debited},
		{"paid", v.Paid.Minor, b.paid},
		{"returned", v.Returned.Minor, b.returned},
		{"open payouts", int64(v.Open), int64(len(b.open))},
	} {
		if f.stated != f.ours {
			s.fail(I1, "the statement of %s has %s %d, but the events sum to %d", v.Day, f.name, f.stated, f.ours)
		}
	}
}

// payout is the open payout that an event names.
func (b *book) payout(s *step, i Invariant, no string) *payout {
	p := b.open[no]
	if p == nil {
		s.fail(i, "payout %s is not open", no)
	}
	return p
}

// move brings a payout to another phase, from one of those that lead there.
func (b *book) move(s *step, no string, to phase, from ...phase) *payout {
	p := b.payout(s, I6, no)
	if p == nil {
		return nil
	}
	for _, f := range from {
		if p.phase == f {
			p.phase = to
			return p
		}
	}
	s.fail(I6, "payout %s is %v and cannot become %v", no, p.phase, to)
	p.phase = to
	return p
}
