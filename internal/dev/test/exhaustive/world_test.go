package exhaustive

import (
	"slices"
	"time"

	"github.com/google/uuid"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/dev/test/testpolicy"
)

var (
	platform  = domain.Actor{Role: domain.RolePlatform}
	processor = domain.Actor{Role: domain.RoleProcessor}
	clock     = domain.Actor{Role: domain.RoleClock}
	customer  = domain.Actor{Role: domain.RoleCustomer}
	owner     = domain.Actor{Role: domain.RoleOwner, ID: "boss"}
	agent     = domain.Actor{Role: domain.RoleAgent, ID: "amy"}

	opening  = time.Date(2026, 3, 2, 2, 0, 0, 0, time.UTC)
	accounts = [...]string{"account1", "account2"}
	orders   = [...]string{"O1", "O2"}

	// numbers are those of the payouts, which derive from the IDs of their requests.
	numbers = func() (all [slots]string) {
		for i := range all {
			all[i] = domain.PayoutNo(requestID(i))
		}
		return all
	}()
)

func requestID(i int) uuid.UUID { return uuid.UUID{byte(i+1) << 3} }

// Amounts are in minor units. After the refund, an order has room for one promise but not for both,
// and so has the allowance.
const (
	funds       = 1000_00
	orderTotal  = 100_00
	orderRefund = 85_00
	allowance   = 15_00
)

// pause is the time between two actions: outside the window for duplicates, and inside every deadline.
const pause = 2 * time.Minute

// world is one story: the truth, and the ledger that was told about it.
type world struct {
	*configuration
	model
	ledger
	now    time.Time
	keys   *keyer  // shared by the worlds of a search
	backup *backup // nil until one is taken

	refusal   []domain.Failure // of the latest command
	violation violation        // found in the middle of an action
	effective map[string]bool  // if not nil, it collects the names of the commands that had an effect
}

func yuan(minor int64) domain.Money { return domain.Money{Minor: minor, Currency: "CNY"} }

// newWorld opens a shop under the default policy.
func newWorld(c *configuration) *world {
	policy := testpolicy.Plain("CNY")
	policy.DuplicateMinutes, policy.SMSSeconds, policy.ExpireSMSMinutes = 1, 36_000, 600
	policy.NameUnsettled = !c.unnamed
	if c.policy != nil {
		c.policy(&policy)
	}
	profile := domain.Profile{
		Mode: domain.ModePOPSOP, EntityType: domain.EntityJingxiEnterprise, SelfAfterSales: true, WalletOpen: true,
		Zone: "UTC", Currency: "CNY", Policy: "p",
	}
	w := &world{configuration: c, ledger: ledger{state: fold(nil), inMemory: c.ciInMemory}, now: opening, keys: newKeyer()}
	setUp := func(by domain.Actor, command domain.Command) {
		meta := domain.Meta{Key: "k", Actor: by, EffectiveAt: opening}
		events, _, _ := w.give(command, meta, &domain.PolicyPublished{Name: "p", Version: 1, Policy: policy})
		if !changesState(events) {
			panic("the shop did not open: " + domain.CommandName(command))
		}
	}
	setUp(platform, domain.RegisterMerchant{Profile: profile, Owner: domain.Operator{ID: owner.ID, Phone: domain.Subject{Pseudonym: "ph1"}}})
	setUp(owner, domain.OpenService{Agreement: "1"})
	setUp(platform, domain.CreditWallet{Money: yuan(funds), Reference: "t1"})
	setUp(owner, domain.AddAgent{Agent: domain.Operator{ID: agent.ID, Phone: domain.Subject{Pseudonym: "ph2"}}})
	setUp(owner, domain.GrantPermissions{Agent: agent.ID, Permissions: []string{"view", "initiate", "export"}})
	setUp(owner, domain.SetQuota{Agent: agent.ID, DailyCount: 50})
	if c.withoutCodes {
		setUp(owner, domain.SetSMSExemption{Max: yuan(20_00)})
	}
	w.now = opening.Add(48 * time.Hour)
	return w
}

// fork returns a copy whose story goes on independently.
func (w *world) fork() *world {
	copied := *w
	w.owned, copied.owned = false, false
	return &copied
}

// do gives a command, and reports whether its sender sees a success.
func (w *world) do(by domain.Actor, c domain.Command) bool {
	meta := domain.Meta{ID: requestID(w.count), Key: "k", Actor: by, EffectiveAt: w.now}
	events, invalid, memory := w.give(c, meta, nil)
	if memory != nil {
		w.violation = dependsOnMemory
		return true
	}
	if w.effective != nil && changesState(events) {
		w.effective[domain.CommandName(c)] = true
	}
	w.refusal = nil
	for _, e := range events {
		w.observe(e)
	}
	return invalid == nil && w.refusal == nil
}

