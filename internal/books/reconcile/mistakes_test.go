package reconcile

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"sync/atomic"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/dev/test/ledgertest"
	"github.com/amends-ledger/amends/internal/workflow"
	"github.com/amends-ledger/amends/ledger"
	"github.com/amends-ledger/amends/projections"
	"github.com/amends-ledger/amends/projections/wallet"
)

// throughToday includes every entry that the accountant makes.
var throughToday = BankQuery{Day: "2026-04-10", Currency: "CNY"}

// month is an accountant's work on one or two accounts, with the mistakes that were made.
type month struct {
	*shop
	dice     *rand.Rand
	accounts []*bankBook
	takeBack []func()
}

func drawMonth(t *testing.T, seed int) *month {
	s := openShop(t, bankRow{2, "bank", -5_00}, bankRow{3, "bank", -6_00}, bankRow{4, "bank", -7_00}, bankRow{4, "bank", -7_00})
	m := &month{shop: s, dice: rand.New(rand.NewPCG(uint64(seed), 78))}
	m.accounts = []*bankBook{{merchant: "m1", rail: "bank", opening: 500_00, paid: s.paid}}
	if seed%2 == 1 {
		m.accounts = append(m.accounts, &bankBook{merchant: "m2", rail: "other", opening: 100_00, paid: []bankRow{s.neighbour(bankRow{3, "other", -6_00})}})
	}
	for _, a := range m.accounts {
		a.draw(m.dice)
	}
	return m
}

func (m *month) request(merchant string) ledger.Request {
	return ledger.Request{Merchant: merchant, Key: m.key(), Actor: finance}
}

// look returns the reconciliation, and judges it if it says "reconciled".
func (m *month) look() types.BankReconciliation {
	bank, err := m.books.ReconcileBank(m.ctx, m.files, throughToday)
	m.must(err)
	if !bank.Reconciled {
		return bank
	}
	if len(bank.Accounts) != len(m.accounts) {
		m.T.Fatalf("reconciled with only %+v", bank.Accounts)
	}
	for i, a := range m.accounts {
		stated, _ := signedMinor(bank.Accounts[i].Balance.Amount, "CNY")
		w := m.State(a.merchant).Wallet
		has, closing := w.Available-w.Owed, a.wallet()+a.takings+sumOfRows(a.sales)
		agrees := has == a.wallet() && stated == closing
		if len(a.wrongFiles) > 0 { // the ledger can know only what its files say
			agrees = a.sales != nil || has == stated
		}
		if !agrees {
			m.T.Fatalf("reconciled, but %s has %d of a balance of %d; the bank's book has %d of %d", a.merchant, has, stated, a.wallet(), closing)
		}
	}
	return bank
}

// tried reports whether a step was taken. The ledger may refuse it.
func (m *month) tried(what string, err error) bool {
	m.T.Logf("%s: %v", what, err)
	refusals := []error{ErrMaybeBooked, ErrUnbalanced, ErrOtherShop, ErrWrongKind, ErrNotItsPayout, ErrNotOpen}
	refused := errors.As(err, new(*workflow.Refused)) || slices.Contains(refusals, err)
	if !refused {
		m.must(err)
	}
	return err == nil
}

func (m *month) export(a *bankBook, what string, rows []bankRow) (file string) {
	if m.dice.IntN(2) >= a.numbered {
		removeNumbers(rows)
	}
	file = m.uploadFor(a.merchant, throughToday.Day, a.rail, a.opening+a.takings, rows)
	m.T.Logf("import the %s file %s of %s: %v", what, file, a.merchant, rows)
	return file
}

func (m *month) importRight(a *bankBook) {
	m.export(a, "right", a.rows(m.dice))
	a.imported = true
}

func (m *month) withdrawWrong(a *bankBook) {
	if len(a.wrongFiles) > 0 {
		i := m.dice.IntN(len(a.wrongFiles))
		m.T.Log("withdraw", a.wrongFiles[i])
		m.must(m.decide("withdraw", a.wrongFiles[i]))
		a.wrongFiles = slices.Delete(a.wrongFiles, i, i+1)
	}
}

// openOf returns the open items of an amount on a rail, or for "" among the wallets' own entries.
func (m *month) openOf(rail string, minor int64) (ids []string) {
	bank := m.look()
	for _, it := range slices.Concat(bank.Items, bank.Unknown) {
		if it.ID != "" && it.Rail == rail && it.Amount.Amount == cny(minor).Amount() {
			ids = append(ids, it.ID)
		}
	}
	return ids
}

