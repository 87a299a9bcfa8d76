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
var ElsewhereForm = Form{About: columns.Elsewhere, Most: maxElsewhereRows, key: "order_no", Fields: []columns.Field{
	withSynonyms(Field("order_no", columns.Reference, true), everydayHeadings["order_no"]...),
	withSynonyms(Field("amount", columns.Amount, true), append(slices.Clone(everydayHeadings["amount"]), "amount paid")...), // in a batch, that is the price
	withSynonyms(Field("reason", columns.Text, false, "reason_label"), everydayHeadings["reason"]...),
	withSynonyms(Field("paid_at", columns.Time, false),
		"打款时间", "打款時間", "打款日期", "赔付时间", "賠付時間", "赔付日期", "賠付日期", "日期", "时间", "時間", "申请时间", "申請時間", "date", "paid on", "refund date", "requested_at", "at"),
	withSynonyms(columns.Field{Name: "note", Descriptive: true}, "打款方式", "赔付方式", "賠付方式", "方式", "渠道", "paid via", "method"), // no remarks: they name people, and the log is never erased
	withSynonyms(countedOnce(Field("external", columns.Reference, false)), "打款单号", "打款單號", "流水号", "流水號", "payout_no", "reference", "refund id"),
	withSynonyms(columns.Field{Name: "status"}, everydayHeadings["status"]...),
	Field("currency", columns.Text, false),
}}

