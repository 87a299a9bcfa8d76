package notices

import (
	"cmp"
	"context"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/text/explain"
	"github.com/amends-ledger/amends/internal/text/railtext"
)

// readUnpaid is read for an event that ends a payout without payment, or reminds of one that waits.
func (t *Teller) readUnpaid(ctx context.Context, merchant, payout string, rec *eventstore.Recorded, event domain.Event) (kind string, of about, line string, err error) {
	meta, _, err := domain.DecodeMeta(rec.Meta)
	if err != nil {
		return "", about{}, "", err
	}
	kind, of = Balance, about{Merchant: merchant, Payout: payout} // at least the wallet has changed
	err = t.o.View(ctx, merchant, []string{payout}, func(m *domain.Merchant) {
		p := m.Payouts[payout]
		if p == nil {
			return
		}
		_, voids := event.(domain.PayoutVoided)
		isHistory := p.Backfilled && p.UnpaidAt.IsZero()
		if isHistory || p.Voided != voids { // a test's other events are no news
			return
		}
		start := lineOf(payout, p.Money.String(), explain.Actor(t.o.Language, p.By))
		reminder, reminds := event.(domain.PayoutReminded)
		switch {
		case reminds && reminder.For != domain.RemindProvider:
			of.Wait = reminder.For
			kind, line = Expiring, start+" · "+t.say("notice.expiring."+string(reminder.For), "until", localTime(reminder.Until, m))
		case voids && m.IsUnpaid(p, t.o.Clock.Now()):
			kind, line = Failed, start+" · "+t.say("todo.simulated")
		case m.IsUnpaid(p, t.o.Clock.Now()):
			kind, line = Failed, start+" · "+t.cause(event)
		case declinedByAnother(event, meta.Actor, p.By):
			kind, line = Declined, start+" · "+cmp.Or(t.lowering(m, p), t.cause(event))
		}
	})
	return kind, of, line, err
}

// lowering says what the owner pays in place of a rejected payout, or "" if she has not lowered it.
func (t *Teller) lowering(m *domain.Merchant, rejected *domain.Payout) string {
	instead := m.PromiseOf(rejected).Current()
	if instead == nil || instead.By.Role != domain.RoleOwner || instead.Money.Minor >= rejected.Money.Minor {
		return ""
	}
	if instead.State == domain.Paid {
		return t.say("todo.lowered.paid", "money", instead.Money.String())
	}
	return t.say("todo.lowered", "money", instead.Money.String())
}

// declinedByAnother reports whether somebody other than its requester rejected or cancelled a payout.
func declinedByAnother(event domain.Event, by, requester domain.Actor) bool {
	switch e := event.(type) {
	case domain.PayoutRejected:
		return e.Failures == nil
	case domain.PayoutCancelled:
		byRequester := by.Role == requester.Role && (by.Role == domain.RoleOwner || by.ID == requester.ID)
		return !e.Automatic && !byRequester
	}
	return false
}

// cause says why a customer has no money. It leaves out what people wrote, which a chat group may
// not be entitled to read.
func (t *Teller) cause(event domain.Event) string {
	state := cmp.Or(domain.EffectOf(event).Ends, domain.Cancelled)
	switch e := event.(type) {
	case domain.PayoutFailed:
		if e.Evidence == "" {
			return t.providerCause(e.Cause, e.Code, e.Why)
		}
	case domain.DisputeResolved:
		return t.say("todo.misdirected")
	case domain.DeliveryChanged:
		if e.Delivery == domain.DeliveryCredited {
			return t.say("todo.returned")
		}
		return t.say("todo.misdirected")
	case domain.PayoutReminded:
		return t.say("notice.pending")
	case domain.PayoutReturned:
		if e.Cause != "" {
			return explain.Label(t.o.Language, explain.State, string(state)) + " · " + t.providerCause(e.Cause, e.Code, e.Why)
		}
	}
	return explain.Label(t.o.Language, explain.State, string(state))
}

// localTime writes a deadline in the merchant's time zone.
func localTime(at time.Time, m *domain.Merchant) string {
	zone, _ := time.LoadLocation(m.Profile.Zone) // the ledger accepts only zones that load
	return at.In(cmp.Or(zone, time.UTC)).Format("2006-01-02 15:04 -07:00")
}

// stillWaits reports whether a payout waits for what it was reminded of.
func stillWaits(p *domain.Payout, wait domain.ReminderKind) bool {
	switch wait {
	case domain.RemindApproval:
		return p.State == domain.AwaitingApproval
	case domain.RemindClaim:
		return p.AwaitsClaim()
	}
	return p.Confirming
}

// providerCause quotes the provider, whose words may be in another language, only if its code has no known meaning.
func (t *Teller) providerCause(cause domain.Cause, code, why string) string {
	lang := string(t.o.Language)
	if meaning := railtext.Meaning(lang, code); meaning != "" {
		code, why = "", meaning
	}
	return railtext.Failure(lang, cause, code, why)
}