// observe is what the bank, the customer and the approver make of an event.
func (w *world) observe(e domain.Event) {
	letDown := func(no string) { w.letDown(indexOf(no)) }
	switch e := e.(type) {
	case domain.PayoutRefused:
		w.refusal = e.Failures
	case domain.CommandRefused:
		w.refusal = e.Failures
	case domain.PayoutSubmitted:
		w.reachBank(indexOf(e.Payout), e.Reference)
	case domain.TransferRetried:
		w.reachBank(indexOf(e.Payout), numbers[indexOf(e.Payout)])
	case domain.PayoutApproved:
		for _, risk := range e.Excess {
			w.acceptRisk(indexOf(e.Payout), risk)
		}
	case domain.PayoutFailed:
		letDown(e.Payout)
	case domain.PayoutReturned:
		letDown(e.Payout)
	case domain.PayoutExpired:
		p := &w.payouts[indexOf(e.Payout)]
		claimed := w.claims && p.account != noAccount
		p.unanswered = e.State == domain.AwaitingApproval && !claimed
		if !p.unanswered {
			letDown(e.Payout)
		}
	case domain.PayoutRejected:
		if e.Failures != nil { // no person did it
			letDown(e.Payout)
		} else {
			w.noteAnswer(indexOf(e.Payout))
		}
	case domain.PayoutCancelled:
		if e.Why != "" { // the staff of these stories give no reason
			letDown(e.Payout)
		}
	}
}

// noteAnswer takes the rejection of payout i for the answer to the approvals that it asks for again.
func (w *world) noteAnswer(i int) {
	for j := range w.count {
		if w.payouts[i].asksAgain.has(j) {
			w.payouts[j].unanswered = false
		}
	}
}

// acceptRisk notes what the approver of payout i has read and accepted.
func (w *world) acceptRisk(i int, risk domain.Failure) {
	other := indexOf(risk.Earlier)
	switch {
	case risk.Name == "gap_unread":
		w.acceptGap(i)
	case other < 0:
	case risk.Rule == domain.RulePayeeDisputed:
		w.payouts[i].vouchedFor, w.payouts[i].rightAccount = true, risk.Name == "upheld"
	case risk.Name == "restored":
		w.acceptGap(i)
	case risk.Name != "closed":
		w.payouts[i].beside.add(other)
	case w.payouts[other].promise == w.payouts[i].promise:
		w.promiseOf(i).closed, w.promiseOf(i).voucher = false, false
	}
}

// reachBank is the moment at which an order arrives at the bank, which takes a reference once.
func (w *world) reachBank(i int, reference string) {
	p := &w.payouts[i]
	_, transfer := domain.ParseReference(reference)
	if transfer <= p.transfers && p.bank != refused {
		return
	}
	retried := p.bank == refused
	p.bank, p.transfers = pending, transfer
	if w.violation == "" {
		w.violation = w.checkSent(i)
	}
	if w.unnamed && (w.violation == silentlyBeside || w.violation == silentlyAfterClose) && !retried {
		w.violation = unasked
	}
}

func indexOf(no string) int { return slices.Index(numbers[:], no) }

// order is what the shop's order system says now.
func (w *world) order(n int) *domain.OrderFacts {
	o := &domain.OrderFacts{ID: orders[n], State: "completed", Customer: "c1", Total: yuan(orderTotal), CompletedAt: opening}
	if !w.claims {
		o.Payee = accounts[w.account]
	}
	if w.refunded {
		o.Refunded = yuan(orderRefund)
	}
	if w.split {
		o.Parts = &[]string{orders[1-n]}
	}
	return o
}

func (w *world) orderOf(i int) *domain.OrderFacts { return w.order(w.payouts[i].order) }

// What follows is what the ledger shows to staff.

// record is nil if a restore has lost the payout.
func (w *world) record(i int) *domain.Payout { return w.state.Payouts[numbers[i]] }

func (w *world) status(i int) domain.PayoutState {
	if w.record(i) == nil {
		return ""
	}
	return w.record(i).State
}

func (w *world) isOpen(i int) bool { return w.record(i) != nil && w.record(i).IsOpen() }

func (w *world) atProvider(i int) bool {
	return w.status(i) == domain.Submitted || w.status(i) == domain.Unknown
}

func (w *world) waiting(i int) bool { return w.isOpen(i) && !w.atProvider(i) }

// standing reports whether a payout is open, or paid and not wholly paid back.
func (w *world) standing(i int) bool { return w.isOpen(i) || w.bookedAsPaid(i) }

func (w *world) bookedAsPaid(i int) bool {
	return w.status(i) == domain.Paid && w.record(i).Recovered < w.record(i).Money.Minor
}

// listed reports whether To do has the payout among the unpaid customers.
func (w *world) listed(i int) bool { return w.record(i) != nil && w.state.IsUnpaid(w.record(i), w.now) }

// hasBreak reports whether an open break names all of these payouts.
func (w *world) hasBreak(payouts ...int) bool {
	for _, b := range w.state.Breaks {
		unnamed := func(i int) bool { return b.Payout != numbers[i] && b.Other != numbers[i] }
		if !slices.ContainsFunc(payouts, unnamed) {
			return true
		}
	}
	return false
}
