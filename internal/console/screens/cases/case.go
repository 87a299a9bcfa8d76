// Package cases has disputes and their decisions.
package cases

import (
	"cmp"
	"embed"
	"net/http"
	"slices"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/console/display"
	"github.com/amends-ledger/amends/internal/console/parts"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/dispute/narrative"
)

//go:embed templates
var templates embed.FS

// Screen is for console.Screens.
var Screen = shell.Screen{Templates: templates, Handlers: []shell.Handler{caseHandler, caseDocumentHandler, casesHandler}}

// caseHandler is one dispute case: what the ledger proves, what each side says, the attachments and the outcome.
var caseHandler = shell.Handler{
	Of:      &shell.CasePage,
	Actions: []string{"reply", "attach", "receipt", answerUphold, answerDismiss, answerStranger, "close_rest", "rest_elsewhere"},
	Get:     showCase, Post: parts.Acting(actOnCase, showCase),
}

// caseDocumentHandler is a printable document of a case: "file" or "copy".
var caseDocumentHandler = shell.Handler{
	Of: &shell.CaseDocumentPage,
	Get: func(v *shell.Visit) (any, error) {
		forCustomer, known := map[string]bool{"file": false, "copy": true}[v.PathValue("document")]
		if !known {
			return nil, &types.Problem{Status: http.StatusNotFound, Code: "NOT_FOUND"}
		}
		document, err := v.Merchant.DisputeDocument(v.Context(), v.CaseID(), forCustomer)
		if err != nil {
			return nil, err
		}
		h := v.Writer.Header()
		h.Set("Content-Type", "text/html; charset=utf-8")
		h.Set("Content-Security-Policy", documentPolicy)
		_, _ = v.Writer.Write(document) // the browser reports a broken response
		return shell.Answered{}, nil
	},
}

// documentPolicy allows a document its own styles and pictures, which must survive saving it, and nothing else.
const documentPolicy = "default-src 'none'; style-src 'unsafe-inline'; img-src data:; form-action 'none'; base-uri 'none'; frame-ancestors 'none'"

type caseView struct {
	parts.CaseRow
	Form     *display.Form
	Replay   *narrative.View
	Files    *parts.AttachmentsView
	Resolved *shell.Moment

	Complaints     []caseEntry
	History        []caseEntry // everything else
	Payout         types.Payout
	Requester      string
	ResolvedByName string

	Later     []parts.RecordRow // the order's payouts after the disputed one, newest first
	Suggested string            // the newest that was paid for the case
	Paid      []parts.RecordRow // those among them that can be linked as the follow-up
	Unlinked  string            // the newest that was requested during the case, and is paid or may still be
	PayLater  string            // address of the form for a follow-up
	Instead   string            // the payout that had replaced the disputed one before the complaint about its arrival

	Resend    *parts.EarlierPayout // Unlinked, if that takes the place of the disputed payout
	Waiting   *waitingResend
	Goods     string
	Missing   *types.Money // of a rest that is owed, apart from what a payout stands for
	Elsewhere *restElsewhere
	Question  caseQuestion
	Requested *shell.Moment
	NoteBy    string

	CustomerReads bool // replies reach the customer, on their claim page

	// What the person may do.
	Reply, ForCustomer, Recover, Evidence, Print, CloseRest bool
}

type caseEntry struct {
	types.DisputeEntry
	When *shell.Moment
	Who  string
}

func (c *caseView) PageTitle(v *shell.Visit) string { return v.Say("case.of", "no", c.ShownNumber()) }

func (c *caseView) ShownNumber() string { return c.Dispute.Dispute }

// Repayers are the choices of the recovery form.
func (*caseView) Repayers() []string { return domain.Repayers() }

