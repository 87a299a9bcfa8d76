package swarm

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
)

// posting is a transaction between a shop's wallet and one other account of docs/books.md.
type posting struct {
	account, rail string
	amount        cents // into the wallet
}

const (
	topUpAccount    = "assets:bank"
	paidAccount     = "expenses:goodwill:paid"
	returnedAccount = "expenses:goodwill:returned"
)

// postingsOf are those that a shop's top-ups and the banks' books call for.
func (w *world) postingsOf(s *shop) map[posting]int {
	all := map[posting]int{}
	for _, amount := range s.topUps {
		all[posting{topUpAccount, "", amount}]++
	}
	for _, r := range w.requests {
		if r.order.shop != s || mayBeUnbooked(r) && r.Status != "RETURNED" {
			continue
		}
		for _, p := range r.payments {
			all[posting{paidAccount, p.from.bank.rail, -p.Amount}]++
		}
		if bankReturned(r) {
			all[posting{returnedAccount, r.transfer.from.bank.rail, r.amount}]++
		}
	}
	return all
}

func (w *world) balanceOf(s *shop) (sum cents) {
	for p, n := range w.postingsOf(s) {
		sum += p.amount * cents(n)
	}
	return sum
}

// checkWallet allows for open payouts that expire meanwhile.
func (w *world) checkWallet(s *shop) {
	isOpen := func(r *request) bool { return waits(r) || underWay(r) }
	most := w.sum(s, isOpen)
	type balance struct{ Available, Held, Owed money }
	wallet := decode[struct{ Balances [1]balance }](w, w.must(w.backend, s.route("GET", "/wallet"), nil).body).Balances[0]
	w.observe()
	if got, want := wallet.Available.Amount+wallet.Held.Amount-wallet.Owed.Amount, w.balanceOf(s); got != want {
		w.broke(booksAgree, nil, "a wallet differs from the banks' books", "%s has %s, want %s", s.id, got, want)
	}
	if held := wallet.Held.Amount; held > most || held < w.sum(s, isOpen) {
		w.broke(booksAgree, nil, "a wallet's holds are not its open payouts", "%s holds %s, want %s", s.id, held, most)
	}
}

func (w *world) exportJournal(s *shop) string {
	started := w.must(w.backend, s.route("POST", "/exports"), object{"what": "journal", "format": "hledger"})
	route := s.route("GET", "/exports/"+started.ID)
	within(hangTimeout, func() bool {
		state := decode[struct{ State string }](w, w.must(w.backend, route, nil).body).State
		return state == "done" || state == "failed"
	})
	return w.must(w.backend, route+"/file", nil).body
}

var (
	journalTransaction = regexp.MustCompile(`(?m)^(\d{4}-\d\d-\d\d) .*?(?:rail:(\w+).*)?\n((?: +.+\n)+)`)
	journalPayout      = regexp.MustCompile(`\bP[0-9A-Z]+\b`)
	journalLine        = regexp.MustCompile(`(?m)^ +(.+?)  +(\S+) CNY(?: = (\S+) CNY)?`)
)

// checkJournal compares a shop's hledger text with the banks' books, transaction by transaction.
func (w *world) checkJournal(s *shop, journal string) {
	missing, balance := w.postingsOf(s), cents(0)
	transactions := journalTransaction.FindAllStringSubmatch(journal, -1)
	slices.SortStableFunc(transactions, func(a, b []string) int { return strings.Compare(a[1], b[1]) }) // by date, as hledger does
	for _, transaction := range transactions {
		p, sum := posting{rail: transaction[2]}, cents(0)
		for _, line := range journalLine.FindAllStringSubmatch(transaction[3], -1) {
			amount := decode[cents](w, w.encode(line[2]))
			sum += amount
			if line[1] != "assets:wallet:"+s.id {
				p.account = line[1]
				continue
			}
			p.amount += amount
			balance += amount
			if asserted := line[3]; asserted != "" && asserted != balance.String() {
				w.broke(booksAgree, nil, "the journal asserts a wrong balance", "want %s in %s", balance, transaction[0])
			}
		}
		if sum != 0 {
			w.broke(booksAgree, nil, "the journal does not balance", "%s", transaction[0])
		}
		if p != (posting{}) {
			if p.account == returnedAccount && p.amount < 0 { // it cancels a false return
				missing[posting{p.account, p.rail, -p.amount}]++
				continue
			}
			missing[p]--
			w.checkBookingDay(p, journalPayout.FindString(transaction[0]), transaction[1])
		}
	}
	var differences []string
	for p, n := range missing {
		if n != 0 {
			differences = append(differences, fmt.Sprintf("%+d of %s %s %s", -n, p.amount, p.account, p.rail))
		}
	}
	if len(differences) > 0 {
		slices.Sort(differences)
		w.broke(booksAgree, nil, "the journal differs from the banks' books", "%s has %s", s.id, strings.Join(differences, "; "))
	}
}

// checkBookingDay requires a day between the bank's and that on which the feed showed the booking.
func (w *world) checkBookingDay(p posting, no, day string) {
	r := w.requestOf(no, max(p.amount, -p.amount))
	if p.account == topUpAccount || r == nil || len(r.payments) == 0 {
		return
	}
	if p.account == returnedAccount && !r.seen[typeReversed].IsZero() { // the bank has no day for a false return
		return
	}
	moved, seen := r.payments[0].at, r.seen[typePaid]
	if p.account == returnedAccount {
		moved, seen = r.transfer.at, r.seen[typeReturned]
	}
	if day < dayOf(moved) || day > dayOf(seen) {
		w.broke(booksAgree, r, "the journal has the wrong day", "%s of %s is on %s, want %s to %s", p.account, r.amount, day, dayOf(moved), dayOf(seen))
	}
}