// everydayHeadings are those of a batch and of past payouts. They count if a table has no exact one.
var everydayHeadings = map[string][]string{
	"order_no": {"订单编号", "訂單編號", "主订单编号", "order number", "order id", "order", "订单", "訂單", "单号", "單號"},
	"amount": append(
		inYuan("打款金额", "打款金額", "赔付金额", "賠付金額", "补偿金额", "補償金額", "红包金额", "紅包金額", "金额", "金額", "退款金额", "退款金額"),
		"compensation", "refund amount", "差价金额", "差價金額", "差价金额(元)", "差價金額(元)"),
	"reason": {"原因", "赔付原因", "賠付原因", "补偿原因", "補償原因", "退款原因", "赔付类型", "賠付類型", "打款类型", "打款類型", "refund reason"},
	"status": {"打款状态", "打款狀態", "状态", "狀態"},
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

// Elsewhere is a table of compensations that the ledger did not pay.
type Elsewhere struct {
	Zone     *time.Location // of times without an offset
	Currency domain.Currency
	Rows     []ElsewhereRow

	unread []Finding      // rows that are neither paid nor unpaid, or cannot be read
	unpaid int            // rows whose status says that nothing was paid
	denied []ElsewhereRow // what an earlier import may have recorded, and this one would not

	merchantZone *time.Location
	policy       domain.Policy
	reasons      map[string]string // by cell: a file has few, and each takes a search through every language
}

// ElsewhereRow is a row that could be read.
type ElsewhereRow struct {
	types.PaidElsewhereRow
	row     Row
	traits  traits
	partial bool // an optional cell was dropped or cut
	undated bool // it lacks the day of payment that other rows have, so it may be unpaid
	misread bool // its money is the row's ReplacedAmount

	under           string // see pastRow
	formerReference string // under which 0.11.0 recorded it, which read no day such as 12.21
}

// ReadElsewhere reads all rows. One that has an error is reported with the result, and does not stop the others.
func ReadElsewhere(ctx context.Context, api *client.Client, m client.Merchant, in *Table) (*Elsewhere, error) {
	about, err := m.Get(ctx)
	if err != nil {
		return nil, err
	}
	policy, err := policyOf(ctx, api, about.Profile)
	if err != nil {
		return nil, err
	}
	rows, err := in.holdSheets(func(orders []string) orderTotal {
		return totalsOf(ctx, m, domain.Currency(about.Profile.Currency), orders)
	})
	if err := cmp.Or(err, in.Err("the file has errors; nothing was recorded")); err != nil {
		return nil, err
	}
	own, err := time.LoadLocation(about.Profile.Zone)
	if err != nil {
		return nil, zoneError(err)
	}
	e := &Elsewhere{Currency: domain.Currency(about.Profile.Currency), merchantZone: own, policy: policy, reasons: map[string]string{}}
	e.Zone, err = in.Zone(own)
	if err != nil {
		return nil, zoneError(err)
	}
	e.add(rows)
	return e, nil
}

func (e *Elsewhere) add(past []pastRow) {
	rows, formerlySeen := plainRows(past), map[string]int{}
	seen, sheets, leftOut := map[string]int{}, sheetRows{}, isLeftOut(rows)
	hasDays := slices.ContainsFunc(rows, func(r Row) bool { return r.Text("paid_at") != "" })
	e.Rows = make([]ElsewhereRow, 0, len(rows))
	for _, p := range past {
		var flaws []flaw
		r := p.Row
		r.flaws = &flaws
		row := e.read(r)
		row.under = p.under
		if (leftOut(r) || p.isUnderDivider()) && len(flaws) == 0 {
			e.deny(row)
		}
		if money, ok := r.ReplacedAmount(e.Currency); ok && money != row.Money && len(flaws) == 0 {
			misread := row
			misread.Money, misread.misread = money, true
			e.deny(misread)
		}
		switch {
		case r.status() == statusUnpaid:
			e.unpaid++
		case p.isUnderDivider():
			e.unread = append(e.unread, row.finding("status", "order_no", r.Say("elsewhere.row.divider", "text", p.under)))
		case r.CheckMarks("status") != nil:
			e.unread = append(e.unread, row.cell("status", "elsewhere.row.status"))
		case r.status() == statusUnclear:
			e.unread = append(e.unread, row.cell("status", "elsewhere.row.status"))
		case leftOut(r):
			e.unread = append(e.unread, row.finding("status", "status", r.Say("elsewhere.row.no_status")))
		case r.status() == statusEmpty && r.of.Sheet != "" && saysUnpaid.MatchString(foldCell(r.of.Sheet)):
			e.unread = append(e.unread, row.finding("status", "order_no", r.Say("elsewhere.row.status", "text", r.of.Sheet)))
		case r.status() == statusEmpty && saysUnpaid.MatchString(foldCell(row.Note)):
			e.unread = append(e.unread, row.finding("status", "note", r.Say("elsewhere.row.status", "text", row.Note)))
		case len(flaws) > 0:
			e.unread = append(e.unread, row.finding(flaws[0].field, flaws[0].field, flaws[0].What))
		case sheets.originalOf(&row) != "":
			e.unread = append(e.unread, row.finding("copy", "order_no", r.Say("elsewhere.row.copy", "sheet", sheets.originalOf(&row))))
		default:
			sheets.add(&row)
			row.undated = hasDays && r.lacksDayOfPayment()
			if row.External == "" {
				row.External = numbered(seen, row.reference())
				row.formerReference = numbered(formerlySeen, row.referenceWith(dayWithoutYear))
			}
			e.Rows = append(e.Rows, row)
		}
	}
}

// lacksDayOfPayment reports whether a row has no status, and nothing under a heading such as 打款日期. Our
// own heading is documented as optional.
func (r Row) lacksDayOfPayment() bool {
	if r.Text("paid_at") != "" || r.status() != statusEmpty {
		return false
	}
	heading := foldCell(r.of.Heading("paid_at"))
	return heading != "paid_at" && paymentHeading.MatchString(heading)
}

func (e *Elsewhere) deny(row ElsewhereRow) {
	row.External = cmp.Or(row.External, row.reference())
	e.denied = append(e.denied, row)
}

func (r *ElsewhereRow) reference() string { return r.referenceWith(anyDayWithoutYear) }

func (r *ElsewhereRow) referenceWith(withoutYear *regexp.Regexp) string {
	day := r.traits.day
	if text := r.row.Text("paid_at"); withoutYear.MatchString(text) {
		day = text
	}
	return ElsewhereReference(r.OrderNo, day, r.Money, r.Reason)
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

func (e *Elsewhere) read(r Row) ElsewhereRow {
	row := ElsewhereRow{row: r}
	row.OrderNo = r.ID("order_no")
	if row.OrderNo == "" {
		r.fault("order_no", fault.New("cell.empty", "field", "order_no"))
	}
	if said := r.Currency(e.Currency, "amount"); said != e.Currency {
		r.fault("currency", fault.New("batch.currency", "said", string(said), "currency", string(e.Currency)))
	}
	money, ok := r.Money("amount", e.Currency)
	if ok && money.Minor == 0 {
		r.fault("amount", fault.New("amount.zero", "text", strconv.Quote(r.Text("amount"))))
	}
	row.Money = *workflow.WireMoney(money)
	e.readOptional(&row)
	row.traits = traitsOf(row.Reason, row.External, row.Note, row.PaidAt, e.merchantZone, anyDayWithoutYear.MatchString(r.Text("paid_at")))
	return row
}

// maxElsewhereNote is the API's limit, in characters.
const maxElsewhereNote = 200

// readOptional drops what it cannot read, because the row protects its order without it.
func (e *Elsewhere) readOptional(row *ElsewhereRow) {
	r := row.row
	row.Reason = e.reason(r.Text("reason"))
	external, err := r.Reference("external")
	isPlaceholder := strings.Trim(external, "-—/无無") == ""
	if err == nil && !isPlaceholder && len(external) <= domain.MaxReferenceBytes && r.CheckControls("external", false) == nil {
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
	row.partial = lost("reason", row.Reason == "") || lost("external", row.External == "") || lost("paid_at", row.PaidAt == nil) || len(note) > maxElsewhereNote
}

// reason returns the code of a reason that a request can have, or else "", which matches every reason.
func (e *Elsewhere) reason(text string) string {
	code, found := e.reasons[text]
	if found {
		return code
	}
	code = BatchTerms{ReasonLabels: e.policy.ReasonLabels, ReasonsAllowed: e.policy.ReasonsAllowed}.reason(text)
	if !e.isReason(code) {
		code = ""
	}
	e.reasons[text] = code
	return code
}

func (e *Elsewhere) isReason(code string) bool {
	if len(e.policy.ReasonsAllowed) > 0 {
		return slices.Contains(e.policy.ReasonsAllowed, code)
	}
	_, labelled := e.policy.ReasonLabels[code]
	return labelled || slices.Contains(Reasons, code)
}

// everydayReasons are what staff write in place of a reason's label.
var everydayReasons = map[string]string{
	"差价": domain.ReasonPriceDifference, "差價": domain.ReasonPriceDifference, "退差价": domain.ReasonPriceDifference, "退差價": domain.ReasonPriceDifference,
	"运费": domain.ReasonShipping, "運費": domain.ReasonShipping, "邮费": domain.ReasonShipping, "郵費": domain.ReasonShipping,
	"质量": domain.ReasonQuality, "质量问题": domain.ReasonQuality, "品質": domain.ReasonQuality, "品質問題": domain.ReasonQuality,
}
