package records

import (
	"cmp"
	"slices"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/console/display"
	"github.com/amends-ledger/amends/internal/console/parts"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/derive/promise"
	"github.com/amends-ledger/amends/internal/payout/todo"
)

// recordHandler is the one page of a payout or refused request: its state, the next action, and its history.
var recordHandler = shell.Handler{
	Of: &shell.RecordPage,
	Actions: []string{
		"confirm", "resend", "cancel", "approve", "reject", "show", "revoke", "reissue",
		"dispute", "attach", "receipt", "paid", "failed", "returned", "reveal", "close_unpaid",
		"not_returned", "arrived", "paid_back", "not_received", "wrong_payee", "informed",
	},
	Forwarded: "ask",
	Get:       showRecord,
	Post: func(v *shell.Visit) (any, error) {
		return parts.OrShow(v, showRecord)(actOnRecord(v, v.PathValue("payout")))
	},
}

type recordView struct {
	types.Payout
	State  *parts.PaymentView
	Link   claimLinkView
	Task   types.Task // of its approval or review, if it awaits one
	Goods  string
	Story  string // the sentence about its promise
	NoteBy string
	Form   *display.Form

	Unpaid       unpaidView
	PhotosFailed bool // the Pay form could not attach its photos

	RailID string // the provider's reference

	Warnings *warnings
	Steps    []storyStep // all of its own
	Timeline []storyStep
	Dispute  string        // the open one
	Due      *shell.Moment // to answer it

	Cases     []parts.CaseRow
	Opening   *caseOpening // nil unless the person can open a case now
	Files     *parts.AttachmentsView
	PassOn    bool   // an agent can report that it has not reached the customer
	Inform    bool   // the person's To do asks them to tell the customer
	Tell      bool   // somebody may tell what became of it
	PaidBack  bool   // the person can record that money was paid back
	Evidence  bool   // the person can download its evidence
	Replay    bool   // the person can see how it was decided
	Orders    bool   // the person can look at what the order had
	CanReveal bool   // the person can see the customer's whole account
	Revealed  string // that account, only in the response that recorded the access

	pseudonym string // of the customer
}

func (r *recordView) PageTitle(v *shell.Visit) string { return v.Say("record.title", "no", r.PayoutNo) }

func (r *recordView) ShownNumber() string { return r.PayoutNo }

func showRecord(v *shell.Visit) (any, error) {
	view, err := newRecordView(v, v.PathValue("payout"))
	if view == nil {
		return nil, err
	}
	return view, err
}

func newRecordView(v *shell.Visit, no string) (*recordView, error) {
	state, err := parts.Payment(v, no)
	if err != nil {
		return nil, err
	}
	p := state.Payout
	view := &recordView{Payout: p, State: state, Link: claimLink(v, &p), Form: v.NewForm(), Unpaid: newUnpaidView(v, &p)}
	view.Story, view.NoteBy = shopSentence(v, &p), parts.NoteAuthor(v, &p)
	view.PhotosFailed = v.URL.Query().Get("photos") == "failed"
	state.SendsLink = view.Link.Show
	if p.Status == string(domain.Refused) {
		state.Why = parts.EarlierCause(v, &p)
	}
	if v.IsForwarded() && p.Waiting != nil && v.IsCaller(p.RequestedBy) {
		state.Typed = typedAccount(v)
	}
	if view.next(v); v.Panel != nil {
		return view, nil
	}
	happened, err := v.Merchant.PayoutEvents(v.Context(), no)
	if err != nil {
		return nil, err
	}
	for i := range happened.Events {
		step, event, err := newStep(v, &happened.Events[i], &p)
		if err != nil {
			return nil, err
		}
		if !repeatsRefusal(event) {
			view.Steps = append(view.Steps, step)
		}
		switch e := event.(type) {
		case domain.PayoutRequested:
			view.offerReveal(v, e.Customer)
		case domain.PayoutRefused:
			view.offerReveal(v, e.Customer)
		case domain.DisputeOpened:
			view.Dispute, view.Due = e.Dispute, nil
			if !e.AnswerBy.IsZero() {
				view.Due = v.At(&e.AnswerBy)
			}
		case domain.DisputeJoined:
			view.Due = cmp.Or(v.At(&e.AnswerBy), view.Due)
		case domain.PayoutPaid:
			view.RailID = e.RailID
		case domain.DisputeResolved:
			view.Dispute = ""
		}
	}
	if err := view.addTimeline(v); err != nil {
		return nil, err
	}
	view.Warnings = newWarnings(v, &p)
	view.Goods = parts.GoodsOf(v, &p)
	tasks, _ := v.ReadTasks(shell.BriefTasks, client.DetailsOf(p.PayoutNo)) // the menu reports a failure
	if i := slices.IndexFunc(tasks.Tasks, func(t types.Task) bool { return isJudged(&t) && t.PayoutNo == p.PayoutNo }); i >= 0 {
		view.Task = tasks.Tasks[i]
		row := parts.NewTaskRow(v, view.Task)
		row.Payout = &p
		state.Doubts = row.Doubts()
	}
	if state.Approve {
		state.TypedOrder = parts.TypedOrderLines(v, &view.Task, state.Wait.Over)
		if view.Task.TypedOrder != nil && !view.Task.Blocked {
			state.Less = parts.PayLessAddress(v, p.OrderNo, p.PayoutNo)
		}
	}
	for _, t := range tasks.Tasks {
		if t.Kind == todo.Approved && t.PayoutNo == p.PayoutNo || t.LoweredPayout == p.PayoutNo {
			view.Inform = state.Message != ""
		}
		if t.OtherPayout != "" && (t.PayoutNo == p.PayoutNo || t.OtherPayout == p.PayoutNo) {
			view.Unpaid.PaidTwice = append(view.Unpaid.PaidTwice, t)
		}
	}
	if err := view.addCases(v); err != nil {
		return nil, err
	}
	return view, view.addFiles(v)
}