func showCase(v *shell.Visit) (any, error) {
	d, err := v.Merchant.Dispute(v.Context(), v.CaseID())
	if err != nil {
		return nil, err
	}
	open := d.State == "open"
	view := &caseView{
		CaseRow: parts.NewCaseRow(v, d.Dispute), Form: v.NewForm(), Resolved: v.At(d.ResolvedAt), ResolvedByName: parts.Who(v, d.ResolvedBy),
		Reply: open && v.Can("reply-to-dispute"), ForCustomer: parts.SpeaksForCustomers(v), Evidence: v.Open(&shell.EvidencePage), Print: v.Can("get-dispute-document"),
		Recover: v.Caller.Role == string(domain.RolePlatform) && d.PayoutStatus == string(domain.Paid),
	}
	for _, e := range d.History {
		entry := caseEntry{e, v.At(&e.At), parts.Who(v, e.By)}
		if e.Type == "opened" || e.Type == "joined" {
			view.Complaints = append(view.Complaints, entry)
		} else {
			view.History = append(view.History, entry)
		}
	}
	if view.Payout, err = v.Merchant.Payout(v.Context(), d.PayoutNo); err != nil {
		return nil, err
	}
	view.Payout.PayeeOrigin = v.UnusualOrigin(view.Payout.PayeeOrigin)
	view.Requester, view.Goods = parts.Requester(v, &view.Payout), parts.GoodsOf(v, &view.Payout)
	if view.Replay, err = parts.ReplayOf(v, d.PayoutNo); err != nil {
		return nil, err
	}
	if view.Files, err = parts.Attachments(v, d.PayoutNo, d.Dispute.Dispute, open); err != nil {
		return nil, err
	}
	if owed := view.Payout.Owed; owed != nil && owed.Dispute == view.ShownNumber() {
		view.Missing = owed.Rest
	}
	view.CloseRest = d.RestOwed && parts.MayCloseRest(v)
	if view.CloseRest {
		if view.Elsewhere, err = newRestElsewhere(v, &d.Dispute); err != nil {
			return nil, err
		}
	}
	settled := slices.ContainsFunc(d.History, func(e types.DisputeEntry) bool { return e.Type == "settled" })
	mayBeOwed := open || d.RestOwed || leavesUnderpaid(d.Kind, d.Outcome, d.FollowUp)
	if mayBeOwed && d.OrderNo != "" {
		err = view.addFollowUps(v)
		view.PayLater = view.followUpAddress(v)
	}
	if open && err == nil {
		err = view.addWaitingResend(v)
	}
	if settled {
		view.PayLater = ""
	}
	view.Question, view.Requested, view.NoteBy = view.question(v), v.At(view.Payout.RequestedAt), parts.NoteAuthor(v, &view.Payout)
	view.CustomerReads = d.CustomerIsParty && view.Payout.Claim != ""
	return view, err
}

// leavesUnderpaid reports whether an outcome admits a debt without linking the payout for it.
func leavesUnderpaid(kind, outcome, followUp string) bool {
	return kind == domain.DisputeUnderpaid && outcome == domain.DisputeUpheld && followUp == ""
}

// followUpAddress is the Pay form with the disputed payout's reason and what is missing, unless a payout for that is under way.
func (c *caseView) followUpAddress(v *shell.Visit) string {
	var amount *types.Money
	switch {
	case c.RestOwed:
		amount = c.Missing
	case c.Unlinked != "":
	case c.Claimed != nil:
		amount = c.Claimed
	case isAboutArrival(&c.Dispute):
		amount = &c.Money
	}
	return parts.FollowUpForm(v, c.OrderNo, c.ShownNumber(), c.Payout.Reason, amount)
}

func (c *caseView) addFollowUps(v *shell.Visit) error {
	later, err := v.Merchant.PayoutsPage(v.Context(), client.PayoutFilter{OrderNo: c.OrderNo}, client.Page{Limit: parts.RecordsShown})
	if err != nil {
		return err
	}
	for _, row := range parts.RecordRows(v, later.Payouts) {
		if row.PayoutNo == c.PayoutNo {
			break
		}
		state := domain.PayoutState(row.Status)
		if c.Unlinked == "" && !row.RequestedAt.Before(c.OpenedAt) && state != domain.Refused && state != domain.Returned && !state.GaveBack() {
			c.Unlinked = row.PayoutNo
			if isAboutArrival(&c.Dispute) && sharesPromise(&row.Payout, c.PayoutNo) {
				c.Resend = &parts.EarlierPayout{RecordRow: row}
			}
		}
		if c.Later = append(c.Later, row); row.Status != string(domain.Paid) {
			continue
		}
		c.Paid = append(c.Paid, row)
		resent := row.RequestedAt.Equal(c.OpenedAt) && row.RequestedBy == c.OpenedBy // its request opened the case
		if isAboutArrival(&c.Dispute) && !resent && !row.RequestedAt.After(c.OpenedAt) && sharesPromise(&row.Payout, c.PayoutNo) {
			c.Instead = cmp.Or(c.Instead, row.PayoutNo)
		}
		if c.Suggested != "" || row.RequestedAt.Before(c.OpenedAt) {
			continue
		}
		follows, err := followsUp(v, &row.Payout, &c.Dispute)
		if err != nil {
			return err
		}
		if follows {
			c.Suggested = row.PayoutNo
		}
	}
	return nil
}

