package journal

import (
	"bufio"
	"cmp"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/text/texts"
	"github.com/amends-ledger/amends/projections/wallet"
)

// hledger writes a journal that passes hledger check --strict. Opening balances and assertions come
// last, when they are known: hledger orders transactions by date.
type hledger struct {
	Request
	w       *bufio.Writer // keeps its first error
	words   *texts.Language
	written func()

	accounts, currencies map[string]bool // declared so far
	wallets              map[walletID]*walletHistory
	lastDay              string // of any transaction
}

type walletID struct{ merchant, currency string }

// walletHistory has balances from the wallet view. The assertions therefore compare the postings
// with the ledger, and not with themselves.
type walletHistory struct {
	account  posted
	firstDay string
	opening  int64
	closing  map[string]int64 // by month, for months with a transaction
	carried  map[string]int64 // the postings before the period, by the chart's key
}

func newHledger(w io.Writer, q Request, words *texts.Language, written func()) *hledger {
	h := &hledger{
		Request: q, w: bufio.NewWriter(w), words: words, written: written,
		accounts: map[string]bool{}, currencies: map[string]bool{}, wallets: map[walletID]*walletHistory{},
	}
	fmt.Fprint(h.w, "decimal-mark .\n")
	return h
}

// declare declares a currency and an account, unless they are declared.
func (h *hledger) declare(currency string, a posted) {
	if !h.currencies[currency] {
		h.currencies[currency] = true
		sample := money(0, currency).Amount()
		if sample == "0" { // the directive needs a decimal mark
			sample = "0."
		}
		fmt.Fprintf(h.w, "\ncommodity 100%s %s\n", sample, currency)
	}
	if h.accounts[a.name] {
		return
	}
	h.accounts[a.name] = true
	tags := "type:" + h.accountType(a.key, a.name)
	if a.code != "" {
		tags = "code:" + a.code + ", " + tags
	}
	fmt.Fprintf(h.w, "\naccount %s  ; %s\n", a.name, tags)
}

// typeByName has the types of top-level accounts in English. hledger stops inferring a type from
// names once any account declares it, so every account needs its tag.
var typeByName = map[string]string{"assets": "C", "liabilities": "L", "equity": "E", "income": "R", "revenues": "R", "expenses": "X"}

// typeByKey has, by Chart.sign, the types of the default accounts that are not cash.
var typeByKey = map[int64]map[string]string{
	1: {
		openingKey: "E", wallet.CategoryPaid: "X", wallet.CategoryReturned: "X", wallet.CategoryRecovered: "X", chargesKey: "X", wallet.CategoryArrears: "L",
		domain.AdjustFee: "X", domain.AdjustOverpayment: "A", domain.AdjustWriteOff: "X", domain.AdjustLoss: "X", domain.AdjustSurplus: "R",
	},
	-1: {openingKey: "E", walletKey: "L", chargesKey: "R", wallet.CategoryArrears: "A"},
}

// accountType is the type by which hledger's balance sheet and income statement find an account:
// Asset, Equity, Liability, Revenue, eXpense, or Cash, which is an asset too.
func (h *hledger) accountType(key, name string) string {
	top, _, _ := strings.Cut(strings.ToLower(name), ":")
	byKey := typeByKey[h.Chart.sign][key]
	if top == "assets" && byKey == "A" { // a receivable is not cash
		return byKey
	}
	return cmp.Or(typeByName[top], byKey, "C")
}

func (h *hledger) postings(debit, credit posted, minor int64, currency string) error {
	_, err := fmt.Fprintf(h.w, "    %s  %s %s\n    %s  %s %[3]s\n", debit.name, money(minor, currency).Amount(), currency, credit.name, money(-minor, currency).Amount())
	return err
}

