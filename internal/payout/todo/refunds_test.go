package todo

import (
	"testing"
	"time"

	"github.com/amends-ledger/amends/domain"
)

func (s *shop) refund(orderNo string, major int64) {
	s.T.Helper()
	s.do(platform, domain.ObserveRefund{OrderNo: orderNo, Money: yuan(major), Reference: s.unique()})
}

func TestRefundAfterAPayoutStaysUntilReviewedOrOld(t *testing.T) {
	t.Parallel()
	s := openShop(t)
	s.pay(s.request(amy, exempt, onOrder("o1"), withFacts))
	s.refund("o1", 30)
	s.refund("o1", 10)
	task := s.sees(owner, noPayout, "refund")
	s.equal("figures", []string{figure(task.Money), figure(task.Compensated), figure(task.OrderTotal)}, []string{"40.00", "20.00", "1000.00"})
	s.sees(amy, noPayout)

	s.do(owner, domain.ReviewPayouts{Refund: &domain.RefundReviewed{OrderNo: "o1", Refunded: yuan(40)}})
	s.sees(owner, noPayout)
	s.refund("o1", 1)
	s.sees(owner, noPayout, "refund")
	s.Clock.Advance(RefundShown + time.Second)
	s.sees(owner, noPayout)
}

func TestRefundFollowsThePayoutsOfItsOrder(t *testing.T) {
	t.Parallel()
	s := openShop(t)
	s.request(amy, needsApproval, onOrder("other"))
	no := s.request(amy, needsApproval, onOrder("o1"))
	s.refund("o1", 30)
	s.sees(owner, noPayout) // the approval shows the refund

	s.do(owner, domain.ApprovePayout{Payout: no})
	s.equal("unknown total", figure(s.sees(owner, noPayout, "refund").OrderTotal), "")
	s.fail(no)
	s.sees(owner, noPayout)
}

func TestOrderHasOneRefundTask(t *testing.T) {
	t.Parallel()
	s := openShop(t)
	s.pay(s.request(amy, exempt, onOrder("o1")))
	s.pay(s.request(amy, exempt, onOrder("o2")))
	for _, orderNo := range []string{"o1", "o2", "o1"} {
		s.refund(orderNo, 10)
	}
	s.equal("latest total", figure(s.sees(owner, noPayout, "refund", "refund").Money), "20.00")
}

func TestApprovalWarnsOfARefundBeforeItPays(t *testing.T) {
	t.Parallel()
	s := openShop(t)
	routine := s.request(amy, needsApproval, onOrder("other"))
	no := s.request(amy, needsApproval, onOrder("o1"))
	s.pay(s.request(amy, exempt, onOrder("paid")))
	s.refund("o1", 30)
	s.refund("paid", 30)
	warned := figure(s.sees(owner, no, "your approval").Money)
	for _, who := range []domain.Actor{owner, supervisor} {
		s.equal("compensated", figure(s.sees(who, no, "your approval").Compensated), warned)
		s.equal("without a refund", figure(s.sees(who, routine, "your approval").Compensated), "")
	}
	s.sees(supervisor, noPayout)

	s.do(owner, domain.ApprovePayout{Payout: no})
	s.sees(owner, noPayout, "refund", "refund")
}
