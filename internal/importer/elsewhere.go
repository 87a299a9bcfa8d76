package importer

import (
	"cmp"
	"context"
	"errors"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/sheet/columns"
	"github.com/amends-ledger/amends/internal/sheet/fault"
	"github.com/amends-ledger/amends/internal/text/pasted"
	"github.com/amends-ledger/amends/internal/workflow"
)

// maxElsewhereRows are held in memory: decades of a busy shop.
const maxElsewhereRows = 200_000

// ElsewhereForm describes a table of compensations that the ledger did not pay.
var ElsewhereForm = Form{About: columns.Elsewhere, Most: maxElsewhereRows, key: "order_no", Fields: withUnit([]columns.Field{
	withSynonyms(Field("order_no", columns.Reference, true), everydayHeadings["order_no"]...),
	withSynonyms(Field("amount", columns.Amount, true), append(slices.Clone(everydayHeadings["amount"]), "amount paid")...), // in a batch, that is the price
	withSynonyms(Field("reason", columns.Text, false, "reason_label"), everydayHeadings["reason"]...),
	withSynonyms(Field("paid_at", columns.Time, false),
		"打款时间", "打款時間", "打款日期", "赔付时间", "賠付時間", "赔付日期", "賠付日期", "日期", "时间", "時間", "申请时间", "申請時間", "date paid", "paid date", "payment date", "date", "paid on", "refund date", "requested_at", "at"),
	withSynonyms(columns.Field{Name: "note", Descriptive: true}, "打款方式", "赔付方式", "賠付方式", "方式", "渠道", "paid via", "method"), // no remarks: they name people, and the log is never erased
	withSynonyms(countedOnce(Field("external", columns.Reference, false)), "打款单号", "打款單號", "流水号", "流水號", "payout_no", "reference", "refund id"),
	withSynonyms(columns.Field{Name: "status"}, everydayHeadings["status"]...),
	Field("currency", columns.Text, false),
})}

// everydayHeadings are those of a batch and of past payouts. They count if a table has no exact one.
var everydayHeadings = map[string][]string{
	"order_no": {"订单编号", "訂單編號", "主订单编号", "order number", "order id", "order", "订单", "訂單", "单号", "單號"},
	"amount": append(
		inYuan("打款金额", "打款金額", "赔付金额", "賠付金額", "补偿金额", "補償金額", "红包金额", "紅包金額", "金额", "金額", "退款金额", "退款金額"),
		"compensation", "refund amount", "差价金额", "差價金額", "差价金额(元)", "差價金額(元)"),
	"reason": {"原因", "赔付原因", "賠付原因", "补偿原因", "補償原因", "退款原因", "赔付类型", "賠付類型", "打款类型", "打款類型", "refund reason"},
	"status": {"打款状态", "打款狀態", "状态", "狀態"},
}

func withUnit(fields []columns.Field) []columns.Field {
	fields[slices.IndexFunc(fields, func(f columns.Field) bool { return f.Name == "amount" })].WithUnit = "amount"
	return fields
}

func countedOnce(f columns.Field) columns.Field {
	f.Once = true
	return f
}

func withSynonyms(f columns.Field, headings ...string) columns.Field {
	f.Synonyms = slices.Concat(headings, translations("upload.field."+f.Name))
	return f
}

// inYuan adds each heading with its unit.
func inYuan(headings ...string) (all []string) {
	for _, heading := range headings {
		all = append(all, heading, heading+"(元)")
	}
	return all
}

// ElsewhereReference stands in for the number of a compensation that has none, so that every entrance recognizes
// the same one. day may be empty.
func ElsewhereReference(orderNo, day string, money types.Money, reason string) string {
	const orderRunes = 32 // of its end, so that the whole fits a reference
	order := []rune(strings.ToUpper(strings.TrimLeft(pasted.OrderNumber(orderNo), "#0")))
	return strings.Join(strings.Fields(string(order[max(0, len(order)-orderRunes):])+" "+day+" "+money.Amount+" "+reason), " ")
}

// Elsewhere is a sheet of compensations that the ledger did not pay.
type Elsewhere struct {
	*Sheet
	Zone    *time.Location // of times without an offset
	Records []ElsewhereRow // one for each of its rows

	offered, denied []*attempt // the readable rows that the answers about columns take, and the others
	source          string
}

// ElsewhereRow is a row with its record.
type ElsewhereRow struct {
	*SheetRow
	Record   types.PaidElsewhereRow
	Recorded bool // the ledger has it already

	// What Send has found.
	Failure string
	Doubts  []string

	traits  traits
	partial bool     // an optional cell was dropped or cut
	overdue []string // remarks of a row that is recorded already

	ownRemarks      int    // how many of its remarks only a person can judge
	formerReference string // under which 0.11.0 recorded it, which read no day such as 12.21
}

// HasOnlyRemarks reports whether only a person can say if a row was paid: no line, other sheet, record or payout explains it.
func (r ElsewhereRow) HasOnlyRemarks() bool {
	return r.IsOffered() && r.Remarks != nil && len(r.Remarks) == r.ownRemarks
}

// ReadElsewhere reads all rows, and compares them with the ledger's records and payouts. What keeps the whole file from
// being read is left in the table's Mistakes. A row's error is reported with the result, and does not stop the others.
func ReadElsewhere(ctx context.Context, m client.Merchant, in *Table, terms Terms) (*Elsewhere, error) {
	s, err := examine(in, terms)
	e := &Elsewhere{Sheet: s}
	if err != nil || in.Mistakes.Count() > 0 {
		return e, err
	}
	if e.Zone, err = in.Zone(terms.Zone); err != nil {
		return e, zoneError(err)
	}
	e.readRows()
	return e, e.look(ctx, m)
}

