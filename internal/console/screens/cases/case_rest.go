package cases

import (
	"slices"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/console/display"
	"github.com/amends-ledger/amends/internal/console/parts"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/importer"
	"github.com/amends-ledger/amends/internal/payout/todo"
)

// restElsewhere is the form that closes a rest as paid outside the ledger.
type restElsewhere struct {
	Records []shell.ElsewhereRow // since the complaint
	Asks    bool                 // for an amount that is not recorded yet
	Amount  string               // what those records leave of the rest, if that is known
	Where   string               // the note of the last of them
}

// newRestElsewhere is nil unless To do lists the case's rest, and its order can have records.
func newRestElsewhere(v *shell.Visit, d *types.Dispute) (*restElsewhere, error) {
	tasks, err := v.ReadTasks(shell.BriefTasks, client.DetailsOf(d.PayoutNo))
	i := slices.IndexFunc(tasks.Tasks, func(t types.Task) bool { return todo.IsRest(&t) && t.ID == d.Dispute })
	if i < 0 || d.OrderNo == "" {
		return nil, err
	}
	rest := tasks.Tasks[i]
	form := &restElsewhere{Records: parts.ElsewhereRows(v, domain.Each(rest.PaidElsewhere)), Asks: rest.PaidElsewhere == nil}
	var left int64
	if rest.Money != nil {
		left = display.MinorOf(types.Sum(*rest.Money))
	}
	for _, record := range domain.Each(rest.PaidElsewhere) {
		left, form.Where = left-display.MinorOf(types.Sum(record.Money)), record.Note
	}
	if left > 0 {
		form.Asks, form.Amount = true, display.Minor(left, domain.Currency(rest.Money.Currency)).Amount
	}
	return form, nil
}

// closeRest records, once it is confirmed, that the rest of an underpaid case will not be paid.
func closeRest(v *shell.Visit, d *types.Dispute) error {
	why := v.Text("close_why")
	if why == "" {
		return v.WrongField("close_why", "unpaid.why.missing")
	}
	c := shell.Confirmation{Action: "close_rest", NoAmount: true, Danger: true, Facts: []display.KeyValue{{Key: v.Say("unpaid.why"), Value: why}}}
	if err := parts.ConfirmPayout(v, d.PayoutNo, c); err != nil {
		return err
	}
	_, err := v.Merchant.CloseUnpaid(v.Context(), []string{d.Dispute}, why, v.Key("close"))
	return err
}

// closeRestElsewhere records the entered amount as paid elsewhere, if there is one, and closes the rest with the order's records.
func closeRestElsewhere(v *shell.Visit, d *types.Dispute) error {
	where := v.Text("where")
	if where == "" {
		return v.WrongField("where", "case.elsewhere.where.missing")
	}
	unrecorded, err := parts.OptionalMoney(v, "unrecorded")
	if err != nil {
		return err
	}
	c := shell.Confirmation{Action: "rest_elsewhere", Amount: unrecorded, NoAmount: unrecorded == nil, Facts: []display.KeyValue{{Key: v.Say("paid_elsewhere.note"), Value: where}}}
	if err := parts.ConfirmPayout(v, d.PayoutNo, c); err != nil {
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
	if shell.RejectsField(err, "paid_elsewhere") {
		return v.Wrong("case.elsewhere.short")
	}
	return err
}
