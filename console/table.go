package console

import (
	"bytes"
	"encoding/csv"
	"errors"
	"io"
	"slices"
	"strings"
	"sync"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/explain"
	"github.com/amends-ledger/amends/internal/format/sheet"
	"github.com/amends-ledger/amends/internal/format/sheet/columns"
	"github.com/amends-ledger/amends/internal/format/sheet/fault"
)

// payoutFields are what a table of payouts may say, by the names that the product has for
// them in its own lists and exports, in every language.
var payoutFields = []columns.Field{
	payoutField("order_no", columns.Reference, true),
	payoutField("amount", columns.Amount, true),
	payoutField("reason", columns.Text, true, "reason_label"),
	payoutField("customer", columns.Text, false, "customer_account"),
	accountField(payoutField("payee", columns.Text, false), "pay.payee.number"),
	accountField(columns.Field{Name: "payee_kind", Kind: columns.Text}, "pay.payee.kind"),
	accountField(columns.Field{Name: "payee_name", Kind: columns.Text}, "pay.payee.holder"),
	payoutField("earlier", columns.Text, false),
	payoutField("external", columns.Text, false),
	payoutField("buyer_note", columns.Text, false),
	payoutField("rail_note", columns.Text, false),
	payoutField("internal_note", columns.Text, false),
}

func payoutField(name string, kind columns.Kind, need bool, more ...string) columns.Field {
	f := columns.Field{Name: name, Kind: kind, Need: need}
	for _, key := range append([]string{name}, more...) {
		for _, l := range explain.Langs() {
			for _, heading := range []string{key, explain.Column(l, "payouts", key), explain.Header(l, "payouts", key)} {
				if heading != name && !slices.Contains(f.Headings, heading) {
					f.Headings = append(f.Headings, heading)
				}
			}
		}
	}
	return f
}

// tableRows are the rows of a table that somebody pasted or chose, and what is wrong with it.
type tableRows struct {
	rows     []types.BatchRequest
	lines    []int // of the file, each
	mistakes []string
	kinds    func() []string // see railKinds

	noHeader    bool // no column heading was recognized
	headerAdded bool // the first line is the console's, not the user's
}

// line is the number of a line as the user sees it.
func (t *tableRows) line(read int) int {
	if t.headerAdded {
		return max(read-1, 1)
	}
	return read
}

// mistakesShown is how many are told at once.
const mistakesShown = 20

func (t *tableRows) wrong(v *visit, m sheet.Mistake) {
	what := v.fileError(m.Err)
	if f, ok := errors.AsType[*fault.Fault](m.Err); ok {
		t.noHeader = t.noHeader || f.Code == "column.header"
		if t.headerAdded && f.Code == "text.width" { // its message refers to the header
			what = v.say("several.columns")
		}
	}
	if len(t.mistakes) < mistakesShown {
		t.mistakes = append(t.mistakes, v.say("several.mistake", "line", t.line(m.Line), "what", what))
	}
}

// fileError describes an error in an uploaded table. The console has its own message where the
// CLI's names a flag or quotes an untranslated cause.
func (v *visit) fileError(err error) string {
	if f, ok := errors.AsType[*fault.Fault](err); ok && hasText("several.fault."+f.Code) {
		return v.say("several.fault."+f.Code, f.Values()...)
	}
	return fault.In(string(v.lang), err)
}

// separatorOf guesses the column separator of pasted text.
func separatorOf(text string) string {
	first, _, _ := strings.Cut(strings.TrimSpace(text), "\n")
	switch {
	case strings.Contains(first, "\t"):
		return "\t"
	case strings.Contains(first, ";"):
		return ";"
	}
	return ","
}

// asciiCommas replaces the full-width commas that separate columns. In a line that has its
// three required columns without them, or that is quoted, they are part of a note and stay.
func asciiCommas(text string) string {
	var b strings.Builder
	quoted := false
	for line := range strings.Lines(text) {
		quotes := strings.Count(line, `"`)
		if !quoted && quotes == 0 && strings.Count(line, ",")+strings.Count(line, ";")+strings.Count(line, "\t") < 2 {
			line = strings.ReplaceAll(line, "，", ",")
		}
		quoted = quoted != (quotes%2 == 1)
		b.WriteString(line)
	}
	return b.String()
}

// readTable reads a table. Pasted text may omit the header and use full-width commas.
func (v *visit) readTable(table []byte, pasted bool) (*tableRows, error) {
	if !pasted {
		return v.readRows(bytes.NewReader(table), false)
	}
	text := asciiCommas(string(table))
	t, err := v.readRows(strings.NewReader(text), false)
	if err != nil || !t.noHeader {
		return t, err
	}
	header := strings.Join([]string{"order_no", "amount", "reason"}, separatorOf(text)) + "\n"
	if t, err = v.readRows(strings.NewReader(header+text), true); err == nil && len(t.rows)+len(t.mistakes) == 0 {
		t.mistakes = []string{v.say("several.columns")} // every line was skipped as a comment
	}
	return t, err
}

