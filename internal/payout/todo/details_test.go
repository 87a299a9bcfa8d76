package todo

import (
	"strings"
	"testing"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/privacy/vault"
)

func TestApprovalShowsItsPurposeAndTheOrderAsItIsNow(t *testing.T) {
	t.Parallel()
	s := openShop(t)
	payee := s.paying("customer-li", "alipay:lina@example.com,Li Na")
	no := s.request(amy, needsApproval, onOrder("o1"), payee, withFacts, func(t *domain.PayoutTerms) { t.InternalNote = "torn box" })
	task := s.sees(owner, no, "your approval")
	s.equal("purpose", []string{task.Reason, task.InternalNote}, []string{domain.ReasonQuality, "torn box"})
	s.equal("customer", task.Customer, vault.Mask(vault.Customer, "customer-li"))
	s.equal("account's origin", task.PayeeOrigin, string(domain.PayeeAdded))
	if task.Payee == "" || strings.Contains(task.Payee, "lina@") {
		t.Errorf("the account is %q, want it masked", task.Payee)
	}
	s.equal("refunded", figure(task.OrderRefunded), "")
	s.equal("other payouts", figure(task.OtherPayouts), "")

	s.pay(s.request(owner, exempt, s.onTopOf(no), payee))
	s.store(domain.OrderFacts{ID: "o1", Total: yuan(1000), Refunded: yuan(30), State: domain.OrderRefundOpen})
	task = s.sees(owner, no, "your approval")
	s.equal("total", figure(task.OrderTotal), "1000.00")
	s.equal("refunded", figure(task.OrderRefunded), "30.00")
	s.equal("other payouts", figure(task.OtherPayouts), "20.00")
	s.equal("open refund", task.RefundOpen, true)
	s.equal("later payout, although this is no resend", task.PaidLater, "")
}

func TestApprovalIsBlockedIfItWouldBeRefused(t *testing.T) {
	t.Parallel()
	s := openShop(t)
	cancelled, orphaned := s.request(amy, needsApproval, onOrder("o1"), withFacts), s.request(bob, needsApproval)
	s.equal("blocked at first", s.sees(owner, cancelled, "your approval").Blocked, false)
	s.store(domain.OrderFacts{ID: "o1", Total: yuan(1000), State: domain.OrderCancelled, ChangedAt: s.Clock.Now()})
	s.equal("blocked by its order", s.sees(owner, cancelled, "your approval").Blocked, true)
	s.do(owner, domain.RemoveAgent{Agent: bob.ID})
	s.equal("blocked without its requester", s.sees(owner, orphaned, "your approval").Blocked, true)

	racing := s.caller(owner)
	racing.AwaitView = func(string) error { // between the two readings of the state
		s.reject(cancelled)
		return nil
	}
	s.equal("blocked although decided meanwhile", about(s.list(racing), cancelled)[0].Blocked, false)
}

func TestTaskIsListedBeforeTheViewsHaveItsPayout(t *testing.T) {
	t.Parallel()
	s := openShop(t)
	s.freezeViews()
	task := s.sees(owner, s.request(amy, needsApproval), "your approval")
	s.equal("amount", figure(task.Money), "150.00")
}

func TestDebtShowsWhatMayHaveSettledIt(t *testing.T) {
	t.Parallel()
	s := openShop(t)
	failed, declined := s.fail(s.request(amy, exempt)), s.request(amy, needsApproval)
	s.do(owner, domain.RejectPayout{Payout: declined, Why: domain.DisputeUnderpaid})
	for name, c := range map[string]struct {
		who      domain.Actor
		no, kind string
		want     int
	}{
		"failed payout": {owner, failed, "your failed", 1},
		"rest owed":     {owner, s.owingRest(), "your dispute", 1},
		"open dispute":  {owner, s.dispute(s.pay(s.request(amy, exempt)), platform, domain.DisputeOther), "your dispute", 0},
		"rejection":     {amy, declined, "rejected", 0},
		"review":        {owner, s.pay(s.request(amy, exempt, s.paying("li", accountOfLi), withFacts)), "your review", 1},
	} {
		s.do(platform, domain.RecordPaidElsewhere{OrderNo: s.payout(c.no).Order, Money: yuan(1), External: s.unique()})
		s.equal(name, len(domain.Each(s.sees(c.who, c.no, c.kind).PaidElsewhere)), c.want)
	}
}

func TestResendShowsAPayoutThatWasPaidSince(t *testing.T) {
	t.Parallel()
	s := openShop(t)
	failed := s.fail(s.request(amy, exempt))
	later := s.pay(s.request(amy, 7, s.onTopOf(failed)))
	s.equal("beside the debt", s.sees(owner, failed, "your failed").PaidLater, later)
	task := s.sees(owner, s.request(amy, needsApproval, s.replacing(failed)), "your approval")
	s.equal("beside the resend", task.PaidLater, later)
	s.equal("replaces", task.Replaces, failed)
	s.equal("sign that is only for reviews", figure(task.EarlierMoney), "")
}

func TestApprovalCountsOtherCustomersOfItsAccountAndHolder(t *testing.T) {
	t.Parallel()
	s := openShop(t)
	const shared = "alipay:a@example.com,Li Na"
	ask := func(changes ...term) string { return s.request(amy, needsApproval, changes...) }
	recurs := func(what, no string, sameAccount, sameHolder int) {
		t.Helper()
		task := s.sees(owner, no, "your approval")
		s.equal(what, []int{task.SameAccount, task.SameHolder, task.OtherOrders}, []int{sameAccount, sameHolder, 0})
	}
	no := ask(s.paying("c1", shared))
	ask(s.paying("c1", shared))
	recurs("same customer", no, 0, 0)
	s.reject(ask(s.paying("c2", shared)))
	recurs("rejected payout", no, 0, 0)
	ask(s.paying("c3", shared), withFacts, func(t *domain.PayoutTerms) { t.Order.Payee, t.Account.Origin = t.Payee, domain.PayeeOfOrder })
	recurs("account that an order names", no, 0, 0)
	other := ask(s.paying("c4", shared))
	ask(s.paying("c5", "alipay:b@example.com,LI NA"))
	recurs("other customers", no, 1, 2)
	s.must(s.lister.Vault.Erase(s.ctx, s.payout(other).Payee))
	recurs("erased account", no, 0, 1)
	ask(s.paying("c6", "alipay:c@example.com"))
	recurs("no holder's name", ask(s.paying("c7", "alipay:d@example.com")), 0, 0)
}
