// Package bank reads statements of banks as rows: ISO 20022 camt.053 and camt.054 in any
// of their versions, and SWIFT MT940. The first row is a header with the names that
// camt has, so that these files are tables like the others.
//
// Of the hundreds of elements that camt has few are needed, under the same names in
// every version; encoding/xml takes them one entry after the other. A library such as
// moov-io/iso20022 knows one version each and holds the whole document.
package bank

import (
	"bytes"
	"io"
	"maps"
	"math/big"
	"regexp"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/internal/sheet/cell"
)

// The columns of the rows, by their names in camt.
var header = []string{"EndToEndId", "Ustrd", "AcctSvcrRef", "Amt", "Ccy", "CdtDbtInd", "Sts", "BookgDt", "Cd", "BkTxCd", "Chrgs", "NtryAmt", AccountColumn, "CtrPtyAcct", "CtrPtyName"}

// AccountColumn has the number of the account that a row belongs to.
const AccountColumn = "Acct"

// ClosingBalance is the status of the rows that follow the last entry, one for each account.
// Their NtryAmt is the account's balance at the end of the file.
const ClosingBalance = "CLBD"

const (
	debit, credit = "DBIT", "CRDT"
	// feeKind is the BkTxCd of an entry that the bank codes as a charge.
	feeKind = "fee"
	// reversalKind is that of another entry that reverses an earlier one.
	reversalKind = "reversal"
	// maxAccounts limits the balances held in memory; banks put at most hundreds in one file.
	maxAccounts = 10_000
)

// Rows reads rows, each good until the next call; io.EOF behind the last one.
type Rows interface {
	Read() (cell.Row, error)
}

var (
	camt  = regexp.MustCompile(`<([A-Za-z0-9]+:)?BkToCstmr|camt\.05[234]\.`)
	mt940 = regexp.MustCompile(`(?m)^\s*:(60F|60M|61|28C):`)
)

// NewReader reads a statement, in UTF-8, that begins with start. It is nil for any other
// text.
func NewReader(start []byte, r io.Reader) Rows {
	switch trimmed := bytes.TrimLeft(start, " \t\r\n"); {
	case bytes.HasPrefix(trimmed, []byte("<")) && camt.Match(start):
		return newCamt(r)
	case bytes.Contains(start, []byte(":20:")) && mt940.Match(start):
		return newMT940(r)
	}
	return nil
}

type party struct{ account, name string }

// line is one movement of the account.
type line struct {
	reference, text, id, amount, currency, direction, status, booked, code, kind string

	account string
	party   party  // the other side
	charges string // that the bank states for it, with their currency
	// change is the signed effect on the balance, with the account's currency. It differs from
	// amount where charges are included or the currency is converted. The first line of a batch
	// has all of it.
	change string
}

func (l *line) row(number int) cell.Row {
	row := cell.Row{}
	for i, text := range []string{l.reference, l.text, l.id, l.amount, l.currency, l.direction, l.status, l.booked, l.code, l.kind, l.charges, l.change, l.account, l.party.account, l.party.name} {
		row = append(row, cell.Cell{Text: text, Kind: cell.Text, Line: number, Col: i + 1})
	}
	return row
}

func headerRow() cell.Row {
	row := cell.Row{}
	for i, name := range header {
		row = append(row, cell.Cell{Text: name, Line: 1, Col: i + 1})
	}
	return row
}

// balances are the latest closing balances, by account and currency.
type balances map[string]line

func (b balances) set(account, date, direction string, m money) {
	key := account + " " + m.Currency
	if known, ok := b[key]; ok && date >= known.booked || !ok && len(b) < maxAccounts {
		b[key] = line{account: account, status: ClosingBalance, booked: date, change: m.signed(direction)}
	}
}

// take returns them and leaves none.
func (b balances) take() (all []line) {
	for _, key := range slices.Sorted(maps.Keys(b)) {
		all = append(all, b[key])
	}
	clear(b)
	return all
}

// money is an amount with a decimal point.
type money struct {
	Currency string `xml:"Ccy,attr"`
	Text     string `xml:",chardata"`
}

// decimal completes what XML Schema and SWIFT allow to be short: ".50" and "12.".
func (m money) decimal() string {
	text := strings.TrimSuffix(strings.TrimSpace(m.Text), ".")
	if strings.HasPrefix(text, ".") {
		return "0" + text
	}
	return text
}

func (m money) signed(direction string) string {
	text := strings.TrimSpace(m.decimal() + " " + m.Currency)
	if direction == debit {
		return "-" + strings.TrimPrefix(text, "-")
	}
	return text
}

// plainDecimal has no exponent, which could make a short text a huge number.
var plainDecimal = regexp.MustCompile(`^[0-9]{1,18}(\.[0-9]{1,18})?$`)

// value is nil if the amount is missing or malformed.
func (m money) value() *big.Rat {
	if !plainDecimal.MatchString(m.decimal()) {
		return nil
	}
	v, _ := new(big.Rat).SetString(m.decimal())
	return v
}

// plus adds or subtracts. The result is empty unless both are amounts of one currency.
func (m money) plus(other money, subtract bool) money {
	a, b := m.value(), other.value()
	if a == nil || b == nil || m.Currency != other.Currency {
		return money{}
	}
	if subtract {
		b.Neg(b)
	}
	digits, _ := a.Add(a, b).FloatPrec()
	return money{m.Currency, a.FloatString(digits)}
}

func (m money) equal(other money) bool { return m.plus(other, true).Text == "0" }

// beforeCharges is the payment within an amount that includes charges: they add to a debit and
// reduce a credit.
func (m money) beforeCharges(charges money, direction string) money {
	return m.plus(charges, direction == debit)
}