func (v *visit) readRows(in io.Reader, headerAdded bool) (t *tableRows, err error) {
	t = &tableRows{headerAdded: headerAdded, kinds: sync.OnceValue(v.railKinds)}
	layouts := slices.DeleteFunc(slices.Clone(columns.BuiltIn()), func(l *columns.Layout) bool { return l.For != columns.Payouts })
	table, err := sheet.Open(in, sheet.Options{Fields: payoutFields, Layouts: layouts, MaxRows: client.MaxBatch, MaxBytes: maxForm})
	defer func() { err = errors.Join(err, table.Close()) }()
	if err == nil {
		err = table.Survey()
	}
	if err == nil {
		err = table.Each(func(r *sheet.Row) error { t.add(v, r); return nil }, func(m sheet.Mistake) { t.wrong(v, m) })
	}
	if faults, ok := errors.AsType[sheet.Mistakes](err); ok {
		for _, m := range faults {
			t.wrong(v, m)
		}
		t.rows = nil
		err = nil
	}
	return t, err
}

// add takes a row, or what is wrong with it.
func (t *tableRows) add(v *visit, r *sheet.Row) {
	if isExample(r.Text("order_no")) {
		return
	}
	before := len(t.mistakes)
	wrong := func(field string, err error) {
		if err != nil {
			t.wrong(v, r.Wrong(field, err))
		}
	}
	order, err := r.Reference("order_no")
	wrong("order_no", err)
	currency := domain.Currency(v.about.Profile.Currency)
	scale, _ := currency.Scale()
	a, err := r.Amount("amount", string(currency), scale)
	wrong("amount", err)
	m, bad := domain.ParseMoney(a.Text, currency)
	switch {
	case err != nil:
	case a.Negative || bad == nil && m.Minor == 0:
		wrong("amount", errors.New(v.say("pay.amount.positive")))
	case bad != nil:
		wrong("amount", errors.New(v.say("pay.amount.wrong", "text", r.Text("amount"))))
	}
	if r.Text("reason") == "" {
		wrong("reason", errors.New(v.say("several.reason.missing")))
	}
	for _, f := range payoutFields {
		if f.Kind == columns.Text {
			wrong(f.Name, r.CheckControls(f.Name, strings.HasSuffix(f.Name, "_note")))
		}
	}
	payee, err := t.payee(v, r)
	wrong("payee", err)
	if len(t.mistakes) > before {
		return
	}
	t.lines = append(t.lines, t.line(r.Line))
	t.rows = append(t.rows, types.BatchRequest{PayoutRequest: types.PayoutRequest{
		Money: types.Money{Amount: m.Amount(), Currency: string(currency)}, OrderNo: order, Reason: v.typedReason(r.Text("reason")), Entry: "batch",
		Customer: r.Text("customer"), Payee: payee, Earlier: r.Text("earlier"), External: r.Text("external"),
		BuyerNote: r.Text("buyer_note"), RailNote: r.Text("rail_note"), InternalNote: r.Text("internal_note"),
	}})
}

// knownReasons are those that people have words for.
var knownReasons = []string{"price_difference", "shipping", "activity", "goods_payment", "quality", "other"}

// reasonOf is the code of a reason that a table names, in any language and spelling.
func reasonOf(text string) string {
	said := domain.FoldWord(text)
	for _, code := range knownReasons {
		for _, l := range explain.Langs() {
			if said == domain.FoldWord(code) || said == domain.FoldWord(explain.Label(l, explain.Reason, code)) || said == domain.FoldWord(reasonLabel(l, code, "")) {
				return code
			}
		}
	}
	return text
}

// text is the rows as a table that can be shown, changed and sent: with the columns that
// say something.
func (t *tableRows) text() string {
	type column struct {
		name string
		of   func(*types.BatchRequest) string
	}
	all := []column{
		{"order_no", func(r *types.BatchRequest) string { return r.OrderNo }},
		{"amount", func(r *types.BatchRequest) string { return r.Money.Amount }},
		{"reason", func(r *types.BatchRequest) string { return r.Reason }},
		{"customer", func(r *types.BatchRequest) string { return r.Customer }},
		{"payee", func(r *types.BatchRequest) string { return r.Payee }},
		{"earlier", func(r *types.BatchRequest) string { return r.Earlier }},
		{"external", func(r *types.BatchRequest) string { return r.External }},
		{"buyer_note", func(r *types.BatchRequest) string { return r.BuyerNote }},
		{"rail_note", func(r *types.BatchRequest) string { return r.RailNote }},
		{"internal_note", func(r *types.BatchRequest) string { return r.InternalNote }},
	}
	all = slices.DeleteFunc(all, func(c column) bool {
		return !slices.ContainsFunc(t.rows, func(r types.BatchRequest) bool { return c.of(&r) != "" })
	})
	var b strings.Builder
	out := csv.NewWriter(&b)
	out.Comma = '\t'
	line := func(cell func(column) string) {
		cells := make([]string, len(all))
		for i, c := range all {
			cells[i] = cell(c)
		}
		_ = out.Write(cells) // b takes all
	}
	line(func(c column) string { return c.name })
	for i := range t.rows {
		line(func(c column) string { return c.of(&t.rows[i]) })
	}
	out.Flush()
	return b.String()
}

// sum is what amounts come to.
func (v *visit) sum(all []types.Money) types.Money {
	currency := domain.Currency(v.about.Profile.Currency)
	var total int64
	for _, m := range all {
		n, _ := domain.ParseMoney(m.Amount, currency) // the API wrote it, or we did
		total += n.Minor
	}
	return minor(total, currency)
}
