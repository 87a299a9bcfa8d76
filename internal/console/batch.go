package console

import (
	"errors"
	"slices"
	"strconv"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
)

// batchHandler is where the payouts of a table stand, and takes their code.
var batchHandler = Handler{
	Of: &BatchPage, Actions: []string{"confirm", "resend", "cancel"},
	Get: showBatch,
	Post: func(v *Visit) (any, error) {
		err := actOnBatch(v)
		if err == nil {
			return AfterPayment(v, v.Address())
		}
		view, failed := showBatch(v)
		if failed != nil {
			return nil, errors.Join(err, failed)
		}
		return view, err
	},
}

// batchView is the page.
type batchView struct {
	Payouts   []types.Payout // on this page
	Pager     *Pager
	All       int
	Paid      int
	Approvals int         // rows that await approval
	Sum       types.Money // of what was paid
	Next      *PaymentView
	Cancel    *Form // nil unless the user can cancel the rows that wait

	Skipped       int // rows of the table that were not requested
	SkippedOrders []string
}

func batch(v *Visit) (types.Payouts, error) {
	rows, err := strconv.Atoi(v.FormValue("rows")) // only a hint: a submitted form reads them all
	if err != nil || rows < 1 || rows > client.MaxBatch {
		rows = client.MaxBatch
	}
	return v.Merchant.BatchStands(v.Context(), v.PathValue("batch"), rows)
}

func showBatch(v *Visit) (any, error) {
	batch, err := batch(v)
	if err != nil {
		return nil, err
	}
	from, err := strconv.Atoi(v.URL.Query().Get("cursor"))
	if err != nil || from < 0 || from > len(batch.Payouts) {
		from = 0
	}
	view := &batchView{Payouts: failedFirst(batch.Payouts)[from:], All: len(batch.Payouts)}
	view.Skipped, _ = strconv.Atoi(v.URL.Query().Get("skipped")) // absent if there are none
	view.SkippedOrders = v.URL.Query()["order"]
	next := ""
	if len(view.Payouts) > RowsShown {
		view.Payouts, next = view.Payouts[:RowsShown], strconv.Itoa(from+RowsShown)
	}
	view.Pager = v.NewPager(next)
	var paid []types.Money
	waits := ""
	for i := range view.Payouts {
		view.Payouts[i].PayeeOrigin = v.UnusualOrigin(view.Payouts[i].PayeeOrigin)
	}
	for _, p := range batch.Payouts {
		switch p.Status {
		case "PAID":
			paid = append(paid, p.Money)
		case "AWAITING_APPROVAL":
			view.Approvals++
		case "AWAITING_SMS", "REQUESTED":
			if waits == "" {
				waits = p.PayoutNo
			}
		}
	}
	view.Paid, view.Sum = len(paid), SumAmounts(v, paid)
	if waits != "" {
		if view.Next, err = Payment(v, waits); err != nil {
			return nil, err
		}
		view.Next.Cancel = false // the page has one button for all rows
	}
	mine := v.IsCaller(batch.Payouts[0].RequestedBy) || v.Caller.Role == string(domain.RoleOwner)
	if mine && v.Can("cancel-payout") && slices.ContainsFunc(batch.Payouts, AwaitsStaff) {
		view.Cancel = v.NewForm()
	}
	return view, nil
}

// failedFirst keeps the order of the rows otherwise.
func failedFirst(all []types.Payout) []types.Payout {
	var failed, rest []types.Payout
	for _, p := range all {
		onCourse := p.Status == string(domain.Paid) || slices.Contains(OpenStates(), p.Status)
		if onCourse && p.UnpaidSince == nil {
			rest = append(rest, p)
		} else {
			failed = append(failed, p)
		}
	}
	return append(failed, rest...)
}

func actOnBatch(v *Visit) error {
	if v.Action() != "cancel" {
		_, err := ActOnPayment(v, v.PostFormValue("payout"))
		return err
	}
	batch, err := batch(v)
	if err != nil {
		return err
	}
	return CancelWaiting(v, batch.Payouts)
}

// cancelTogether cancels the payouts that share a code.
func cancelTogether(v *Visit, numbers []string) error {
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
func CancelWaiting(v *Visit, all []types.Payout) error {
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
	count := KeyValue{Key: v.Say("batch.cancel.count"), Value: strconv.Itoa(len(numbers)) + " / " + strconv.Itoa(len(all))}
	if err := v.Confirm(Confirmation{Action: "cancel_batch", Amount: new(SumAmounts(v, amounts)), Danger: true, Facts: []KeyValue{count}}); err != nil {
		return err
	}
	for some := range slices.Chunk(numbers, cancelledAtOnce) {
		if _, err := v.Merchant.CancelWith(v.Context(), some[0], some[1:], "", v.Key(some[0])); err != nil {
			return err
		}
	}
	return nil
}
