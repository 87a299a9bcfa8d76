package todo

import (
	"testing"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/rails"
)

const accountOfLi, accountOfWang = "alipay:li@example.com,Li Na", "alipay:wang@example.com,Wang Wei"

func TestTypedAccountAwaitsTheOwnersReview(t *testing.T) {
	t.Parallel()
	s := openShop(t)
	no := s.pay(s.request(amy, exempt, s.paying("li", accountOfLi), withFacts))
	disputed := s.pay(s.request(amy, exempt, s.paying("wang", accountOfWang), withFacts))
	s.equal("detail", s.sees(owner, no, "your review").Detail, "")
	s.equal("reviews", s.list(s.caller(owner)).Reviews, 2)
	s.sees(platform, no)
	s.sees(owner, s.dispute(disputed, platform, domain.DisputeOther), "your dispute")

	s.do(platform, domain.RecordRecovery{Payout: no, Money: yuan(5), RepaidBy: domain.SideCustomer, BankReference: "b1", Why: "too much"})
	s.equal("detail", s.sees(owner, no, "your review").Detail, "paid_back")
	s.do(owner, domain.ReviewPayouts{Payouts: &[]string{no}})
	s.sees(owner, no)
}

func TestReviewNamesThePayoutThatItRepeats(t *testing.T) {
	t.Parallel()
	s := openShop(t)
	ticket := func(t *domain.PayoutTerms) { t.External = "ticket-1" }
	first := s.pay(s.request(amy, exempt, ticket))
	sameTicket := s.pay(s.request(amy, 7, s.onTopOf(first), ticket))
	sameAmount := s.pay(s.request(owner, exempt, s.onTopOf(first, sameTicket)))
	task := s.sees(owner, sameTicket, "your review")
	s.equal("same ticket", []string{task.SameExternal, task.SameAmount}, []string{first, ""})
	task = s.sees(owner, sameAmount, "your review")
	s.equal("same amount", []string{task.SameExternal, task.SameAmount}, []string{"", first})
}

func TestReviewNamesARepeatOnAPartWhileThatCounts(t *testing.T) {
	t.Parallel()
	s := openShop(t)
	first := s.request(amy, exempt, onOrder("part"), withFacts)
	listsPart := func(t *domain.PayoutTerms) { t.Order.Parts = &[]string{"part"} }
	second := s.pay(s.request(owner, exempt, s.onTopOf(first), onOrder("main"), withFacts, listsPart))
	s.equal("same amount", s.sees(owner, second, "your review").SameAmount, first)
	s.fail(first)
	s.equal("after it failed", s.sees(owner, second, "your review").SameAmount, "")
}

// The rules record no repeat for a case's follow-up.
func TestReviewOfAFollowUpNamesTheRepeat(t *testing.T) {
	t.Parallel()
	s := openShop(t)
	first := s.pay(s.request(amy, exempt, s.paying("li", accountOfLi), withFacts))
	s.dispute(first, platform, domain.DisputeUnderpaid)
	follows := func(t *domain.PayoutTerms) { t.Earlier = first }
	second := s.request(amy, exempt, s.onTopOf(first), follows, s.paying("li", accountOfLi), withFacts)
	s.equal("same amount", s.sees(owner, s.pay(second), "your review").SameAmount, first)
}

func TestReviewComparesAResendWithAllEarlierAttempts(t *testing.T) {
	t.Parallel()
	s := openShop(t)
	resend := func(no string, major int64, payee string) string {
		confirmed := func(t *domain.PayoutTerms) { t.NewAccount = domain.AccountConfirmed }
		return s.request(amy, major, s.replacing(no), s.paying("li", payee), withFacts, confirmed)
	}
	mistyped := s.request(amy, 30, s.paying("li", accountOfLi), withFacts)
	s.do(amy, domain.CancelPayout{Payout: mistyped})
	unchanged := resend(s.fail(resend(mistyped, 20, accountOfLi)), 20, accountOfLi)
	before := s.sees(owner, unchanged, "your review")
	s.equal("unchanged", []string{figure(before.EarlierMoney), before.EarlierPayee}, []string{"", ""})

	between := resend(s.fail(unchanged), 15, accountOfWang)
	task := s.sees(owner, resend(s.fail(between), 15, accountOfWang), "your review")
	s.equal("changed", []string{figure(task.EarlierMoney), task.EarlierPayee}, []string{"20.00", before.Payee})
}

func TestHolderChanged(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		other rails.Account
		want  bool
	}{
		"erased":                      {rails.Account{}, false},
		"same name, other account":    {rails.Account{ID: "2", Name: "LI NA"}, false},
		"other name, same account":    {rails.Account{ID: "1", Name: "Wang Wei"}, true},
		"without name, same account":  {rails.Account{ID: "1"}, false},
		"without name, other account": {rails.Account{ID: "2"}, true},
	} {
		li := rails.Account{ID: "1", Name: "Li Na"}
		if to, from := holderChanged(li, c.other), holderChanged(c.other, li); to != c.want || from != c.want {
			t.Errorf("%s: got %v, and %v in reverse, want %v", name, to, from, c.want)
		}
	}
}

func TestReviewCountsOtherOrdersUnlessItsOrderNamesTheCustomer(t *testing.T) {
	t.Parallel()
	s := openShop(t)
	li := s.paying("li", accountOfLi)
	named, anonymous := s.request(amy, 1, li, withFacts), s.request(amy, 2, withFacts, li)
	withoutFacts := s.request(owner, 3, s.onTopOf(s.pay(s.request(owner, 3, li))), li)
	erased := s.request(amy, 4, withFacts, s.paying("wang", accountOfWang))
	s.must(s.lister.Vault.Erase(s.ctx, s.payout(erased).Payee))
	s.equal("order with a customer", s.sees(owner, named, "your review").OtherOrders, 0)
	s.equal("order without a customer", s.sees(owner, anonymous, "your review").OtherOrders, 2)
	s.equal("unknown order", s.sees(owner, withoutFacts, "your review").OtherOrders, 2)
	s.equal("erased account", s.sees(owner, erased, "your review").OtherOrders, 0)
}

func TestReviewOfATypedOrderWaitsForTheRealOne(t *testing.T) {
	t.Parallel()
	s := openShop(t, func(p *domain.Policy) { p.TypedOrders = true })
	no := s.pay(s.request(amy, exempt, onOrder("o1"), withFacts, func(t *domain.PayoutTerms) { t.Order.Supplied.By = amy.String() }))
	s.sees(owner, no)
	s.Clock.Advance(3 * day)
	s.equal("verdict", s.sees(owner, no, "your review").Detail, string(domain.TypedMissing))
	s.store(domain.OrderFacts{ID: "o1", Total: yuan(30)})
	s.equal("verdict", s.sees(owner, no, "your review").Detail, string(domain.TypedLowerTotal))
	s.do(platform, domain.ChangeOwner{Owner: domain.Operator{ID: amy.ID, Phone: domain.Subject{Pseudonym: "ph_new"}}})
	promoted := domain.Actor{Role: domain.RoleOwner, ID: amy.ID}
	s.equal("once its agent is the owner", s.sees(promoted, no, "your review").Detail, string(domain.TypedLowerTotal))
}
