package promise

import (
	"cmp"
	"slices"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/text/texts"
)

// Brief is for staff and customers what Sentence is for an auditor. It has plain words for the usual courses of
// a complaint or a resend, and is Sentence for the rare ones.
func Brief(p types.Promise, w Wording) string {
	key, amount := briefOf(p)
	if key == "" {
		return Sentence(p, w)
	}
	t := texts.In(w.Lang)
	who := t.Say("promise.customer")
	if w.ToCustomer {
		who = t.Say("promise.you")
	}
	return t.Say("promise.brief."+key, "who", who, "money", w.money(amount), "first", w.money(&p.Promised))
}

// briefOf names the plain sentence and its amount, or returns "".
func briefOf(p types.Promise) (key string, amount *types.Money) {
	isLost := has(domain.ResultFailed, domain.ResultReturned, domain.ResultMisdirected)
	tried := slices.DeleteFunc(slices.Clone(p.Payouts), has(domain.ResultNotSent))
	rest := slices.DeleteFunc(slices.Clone(tried), isLost)
	if slices.ContainsFunc(tried, func(payout types.PromisePayout) bool { return payout.Repaid != nil }) {
		isOver := p.Standing == string(domain.StandingPaid) || p.Standing == string(domain.StandingClosed)
		if isOver && len(rest) == 1 && has(domain.ResultReceived)(rest[0]) && rest[0].Repaid != nil && rest[0].Money == p.Promised {
			return "repaid", rest[0].Repaid
		}
		return "", nil
	}
	is := func(standing domain.Standing, results ...domain.Result) bool {
		return p.Standing == string(standing) &&
			slices.EqualFunc(rest, results, func(payout types.PromisePayout, r domain.Result) bool { return has(r)(payout) })
	}
	someLost := len(rest) < len(tried)
	switch {
	case is(domain.StandingPaid, domain.ResultReceived) && p.Received == p.Promised:
		return "received", &p.Received
	case is(domain.StandingUnderWay, domain.ResultDisputed), is(domain.StandingUnpaid, domain.ResultDisputed): // its resend may have expired
		return "disputed", &rest[0].Money
	case is(domain.StandingUnderWay, domain.ResultDisputed, domain.ResultWaiting) && rest[0].Money == p.Promised:
		return "disputed.resend", &rest[1].Money
	case someLost && (is(domain.StandingUnderWay, domain.ResultWaiting) || is(domain.StandingUnderWay, domain.ResultSent)):
		return "resend", &rest[0].Money
	case someLost && is(domain.StandingClosed):
		return "closed", &p.Promised
	case someLost && is(domain.StandingUnpaid):
		return "owed", cmp.Or(p.Due, &p.Promised)
	}
	return "", nil
}
