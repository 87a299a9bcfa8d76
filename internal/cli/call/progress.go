package call

import (
	"context"
	"errors"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/payout/inbox"
)

// sharedBy are the payouts that share the code that events are about; nil if it is one
// payout's alone.
func sharedBy(events []domain.Event) (all []string) {
	for _, e := range events {
		switch e := e.(type) {
		case domain.SMSChallengeIssued:
			all = append(all, e.Payout)
		case domain.PayoutAuthorized:
			all = append(all, e.Payout)
		}
	}
	if len(all) < 2 {
		return nil
	}
	return all
}

const (
	// settleTime is how long a verb waits for what it started, unless --timeout says
	// otherwise: a sender or a rail that takes longer is not about to answer, and the
	// next process goes on with what is open.
	settleTime = 30 * time.Second
	// firstLook and slowestLook are between how often a payout is looked at while it
	// goes on by itself: a sender and a rail take fractions of a second. Where nobody else
	// has the ledger, a look costs next to nothing.
	firstLook, firstLookHere = 50 * time.Millisecond, 2 * time.Millisecond
	slowestLook              = time.Second
)

// Progress is how far a payout has come, as words about it need it.
type Progress struct {
	Order   string
	Money   domain.Money
	Phone   string    // masked, where its code went
	Expires time.Time // the code

	no, rail             string
	payee                string // masked
	origin               domain.PayeeOrigin
	asked                string // what its customer has to confirm with
	whyUnsent            string // as the SMS dispatcher recorded it
	state                domain.PayoutState
	by                   domain.Actor
	sent, unsent, locked bool // its code
	shown                bool // in the demo inbox, and on no phone
	live                 bool // it moves real money
	retry, deadline      time.Time
	heldBack             bool
	obstacles            []types.Failure // that hold it back now
	unclaimed            bool            // it waits for the customer's account
	revoked              bool            // its claim link
	over                 []types.Failure // limits that it may exceed once it is approved
}

// progressOf reads a payout's record, and its events for what it waits for.
func progressOf(r *types.Payout, events []types.Event) (*Progress, error) {
	m, err := domain.ParseMoney(r.Money.Amount, domain.Currency(r.Money.Currency))
	p := &Progress{no: r.PayoutNo, Order: r.OrderNo, rail: r.Rail, state: domain.PayoutState(r.Status), by: domain.ParseActor(r.RequestedBy), Money: m}
	p.payee, p.origin = r.Payee, domain.PayeeOrigin(r.PayeeOrigin)
	p.obstacles, p.live = domain.Each(r.HeldBack), r.Livemode
	p.revoked = r.ClaimLink != nil && r.ClaimLink.Revoked
	if w := r.Waiting; w != nil {
		p.Phone, p.over, p.unclaimed = w.Phone, w.Over, w.For == "claim"
		if w.Until != nil {
			p.deadline = *w.Until
		}
	}
	for _, e := range EventsOf(events) {
		switch e := e.(type) {
		case domain.SMSChallengeIssued:
			p.sent, p.unsent, p.locked, p.Expires, p.retry = false, false, false, e.ExpiresAt, time.Time{}
		case domain.SMSSent:
			p.sent, p.shown = true, e.Provider == inbox.Name
		case domain.SMSSendFailed:
			p.unsent, p.whyUnsent, p.retry = true, e.Why, e.RetryAt
		case domain.SMSChallengeLocked:
			p.locked = true
		case domain.PayoutHeldBack:
			p.heldBack = true
		case domain.PayoutSubmitted:
			p.heldBack, p.rail, p.asked = false, e.Rail, ""
		case domain.PayeeAsked:
			p.asked = e.Link
		}
	}
	return p, err
}

// ReachesNoPhone reports whether the code of a real payout is only in the demo inbox.
func (p *Progress) ReachesNoPhone() bool { return p.shown && p.live }

// waits is what a payout waits for that comes by itself, as a key of words; "" if it rests.
func (s *Session) waits(p *Progress) string {
	switch {
	case p.state == domain.AwaitingSMS && !p.sent && !p.unsent && !p.locked:
		return "waits.sms"
	case p.unclaimed: // a customer may take days
	case p.state == domain.Authorized && (!p.heldBack || p.holds() == ""): // nothing holds it back any more
		return "waits.submission"
	case p.state == domain.Submitted && p.asked == "": // a customer may take a day
		return "waits.rail"
	}
	return ""
}

// Patience bounds how long a verb waits for what goes on by itself, unless --timeout
// does.
func (s *Session) Patience(ctx context.Context) (context.Context, context.CancelFunc) {
	if s.Call.Timeout == 0 {
		return context.WithTimeout(ctx, settleTime)
	}
	return context.WithCancel(ctx)
}

// Interrupted tells whether an error is the end of somebody's patience.
func Interrupted(err error) bool {
	return errors.Is(err, context.DeadlineExceeded) || errors.Is(err, context.Canceled)
}

// Poll calls look again and again until it says that all rests, or ctx ends.
func (s *Session) Poll(ctx context.Context, look func() (rests bool, err error)) error {
	wait := firstLook
	if s.Node != nil {
		wait = firstLookHere
	}
	for ; ; wait = min(2*wait, slowestLook) {
		if rests, err := look(); rests || err != nil {
			return err
		}
		timer := time.NewTimer(wait)
		select {
		case <-timer.C:
		case <-ctx.Done():
			timer.Stop()
			return ctx.Err()
		}
	}
}

// lacksRail reports whether this process has the ledger open, but none of a merchant's live rails.
func (s *Session) lacksRail(merchant string) bool {
	return s.Node != nil && s.Node.LacksRail(merchant)
}

// Follow looks at a payout until it goes on by itself no more, and tells the position
// of its last event. When ctx ends first, it tells what it saw last. heard, which may be
// nil, hears of all its events at each look.
func (s *Session) Follow(ctx context.Context, no string, position int64, heard func([]types.Event) error) (p *Progress, last int64, err error) {
	err = s.Poll(ctx, func() (bool, error) {
		record, err := s.ThisMerchant.Payout(ctx, no, client.MinPosition(position))
		if err != nil {
			return false, err
		}
		events, err := s.ThisMerchant.PayoutEvents(ctx, no, client.MinPosition(record.Position))
		if err != nil {
			return false, err
		}
		seen, err := progressOf(&record, events.Events)
		if err != nil {
			return false, err
		}
		if p, last = seen, record.Position; heard != nil {
			if err := heard(events.Events); err != nil {
				return false, err
			}
		}
		if p.heldBack { // what holds it back may be gone by now
			now, err := s.ThisMerchant.Payout(ctx, no)
			if err != nil {
				return false, err
			}
			p.obstacles = domain.Each(now.HeldBack)
		}
		if p.state == domain.Authorized && s.lacksRail(record.Merchant) {
			return true, nil
		}
		return s.waits(p) == "" && (heard == nil || p.state != domain.Unknown && p.state != domain.Requested && (p.asked == "" || p.state != domain.Submitted)), nil
	})
	return p, last, err
}
