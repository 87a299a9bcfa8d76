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
}

// begin writes the header and returns the names of the columns.
func (t table) begin(name string, columns []export.Column, translate func(string) string) (names []string, err error) {
	var headers []string
	for _, c := range columns {
		names, headers = append(names, c.Name), append(headers, c.Name)
		if translate != nil {
			headers[len(headers)-1] = translate(c.Name)
		}
	}
	return names, t.Begin(name, columns, headers)
}

func (t table) row(cells ...export.Cell) error {
	t.written()
	return t.Row(cells)
}

func amount(minor int64, currency string) export.Cell {
	return export.Cell{Int: minor, Currency: domain.Currency(currency)}
}

func text(s string) export.Cell { return export.Cell{Text: s} }

var voucherColumns = []export.Column{
	{Name: "day", Kind: export.ID},
	{Name: "voucher", Kind: export.Integer},
	{Name: "line", Kind: export.Integer},
	{Name: "summary", Kind: export.Text},
	{Name: "account_code", Kind: export.ID},
	{Name: "account_name", Kind: export.Text},
	{Name: "debit", Kind: export.Amount},
	{Name: "credit", Kind: export.Amount},
	{Name: "currency", Kind: export.Text},
	{Name: "merchant", Kind: export.ID},
	{Name: "category", Kind: export.Text},
	{Name: "payout_no", Kind: export.ID},
	{Name: "reference", Kind: export.ID},
	{Name: "position", Kind: export.Integer},
	{Name: "voucher_type", Kind: export.Text},
	{Name: "preparer", Kind: export.ID},
	{Name: "order_no", Kind: export.ID},
	{Name: "reason_label", Kind: export.Text},
	{Name: "sub_account", Kind: export.ID},
}

// vouchers writes two rows per transaction, the debit first.
type vouchers struct {
	table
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
	line := func(n int64, a posted, debit, credit export.Cell) error {
		return v.row(text(t.Day), export.Cell{Int: t.voucher}, export.Cell{Int: n}, text(description), text(a.code), text(a.title), debit, credit,
			text(t.Currency), text(t.Merchant), text(t.Category), text(t.Payout), text(t.Reference), export.Cell{Int: t.Position},
			text(v.voucherType), text(v.preparer), text(t.order), text(t.reason), text(a.detail))
	}
	sum, none := amount(t.Amount, t.Currency), export.Cell{None: true}
	if err := line(1, t.debit, sum, none); err != nil {
		return err
	}
	return line(2, t.credit, none, sum)
}

func (v vouchers) end() error { return v.End() }

// summary describes a transaction; quote makes a reference safe for the format.
func summary(words *texts.Language, t *transaction, quote func(string) string) string {
	return strings.TrimSpace(words.Say("label.wallet_category."+t.Category) + " " + quote(cmp.Or(t.Payout, t.Reference)))
}
