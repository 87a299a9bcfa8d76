// Package journal derives double-entry books from wallet entries: a journal as hledger text or as
// voucher rows (记账凭证), and a trial balance. An entry's category and day are the wallet view's, so
// the books agree with every report.
package journal

import (
	"cmp"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"strings"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/report/export"
	"github.com/amends-ledger/amends/internal/text/texts"
	"github.com/amends-ledger/amends/projections"
	"github.com/amends-ledger/amends/projections/wallet"
)

// The exports, and the format that only a journal has.
const (
	Journal      = "journal"
	TrialBalance = "trial-balance"
	Hledger      = "hledger"
)

// ErrAccountClash is a chart that gives a wallet the name of another account.
var ErrAccountClash = errors.New("a wallet and another account have the same name")

// Filter selects what is booked; an empty field selects all.
type Filter struct {
	Merchant string `json:"merchant,omitempty"`
	Currency string `json:"currency,omitempty"`
	From     string `json:"local_from,omitempty"` // a merchant-local day, inclusive
	To       string `json:"local_to,omitempty"`   // exclusive
}

// During sets the days of f. It reports false for a span that is not made of whole local days.
func (f *Filter) During(s projections.Span) bool {
	f.From, f.To = strings.TrimSuffix(string(s.LocalFrom), midnight), strings.TrimSuffix(string(s.LocalTo), midnight)
	return s.From.IsZero() && s.To.IsZero() && !strings.Contains(f.From+f.To, "T")
}

const midnight = "T00:00:00"

// Request is one export.
type Request struct {
	What     string // Journal or TrialBalance
	Filter   Filter
	Chart    Chart
	Language string
	Options  export.Options // a Format named Hledger needs no Open
	ByDay    bool           // one voucher per day, merchant and pair of accounts
	Preparer string         // unless the chart names one
}

// transaction is an entry as two postings.
type transaction struct {
	booking
	voucher       int64 // counts the month's transactions from 1
	wallet        posted
	debit, credit posted
	balance       int64 // of the wallet's account afterwards, as the view has it: positive for a debit
	earlier       bool  // before the period
}

// sink writes transactions in one form.
type sink interface {
	add(*transaction) error
	end() error
}

// maxTotal is far below overflow, and bounds every other sum.
const maxTotal = 1 << 62

func (q Request) write(w io.Writer, from source) (export.Manifest, error) {
	o := q.Options
	m := export.Manifest{Export: q.What, Format: o.Format.Name, Ledger: o.Ledger, Filter: q.Filter, CreatedAt: o.Now, Columns: []string{}, Sum: map[string]string{}}
	hash, size := sha256.New(), new(byteCount)
	w = io.MultiWriter(w, hash, size)
	written := func() {
		if m.Rows++; o.Rows != nil {
			o.Rows.Add(1)
		}
	}
	words := texts.In(q.Language)
	var out sink
	if o.Format.Name == Hledger {
		out = newHledger(w, q, words, written)
	} else {
		t := &table{Writer: o.Format.Open(w), written: written}
		if c, ok := t.Writer.(io.Closer); ok {
			defer c.Close()
		}
		columns := voucherFields.Columns()
		v := vouchers{t, words, cmp.Or(q.Chart.voucherType, words.Say("journal.voucher_type")), cmp.Or(q.Chart.preparer, q.Preparer)}
		if out = v; q.ByDay {
			out = &dailyVouchers{v, map[dailyKey]*dailyTotal{}}
		}
		if q.What == TrialBalance {
			columns, out = trialFields.Columns(), &trial{t, words, map[trialKey]*trialRow{}}
		}
		var err error
		if m.Columns, err = t.begin(q.What, columns, o.Headers); err != nil {
			return m, err
		}
	}
	books := bookkeeper{Request: q, vouchers: map[string]int64{}, isWallet: map[string]bool{}}
	total, period := map[string]int64{}, map[string]int64{}
	position, err := from(func(e booking) error {
		if cmp.Or(e.ReversedAdjustment(), e.Category) == domain.AdjustWriteOff && q.Chart.sign < 0 { // the merchant's claim is not in the platform's books
			return nil
		}
		t, err := books.post(e)
		if err != nil {
			return err
		}
		if total[e.Currency] += e.Amount; total[e.Currency] > maxTotal {
			return fmt.Errorf("the total in %s is too large: export one merchant at a time", e.Currency)
		}
		if !t.earlier {
			period[e.Currency] += e.Amount
		}
		return out.add(&t)
	})
	if err == nil {
		err = out.end()
	}
	for currency, minor := range period {
		m.Sum[currency] = money(minor, currency).Amount()
	}
	m.Position, m.Bytes, m.SHA256 = position, int64(*size), hex.EncodeToString(hash.Sum(nil))
	return m, err
}

// bookkeeper turns entries into transactions.
type bookkeeper struct {
	Request
	vouchers map[string]int64 // by month
	isWallet map[string]bool  // by account name
}

func (b *bookkeeper) post(e booking) (transaction, error) {
	month := e.Day[:len("2006-01")]
	b.vouchers[month]++
	t := transaction{
		booking: e, voucher: b.vouchers[month], earlier: e.Day < b.Filter.From, wallet: b.Chart.account(walletKey, e.Merchant, ""),
		balance: b.Chart.sign * wallet.Stand{Available: e.Available, Held: e.Held, Owed: e.Owed}.Total(),
	}
	debit, credit := sides(e.Entry)
	if b.Chart.sign < 0 {
		debit, credit = credit, debit
	}
	t.debit, t.credit = b.Chart.account(debit, e.Merchant, e.Rail), b.Chart.account(credit, e.Merchant, e.Rail)
	// A merchant's ID must not make its wallet one with another account, such as assets:bank.
	for _, a := range []posted{t.debit, t.credit, b.Chart.account(openingKey, e.Merchant, "")} {
		if isWallet, seen := b.isWallet[a.name]; seen && isWallet != (a.key == walletKey) {
			return t, fmt.Errorf("%w, %s: change the chart of accounts", ErrAccountClash, a.name)
		}
		b.isWallet[a.name] = a.key == walletKey
	}
	return t, nil
}

// sides returns the chart's keys that an entry debits and credits in a merchant's books.
func sides(e wallet.Entry) (debit, credit string) {
	switch {
	case e.ReversedAdjustment() != "":
		e.Category = e.ReversedAdjustment()
		credit, debit = sides(e)
		return debit, credit
	case e.Category == wallet.CategoryArrears:
		return chargesKey, e.Category
	case e.Category == wallet.CategoryArrearsCleared:
		return wallet.CategoryArrears, e.Category
	case e.Category == domain.AdjustWriteOff:
		return e.Category, domain.AdjustOverpayment
	case e.Change() > 0:
		return walletKey, e.Category
	}
	return e.Category, walletKey
}

func money(minor int64, currency string) domain.Money {
	return domain.Money{Minor: minor, Currency: domain.Currency(currency)}
}

type byteCount int64

func (n *byteCount) Write(p []byte) (int, error) {
	*n += byteCount(len(p))
	return len(p), nil
}