func (e *Elsewhere) readRows() {
	seen, formerlySeen, sheets := map[string]int{}, map[string]int{}, sheetRows{}
	decides := func(c *Column) bool { return c.Decides && c.Name != columns.Sheet }
	daysMayDecide := !slices.ContainsFunc(e.Columns, decides) && slices.ContainsFunc(e.Rows, func(r *SheetRow) bool { return r.Text("paid_at") != "" })
	e.Records = make([]ElsewhereRow, len(e.Rows))
	for i, r := range e.Rows {
		row := &e.Records[i]
		*row = e.read(r)
		if len(*r.flaws) > 0 {
			continue
		}
		a, record := &attempt{ElsewhereRow: row, index: i}, &row.Record
		if !r.IsOffered() {
			record.External, e.denied = cmp.Or(record.External, row.reference(anyDayWithoutYear)), append(e.denied, a)
			continue
		}
		if record.External == "" {
			record.External = numbered(seen, row.reference(anyDayWithoutYear))
			row.formerReference = numbered(formerlySeen, row.reference(dayWithoutYear))
		}
		heading := r.of.Heading("paid_at")
		if daysMayDecide && r.Text("paid_at") == "" && heading != "" && heading != "paid_at" { // our own heading is documented as optional
			r.Remarks = append(r.Remarks, r.Say("elsewhere.row.undated", "heading", columns.OneLine(heading)))
		}
		if r.Remarks == nil && r.of.soundsContrary(record.Note) {
			r.Remarks = []string{r.Say("batch.remark", "heading", columns.OneLine(r.of.Heading("note")), "text", inQuotes(record.Note))}
		}
		row.ownRemarks = len(r.Remarks)
		if sheet := sheets.originalOf(row); sheet != "" {
			r.Remarks = append(r.Remarks, r.Say("elsewhere.row.copy", "sheet", columns.OneLine(sheet)))
		}
		e.offered = append(e.offered, a)
	}
}

func (r *ElsewhereRow) reference(withoutYear *regexp.Regexp) string {
	day := r.traits.day
	if text := r.Text("paid_at"); withoutYear.MatchString(text) {
		day = text
	}
	return ElsewhereReference(r.Record.OrderNo, day, r.Record.Money, r.traits.reason)
}

// numbered tells equal rows apart. Each is a payment, and a longer file numbers them alike.
func numbered(seen map[string]int, reference string) string {
	seen[reference]++
	if seen[reference] == 1 {
		return reference
	}
	return reference + " #" + strconv.Itoa(seen[reference])
}

// These match a date such as 12月22日. No year is guessed: the text goes into the note. Only anyDayWithoutYear
// matches 12.21, which elsewhere than in a column of dates may be an amount.
var (
	dayWithoutYear    = regexp.MustCompile(`^(\d{1,2})[月/-](\d{1,2})[日号號]?$`)
	anyDayWithoutYear = regexp.MustCompile(`^(\d{1,2})[月/.-](\d{1,2})[日号號]?$`)
)

func (e *Elsewhere) read(r *SheetRow) ElsewhereRow {
	row, currency := ElsewhereRow{SheetRow: r}, e.terms.Currency
	record := &row.Record
	record.OrderNo = r.ID("order_no")
	if record.OrderNo == "" {
		r.fault("order_no", fault.New("cell.empty", "field", "order_no"))
	}
	if said := r.Currency(currency, "amount"); said != currency {
		r.fault("currency", fault.New("batch.currency", "said", string(said), "currency", string(currency)))
	}
	money, ok := r.Money("amount", currency)
	if ok && money.Minor == 0 {
		r.fault("amount", fault.New("amount.zero", "text", strconv.Quote(r.Text("amount"))))
	}
	record.Money = *workflow.WireMoney(money)
	record.Reason = cmp.Or(r.reason, r.known) // its traits lack the answer, so that another answer finds the same record
	row.partial = e.readOptional(r.Row, record)
	row.traits = traitsOf(r.known, record.External, record.Note, record.PaidAt, e.terms.Zone, anyDayWithoutYear.MatchString(r.Text("paid_at")))
	return row
}

// maxElsewhereNote is the API's limit, in characters.
const maxElsewhereNote = 200

// readOptional drops what it cannot read, because the row protects its order without it.
func (e *Elsewhere) readOptional(r Row, row *types.PaidElsewhereRow) (isPartial bool) {
	external, err := r.Reference("external")
	if err == nil && !isPlaceholder(external) && len(external) <= domain.MaxReferenceBytes && r.CheckControls("external", false) == nil {
		row.External = external
	}
	text := strings.Join(strings.FieldsFunc(r.Text("note"), unicode.IsControl), " ")
	if day := r.Text("paid_at"); anyDayWithoutYear.MatchString(day) {
		text += " " + day
	} else if day != "" {
		at, _, err := r.Time("paid_at", e.Zone)
		isFarAhead := errors.Is(err, &fault.Fault{Code: "time.year"}) && at.After(time.Now()) && at.Year() < 9999 // the ledger refuses it
		if err == nil || isFarAhead {
			row.PaidAt = &at
		}
	}
	note := []rune(columns.OneLine(text))
	row.Note = string(note[:min(len(note), maxElsewhereNote)])
	lost := func(field string, isEmpty bool) bool { return isEmpty && r.Text(field) != "" }
	return lost("reason", row.Reason == "") || lost("external", row.External == "") || lost("paid_at", row.PaidAt == nil) || len(note) > maxElsewhereNote
}
