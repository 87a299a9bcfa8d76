package parts

import (
	"encoding/json"
	"slices"
	"strconv"
	"strings"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/console/display"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/text/pasted"
)

// cancelTogether cancels the payouts that share a code.
func cancelTogether(v *shell.Visit, numbers []string) error {
	var all []types.Payout
	for some := range slices.Chunk(numbers, PayoutsPerFilter) {
		page, err := v.Merchant.PayoutsPage(v.Context(), client.PayoutFilter{PayoutNos: some}, client.Page{Limit: PayoutsPerFilter})
		if err != nil {
			return err
		}
		all = append(all, page.Payouts...)
	}
	return CancelWaiting(v, all)
}

// cancelledAtOnce is what one command takes.
const cancelledAtOnce = 200

// AwaitsStaff reports whether a payout still needs its code or an approval.
func AwaitsStaff(p types.Payout) bool {
	return slices.Contains([]domain.PayoutState{domain.Requested, domain.AwaitingSMS, domain.AwaitingApproval}, domain.PayoutState(p.Status))
}

// CancelWaiting cancels, once it is confirmed, those of the payouts that await their code or approval.
func CancelWaiting(v *shell.Visit, all []types.Payout) error {
	var numbers []string
	var amounts []types.Money
	for _, p := range all {
		if AwaitsStaff(p) {
			numbers, amounts = append(numbers, p.PayoutNo), append(amounts, p.Money)
		}
	}
	if numbers == nil {
		if slices.ContainsFunc(all, func(p types.Payout) bool { return p.Status == string(domain.Cancelled) }) {
			return nil // the form was sent twice
		}
		return v.Wrong("batch.cancel.late")
	}
	count := display.KeyValue{Key: v.Say("batch.cancel.count"), Value: strconv.Itoa(len(numbers)) + " / " + strconv.Itoa(len(all))}
	if err := v.Confirm(shell.Confirmation{Action: "cancel_batch", Amount: new(SumAmounts(v, amounts)), Danger: true, Facts: []display.KeyValue{count}}); err != nil {
		return err
	}
	for some := range slices.Chunk(numbers, cancelledAtOnce) {
		if _, err := v.Merchant.CancelWith(v.Context(), some[0], some[1:], "", v.Key(some[0])); err != nil {
			return err
		}
	}
	return nil
}

// HasCondition reports whether the page shows a condition.
func HasCondition(v *shell.Visit, name string) bool {
	return slices.ContainsFunc(v.Conditions(), func(c shell.ConditionRow) bool { return c.Name == name })
}

// noteBackupOutage says that a payout waits for the backup, and offers to cancel it meanwhile.
func noteBackupOutage(v *shell.Visit, view *PaymentView) {
	state := domain.PayoutState(view.Payout.Status)
	if state != domain.Authorized && state != domain.Submitted {
		return
	}
	if !HasCondition(v, "backup_waiting") {
		return
	}
	if state == domain.Submitted {
		view.Now = v.Say("payment.now.backup.submitted")
		return
	}
	view.Now = v.Say("payment.now.backup")
	mine := v.IsCaller(view.Payout.RequestedBy) || v.Caller.Role == string(domain.RoleOwner)
	view.Cancel = mine && v.Can("cancel-payout")
}

// panelResult is the message that tells the host page of a payout. It has no personal data.
type panelResult struct {
	Type      string      `json:"type"`
	PayoutNo  string      `json:"payout_no"`
	Status    string      `json:"status"`
	Ended     bool        `json:"ended"`
	Money     types.Money `json:"money"`
	OrderNo   string      `json:"order_no"`
	External  string      `json:"external"`
	Simulated bool        `json:"simulated"`
}

func panelResultOf(v *shell.Visit, p *types.Payout) (string, error) {
	sandbox, err := v.Merchant.Sandbox(v.Context()) // a record is marked only on a live ledger
	if err != nil {
		return "", err
	}
	b, err := json.Marshal(panelResult{
		Type: "amends:payout", PayoutNo: p.PayoutNo, Status: p.Status, Ended: !slices.Contains(OpenStates(), p.Status),
		Money: p.Money, OrderNo: p.OrderNo, External: p.External, Simulated: p.Simulated || sandbox.Payouts == types.SandboxAll,
	})
	return string(b), err
}

// AfterPayment ends a form of ActOnPayment. An accepted code needs no confirmation, because the
// page follows the payout from there.
func AfterPayment(v *shell.Visit, to string) (any, error) {
	if v.Action() == "confirm" {
		return v.GoOn(to)
	}
	return v.GoTo(to)
}

// ActOnPayment does what the pressed button says.
func ActOnPayment(v *shell.Visit, no string) (client.Answer[types.PayoutReceipt], error) {
	m, ctx, key := v.Merchant, v.Context(), v.Key("")
	together := strings.Fields(v.PostFormValue("together"))
	switch v.Action() {
	case "confirm":
		code := pasted.Visible(v.PostFormValue("code"))
		if code == "" {
			return client.Answer[types.PayoutReceipt]{}, v.WrongField("code", "payment.code.missing")
		}
		if len(together) > 1 {
			return m.ConfirmAll(ctx, together, code, key)
		}
		return m.Confirm(ctx, no, code, key)
	case "resend":
		if len(together) > 1 {
			return m.ResendAll(ctx, together, key)
		}
		return m.Resend(ctx, no, key)
	case "cancel":
		if len(together) > 1 {
			return client.Answer[types.PayoutReceipt]{}, cancelTogether(v, together)
		}
	}
	c := shell.Confirmation{Action: v.Action(), Facts: []display.KeyValue{v.Entered("payment.why", "why")}, Danger: v.Action() != "approve"}
	if err := ConfirmPayout(v, no, c); err != nil {
		return client.Answer[types.PayoutReceipt]{}, err
	}
	return DecidePayment(v, no)
}

// DecidePayment approves, rejects or cancels a payout, as the pressed button says.
func DecidePayment(v *shell.Visit, no string) (client.Answer[types.PayoutReceipt], error) {
	ctx, key, why := v.Context(), v.Key(""), v.Text("why")
	switch v.Action() {
	case "cancel":
		return v.Merchant.Cancel(ctx, no, why, key)
	case "approve":
		return Decider(v, no).ApproveFigures(ctx, no, v.PostFormValue("shown"), why, key)
	case "reject":
		return Decider(v, no).Reject(ctx, no, why, key)
	}
	return client.Answer[types.PayoutReceipt]{}, v.Wrong("problem.action")
}

// sandboxCode is the code of a payout's simulated SMS, or "" if the API does not show it.
func sandboxCode(v *shell.Visit, payout string) string {
	sms, err := v.Merchant.SandboxCode(v.Context(), payout)
	if err != nil && !client.IsNotFound(err) {
		v.Console.Options.Log.WarnContext(v.Context(), "console: cannot get the simulated SMS", "error", err)
	}
	return sms.Code
}

// IsTestPayout reports whether a live ledger's payout moved no money. Imported history also passed
// through the sandbox, but its customers were really paid.
func IsTestPayout(p *types.Payout) bool { return p.Simulated && !p.Imported }