func (m *month) bookCharge(a *bankBook, merchant, category string, charge int64) {
	if ids := m.openOf(a.rail, charge); ids != nil {
		entry := domain.AdjustWallet{Category: category, Money: cny(-charge), Reference: m.key()}
		_, err := m.books.BookRows(m.ctx, m.files, throughToday, m.request(merchant), entry, ids)
		m.tried(fmt.Sprint("book ", charge, " of ", a.merchant, " as a ", category, " of ", merchant), err)
	}
}

func (m *month) pairAny(what string, one, other []string) {
	if one != nil && other != nil {
		ids := []string{one[m.dice.IntN(len(one))], other[m.dice.IntN(len(other))]}
		_, err := m.books.Decide(m.ctx, m.files, throughToday, m.request(""), domain.DecideReconciliation{Action: "pair", Items: ids})
		m.tried("pair "+what, err)
	}
}

func (m *month) inForce() (ids []string) {
	decided, err := m.books.Decisions(m.ctx)
	m.must(err)
	for _, d := range decided.inForce {
		ids = append(ids, d.ID)
	}
	return ids
}

// mistake notes the decisions of a step, to undo them later.
func (m *month) mistake(step func()) {
	before := m.inForce()
	step()
	for _, id := range slices.Compact(m.inForce()[len(before):]) {
		m.takeBack = append(m.takeBack, func() {
			if slices.Contains(m.inForce(), id) { // else it ended with its file
				m.T.Log("undo", id)
				m.must(m.decide("undo", id))
			}
		})
	}
}

func (m *month) takeBackLatest() {
	if n := len(m.takeBack); n > 0 {
		m.takeBack[n-1]()
		m.takeBack = m.takeBack[:n-1]
	}
}

// topUp records money that the account a has received, or with a nil a, money that never arrives.
func (m *month) topUp(a *bankBook, merchant string, minor int64) {
	m.T.Log("top up", merchant, minor)
	credit := domain.CreditWallet{Money: cny(minor), Reference: m.key()}
	m.Give(merchant, m.key(), ledgertest.Platform, m.Clock.Now(), credit)
	if a != nil {
		a.toppedUp = true
	}
	if a != nil && a.merchant == merchant {
		return
	}
	m.takeBack = append(m.takeBack, func() {
		m.T.Log("reverse the top-up", merchant, minor)
		m.Give(merchant, m.key(), ledgertest.Platform, m.Clock.Now(), domain.ReverseTopUp{Money: credit.Money, Reference: credit.Reference})
		if a != nil {
			a.toppedUp = false
		}
	})
}

// answer is what the accountant does about a line: accept any suggestion without opening it, and
// look up the payout of a return. Nothing is explained on an account that serves only the wallet.
func (m *month) answer(d types.Difference) (_ Acceptance, ok bool) {
	accept := Acceptance{IDs: []string{d.ID}, Why: "sales"}
	if d.Kind == string(openingBalance) {
		return accept, slices.ContainsFunc(m.accounts, func(a *bankBook) bool { return a.takings > 0 })
	}
	for _, a := range m.accounts {
		switch {
		case a.rail != d.Rail:
		case d.Step == stepExplain:
			return accept, a.sales != nil
		case d.Step == stepAssign && d.Text == "退汇" && a.returned != nil && d.Amount.Amount == cny(a.returned[0].minor).Amount():
			accept.Payout = a.returned[0].text
			return accept, true
		case d.Step == stepBook && d.Category == domain.AdjustFee:
			return accept, true
		}
	}
	return accept, d.Suggested || d.Step == stepPair
}

// workThroughList goes on until no line has an answer.
func (m *month) workThroughList() {
	for _, a := range m.accounts {
		if !a.imported {
			m.importRight(a)
		}
		if !a.toppedUp {
			m.topUp(a, a.merchant, a.topUp.minor)
		}
		m.pairAny("the top-up of "+a.merchant, m.openOf(a.rail, a.topUp.minor), m.openOf("", -a.topUp.minor))
		for _, charge := range a.charges {
			m.bookCharge(a, a.merchant, "fee", charge)
		}
	}
	settles := func(d types.Difference) bool {
		accept, ok := m.answer(d)
		if !ok {
			return false
		}
		_, err := m.books.Accept(m.ctx, m.files, throughToday, m.request(""), accept)
		return m.tried(describeLine(d), err)
	}
	for range 100 {
		list := m.look().Differences
		m.dice.Shuffle(len(list), func(i, j int) { list[i], list[j] = list[j], list[i] })
		if !slices.ContainsFunc(list, settles) {
			return
		}
	}
	m.T.Fatal("the list does not end")
}

