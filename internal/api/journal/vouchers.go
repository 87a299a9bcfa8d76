package journal

import (
	"cmp"
	"strings"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/report/export"
	"github.com/amends-ledger/amends/internal/text/texts"
)

// table writes rows in one of the export formats, which keep text from becoming a formula.
type table struct {
	export.Writer
	written func()
	cells   []export.Cell // of the current row
}

// begin writes the header and returns the names of the columns.
func (t *table) begin(name string, columns []export.Column, translate func(string) string) (names []string, err error) {
	var headers []string
	for _, c := range columns {
		names, headers = append(names, c.Name), append(headers, c.Name)
		if translate != nil {
			headers[len(headers)-1] = translate(c.Name)
		}
	}
	t.cells = make([]export.Cell, len(columns))
	return names, t.Begin(name, columns, headers)
}

func (t *table) row[R any](fields export.Fields[R], row *R) error {
	t.written()
	fields.Fill(t.cells, row)
	return t.Row(t.cells)
}

func amount(minor int64, currency string) export.Cell {
	return export.Cell{Int: minor, Currency: domain.Currency(currency)}
}

func text(s string) export.Cell { return export.Cell{Text: s} }

func integer(n int64) export.Cell { return export.Cell{Int: n} }

// The numbers of a voucher's lines.
const debitLine, creditLine = 1, 2

// voucherLine is one side of a transaction.
type voucherLine struct {
	*transaction
	number                             int64
	account                            posted
	description, voucherType, preparer string
}

// amountOn is the amount if l is that line, and no value otherwise.
func (l *voucherLine) amountOn(line int64) export.Cell {
	if l.number != line {
		return export.Cell{None: true}
	}
	return amount(l.Amount, l.Currency)
}

var voucherFields = export.Fields[voucherLine]{
	{Name: "day", Kind: export.ID, Cell: func(l *voucherLine) export.Cell { return text(l.Day) }},
	{Name: "voucher", Kind: export.Integer, Cell: func(l *voucherLine) export.Cell { return integer(l.voucher) }},
	{Name: "line", Kind: export.Integer, Cell: func(l *voucherLine) export.Cell { return integer(l.number) }},
	{Name: "summary", Kind: export.Text, Cell: func(l *voucherLine) export.Cell { return text(l.description) }},
	{Name: "account_code", Kind: export.ID, Cell: func(l *voucherLine) export.Cell { return text(l.account.code) }},
	{Name: "account_name", Kind: export.Text, Cell: func(l *voucherLine) export.Cell { return text(l.account.title) }},
	{Name: "debit", Kind: export.Amount, Cell: func(l *voucherLine) export.Cell { return l.amountOn(debitLine) }},
	{Name: "credit", Kind: export.Amount, Cell: func(l *voucherLine) export.Cell { return l.amountOn(creditLine) }},
	{Name: "currency", Kind: export.Text, Cell: func(l *voucherLine) export.Cell { return text(l.Currency) }},
	{Name: "merchant", Kind: export.ID, Cell: func(l *voucherLine) export.Cell { return text(l.Merchant) }},
	{Name: "category", Kind: export.Text, Cell: func(l *voucherLine) export.Cell { return text(l.Category) }},
	{Name: "payout_no", Kind: export.ID, Cell: func(l *voucherLine) export.Cell { return text(l.Payout) }},
	{Name: "reference", Kind: export.ID, Cell: func(l *voucherLine) export.Cell { return text(l.Reference) }},
	{Name: "position", Kind: export.Integer, Cell: func(l *voucherLine) export.Cell { return integer(l.Position) }},
	{Name: "voucher_type", Kind: export.Text, Cell: func(l *voucherLine) export.Cell { return text(l.voucherType) }},
	{Name: "preparer", Kind: export.ID, Cell: func(l *voucherLine) export.Cell { return text(l.preparer) }},
	{Name: "order_no", Kind: export.ID, Cell: func(l *voucherLine) export.Cell { return text(l.order) }},
	{Name: "reason_label", Kind: export.Text, Cell: func(l *voucherLine) export.Cell { return text(l.reason) }},
	{Name: "sub_account", Kind: export.ID, Cell: func(l *voucherLine) export.Cell { return text(l.account.detail) }},
}

// vouchers writes two rows per transaction, the debit first.
type vouchers struct {
	*table
	words                 *texts.Language
	voucherType, preparer string // 凭证字 and 制单人
}

func (v vouchers) add(t *transaction) error {
	plain := summary(v.words, t, func(s string) string { return s })
	return v.write(t, v.words.Say("journal.summary.payout", "summary", plain, "order", t.order, "reason", t.reason))
}

func (v vouchers) write(t *transaction, description string) error {
	if t.earlier {
		return nil
	}
	line := voucherLine{transaction: t, description: description, voucherType: v.voucherType, preparer: v.preparer}
	line.number, line.account = debitLine, t.debit
	if err := v.row(voucherFields, &line); err != nil {
		return err
	}
	line.number, line.account = creditLine, t.credit
	return v.row(voucherFields, &line)
}

func (v vouchers) end() error { return v.End() }

// summary describes a transaction; quote makes a reference safe for the format.
func summary(words *texts.Language, t *transaction, quote func(string) string) string {
	return strings.TrimSpace(words.Say("label.wallet_category."+t.Category) + " " + quote(cmp.Or(t.Payout, t.Reference)))
}
