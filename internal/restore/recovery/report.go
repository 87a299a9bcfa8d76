package recovery

import (
	"context"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/text/texts"
)

// Report is the result of a run. Its JSON form is the output of amends recover.
type Report struct {
	Active  bool       `json:"recovery_mode"`
	Resumed bool       `json:"resumed"`
	DryRun  bool       `json:"dry_run,omitempty"`
	Since   *time.Time `json:"since,omitempty"`
	// Gap is set if the log may lack payments or closings, which puts the earlier promises in doubt.
	Gap     bool     `json:"gap"`
	Actions []Action `json:"actions"`
	// GapChecked is set if the run recorded that the gap's statements are read, or the operator's own check.
	GapChecked bool `json:"gap_checked,omitempty"`
	// Appended counts the events that were taken whole from surviving logs.
	Appended int `json:"appended_events,omitempty"`
	// WithoutOrder counts the lost payouts that this run books without an order.
	WithoutOrder int64 `json:"booked_without_order,omitempty"`
	// Unresolved is what keeps the ledger from resuming, and Check what only a person can find out.
	Unresolved []string `json:"unresolved"`
	Check      []string `json:"check"`
}

// Action is one change to the ledger.
type Action struct {
	Action   string `json:"action"`
	Merchant string `json:"merchant"`
	Subject  string `json:"subject"` // a payout number, reference, agent, pseudonym or break
	Money    string `json:"money,omitempty"`
	OrderNo  string `json:"order_no,omitempty"`
	// For a lost payout that is given an order: the rail's ID of the transfer, which leads to its payee at the
	// provider, and the masked account or customer of the order, which should be the same.
	RailID     string `json:"rail_id,omitempty"`
	OrderPayee string `json:"order_payee,omitempty"`

	OrderIsUnknown bool `json:"-"` // Report.Check says so too
}

// Assigns reports whether the action gives a lost payout its merchant or order, which cannot be changed afterwards.
func (a Action) Assigns() bool { return a.Action == actionBooked || a.Action == actionOrderNamed }

const (
	actionBooked      = "book"
	actionOrderNamed  = "name_order"
	actionFailed      = "fail"
	actionReturned    = "return"
	actionBreak       = "open_break"
	actionCancelled   = "cancel"
	actionClosed      = "close"
	actionDisputed    = "open_dispute"
	actionResolved    = "resolve_dispute"
	actionLinkRevoked = "revoke_link"
	actionCredited    = "credit"
	actionDebited     = "debit"
	actionReversed    = "reverse"
	actionAdjusted    = "adjust"
	actionErased      = "erase"
	actionMarked      = "mark_customer"
	actionUnmarked    = "unmark_customer"

	actionPaidElsewhere      = "record_paid_elsewhere"
	actionWithdrawnElsewhere = "withdraw_paid_elsewhere"
	actionRemoved            = "remove_agent"
	actionMerchantSuspended  = "suspend_merchant"
	actionServiceSuspended   = "suspend_service"
	actionQuotaDisabled      = "disable_quota"
	actionPermissions        = "set_permissions"
)

func (r *run) did(a Action) {
	r.report.Actions = append(r.report.Actions, a)
	if a.Action == actionBooked {
		r.booked[a.Subject] = true
	}
}

func (r *run) didReconcile(merchant string, events []types.Event) {
	for _, e := range decodeKnown(events) {
		switch e := e.(type) {
		case domain.PayoutPaid:
			r.did(Action{Action: actionBooked, Merchant: merchant, Subject: e.Payout, Money: e.Money.String()})
		case domain.PayoutFailed:
			r.did(Action{Action: actionFailed, Merchant: merchant, Subject: e.Payout, Money: e.Money.String()})
		case domain.PayoutReturned:
			r.did(Action{Action: actionReturned, Merchant: merchant, Subject: e.Payout, Money: e.Money.String()})
		case domain.BreakOpened:
			r.did(Action{Action: actionBreak, Merchant: merchant, Subject: e.Break})
		}
	}
}

// unknowable is what no statement shows.
func (r *run) unknowable() []string {
	return []string{
		r.say("recover.check.requests"),
		r.say("recover.check.wallet"),
		r.say("recover.check.staff"),
		r.say("recover.check.decisions"),
		r.say("recover.check.others"),
		r.say("recover.check.tokens"),
	}
}

// review adds what the operator has to check.
func (r *run) review(ctx context.Context) error {
	if err := r.catchUp(ctx); err != nil {
		return err
	}
	for m, err := range r.o.Ledger.Merchants(ctx, r.session.Fresh) {
		if err != nil {
			return err
		}
		if m.Owed != nil {
			r.check(r.say("recover.owes", "merchant", m.Merchant, "amount", m.Owed.Amount, "currency", m.Owed.Currency))
		}
	}
	if r.state.Active {
		r.advise(r.unknowable()...)
	}
	return nil
}

func (r *run) say(name string, pairs ...any) string {
	return texts.In(r.o.Language).Say(name, pairs...)
}

func (r *run) check(text string) { r.report.Check = append(r.report.Check, text) }

// advise is check for what holds for any restore of its kind.
func (r *run) advise(all ...string) {
	if !r.request.Brief {
		r.report.Check = append(r.report.Check, all...)
	}
}

func (r *run) unresolved(text string) { r.report.Unresolved = append(r.report.Unresolved, text) }
