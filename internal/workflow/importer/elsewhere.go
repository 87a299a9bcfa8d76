package importer

import (
	"cmp"
	"context"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/format/sheet/columns"
	"github.com/amends-ledger/amends/internal/format/sheet/fault"
	"github.com/amends-ledger/amends/internal/yamlnode"
)

// maxElsewhereRows are held in memory: decades of a busy shop.
const maxElsewhereRows = 200_000

// ElsewhereForm describes a table of compensations that the ledger did not pay.
var ElsewhereForm = Form{About: columns.Elsewhere, Most: maxElsewhereRows, Fields: []columns.Field{
	withSynonyms(Field("order_no", columns.Reference, true), "订单编号", "訂單編號", "主订单编号", "order number", "order id", "order", "订单", "訂單", "单号", "單號"),
	withSynonyms(Field("amount", columns.Amount, true),
		"打款金额", "打款金額", "赔付金额", "賠付金額", "补偿金额", "補償金額", "红包金额", "紅包金額", "退款金额", "退款金額", "compensation", "refund amount", "amount paid"),
	withSynonyms(Field("reason", columns.Text, false, "reason_label"), "原因", "赔付原因", "賠付原因", "补偿原因", "補償原因", "退款原因", "赔付类型", "賠付類型", "打款类型", "打款類型", "refund reason"),
	withSynonyms(Field("paid_at", columns.Time, false),
		"打款时间", "打款時間", "打款日期", "赔付时间", "賠付時間", "赔付日期", "賠付日期", "日期", "时间", "時間", "申请时间", "申請時間", "date", "paid on", "refund date", "requested_at", "at"),
	withSynonyms(columns.Field{Name: "note", Descriptive: true}, "打款方式", "赔付方式", "賠付方式", "方式", "渠道", "paid via", "method", "备注", "備註", "notes"),
	withSynonyms(Field("external", columns.Reference, false), "打款单号", "打款單號", "流水号", "流水號", "payout_no", "reference", "refund id"),
	withSynonyms(columns.Field{Name: "status"}, "打款状态", "打款狀態", "状态", "狀態"),
	Field("currency", columns.Text, false),
}}

func withSynonyms(f columns.Field, headings ...string) columns.Field {
	f.Synonyms = headings
	return f
}

// unpaidWords are in the status of a payment that the customer does not have.
var unpaidWords = strings.Fields(`fail cancel reject refus declin expir return unpaid void
	失败 失敗 取消 拒绝 拒絕 驳回 駁回 过期 過期 退回 关闭 關閉 撤销 撤銷 作废 作廢 未打款 未付`)

// ElsewhereReference stands in for the number of a compensation that has none, so that every entrance recognizes
// the same one. paidAt is in the merchant's zone, and may be zero.
func ElsewhereReference(paidAt time.Time, money types.Money, reason string) string {
	day := ""
	if !paidAt.IsZero() {
		day = paidAt.Format(time.DateOnly)
	}
	return strings.TrimSpace(day + " " + money.Amount + " " + reason)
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
	if e.Zone, err = in.Zone(own); err != nil {
		return nil, zoneError(err)
	}
	e.add(rows, own)
	return e, nil
}

func (e *Elsewhere) add(rows []Row, merchantZone *time.Location) {
	alike := map[[2]string]int{}
	for _, r := range rows {
		if status := strings.ToLower(r.Text("status")); slices.ContainsFunc(unpaidWords, func(word string) bool { return strings.Contains(status, word) }) {
			e.unpaid++
			continue
		}
		var flaws []flaw
		r.flaws = &flaws
		row := e.read(r)
		if len(flaws) > 0 {
			e.unread = append(e.unread, flaws[0].Mistake)
			continue
		}
		if row.External == "" {
			row.External = numbered(alike, row.OrderNo, ElsewhereReference(cmp.Or(row.PaidAt, &time.Time{}).In(merchantZone), row.Money, row.Reason))
		}
		e.Rows = append(e.Rows, ElsewhereRow{row, r})
	}
}

// numbered tells equal rows of an order apart. Each is a payment, and a longer file numbers them alike.
func numbered(seen map[[2]string]int, orderNo, reference string) string {
	key := [2]string{strings.ToUpper(strings.TrimLeft(orderNo, "#0")), reference}
	seen[key]++
	if seen[key] == 1 {
		return reference
	}
	return reference + " #" + strconv.Itoa(seen[key])
}

func (e *Elsewhere) read(r Row) (row types.PaidElsewhereRow) {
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
	row.Money = WireMoney(money)
	if at := r.moment("paid_at", e.Zone); !at.IsZero() {
		row.PaidAt = &at
	}
	note := []rune(columns.OneLine(r.Note("note")))
	row.Note = string(note[:min(len(note), domain.MaxWhyChars)])
	return row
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
	if text != "" && !labelled && !slices.Contains(Reasons, code) && !slices.Contains(e.policy.ReasonsAllowed, code) {
		r.Errorf("reason", "%s", r.Say("elsewhere.row.reason", "text", text))
	}
	return code
}
