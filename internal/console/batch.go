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
var batchHandler = handler{
	of: &batchPage, actions: []string{"confirm", "resend", "cancel"},
	get: showBatch,
	post: func(v *visit) (any, error) {
		err := actOnBatch(v)
		if err == nil {
			return afterPayment(v, v.address())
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
	Pager     *pager
	All       int
	Paid      int
	Approvals int         // rows that await approval
	Sum       types.Money // of what was paid
	Next      *paymentView
	Cancel    *form // nil unless the user can cancel the rows that wait

	Skipped       int // rows of the table that were not requested
	SkippedOrders []string
}

func batch(v *visit) (types.Payouts, error) {
	rows, err := strconv.Atoi(v.FormValue("rows")) // only a hint: a submitted form reads them all
	if err != nil || rows < 1 || rows > client.MaxBatch {
		rows = client.MaxBatch
	}
	return v.merchant.BatchStands(v.Context(), v.PathValue("batch"), rows)
}

func showBatch(v *visit) (any, error) {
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
	if len(view.Payouts) > rowsShown {
		view.Payouts, next = view.Payouts[:rowsShown], strconv.Itoa(from+rowsShown)
	}
	view.Pager = v.newPager(next)
	var paid []types.Money
	waits := ""
	for i := range view.Payouts {
		view.Payouts[i].PayeeOrigin = v.unusualOrigin(view.Payouts[i].PayeeOrigin)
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
	view.Paid, view.Sum = len(paid), sumAmounts(v, paid)
	if waits != "" {
		if view.Next, err = payment(v, waits); err != nil {
			return nil, err
		}
		view.Next.Cancel = false // the page has one button for all rows
	}
	mine := v.isCaller(batch.Payouts[0].RequestedBy) || v.caller.Role == string(domain.RoleOwner)
	if mine && v.can("cancel-payout") && slices.ContainsFunc(batch.Payouts, awaitsStaff) {
		view.Cancel = v.newForm()
	}
	return view, nil
}

// failedFirst keeps the order of the rows otherwise.
func failedFirst(all []types.Payout) []types.Payout {
	var failed, rest []types.Payout
	for _, p := range all {
		onCourse := p.Status == string(domain.Paid) || slices.Contains(openStates(), p.Status)
		if onCourse && p.UnpaidSince == nil {
			rest = append(rest, p)
		} else {
			failed = append(failed, p)
		}
	}
	return append(failed, rest...)
}

func actOnBatch(v *visit) error {
	if v.action() != "cancel" {
		_, err := actOnPayment(v, v.PostFormValue("payout"))
		return err
	}
	batch, err := batch(v)
	if err != nil {
		return err
	}
	return cancelWaiting(v, batch.Payouts)
}

// cancelTogether cancels the payouts that share a code.
func cancelTogether(v *visit, numbers []string) error {
	var all []types.Payout
	for some := range slices.Chunk(numbers, payoutsPerFilter) {
		page, err := v.merchant.PayoutsPage(v.Context(), client.PayoutFilter{PayoutNos: some}, client.Page{Limit: payoutsPerFilter})
		if err != nil {
			return err
		}
		all = append(all, page.Payouts...)
	}
	return cancelWaiting(v, all)
}

// cancelledAtOnce is what one command takes.
const cancelledAtOnce = 200

// awaitsStaff reports whether a payout still needs its code or an approval.
func awaitsStaff(p types.Payout) bool {
	return slices.Contains([]domain.PayoutState{domain.Requested, domain.AwaitingSMS, domain.AwaitingApproval}, domain.PayoutState(p.Status))
}

// cancelWaiting cancels, once it is confirmed, those of the payouts that await their code or approval.
func cancelWaiting(v *visit, all []types.Payout) error {
	var numbers []string
	var amounts []types.Money
	for _, p := range all {
		if awaitsStaff(p) {
			numbers, amounts = append(numbers, p.PayoutNo), append(amounts, p.Money)
		}
	}
	if numbers == nil {
		if slices.ContainsFunc(all, func(p types.Payout) bool { return p.Status == string(domain.Cancelled) }) {
			return nil // the form was sent twice
		}
		return v.wrong("batch.cancel.late")
	}
	count := keyValue{v.say("batch.cancel.count"), strconv.Itoa(len(numbers)) + " / " + strconv.Itoa(len(all))}
	if err := v.confirm(confirmation{Action: "cancel_batch", Amount: new(sumAmounts(v, amounts)), Danger: true, Facts: []keyValue{count}}); err != nil {
		return err
	}
	for some := range slices.Chunk(numbers, cancelledAtOnce) {
		if _, err := v.merchant.CancelWith(v.Context(), some[0], some[1:], "", v.key(some[0])); err != nil {
			return err
		}
	}
	return nil
}
