package uploads

import (
	"errors"
	"slices"
	"strconv"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/console/display"
	"github.com/amends-ledger/amends/internal/console/parts"
	"github.com/amends-ledger/amends/internal/console/shell"
)

// batchHandler is where the payouts of a table stand, and takes their code.
var batchHandler = shell.Handler{
	Of: &shell.BatchPage, Actions: []string{"confirm", "resend", "cancel"},
	Get: showBatch,
	Post: func(v *shell.Visit) (any, error) {
		err := actOnBatch(v)
		if err == nil {
			return parts.AfterPayment(v, v.Address())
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
	Pager     *display.Pager
	All       int
	Paid      int
	Approvals int         // rows that await approval
	Sum       types.Money // of what was paid
	Next      *parts.PaymentView
	Cancel    *display.Form // nil unless the user can cancel the rows that wait

	Skipped       int // rows of the table that were not requested
	SkippedOrders []string
}

func batch(v *shell.Visit) (types.Payouts, error) {
	rows, err := strconv.Atoi(v.FormValue("rows")) // only a hint: a submitted form reads them all
	if err != nil || rows < 1 || rows > client.MaxBatch {
		rows = client.MaxBatch
	}
	return v.Merchant.BatchStands(v.Context(), v.PathValue("batch"), rows)
}

func showBatch(v *shell.Visit) (any, error) {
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
	if len(view.Payouts) > parts.RowsShown {
		view.Payouts, next = view.Payouts[:parts.RowsShown], strconv.Itoa(from+parts.RowsShown)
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
	view.Paid, view.Sum = len(paid), parts.SumAmounts(v, paid)
	if waits != "" {
		if view.Next, err = parts.Payment(v, waits); err != nil {
			return nil, err
		}
		view.Next.Cancel = false // the page has one button for all rows
	}
	mine := v.IsCaller(batch.Payouts[0].RequestedBy) || v.Caller.Role == string(domain.RoleOwner)
	if mine && v.Can("cancel-payout") && slices.ContainsFunc(batch.Payouts, parts.AwaitsStaff) {
		view.Cancel = v.NewForm()
	}
	return view, nil
}

// failedFirst keeps the order of the rows otherwise.
func failedFirst(all []types.Payout) []types.Payout {
	var failed, rest []types.Payout
	for _, p := range all {
		onCourse := p.Status == string(domain.Paid) || slices.Contains(parts.OpenStates(), p.Status)
		if onCourse && p.UnpaidSince == nil {
			rest = append(rest, p)
		} else {
			failed = append(failed, p)
		}
	}
	return append(failed, rest...)
}

func actOnBatch(v *shell.Visit) error {
	if v.Action() != "cancel" {
		_, err := parts.ActOnPayment(v, v.PostFormValue("payout"))
		return err
	}
	batch, err := batch(v)
	if err != nil {
		return err
	}
	return parts.CancelWaiting(v, batch.Payouts)
}