func describeLine(d types.Difference) string {
	return fmt.Sprintf("%s %d %s of %s %s (%s %s %s)", d.Step, d.Count, d.Kind, d.Merchant, d.Amount.Amount, d.Day, d.Text, d.PayoutNo)
}

func (m *month) step() {
	a, other := m.accounts[m.dice.IntN(len(m.accounts))], m.accounts[m.dice.IntN(len(m.accounts))]
	charge, p := a.charges[m.dice.IntN(len(a.charges))], a.paid[m.dice.IntN(len(a.paid))]
	switch m.dice.IntN(16) {
	case 0:
		m.importRight(a)
	case 1: // an export that was taken earlier
		if rows := a.rows(m.dice); a.imported {
			m.export(a, "shorter", rows[:1+m.dice.IntN(len(rows))])
		}
	case 2, 3:
		a.wrongFiles = append(a.wrongFiles, m.export(a, "wrong", a.wrongRows(m.dice)))
	case 4, 5, 6:
		m.withdrawWrong(a)
	case 7: // as a loss, and perhaps another shop's
		m.mistake(func() { m.bookCharge(a, other.merchant, "loss", charge) })
	case 8:
		m.topUp(nil, a.merchant, 4500_00)
	case 9: // perhaps to another shop
		if !a.toppedUp {
			m.topUp(a, other.merchant, a.topUp.minor)
		}
	case 10: // a payout's debit with the payout, a sale or a return, of either account
		m.mistake(func() {
			m.pairAny(fmt.Sprint(p.minor, " of ", a.merchant), m.openOf(a.rail, p.minor), m.openOf(other.rail, -p.minor))
		})
	case 11, 12:
		m.takeBackLatest()
	default:
		misled := len(m.takeBack) > 0 || slices.ContainsFunc(m.accounts, func(a *bankBook) bool { return len(a.wrongFiles) > 0 })
		if misled {
			m.mistake(m.workThroughList)
		} else {
			m.workThroughList()
		}
	}
}

// finish takes all mistakes back, and expects the books that the right steps alone would give.
func (m *month) finish() {
	m.T.Log("finish")
	for _, a := range m.accounts {
		for len(a.wrongFiles) > 0 {
			m.withdrawWrong(a)
		}
	}
	m.mistake(m.workThroughList) // with the right files, but the wrong decisions
	for len(m.takeBack) > 0 {
		m.takeBackLatest()
	}
	m.workThroughList()
	bank := m.look()
	for _, d := range bank.Differences {
		m.T.Errorf("still listed: %s", describeLine(d))
	}
	if !bank.Reconciled {
		m.T.Fatal("not reconciled")
	}
	m.must(m.books.Reader.WaitForTail(m.ctx, wallet.Name))
	for _, a := range m.accounts {
		p, _, err := wallet.During(m.ctx, m.books.Reader.Views, a.merchant, projections.Span{})
		m.must(err)
		got := fmt.Sprint(p.Paid, p.Returned, p.Fees, p.Differences, p.Closing.Total(), len(m.State(a.merchant).Breaks))
		if want := fmt.Sprint(-sumOfRows(a.paid), sumOfRows(a.returned), -a.fees(), 0, a.wallet(), 0); got != want {
			m.T.Errorf("%s: paid, returned, fees, differences, balance and breaks are %s, want %s", a.merchant, got, want)
		}
	}
}

// Whatever goes wrong in between, taking it back gives the balances of the right steps alone, and
// "reconciled" means that each wallet has what the bank's own book of its account has.
func TestMistakesCanBeTakenBack(t *testing.T) {
	const steps = 16
	seeds := 100
	if testing.Short() {
		seeds = 8
	}
	var ran, reconciled atomic.Int64
	t.Cleanup(func() {
		t.Logf("%d of %d steps ended reconciled", reconciled.Load(), ran.Load())
		if ran.Load() == int64(seeds*steps) && reconciled.Load() < ran.Load()/10 {
			t.Error("too few steps end reconciled to show what that means")
		}
	})
	for seed := range seeds {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			t.Parallel()
			m := drawMonth(t, seed)
			for range steps {
				m.step()
				m.agreesWithoutShelf(throughToday)
				ran.Add(1)
				if m.look().Reconciled {
					reconciled.Add(1)
				}
			}
			m.finish()
		})
	}
}
