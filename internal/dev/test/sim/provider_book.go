package sim

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/ledger"
	"github.com/amends-ledger/amends/rails"
	"github.com/amends-ledger/amends/rails/sandbox"
)

// The provider's book is the sandbox's, plus what real providers do to a transfer besides paying
// or failing it. Nothing in it is read from the ledger.

// mishap is what goes wrong with a transfer. It follows from the reference alone.
type mishap int

const (
	noMishap     mishap = iota
	otherAccount        // the provider's record has another payee
	paidTwice
	paidTwiceOneBack
	lockKept // locked money is not returned after a failure
)

func (b *bank) mishap(reference, payee string) mishap {
	m := mishap(source(b.w.seed, "mishap of "+reference).IntN(14))
	if m > lockKept || m == otherAccount && payee == "" {
		return noMishap
	}
	return m
}

// LocksOnOrder implements rails.Locker: in half of the seeds the provider works like WeChat Pay.
func (b *bank) LocksOnOrder() bool { return chance(source(b.w.seed, "locks"), 50) }

// Describe implements rails.Describer.
func (b *bank) Describe(p rails.Payment) rails.Record { return rails.Record{Account: p.Payee} }

// withRecord adds the payee that the provider holds to what it reports.
func (b *bank) withRecord(reference string, res rails.Result) rails.Result {
	if payee, ok := b.payees.Load(reference); ok && res.State != rails.NotFound {
		if res.Record.Account = payee.(string); b.mishap(reference, res.Record.Account) == otherAccount {
			res.Record.Account = "somebody else"
		}
	}
	return res
}

// movements are the numbers of an entry's debits and credits on the merchant's account.
func (b *bank) movements(e sandbox.Entry) (out, back []string) {
	m := b.mishap(e.Reference, e.Payee)
	switch {
	case e.State == "paid":
		out = []string{"first"}
		if m == paidTwice || m == paidTwiceOneBack {
			out = append(out, "second")
		}
		if m == paidTwiceOneBack {
			back = []string{"return of the second"}
		}
		if _, is := b.bounced.Load(e.Reference); is {
			back = append(back, "return of the first")
		}
	case b.LocksOnOrder():
		out = []string{"first"}
		if e.State == "failed" && m != lockKept {
			back = []string{"unlocked"}
		}
	}
	return out, back
}

// bounce has a payment come back, and is the callback that says so.
func (b *bank) bounce(p *paper) (domain.Command, bool) {
	no := p.reference()
	if res, err := b.Bank.Query(context.Background(), no); err != nil || res.State != rails.Paid {
		return nil, false
	}
	b.bounced.Store(no, true)
	return domain.RecordReturned{Payout: p.no, Transfer: p.transfer(), RailID: "first " + no, Code: "ACCOUNT_CLOSED"}, true
}

func (b *bank) entries() map[string]sandbox.Entry {
	book := map[string]sandbox.Entry{}
	for e, err := range b.Entries(context.Background()) {
		if err != nil {
			b.w.violate("sim", "read the bank's book: %v", err)
			break
		}
		book[e.Reference] = e
	}
	return book
}

// statementOf is the provider's statement for a shop, without the references that skip picks.
func (w *world) statementOf(s *shop, skip func() bool) domain.ImportStatement {
	c := domain.ImportStatement{
		Statement: fmt.Sprint("statement ", w.gate.nth("statements")), Rail: sandbox.Name, Currency: s.currency,
		From: w.cast.begin.AddDate(-2, 0, 0), To: w.cast.begin.AddDate(2, 0, 0),
	}
	book, ours := w.bank.entries(), w.observer.judge.shops[domain.MerchantStream(s.id)]
	for _, no := range slices.Sorted(maps.Keys(book)) {
		e := book[no]
		payout, _ := domain.ParseReference(no)
		// A statement names no account, so only a query can show that it is another one. That
		// comes within minutes, and a statement the next day.
		if e.Merchant != s.id || skip() || w.bank.mishap(no, e.Payee) == otherAccount && !ours.hasBreak(payout) {
			continue
		}
		out, back := w.bank.movements(e)
		add := func(outcome string, numbers ...string) {
			for _, number := range numbers {
				c.Lines = append(c.Lines, domain.StatementLine{Reference: no, Money: e.Money, Outcome: outcome, RailID: number, Code: e.Code})
			}
		}
		add(domain.LinePaid, out...)
		add(domain.LineReturned, back...)
		if e.State == "failed" && len(out) == 0 {
			add(domain.LineFailed, "")
		}
	}
	return c
}

