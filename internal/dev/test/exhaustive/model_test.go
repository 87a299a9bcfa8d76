package exhaustive

// slots is the most payouts that a search may have, and one more for the attempt to pay again.
const slots = 5

// transfer is what really became of a payout's money.
type transfer uint8

const (
	unsent transfer = iota
	refused
	pending
	failed
	paid
	cameBack // returned, or paid back in full
)

// set holds payouts by their index.
type set uint8

func (s set) has(i int) bool { return s>>i&1 == 1 }
func (s *set) add(i int)     { *s |= 1 << i }

// payout is the truth about one payout.
type payout struct {
	promise int // that staff meant it to pay
	thread  int // the first of the payouts that staff linked it with
	order   int
	account int
	amount  int64
	reason  string

	bank        transfer
	transfers   int   // that were sent for it; a claim link allows several
	repaid      int64 // the part that was paid back
	falseReturn bool  // the ledger was told of a return that did not happen
	complaint   string
	caseOpen    bool
	writtenOff  bool // staff upheld, rightly or not, that it did not arrive
	sentInGap   bool // a restore has lost that it reached the bank
	unbooked    bool // a restore has lost it, and its statement is not out yet
	unplaced    bool // it was booked without its order

	silent bool // its request named no payout that it replaces or follows up
	closed bool // a person closed it
	wrong  bool // staff have called it, or its amount, a mistake
	// vouchedFor is set once an approver has accepted its disputed account. One who overrules an upheld case
	// knows better than that: the account is the customer's after all.
	vouchedFor, rightAccount bool

	letDown    bool // it failed, came back, expired, or was stopped without a choice
	unanswered bool // its approval expired, and no approver has rejected it since
	asksAgain  set  // the payouts that it names or evidently repeats, and theirs

	// beside are the payouts that a person accepted paying it beside.
	beside set
	// unasked are those of them that needed no approver, which also holds for its replacements: it follows
	// up a complaint about them, or no ledger could tell it from a second promise.
	unasked set
}

// promise is the truth about one compensation that staff want the customer to get.
type promise struct {
	owed    bool // a payout let the customer down, and nobody has closed the matter since
	closed  bool // a person decided not to pay it, and no approver has overruled that
	voucher bool // the customer was compensated otherwise then

	closedInGap bool // a restore has lost the closing
	liftedInGap bool // a restore has lost that an approver lifted the closing
	unseen      bool // a restore has lost all of its payouts that were not withdrawn
}

// The first account is the one that a complaint may call a stranger's.
const (
	firstAccount = iota
	secondAccount
	noAccount // the customer has yet to claim the payout
)

// model is the truth about the shop. It is a value, so copying it starts another story.
type model struct {
	statementRead bool // of a restore's gap

	count    int
	payouts  [slots]payout
	promises [2]promise

	account   int  // that the orders name
	stranger  bool // a complaint says that the first account is somebody else's
	refunded  bool
	split     bool // the two orders have turned out to be parts of one purchase
	suspended bool
	agentGone bool
}

func (m *model) promiseOf(i int) *promise { return &m.promises[m.payouts[i].promise] }

func (m *model) letDown(i int) { m.payouts[i].letDown, m.promiseOf(i).owed = true, true }

// linkedWith returns a payout with those that it asks for again, and those that ask for any of them.
func (m *model) linkedWith(i int) set {
	all := m.payouts[i].asksAgain
	all.add(i)
	for j, p := range m.payouts[:m.count] {
		if p.asksAgain&all != 0 {
			all.add(j)
		}
	}
	return all
}

// toStranger reports whether a payout's account is not the customer's.
func (m *model) toStranger(i int) bool {
	return m.stranger && m.payouts[i].account == firstAccount && !m.payouts[i].rightAccount
}

// holds reports whether the customer has money of a payout.
func (m *model) holds(i int) bool { return m.payouts[i].bank == paid && !m.toStranger(i) }

// knownToHold is holds, unless the ledger was told otherwise.
func (m *model) knownToHold(i int) bool { return m.holds(i) && !m.payouts[i].falseReturn }

// onItsWay reports whether the bank may yet pay the customer.
func (m *model) onItsWay(i int) bool { return m.payouts[i].bank == pending && !m.toStranger(i) }

// accepted reports whether a person has accepted that both payouts may be paid.
func (m *model) accepted(i, j int) bool {
	return m.payouts[i].beside.has(j) || m.payouts[j].beside.has(i)
}

// some reports whether a payout of the promise passes the test.
func (m *model) some(promise int, test func(int) bool) bool {
	for i := range m.count {
		if m.payouts[i].promise == promise && test(i) {
			return true
		}
	}
	return false
}

// another reports whether another payout of the same promise passes the test.
func (m *model) another(of int, test func(int) bool) bool {
	return m.some(m.payouts[of].promise, func(i int) bool { return i != of && test(i) })
}

// used is how much of a purchase's limit is with the customer or on its way. A promise counts once, with
// its largest payout: a second payment is the other invariants' matter.
func (m *model) used(order int, counts func(reason string) bool) (total int64) {
	var largest [len(m.promises)]int64
	for i, p := range m.payouts[:m.count] {
		samePurchase := p.order == order || m.split
		arrived := m.knownToHold(i) && !p.writtenOff
		out := arrived || m.onItsWay(i)
		if samePurchase && out && counts(p.reason) {
			largest[p.promise] = max(largest[p.promise], p.amount-p.repaid)
		}
	}
	for _, amount := range largest {
		total += amount
	}
	return total
}
