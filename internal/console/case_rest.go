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
	Records []elsewhereRow // since the complaint
	Asks    bool           // for an amount that is not recorded yet
	Amount  string         // what those records leave of the rest, if that is known
	Where   string         // the note of the last of them
}

// mayCloseRest is false for an agent, who can close only payouts.
func mayCloseRest(v *visit) bool {
	return v.can("close-unpaid-payouts") && v.caller.Role != string(domain.RoleAgent)
}

// followUpForm is the address of the Pay form for a case, with an amount unless that is nil. It is "" if the person cannot pay.
func followUpForm(v *visit, orderNo, caseID, reason string, amount *types.Money) string {
	if orderNo == "" || !v.open(&payPage) {
		return ""
	}
	form := url.Values{"order": {orderNo}, "case": {caseID}, "reason": {reason}}
	if amount != nil {
		form.Set("amount", amount.Amount)
	}
	return Root + payPage.path + "?" + form.Encode()
}

// newRestElsewhere is nil unless To do lists the case's rest, and its order can have records.
func newRestElsewhere(v *visit, d *types.Dispute) (*restElsewhere, error) {
	tasks, err := v.readTasks(briefTasks, client.DetailsOf(d.PayoutNo))
	i := slices.IndexFunc(tasks.Tasks, func(t types.Task) bool { return todo.IsRest(&t) && t.ID == d.Dispute })
	if i < 0 || d.OrderNo == "" {
		return nil, err
	}
	rest := tasks.Tasks[i]
	form := &restElsewhere{Records: elsewhereRows(v, domain.Each(rest.PaidElsewhere)), Asks: rest.PaidElsewhere == nil}
	var left int64
	if rest.Money != nil {
		left = minorOf(types.Sum(*rest.Money))
	}
	for _, record := range domain.Each(rest.PaidElsewhere) {
		left, form.Where = left-minorOf(types.Sum(record.Money)), record.Note
	}
	if left > 0 {
		form.Asks, form.Amount = true, minor(left, domain.Currency(rest.Money.Currency)).Amount
	}
	return form, nil
}

// closeRest records, once it is confirmed, that the rest of an underpaid case will not be paid.
func closeRest(v *visit, d *types.Dispute) error {
	why := v.text("close_why")
	if why == "" {
		return v.wrongField("close_why", "unpaid.why.missing")
	}
	c := confirmation{Action: "close_rest", NoAmount: true, Danger: true, Facts: []keyValue{{v.say("unpaid.why"), why}}}
	if err := confirmPayout(v, d.PayoutNo, c); err != nil {
		return err
	}
	_, err := v.merchant.CloseUnpaid(v.Context(), []string{d.Dispute}, why, v.key("close"))
	return err
}

// closeRestElsewhere records the entered amount as paid elsewhere, if there is one, and closes the rest with the order's records.
func closeRestElsewhere(v *visit, d *types.Dispute) error {
	where := v.text("where")
	if where == "" {
		return v.wrongField("where", "case.elsewhere.where.missing")
	}
	unrecorded, err := optionalMoney(v, "unrecorded")
	if err != nil {
		return err
	}
	c := confirmation{Action: "rest_elsewhere", Amount: unrecorded, NoAmount: unrecorded == nil, Facts: []keyValue{{v.say("paid_elsewhere.note"), where}}}
	if err := confirmPayout(v, d.PayoutNo, c); err != nil {
		return err
	}
	if unrecorded != nil {
		today := v.c.now().In(v.zone).Format(time.DateOnly)
		paid := types.PaidElsewhereRequest{Money: *unrecorded, Note: where, External: importer.ElsewhereReference(d.OrderNo, today, *unrecorded, "")}
		if _, err := v.merchant.RecordPaidElsewhere(v.Context(), d.OrderNo, paid, v.key("record")); err != nil {
			return err
		}
	}
	_, err = v.merchant.CloseAsPaidElsewhere(v.Context(), []string{d.Dispute}, where, v.key("close"))
	if rejectsField(err, "paid_elsewhere") {
		return v.wrong("case.elsewhere.short")
	}
	return err
}
