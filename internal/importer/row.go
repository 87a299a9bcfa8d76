package importer

import (
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/account/accountcheck"
	"github.com/amends-ledger/amends/internal/sheet"
	"github.com/amends-ledger/amends/internal/sheet/fault"
	"github.com/amends-ledger/amends/internal/text/explain"
	"github.com/amends-ledger/amends/internal/text/yamlnode"
	"github.com/amends-ledger/amends/rails"
)

// Row is one row of a table that somebody handed in. What its cells say is read as the
// ledger needs it; what can't be read is noted with the table.
type Row struct {
	*sheet.Row
	of    *Table
	flaws *[]flaw // if set, it takes the row's errors in place of the table
}

// RowOf makes a row of the sheet report its errors to the table.
func (in *Table) RowOf(r *sheet.Row) Row { return Row{Row: r, of: in} }

// flaw is a cell that cannot be read.
type flaw struct {
	field string
	yamlnode.Mistake
}

// Errorf records a validation error at a cell, or at the row if there is no such column.
func (r Row) Errorf(field, format string, args ...any) {
	r.fault(field, fmt.Errorf(format, args...))
}

// Fault records err, unless it is nil, as a validation error at a cell.
func (r Row) Fault(field string, err error) { r.fault(field, err) }

// Say returns a message in the language of the import.
func (r Row) Say(name string, pairs ...any) string { return r.of.Say(name, pairs...) }

func (r Row) fault(field string, err error) {
	switch {
	case err == nil:
	case r.flaws == nil:
		r.of.AddMistake(r.Wrong(field, err))
	default:
		*r.flaws = append(*r.flaws, flaw{field, r.of.describe(r.Wrong(field, err))})
	}
}

// ID reads an identifier, such as an order number.
func (r Row) ID(field string) string {
	said, err := r.Reference(field)
	r.fault(field, err)
	if len(said) > domain.MaxReferenceBytes {
		r.TooLong(field)
	}
	return said
}

// TooLong records that a cell is longer than a reference may be.
func (r Row) TooLong(field string) {
	r.fault(field, fault.New("cell.long", "field", field, "most", strconv.Itoa(domain.MaxReferenceBytes)))
}

// OneLine is a text of one line, such as a customer's account: one with a character that can't
// be seen would be another person's.
func (r Row) OneLine(field string) string {
	r.fault(field, r.CheckControls(field, false))
	return r.Text(field)
}

// Note is free text, which may have several lines.
func (r Row) Note(field string) string {
	r.fault(field, r.CheckControls(field, true))
	return r.Text(field)
}

// Signed is an amount, and whether it has a sign that says less than nothing.
func (r Row) Signed(field string, c domain.Currency) (m domain.Money, negative, ok bool) {
	scale, known := c.Scale()
	if !known {
		return m, false, false // which is told at the currency
	}
	a, err := r.Amount(field, string(c), scale)
	if err == nil {
		m, err = domain.ParseMoney(a.Text, c)
		if invalid, bad := err.(*domain.Invalid); bad {
			r.fault(field, fault.New("amount.invalid", "why", invalid.Why))
			return m, false, false
		}
	}
	r.fault(field, err)
	return m, a.Negative, err == nil
}

// Money is an amount that can't be less than zero.
func (r Row) Money(field string, c domain.Currency) (domain.Money, bool) {
	m, negative, ok := r.Signed(field, c)
	if negative {
		r.fault(field, fault.New("amount.negative", "text", strconv.Quote(r.Text(field))))
	}
	return m, ok && !negative
}

// Currency is what the row says, else otherwise, else what the amount under field names.
func (r Row) Currency(otherwise domain.Currency, field string) domain.Currency {
	if r.Text("currency") == "" {
		if a, err := r.Amount(field, "", 2); err == nil && len(a.Currency) == 3 {
			return domain.Currency(a.Currency)
		}
		return otherwise
	}
	c := domain.Currency(r.Cell("currency").Currency())
	if _, ok := c.Scale(); !ok {
		r.fault("currency", fault.New("cell.currency", "text", strconv.Quote(r.Text("currency"))))
	}
	return c
}

// namesCurrency reports whether a row of orders gives its currency, in a column or in its total.
func (r Row) namesCurrency() bool {
	return r.Text("currency") != "" || r.Currency("", "total") != ""
}

// Moment is a time, zero where the row has none.
func (r Row) Moment(field string, zone *time.Location) time.Time {
	if r.Text(field) == "" {
		return time.Time{}
	}
	at, _, err := r.Time(field, zone)
	r.fault(field, err)
	return at
}

// Coded is the code that people's word stands for, in any language and spelling; a word that
// nobody knows is its own code.
func Coded(kind explain.Kind, said string, codes ...string) (code string, known bool) {
	code = labelled(said, codes, func(code string) []string { return append(translations("label."+string(kind)+"."+code), code) })
	return code, slices.Contains(codes, code)
}

// Payee reads the account that somebody is paid to. One that is none is better known with its
// line than when it is sent.
func (r Row) Payee(payeeKinds func() []string) string {
	text := r.OneLine("payee")
	if text == "" {
		return ""
	}
	account, err := readAccount(text, payeeKinds)
	if err != nil {
		r.fault("payee", fault.New("cell.payee", "why", err.Error()))
		return ""
	}
	return r.checkedAccount("payee", account)
}

// readAccount asks for the kinds that the merchant's rails pay only if the text names no built-in one.
// payeeKinds may be nil.
func readAccount(text string, payeeKinds func() []string) (rails.Account, error) {
	account, err := rails.ReadAccount(text)
	if errors.Is(err, rails.ErrNoAccount) && payeeKinds != nil && strings.ContainsAny(text, ":：") {
		return rails.ReadAccount(text, payeeKinds()...)
	}
	return account, err
}

// checkedAccount is the text of the account in a column. A defect is a mistake of the row.
func (r Row) checkedAccount(field string, account rails.Account) string {
	err := accountcheck.CheckCell(account.Kind, account.ID, account.Name)
	// A workbook shows that the cell is a number, so the zeros need not fail a check digit.
	if _, lost := r.Cell(field).Reference(); errors.Is(lost, &fault.Fault{Code: "cell.zeros"}) {
		err = accountcheck.Rounded
	}
	if defect, ok := errors.AsType[accountcheck.Defect](err); ok {
		r.Errorf(field, "%s", r.Say(string(defect)))
		return ""
	}
	return account.Text()
}

// Reasons are those that people have words for.
var Reasons = []string{"price_difference", "shipping", "return_shipping", "activity", "goods_payment", "quality", "other"}
