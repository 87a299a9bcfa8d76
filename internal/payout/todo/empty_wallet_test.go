package todo

import (
	"testing"
	"time"

	"github.com/amends-ledger/amends/domain"
)

// refuse requests what the rules will refuse.
func (s *shop) refuse(order string, major int64, changes ...term) {
	s.Clock.Advance(time.Second)
	terms := domain.PayoutTerms{Money: yuan(major), Reason: domain.ReasonQuality, Entry: "api", OrderNo: order}
	for _, change := range changes {
		change(&terms)
	}
	s.attempt(amy, domain.RequestPayout{PayoutTerms: terms})
}

// forgotten returns the amounts of somebody's tasks about an empty wallet, by order.
func (s *shop) forgotten(who domain.Actor) map[string]string {
	c := s.caller(who)
	counted := s.list(c)
	c.Refusals = true
	list, found := s.list(c), map[string]string{}
	for _, t := range list.Tasks {
		if t.Kind == EmptyWallet {
			found[t.OrderNo] += figure(t.Money)
		}
	}
	s.equal("tasks that nobody asked for", counted.Total, list.Total-len(found))
	s.equal("the menu's number", list.Yours, counted.Yours)
	return found
}

func TestRefusalsForAnEmptyWalletAreListedAfterATopUp(t *testing.T) {
	t.Parallel()
	s, nobody := openShop(t), map[string]string{}
	s.pay(s.request(amy, 5, onOrder("paid before")))
	s.do(platform, domain.DebitWallet{Money: yuan(1_000_000 - 5), Reference: "all"})
	s.refuse("asked twice", 10)
	s.refuse("asked twice", 12)
	s.refuse("paid before", 15)
	s.refuse("paid since", 20)
	s.refuse("large", 90)
	s.equal("before the top-up", s.forgotten(owner), nobody)

	s.do(platform, domain.CreditWallet{Money: yuan(50), Reference: "top-up"})
	s.pay(s.request(amy, 20, onOrder("paid since")))
	s.refuse("after the top-up", 40)
	s.equal("after the top-up", s.forgotten(owner), map[string]string{"asked twice": "12.00", "paid before": "15.00", "large": "90.00"})
	s.equal("an agent's", s.forgotten(amy), nobody)

	s.isLive, s.wentLive = true, s.Clock.Now().Add(time.Second)
	s.equal("rehearsals", s.forgotten(owner), nobody)
	s.wentLive = time.Time{}
	s.Clock.Advance(refusalShown - time.Hour)
	s.equal("within the week", len(s.forgotten(owner)), 3)
	s.Clock.Advance(time.Hour)
	s.equal("after a week", s.forgotten(owner), nobody)
}

func TestOtherRefusalsAreNotListed(t *testing.T) {
	t.Parallel()
	s := openShop(t)
	s.do(platform, domain.RecordArrears{Money: yuan(35), Reference: "fee"})
	s.refuse("in arrears", 10)
	s.do(platform, domain.CreditWallet{Money: yuan(50), Reference: "top-up"})
	s.equal("tasks", s.forgotten(owner), map[string]string{})
}

func TestRefusedReplacementOfAnUnpaidPayoutIsNotListedTwice(t *testing.T) {
	t.Parallel()
	s := openShop(t)
	failed := s.fail(s.request(amy, 10, onOrder("failed")))
	cancelled := s.request(amy, 30, onOrder("cancelled"))
	s.do(amy, domain.CancelPayout{Payout: cancelled})
	s.do(platform, domain.DebitWallet{Money: yuan(1_000_000), Reference: "all"})
	s.refuse("", 10, s.replacing(failed))
	s.refuse("", 30, s.replacing(cancelled))
	s.do(platform, domain.CreditWallet{Money: yuan(500), Reference: "top-up"})
	s.equal("tasks", s.forgotten(owner), map[string]string{"cancelled": "30.00"})
}