// isJudged reports whether a task asks somebody to approve or review its payout.
func isJudged(t *types.Task) bool { return t.Kind == todo.Approval || t.Kind == todo.Review }

// addFiles gives a supervisor only the photos of what they approve.
func (r *recordView) addFiles(v *shell.Visit) error {
	manages := v.Caller.Role != string(domain.RoleAgent) || v.IsCaller(r.RequestedBy)
	sees := manages || r.State.Approve
	if !sees || !v.Can("list-attachments") {
		return nil
	}
	files, err := parts.Attachments(v, r.PayoutNo, "", true)
	if err != nil {
		return err
	}
	if manages {
		r.Files = files
	}
	if r.Waiting != nil || r.Status == string(domain.Refused) {
		files.Fetch = false // no provider has heard of it
	}
	r.State.Pictures = files.Pictures()
	if r.Waiting == nil {
		return nil
	}
	earlier, err := parts.PicturesOfReplaced(v, &r.Payout)
	r.State.Pictures = append(r.State.Pictures, earlier...)
	return err
}

// IsPlain reports whether the status tells all, so that the promise's sentence is left to the evidence.
func (r *recordView) IsPlain() bool {
	hasCase := r.Dispute != "" || len(r.Cases) > 0
	return r.Promise != nil && promise.IsPlain(*r.Promise, r.PayoutNo) && !hasCase
}

// PaidByAnother reports whether its account is not the one that has received the money.
func (r *recordView) PaidByAnother() bool { return promise.PaidByAnother(r.Promise, r.PayoutNo) }

// shopSentence is the promise's sentence, or a shop's words if a failed transfer was simply paid again.
func shopSentence(v *shell.Visit, p *types.Payout) string {
	arrived := promise.ArrivedAfterFailure(p.Promise)
	if arrived == "" {
		return parts.PromiseSentence(v, p, promise.Wording{})
	}
	money, _ := display.ShowMoney(p.Promise.Received) // the API wrote it
	if arrived == p.PayoutNo {
		return v.Say("record.resent.arrived", "money", money)
	}
	return v.Say("record.resent.failed", "money", money)
}

func (r *recordView) offerReveal(v *shell.Visit, customer *domain.Subject) {
	if customer != nil && customer.Pseudonym != "" {
		r.pseudonym, r.CanReveal = customer.Pseudonym, v.Can("reveal-personal-data")
	}
}

// addCases lists the payout's cases, and takes a complaint once the payout has ended. It joins an open case.
func (r *recordView) addCases(v *shell.Visit) (err error) {
	if v.Caller.Role == string(domain.RoleAgent) {
		r.PassOn = r.State.Paid != nil && !r.MaybePaidBack && r.Dispute == "" && v.Can("open-dispute") && v.Open(&shell.PayPage)
	} else if v.Can("open-dispute") && !slices.Contains(parts.OpenStates(), r.Status) {
		if r.Opening, err = newCaseOpening(v); err != nil {
			return err
		}
	}
	moneyOut := r.Status == string(domain.Paid) && display.AmountOf(r.Recovered) != r.Money.Amount
	unexplained := r.Status == string(domain.Returned) && r.MaybePaidBack
	r.PaidBack = (moneyOut || unexplained) && r.Dispute == "" && v.Can("record-recovery")
	if !v.Open(&shell.CasePage) {
		return nil
	}
	found, err := v.Merchant.DisputesPage(v.Context(), client.DisputeFilter{Payout: r.PayoutNo}, client.Page{Limit: parts.CasesShown})
	for _, d := range found.Disputes {
		r.Cases = append(r.Cases, parts.NewCaseRow(v, d))
	}
	return err
}

// OpensActions reports whether a rare action is the next step.
func (r *recordView) OpensActions() bool {
	unresolved := r.Tell && r.Status == string(domain.Unknown)
	disputing := r.Opening != nil && r.Opening.Why != ""
	return unresolved || disputing || r.PhotosFailed
}

// MayHaveArrived reports whether a case has found that the money went astray, and none of it is back.
func (r *recordView) MayHaveArrived() bool { return r.Misdirected && r.Recovered == nil }

// Repayers are the answers to who sent money back.
func (*recordView) Repayers() []string { return domain.Repayers() }

// next says what the person can do about it.
func (r *recordView) next(v *shell.Visit) {
	switch domain.PayoutState(r.Status) {
	case domain.Authorized, domain.Submitted, domain.Unknown, domain.Paid, domain.Returned:
		r.Tell = claimDeadline(v, &r.Payout) == nil && v.Can("resolve-payout")
	}
	r.Orders, r.Replay, r.Evidence = v.Can("request-payout"), v.Can("replay-payout"), v.Open(&shell.EvidencePage)
}
