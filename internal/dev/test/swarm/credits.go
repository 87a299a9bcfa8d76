package swarm

import (
	"fmt"
	"slices"
	"strings"
	"time"
)

// credit is one story of money that comes in under a paid payout's number. The banks' books do not
// have it, so these stories follow the comparison with them.
type credit struct {
	*world
	request *request
	opening cents // the wallet after the payment
}

// tryCredits has an accountant accept whatever the breaks offer, before or after the money is
// recorded on its payout.
func (w *world) tryCredits(s *shop) {
	stories := []func(credit){
		credit.returnLessCharges, credit.payBack, credit.repayDuplicate, credit.replaceFile, credit.replaceExport,
		credit.correctRepayment, credit.cancelRepayment, credit.reverseLoss, credit.unexplainedCredit,
	}
	r := w.intend(s.owner, w.newOrder(s), 26_00)
	w.requestAndConfirm(r)
	w.settle()
	if !bankPaid(r) {
		w.giveUp("a valid payout is not paid", w.current.String())
	}
	c := credit{world: w, request: r}
	c.opening = c.wallet()
	stories[int(w.seed)%len(stories)](c)
}

func (c credit) returnLessCharges() {
	r := c.request
	c.importLine(stateReturned, r.amount-2_00)
	c.acceptOffers()
	if len(c.breaks()) == 0 && !c.listedUnpaid() {
		c.broke(customersPaid, r, "a short return hides its customer", "%s", r)
	}
	c.cli("payouts", "resolve", r.No, "returned", "--evidence", "a letter", "--merchant", r.order.shop.id)
	c.reverse(c.acceptOffers())
	c.acceptOffers()
	c.expectWallet(r.amount-2_00, "a short return")
}

func (c credit) payBack() {
	c.inAnyOrder(func() { c.recordPaidBack(10_00) }, func() { c.importLine(stateReturned, 10_00) })
	c.acceptOffers()
	c.expectWallet(10_00, "money paid back")
}

func (c credit) repayDuplicate() {
	amount := c.request.amount
	c.importLine(statePaid, amount)
	c.acceptOffers()
	c.inAnyOrder(func() { c.recordPaidBack(amount) }, func() { c.importLine(stateReturned, amount) })
	c.acceptOffers()
	c.expectWallet(0, "a repaid second payment")
}

// correctRepayment enters too much, and afterwards does whatever a break still asks for.
func (c credit) correctRepayment() {
	c.inAnyOrder(func() { c.recordPaidBack(20_00) }, func() { c.importLine(stateReturned, 2_00) })
	c.lowerPaidBack(18_00)
	for range c.breaks() {
		c.recordPaidBack(2_00)
	}
	c.expectWallet(2_00, "a corrected repayment")
}

func (c credit) cancelRepayment() {
	r := c.request
	c.recordPaidBack(r.amount)
	c.inAnyOrder(func() { c.importLine(stateReturned, r.amount) }, func() { c.lowerPaidBack(r.amount) })
	if len(c.breaks()) == 0 && !c.listedUnpaid() {
		c.broke(customersPaid, r, "a cancelled repayment hides a return", "%s", r)
	}
}

// reverseLoss books a second debit, and reverses that entry when the bank returns the money.
func (c credit) reverseLoss() {
	c.importLine(statePaid, c.request.amount)
	entries := c.acceptOffers()
	c.importLine(stateReturned, c.request.amount)
	c.reverse(entries)
	c.acceptOffers()
	c.expectWallet(0, "a second payment that came back")
}

func (c credit) reverse(entries []object) {
	for _, entry := range entries {
		entry["settles"], entry["reverse"] = false, true
		c.must(c.backend, c.request.order.shop.route("POST", "/wallet/adjustments"), entry)
	}
}

func (c credit) lowerPaidBack(amount cents) {
	c.must(c.backend, c.request.order.shop.route("POST", "/wallet/debits"), object{"money": amount.money(), "reference": c.request.No + "-D1"})
}

func (c credit) replaceFile() {
	r := c.request
	wrong := c.importLine(stateReturned, r.amount)
	c.mustAsOwner(r.order.shop, "POST", "/payouts:close", object{"payouts": []string{r.No}, "why": "paid in cash"})
	c.mustCLI("statement", "withdraw", wrong, "--why", "the wrong file")
	c.importLine(stateReturned, r.amount)
	if c.listedUnpaid() {
		c.broke(customersPaid, r, "a closed customer is unpaid again", "%s", r)
	}
	c.expectWallet(r.amount, "a return in two files")
}

