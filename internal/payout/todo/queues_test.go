package todo

import (
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/projections"
)

func (s *shop) queue(who domain.Actor, kind Kind, count int) []types.QueuedTask {
	s.T.Helper()
	s.awaitViews()
	queue, _, err := s.lister.Queue(s.ctx, Caller{May: s.caller(who).May}, kind, projections.PageOptions{})
	s.must(err)
	if len(queue.Tasks) != count {
		s.T.Fatalf("queue %s has %d tasks, want %d", kind, len(queue.Tasks), count)
	}
	return queue.Tasks
}

func TestPayoutQueues(t *testing.T) {
	t.Parallel()
	s := openShop(t)
	waiting, unknown := s.request(amy, needsApproval), s.submit(s.request(amy, exempt))
	s.do(processor, domain.RecordUnknown{Payout: unknown, Why: "timeout"})
	s.submit(s.request(amy, exempt))
	failed := s.fail(s.request(amy, exempt))
	disputed := s.dispute(s.pay(s.request(amy, exempt)), platform, domain.DisputeOther)
	for kind, no := range map[Kind]string{Approval: waiting, Unknown: unknown, Dispute: disputed, "unpaid": failed} {
		task := s.queue(platform, kind, 1)[0]
		s.equal(kind, []string{task.Merchant, task.PayoutNo}, []string{"m1", no})
		s.equal(kind+" has a deadline", task.Until != nil, no == waiting || no == disputed)
		s.equal(kind+" is unpaid", task.Unpaid, no == failed)
		s.equal(kind+" is the platform's", task.Yours, true)
		s.equal(kind+" is a viewer's", s.queue(domain.Actor{Role: domain.RoleViewer}, kind, 1)[0].Yours, false)
	}

	s.Clock.Advance(day)
	unpaid := s.queue(platform, "unpaid", 3)
	s.equal("unpaid after a day", []Kind{unpaid[0].Kind, unpaid[1].Kind, unpaid[2].Kind}, []Kind{Failed, Pending, Unknown})
}

func TestBreakQueue(t *testing.T) {
	t.Parallel()
	s := openShop(t)
	s.queue(platform, Break, 0)
	s.debited("stranger", 9)
	no := s.pay(s.request(amy, exempt))
	s.debited(no, 25)
	breaks := s.queue(platform, Break, 2)
	s.equal("break of a payout", []string{breaks[0].PayoutNo, breaks[0].Status}, []string{no, "PAID"})
	s.equal("break without a payout", []string{figure(breaks[1].Money), breaks[1].Status}, []string{"9.00", ""})
}

func TestRestQueue(t *testing.T) {
	t.Parallel()
	s := openShop(t)
	_, followUp := s.settledCase()
	s.do(processor, domain.RecordReturned{Payout: followUp, Code: "CLOSED"})
	s.queue(platform, domain.DisputeUnderpaid, 0) // that debt has a payout, in the queue unpaid

	no := s.owingRest()
	s.pay(s.request(owner, 2, s.onTopOf(no)))
	task := s.queue(platform, domain.DisputeUnderpaid, 1)[0]
	s.equal("rest", []string{task.Merchant, task.PayoutNo, task.Detail, figure(task.Money)}, []string{"m1", no, domain.DisputeUnderpaid, "3.00"})
	s.pay(s.request(owner, 3, s.onTopOf(no)))
	s.queue(platform, domain.DisputeUnderpaid, 0)
}
