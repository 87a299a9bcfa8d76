package importer

import (
	"cmp"
	"context"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/format/pasted"
	"github.com/amends-ledger/amends/internal/format/sheet/columns"
	"github.com/amends-ledger/amends/internal/format/sheet/fault"
	"github.com/amends-ledger/amends/internal/workflow"
	"github.com/amends-ledger/amends/internal/yamlnode"
)

// maxElsewhereRows are held in memory: decades of a busy shop.
const maxElsewhereRows = 200_000

// ElsewhereForm describes a table of compensations that the ledger did not pay.
var ElsewhereForm = Form{About: columns.Elsewhere, Most: maxElsewhereRows, Fields: []columns.Field{
	withSynonyms(Field("order_no", columns.Reference, true), "订单编号", "訂單編號", "主订单编号", "order number", "order id", "order", "订单", "訂單", "单号", "單號"),
	withSynonyms(Field("amount", columns.Amount, true), append(
		inYuan("打款金额", "打款金額", "赔付金额", "賠付金額", "补偿金额", "補償金額", "红包金额", "紅包金額", "金额", "金額", "退款金额", "退款金額"),
		"compensation", "refund amount", "amount paid")...),
	withSynonyms(Field("reason", columns.Text, false, "reason_label"), "原因", "赔付原因", "賠付原因", "补偿原因", "補償原因", "退款原因", "赔付类型", "賠付類型", "打款类型", "打款類型", "refund reason"),
	withSynonyms(Field("paid_at", columns.Time, false),
		"打款时间", "打款時間", "打款日期", "赔付时间", "賠付時間", "赔付日期", "賠付日期", "日期", "时间", "時間", "申请时间", "申請時間", "date", "paid on", "refund date", "requested_at", "at"),
	withSynonyms(columns.Field{Name: "note", Descriptive: true}, "打款方式", "赔付方式", "賠付方式", "方式", "渠道", "paid via", "method", "备注", "備註", "notes"),
	withSynonyms(Field("external", columns.Reference, false), "打款单号", "打款單號", "流水号", "流水號", "payout_no", "reference", "refund id"),
	withSynonyms(columns.Field{Name: "status"}, "打款状态", "打款狀態", "状态", "狀態"),
	Field("currency", columns.Text, false),
}}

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

	unread []yamlnode.Mistake // one for each other row
	unpaid int                // rows whose status says that nothing was paid

	policy  domain.Policy
	reasons map[string]string // by cell: a file has few, and each takes a search through every language
}

// ElsewhereRow is a row that could be read.
type ElsewhereRow struct {
	types.PaidElsewhereRow
	row Row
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
	rows, err := in.Hold(false, nil)
	if err := cmp.Or(err, in.Err("the file has errors; nothing was recorded")); err != nil {
		return nil, err
	}
	own, err := time.LoadLocation(about.Profile.Zone)
	if err != nil {
		return nil, zoneError(err)
	}
	e := &Elsewhere{Currency: domain.Currency(about.Profile.Currency), policy: policy, reasons: map[string]string{}}
	e.Zone, err = in.Zone(own)
	if err != nil {
		return nil, zoneError(err)
	}
	e.add(rows, own)
	return e, nil
}

func (e *Elsewhere) add(rows []Row, merchantZone *time.Location) {
	alike := map[string]int{}
	for _, r := range rows {
		if isUnpaid(r.Text("status")) {
			e.unpaid++
			continue
		}
		var flaws []flaw
		r.flaws = &flaws
		row, day := e.read(r, merchantZone)
		if len(flaws) > 0 {
			e.unread = append(e.unread, flaws[0].Mistake)
			continue
		}
		if row.External == "" {
			row.External = numbered(alike, ElsewhereReference(row.OrderNo, day, row.Money, row.Reason))
		}
		e.Rows = append(e.Rows, ElsewhereRow{row, r})
	}
}

// numbered tells equal rows apart. Each is a payment, and a longer file numbers them alike.
func numbered(seen map[string]int, reference string) string {
	seen[reference]++
	if seen[reference] == 1 {
		return reference
	}
	return reference + " #" + strconv.Itoa(seen[reference])
}

// dayWithoutYear is a date such as 12月22日. No year is guessed: the text goes into the note.
var dayWithoutYear = regexp.MustCompile(`^\d{1,2}[月/-]\d{1,2}[日号號]?$`)

// read also returns the row's day, for its reference.
func (e *Elsewhere) read(r Row, merchantZone *time.Location) (row types.PaidElsewhereRow, day string) {
	if status := r.Text("status"); status != "" && !isPaid(status) {
		r.Errorf("status", "%s", r.Say("elsewhere.row.status", "text", status))
	}
	row.OrderNo, row.Reason, row.External = r.ID("order_no"), e.reason(r), r.ID("external")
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
	note := []rune(columns.OneLine(r.Note("note")))
	if text := r.Text("paid_at"); dayWithoutYear.MatchString(text) {
		day, note = text, []rune(strings.TrimSpace(string(note)+" "+text))
	} else if at := r.moment("paid_at", e.Zone); !at.IsZero() {
		row.PaidAt, day = &at, at.In(merchantZone).Format(time.DateOnly)
	}
	row.Note = string(note[:min(len(note), domain.MaxWhyChars)])
	return row, day
}

// reason returns the code of a row's reason. A policy that lists no reasons would accept any word, but no request
// would then match it.
func (e *Elsewhere) reason(r Row) string {
	text := r.OneLine("reason")
	code, found := e.reasons[text]
	if !found && text != "" {
		code = BatchTerms{ReasonLabels: e.policy.ReasonLabels}.reason(text)
		e.reasons[text] = code
	}
	_, labelled := e.policy.ReasonLabels[code]
	if text == "" || labelled || slices.Contains(Reasons, code) || slices.Contains(e.policy.ReasonsAllowed, code) {
		return code
	}
	if everydayReasons[text] == "" {
		r.Errorf("reason", "%s", e.unknownReason(r))
	}
	return everydayReasons[text]
}

// everydayReasons are what staff write in place of a reason's label.
var everydayReasons = map[string]string{
	"差价": domain.ReasonPriceDifference, "差價": domain.ReasonPriceDifference, "退差价": domain.ReasonPriceDifference, "退差價": domain.ReasonPriceDifference,
	"运费": domain.ReasonShipping, "運費": domain.ReasonShipping, "邮费": domain.ReasonShipping, "郵費": domain.ReasonShipping,
	"质量": domain.ReasonQuality, "质量问题": domain.ReasonQuality, "品質": domain.ReasonQuality, "品質問題": domain.ReasonQuality,
}

// unknownReason lists the reasons that the row could have.
func (e *Elsewhere) unknownReason(r Row) string {
	codes := e.policy.ReasonsAllowed
	if len(codes) == 0 {
		codes = Reasons
	}
	var labels []string
	for _, code := range codes {
		label := cmp.Or(e.policy.ReasonLabels[code], code)
		if slices.Contains(Reasons, code) {
			label = r.Say("label.reason." + code)
		}
		labels = append(labels, label)
	}
	return r.Say("elsewhere.row.reason", "text", r.OneLine("reason"), "reasons", strings.Join(labels, " / "))
}
