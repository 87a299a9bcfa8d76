package console

import (
	"net/url"
	"slices"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/importer"
	"github.com/amends-ledger/amends/internal/payout/todo"
)

// restElsewhere is the form that closes a rest as paid outside the ledger.
type restElsewhere struct {
	Records []ElsewhereRow // since the complaint
	Asks    bool           // for an amount that is not recorded yet
	Amount  string         // what those records leave of the rest, if that is known
	Where   string         // the note of the last of them
}

// MayCloseRest is false for an agent, who can close only payouts.
func MayCloseRest(v *Visit) bool {
	return v.Can("close-unpaid-payouts") && v.Caller.Role != string(domain.RoleAgent)
}

// FollowUpForm is the address of the Pay form for a case, with an amount unless that is nil. It is "" if the person cannot pay.
func FollowUpForm(v *Visit, orderNo, caseID, reason string, amount *types.Money) string {
	if orderNo == "" || !v.Open(&PayPage) {
		return ""
	}
	form := url.Values{"order": {orderNo}, "case": {caseID}, "reason": {reason}}
	if amount != nil {
		form.Set("amount", amount.Amount)
	}
	return Root + PayPage.Path + "?" + form.Encode()
}

// newRestElsewhere is nil unless To do lists the case's rest, and its order can have records.
func newRestElsewhere(v *Visit, d *types.Dispute) (*restElsewhere, error) {
	tasks, err := v.ReadTasks(BriefTasks, client.DetailsOf(d.PayoutNo))
	i := slices.IndexFunc(tasks.Tasks, func(t types.Task) bool { return todo.IsRest(&t) && t.ID == d.Dispute })
	if i < 0 || d.OrderNo == "" {
		return nil, err
	}
	rest := tasks.Tasks[i]
	form := &restElsewhere{Records: ElsewhereRows(v, domain.Each(rest.PaidElsewhere)), Asks: rest.PaidElsewhere == nil}
	var left int64
	if rest.Money != nil {
		left = MinorOf(types.Sum(*rest.Money))
	}
	for _, record := range domain.Each(rest.PaidElsewhere) {
		left, form.Where = left-MinorOf(types.Sum(record.Money)), record.Note
	}
	if left > 0 {
		form.Asks, form.Amount = true, Minor(left, domain.Currency(rest.Money.Currency)).Amount
	}
	return form, nil
}

// closeRest records, once it is confirmed, that the rest of an underpaid case will not be paid.
func closeRest(v *Visit, d *types.Dispute) error {
	why := v.Text("close_why")
	if why == "" {
		return v.WrongField("close_why", "unpaid.why.missing")
	}
	c := Confirmation{Action: "close_rest", NoAmount: true, Danger: true, Facts: []KeyValue{{Key: v.Say("unpaid.why"), Value: why}}}
	if err := ConfirmPayout(v, d.PayoutNo, c); err != nil {
		return err
	}
	_, err := v.Merchant.CloseUnpaid(v.Context(), []string{d.Dispute}, why, v.Key("close"))
	return err
}

// closeRestElsewhere records the entered amount as paid elsewhere, if there is one, and closes the rest with the order's records.
func closeRestElsewhere(v *Visit, d *types.Dispute) error {
	where := v.Text("where")
	if where == "" {
		return v.WrongField("where", "case.elsewhere.where.missing")
	}
	unrecorded, err := OptionalMoney(v, "unrecorded")
	if err != nil {
		return err
	}
	c := Confirmation{Action: "rest_elsewhere", Amount: unrecorded, NoAmount: unrecorded == nil, Facts: []KeyValue{{Key: v.Say("paid_elsewhere.note"), Value: where}}}
	if err := ConfirmPayout(v, d.PayoutNo, c); err != nil {
		return err
	}
	if unrecorded != nil {
		today := v.Console.Now().In(v.Zone).Format(time.DateOnly)
		paid := types.PaidElsewhereRequest{Money: *unrecorded, Note: where, External: importer.ElsewhereReference(d.OrderNo, today, *unrecorded, "")}
		if _, err := v.Merchant.RecordPaidElsewhere(v.Context(), d.OrderNo, paid, v.Key("record")); err != nil {
			return err
		}
	}
	_, err = v.Merchant.CloseAsPaidElsewhere(v.Context(), []string{d.Dispute}, where, v.Key("close"))
	if RejectsField(err, "paid_elsewhere") {
		return v.Wrong("case.elsewhere.short")
	}
	return err
}