// followsUp reports whether a payout was requested because of a disputed one. Any other may be a second
// compensation, and linking that would end the debt.
func followsUp(v *shell.Visit, p *types.Payout, d *types.Dispute) (follows bool, err error) {
	disputed := d.PayoutNo
	if sharesPromise(p, disputed) {
		return true, nil
	}
	wouldEndDebt := isAboutArrival(d) && parts.LessThan(d.Money, p.Money, domain.Currency(d.Money.Currency))
	if wouldEndDebt || !v.Can("list-payout-events") {
		return false, nil
	}
	err = parts.EachEvent(v, p.PayoutNo, func(event domain.Event) {
		if requested, ok := event.(domain.PayoutRequested); ok {
			follows = requested.Earlier == disputed
		}
	})
	return follows, err
}

func sharesPromise(p *types.Payout, other string) bool {
	return p.Promise != nil && slices.ContainsFunc(p.Promise.Payouts, func(member types.PromisePayout) bool { return member.PayoutNo == other })
}

func isAboutArrival(d *types.Dispute) bool {
	return d.Kind == domain.DisputeNotReceived || d.Kind == domain.DisputeWrongPayee
}

func actOnCase(v *shell.Visit) (any, error) {
	d, err := v.Merchant.Dispute(v.Context(), v.CaseID())
	if err != nil {
		return nil, err
	}
	switch id := d.Dispute.Dispute; v.Action() {
	case "reply":
		reply := types.DisputeReply{Text: v.Text("text"), Side: v.Text("side"), Internal: v.Text("internal") != ""}
		if reply.Text == "" {
			return nil, v.WrongField("text", "case.text.missing")
		}
		if reply.Internal && reply.Side == domain.SideCustomer {
			return nil, v.WrongField("internal", "case.reply.internal.customer")
		}
		isNote := v.Text("note") != "" && reply.Side != domain.SideCustomer
		reply.Internal = reply.Internal || isNote
		speaker := v.Merchant
		if reply.Side != domain.SideCustomer {
			speaker = asShop(v)
		}
		_, err = speaker.ReplyToDispute(v.Context(), d.PayoutNo, id, reply, v.Key("reply"))
	case "close_rest":
		err = closeRest(v, &d.Dispute)
	case "rest_elsewhere":
		err = closeRestElsewhere(v, &d.Dispute)
	case answerUphold, answerDismiss, answerStranger:
		return answerCase(v, &d.Dispute)
	default:
		return parts.ActOnAttachments(v, d.PayoutNo, id)
	}
	if err != nil {
		return nil, err
	}
	return v.GoTo(v.URL.Path)
}

// asShop is the API as the owner, if the person is that too. Customers know the shop, and no platform.
func asShop(v *shell.Visit) client.Merchant {
	if v.Owner == nil {
		return v.Merchant
	}
	return v.Owner.Merchant(v.Merchant.ID())
}

// casesHandler is the queue of dispute cases. Open ones are ordered by deadline, so overdue ones come first.
var casesHandler = shell.Handler{Of: &shell.CasesPage, Get: showCases}

type casesView struct {
	Tabs       []display.Choice
	State      string
	Everywhere bool // the rows are those of all merchants
	Cases      []parts.CaseRow
	Pager      *display.Pager
}

func showCases(v *shell.Visit) (any, error) {
	q := v.URL.Query()
	state := parts.CaseStates[max(slices.Index(parts.CaseStates, q.Get("state")), 0)]
	view := &casesView{Tabs: parts.CaseTabs(v, state), State: state, Everywhere: v.Caller.Merchant == ""}
	found, err := v.Scope().DisputesPage(v.Context(), client.DisputeFilter{State: state}, client.Page{Limit: parts.CasesShown, Cursor: q.Get(shell.CursorParameter)})
	if err != nil {
		return nil, err
	}
	profiles := parts.MerchantProfiles{}
	for _, d := range found.Disputes {
		there := v
		if view.Everywhere {
			d.MerchantName, there = profiles.Visit(v, d.Merchant)
		}
		view.Cases = append(view.Cases, parts.NewCaseRow(there, d))
	}
	view.Pager = v.NewPager(found.Next)
	return view, nil
}
