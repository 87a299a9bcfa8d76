package exports

import (
	"cmp"
	"io"
	"slices"
	"strings"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/payout"
	"github.com/amends-ledger/amends/internal/report/export"
	"github.com/amends-ledger/amends/internal/text/explain"
	"github.com/amends-ledger/amends/internal/text/railtext"
	messages "github.com/amends-ledger/amends/internal/text/texts"
	"github.com/amends-ledger/amends/projections/records"
)

// translatedColumns maps EXPORT.COLUMN to the kind of code that the column holds.
var translatedColumns = map[string]explain.Kind{
	"payouts.status": explain.State, "payouts.reason": explain.Reason,
	"payouts.entry": explain.Entry, "payouts.confirm_method": explain.Confirm, "payouts.payee_origin": explain.PayeeOrigin,
	"payouts.promise_standing": "standing", "payouts.result": "result",
	"payouts.payee": "payee", "wallet.kind": explain.WalletEntry, "wallet.category": explain.WalletCategory, "quota.kind": "period",
	"journal.category": explain.WalletCategory, "wallet.reason": explain.Reason,
}

// translated wraps a format so that it writes labels in place of codes. The manifest is
// computed from the codes, so it is the same with and without translation.
func translated(f export.Format, lang explain.Lang) export.Format {
	open := f.Open
	f.Open = func(w io.Writer) export.Writer {
		return &translator{Writer: open(w), lang: lang, localTimes: f.Name == "csv"}
	}
	return f
}

type translator struct {
	export.Writer
	lang       explain.Lang
	translate  []func(string) string // by column; nil keeps the value
	row        []export.Cell
	columns    []export.Column
	localTimes bool // the format would write them in UTC
}

func (t *translator) Begin(name string, columns []export.Column, headers []string) error {
	t.translate = make([]func(string) string, len(columns))
	shown := make([]string, len(columns))
	t.columns, columns = columns, slices.Clone(columns)
	for i, c := range columns {
		if c.Kind == export.Time && t.localTimes {
			columns[i].Kind = export.Text
		}
		t.translate[i], shown[i] = t.column(name+"."+c.Name), headers[i]
		if header, ok := messages.In(string(t.lang)).Text("header.translated." + c.Name); ok && name+"."+c.Name != "journal.reason_label" { // a voucher has only one reason
			shown[i] = header
		}
	}
	return t.Writer.Begin(name, columns, shown)
}

// column is the translation of a column's values. A code without a label stays as it is.
func (t *translator) column(name string) func(string) string {
	switch name {
	case "payouts.rail", "wallet.rail":
		return func(rail string) string { return railtext.Name(string(t.lang), rail) }
	case "payouts.reason_label":
		return reasonLabels(t.lang)
	case "payouts.requested_by", "payouts.approved_by", "wallet.requested_by", "quota.requested_by", "events.actor":
		return func(actor string) string {
			a := domain.ParseActor(actor)
			return strings.TrimSpace(explain.Label(t.lang, explain.Role, string(a.Role)) + " " + a.ID)
		}
	}
	if kind, ok := translatedColumns[name]; ok {
		return func(code string) string { return explain.Label(t.lang, kind, code) }
	}
	return nil
}

// failureLabels says why a payout was refused, failed or came back, as its page does. A provider's code
// without words of its own follows its cause, since the provider will ask for it.
func failureLabels(lang explain.Lang) func(*records.Record) string {
	return func(r *records.Record) string {
		code, in := r.FailureCode, string(lang)
		if code == "" || r.Status == string(domain.Refused) {
			return explain.Title(lang, domain.Rule(code))
		}
		if e := payout.ProviderErrorOf(r); e != nil && railtext.Meaning(in, code) == "" {
			return railtext.Failure(in, e.Cause, code, "")
		}
		return railtext.Code(in, code)
	}
}

// reasonLabels translates stored reason labels, which are in the policy's language. A label
// that the policy words differently from every catalogue stays as it is.
func reasonLabels(lang explain.Lang) func(string) string {
	codes := map[string]string{}
	for _, l := range explain.Langs() {
		for _, name := range messages.In(string(l)).Names() {
			if code, ok := strings.CutPrefix(name, "label.reason."); ok {
				codes[explain.Label(l, explain.Reason, code)] = code
			}
		}
	}
	return func(label string) string { return explain.Label(lang, explain.Reason, cmp.Or(codes[label], label)) }
}

func (t *translator) Row(cells []export.Cell) error {
	t.row = append(t.row[:0], cells...)
	for i, translate := range t.translate {
		if translate != nil && t.row[i].Text != "" {
			t.row[i].Text = translate(t.row[i].Text)
		}
		switch c := t.columns[i]; {
		case c.Kind == export.Time && t.localTimes && !cells[i].None:
			t.row[i].Text = cells[i].Time().In(cmp.Or(cells[i].Zone, time.UTC)).Format("2006-01-02 15:04:05-07:00")
		case c.Name == "reason_label" && t.columns[i-1].Name == "reason" && t.row[i-1].Text == cells[i-1].Text:
			t.row[i-1].Text = cmp.Or(t.row[i].Text, cells[i-1].Text) // only the policy has a label for this code
		}
	}
	return t.Writer.Row(t.row)
}

// Close releases what the wrapped writer holds, such as the temporary files of a workbook.
func (t *translator) Close() error {
	if c, ok := t.Writer.(io.Closer); ok {
		return c.Close()
	}
	return nil
}