// guess is the evidence of manual outcomes.
const guess = "a guess"

// byHand is an outcome that the platform enters, right or wrong. Like the API it asks the provider
// first, and cancels for a failure; the command then takes its time to arrive.
func (w *world) byHand(p *paper, paid bool) domain.Command {
	ctx, no := context.Background(), p.reference()
	if !paid {
		_ = w.bank.Cancel(ctx, no) // refused unless a customer is waited for
	}
	provider := domain.ProviderNoAnswer
	if res, err := w.bank.Bank.Query(ctx, no); err == nil {
		provider = domain.ProviderState(strings.ReplaceAll(res.State.String(), " ", "_"))
	}
	w.count(func(s *Stats) { s.ManualOutcomes++ })
	if payee, ok := w.bank.payees.Load(no); paid && !(ok && w.bank.mishap(no, payee.(string)) == otherAccount) {
		return domain.RecordPaid{Payout: p.no, Transfer: p.transfer(), Evidence: guess, Provider: provider}
	}
	return domain.RecordFailed{Payout: p.no, Transfer: p.transfer(), Code: "BY_HAND", Evidence: guess, Provider: provider}
}

// closeBooks is what the platform does at the end: it resolves the payouts whose record differs,
// and imports the complete statement of this period and of the next.
func (w *world) closeBooks() {
	for _, s := range w.cast.shops {
		b := w.observer.judge.shops[domain.MerchantStream(s.id)]
		if b == nil || w.broken() {
			continue
		}
		give := func(key string, command domain.Command) {
			c := w.send(&call{tries: stubborn, req: ledger.Request{Merchant: s.id, Key: key, Actor: byPlatform, Command: command}})
			if !w.advance(time.Now().Add(time.Hour), c.isOver) && !w.broken() {
				w.violate("I12", "%s of %s has no answer after an hour", key, s.id)
			}
			w.caughtUp()
		}
		for _, p := range b.papers {
			if p.state == domain.Unknown && w.bank.mishap(p.reference(), p.payee) == otherAccount {
				give("resolve "+p.no, w.byHand(p, false))
			}
		}
		for range 2 {
			c := w.statementOf(s, func() bool { return false })
			for _, p := range b.papers {
				c.Expected = append(c.Expected, p.no)
			}
			give(c.Statement, c)
		}
	}
	w.pass(time.Second)
}

// checkMoney judges every payout by the provider's book (I6): it is PAID if and only if its account
// has received its amount once, and no other money is gone. Otherwise an open break names it.
func (w *world) checkMoney() {
	book := w.bank.entries()
	for _, b := range w.observer.judge.inOrder() {
		for _, p := range b.papers {
			gone, received := 0, 0
			for _, reference := range p.references() {
				if e, ok := book[reference]; ok {
					out, back := w.bank.movements(e)
					if gone += len(out) - len(back); e.State == "paid" && w.bank.mishap(reference, e.Payee) != otherAccount {
						received += len(out) - len(back)
					}
				}
			}
			want := 0
			if p.state == domain.Paid {
				want = 1
			}
			// A statement's return is the same credit as a recovery of the whole amount, which is booked already.
			recovered := p.recovered == p.minor && received == 0 && gone == 0
			switch {
			case received == want && gone == want, recovered:
			case b.hasBreak(p.no):
				w.count(func(s *Stats) { s.DifferencesNamed++ })
			default:
				w.violate("I6", "%s, and no break is open; by the provider's book it left the account %d times and reached its payee %d times", p, gone, received)
			}
		}
	}
}

// hasBreak tells whether a break about a payout is open.
func (b *books) hasBreak(no string) bool {
	return b != nil && slices.Contains(slices.Collect(maps.Values(b.breaks)), no)
}