func (h *hledger) add(t *transaction) error {
	id := walletID{t.Merchant, t.Currency}
	history := h.wallets[id]
	if history == nil {
		history = &walletHistory{account: t.wallet, firstDay: t.Day, closing: map[string]int64{}, carried: map[string]int64{}}
		h.wallets[id] = history
	}
	h.lastDay = max(h.lastDay, t.Day)
	switch {
	case t.Change() == 0: // an accrual has no balance
	case t.earlier:
		history.opening = t.balance
	default:
		history.closing[t.Day[:len(monthLayout)]] = t.balance
	}
	if t.earlier {
		history.carried[t.debit.key] += t.Amount
		history.carried[t.credit.key] -= t.Amount
		return nil
	}
	for _, a := range []posted{t.wallet, t.debit, t.credit} {
		h.declare(t.Currency, a)
	}
	fmt.Fprintf(h.w, "\n%s (%d) %s  ; category:%s", t.Day, t.voucher, summary(h.words, t, escape), t.Category)
	for _, tag := range [][2]string{{"merchant", t.Merchant}, {"payout", t.Payout}, {"reference", t.Reference}, {"rail", t.Rail}} {
		if tag[1] != "" {
			fmt.Fprintf(h.w, ", %s:%s", tag[0], escape(tag[1]))
		}
	}
	fmt.Fprintln(h.w)
	h.written()
	return h.postings(t.debit, t.credit, t.Amount, t.Currency)
}

const monthLayout = "2006-01"

func (h *hledger) end() error {
	ids := slices.SortedFunc(maps.Keys(h.wallets), func(a, b walletID) int {
		return cmp.Or(cmp.Compare(a.merchant, b.merchant), cmp.Compare(a.currency, b.currency))
	})
	first := h.lastDay
	for _, id := range ids {
		history := h.wallets[id]
		first = min(first, history.firstDay)
		h.declare(id.currency, history.account)
		if err := h.open(id, history); err != nil {
			return err
		}
	}
	if len(ids) > 0 {
		if err := h.assertMonths(ids, max(first, h.Filter.From)); err != nil {
			return err
		}
	}
	return h.w.Flush()
}

// open posts the opening balances of a wallet, and of what its merchant owes and is owed.
func (h *hledger) open(id walletID, history *walletHistory) error {
	balances := map[string]int64{walletKey: history.opening, wallet.CategoryArrears: history.carried[wallet.CategoryArrears]}
	if h.Chart.sign > 0 {
		balances[domain.AdjustOverpayment] = history.carried[domain.AdjustOverpayment]
	}
	for _, key := range slices.Sorted(maps.Keys(balances)) {
		if balances[key] == 0 {
			continue
		}
		a, opening := h.Chart.account(key, id.merchant, ""), h.Chart.account(openingKey, id.merchant, "")
		h.declare(id.currency, a)
		h.declare(id.currency, opening)
		fmt.Fprintf(h.w, "\n%s %s  ; category:opening, merchant:%s\n", h.Filter.From, h.words.Say("journal.summary.opening"), escape(id.merchant))
		if err := h.postings(a, opening, balances[key], id.currency); err != nil {
			return err
		}
	}
	return nil
}

// assertMonths asserts every wallet account at the end of every month of the period, and on its
// last day. A period that is open, or not over yet, ends with the last transaction.
func (h *hledger) assertMonths(ids []walletID, first string) error {
	last := max(h.lastDay, first)
	if to, err := time.Parse(time.DateOnly, h.Filter.To); err == nil && to.Before(h.Options.Now.AddDate(0, 0, 1)) {
		last = to.AddDate(0, 0, -1).Format(time.DateOnly)
	}
	start, err := time.Parse(monthLayout, first[:len(monthLayout)])
	if err != nil {
		return err
	}
	type asserted struct{ account, currency string }
	balances := map[walletID]int64{}
	for _, id := range ids {
		balances[id] = h.wallets[id].opening
	}
	for day := ""; day < last; start = start.AddDate(0, 1, 0) {
		day = min(start.AddDate(0, 1, -1).Format(time.DateOnly), last)
		var order []asserted
		sums := map[asserted]int64{} // the chart may put several wallets into one account
		for _, id := range ids {
			history := h.wallets[id]
			if closing, ok := history.closing[start.Format(monthLayout)]; ok {
				balances[id] = closing
			}
			key := asserted{history.account.name, id.currency}
			if _, ok := sums[key]; !ok {
				order = append(order, key)
			}
			sums[key] += balances[id]
		}
		fmt.Fprintf(h.w, "\n%s %s  ; category:closing\n", day, h.words.Say("journal.summary.closing"))
		for _, key := range order {
			if _, err := fmt.Fprintf(h.w, "    %s  0 %s = %s %[2]s\n", key.account, key.currency, money(sums[key], key.currency).Amount()); err != nil {
				return err
			}
		}
	}
	return nil
}