// replaceExport imports the account's rows by their booking dates, and then by their transaction dates.
// The bank also refunds a fee that happens to equal the payout.
func (c credit) replaceExport() {
	t := c.request.transfer
	day := func(n int) string { return dayOf(t.at.AddDate(0, 0, n)) }
	export := func(booked int, more string) (id string) {
		id = c.unique("S")
		table := fmt.Sprintf("交易日期,交易类型,用途,借方发生额,贷方发生额\n%s,转账,%s,%s,\n", day(booked), t.Reference, t.Amount) + more
		out, ok := c.cli("statement", "import", c.write(id+".csv", table), "--rail", t.from.bank.rail, "--id", id, "--from", day(-2), "--before", day(2))
		if !ok && !strings.Contains(out, "BREAK") {
			c.giveUp("a statement is not imported", out)
		}
		return id
	}
	c.importDay(t.from, allDays)
	first := export(0, fmt.Sprintf("%s,退费,%s,,%s\n", day(0), t.Reference, t.Amount))
	c.expectWallet(0, "a payment whose fee is refunded")
	c.inAnyOrder(func() { c.mustCLI("statement", "withdraw", first, "--why", "other dates") }, func() {
		export(-1, "")
		c.acceptOffers()
	})
	c.expectWallet(0, "a payment in two exports")
}

// unexplainedCredit imports a credit of the whole amount that the bank does not call a return. The customer
// may have sent it, so nobody pays them again without an approval.
func (c credit) unexplainedCredit() {
	old, id := c.request, c.unique("S")
	t := old.transfer
	day := func(n int) string { return dayOf(t.at.AddDate(0, 0, n)) }
	table := "交易日期,交易类型,用途,借方发生额,贷方发生额\n" +
		fmt.Sprintf("%s,转账,%s,%s,\n", day(0), t.Reference, t.Amount) +
		fmt.Sprintf("%s,转账,%s,,%s\n", day(0), t.Reference, t.Amount)
	c.importDay(t.from, allDays)
	out, ok := c.cli("statement", "import", c.write(id+".csv", table), "--rail", t.from.bank.rail, "--id", id, "--from", day(-2), "--before", day(2))
	if !ok && !strings.Contains(out, "BREAK") {
		c.giveUp("a statement is not imported", out)
	}
	if len(c.breaks()) == 0 && !c.listedUnpaid() {
		c.broke(customersPaid, old, "an unexplained credit hides its customer", "%s", old)
	}
	r := c.intendRepeat(old)
	r.replaces = old.No
	c.expectStopped(r, "money that may have been paid back is paid again without an approval")
}

func (c credit) inAnyOrder(first, second func()) {
	if c.chance(50) {
		first, second = second, first
	}
	first()
	second()
}

// importLine imports the payment and one further transfer, and returns the statement's ID.
func (c credit) importLine(outcome transferState, amount cents) (id string) {
	t, id := c.request.transfer, c.unique("S")
	from, to := t.at.UTC().Format(time.RFC3339), t.at.UTC().Add(time.Second).Format(time.RFC3339)
	table := "reference,outcome,amount,currency,rail_id,settled_at\n" +
		fmt.Sprintf("%s,%s,%s,CNY,%s,%s\n", t.Reference, statePaid, t.Amount, t.ID, from) +
		fmt.Sprintf("%s,%s,%s,CNY,%s,%s\n", t.Reference, outcome, amount, id, from)
	out, ok := c.cli("statement", "import", c.write(id+".csv", table), "--rail", t.from.bank.rail, "--id", id, "--from", from, "--to", to)
	if !ok && !strings.Contains(out, "BREAK") {
		c.giveUp("a statement is not imported", out)
	}
	return id
}

func (c credit) recordPaidBack(amount cents) {
	c.must(c.backend, c.request.route("POST", "/recoveries"), object{"money": amount.money()})
}

type offer struct {
	Break      string
	Payout     string `json:"payout_no"`
	Settlement *struct {
		Money      money
		Categories []string
	}
}

func (c credit) breaks() []offer {
	all := decode[struct{ Breaks []offer }](c.world, c.must(c.backend, c.request.order.shop.route("GET", "/reconciliation"), nil).body).Breaks
	return slices.DeleteFunc(all, func(b offer) bool { return b.Payout != c.request.No })
}

func (c credit) acceptOffers() (entries []object) {
	for _, b := range c.breaks() {
		if s := b.Settlement; s != nil {
			entry := object{"category": s.Categories[0], "money": s.Money.Amount.money(), "reference": b.Break, "settles": true}
			c.must(c.backend, c.request.order.shop.route("POST", "/wallet/adjustments"), entry)
			entries = append(entries, entry)
		}
	}
	return entries
}

func (c credit) listedUnpaid() bool {
	tasks := c.must(c.backend, c.request.order.shop.route("GET", "/tasks"), nil, "Amends-Actor", "owner")
	_, unpaid := decode[inbox](c.world, tasks.body).lists([]*request{c.request})
	return unpaid
}

func (c credit) wallet() cents {
	type balance struct{ Available, Held, Owed money }
	b := decode[struct{ Balances [1]balance }](c.world, c.must(c.backend, c.request.order.shop.route("GET", "/wallet"), nil).body).Balances[0]
	return b.Available.Amount + b.Held.Amount - b.Owed.Amount
}

func (c credit) expectWallet(change cents, story string) {
	if got := c.wallet() - c.opening; got != change {
		c.broke(booksAgree, c.request, story+" is not booked once", "the wallet changed by %s, and the bank's balance by %s", got, change)
	}
}
