package console

import (
	"cmp"
	"net/http"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/dispute/narrative"
)

// caseHandler is one dispute case: what the ledger proves, what each side says, the attachments and the outcome.
var caseHandler = handler{
	of:      &casePage,
	actions: []string{"reply", "attach", "receipt", answerUphold, answerDismiss, answerStranger, "close_rest", "rest_elsewhere"},
	get:     showCase,
	post:    func(v *visit) (any, error) { return orShow(v, showCase)(actOnCase(v)) },
}

// caseDocumentHandler is a printable document of a case: "file" or "copy".
var caseDocumentHandler = handler{
	of: &caseDocumentPage,
	get: func(v *visit) (any, error) {
		forCustomer, known := map[string]bool{"file": false, "copy": true}[v.PathValue("document")]
		if !known {
			return nil, &types.Problem{Status: http.StatusNotFound, Code: "NOT_FOUND"}
		}
		document, err := v.merchant.DisputeDocument(v.Context(), v.caseID(), forCustomer)
		if err != nil {
			return nil, err
		}
		h := v.w.Header()
		h.Set("Content-Type", "text/html; charset=utf-8")
		h.Set("Content-Security-Policy", documentPolicy)
		_, _ = v.w.Write(document) // the browser reports a broken response
		return answered{}, nil
	},
}

// documentPolicy allows a document its own styles and pictures, which must survive saving it, and nothing else.
const documentPolicy = "default-src 'none'; style-src 'unsafe-inline'; img-src data:; form-action 'none'; base-uri 'none'; frame-ancestors 'none'"

type caseView struct {
	caseRow
	Form     *form
	Replay   *narrative.View
	Files    *attachmentsView
	Resolved *moment

	Complaints     []caseEntry
	History        []caseEntry // everything else
	Payout         types.Payout
	Requester      string
	ResolvedByName string

	Later     []recordRow // the order's payouts after the disputed one, newest first
	Suggested string      // the newest that was paid for the case
	Paid      []recordRow // those among them that can be linked as the follow-up
	Unlinked  string      // the newest that was requested during the case, and is paid or may still be
	PayLater  string      // address of the form for a follow-up
	Instead   string      // the payout that had replaced the disputed one before the complaint about its arrival

	Resend    *earlierPayout // Unlinked, if that takes the place of the disputed payout
	Waiting   *waitingResend
	Goods     string
	Missing   *types.Money // of a rest that is owed, apart from what a payout stands for
	Elsewhere *restElsewhere
	Question  caseQuestion
	Requested *moment
	NoteBy    string

	CustomerReads bool // replies reach the customer, on their claim page

	// What the person may do.
	Reply, ForCustomer, Recover, Evidence, Print, CloseRest bool
}

type caseEntry struct {
	types.DisputeEntry
	When *moment
	Who  string
}

func (c *caseView) title(v *visit) string { return v.say("case.of", "no", c.number()) }

func (c *caseView) number() string { return c.Dispute.Dispute }

// Repayers are the choices of the recovery form.
func (*caseView) Repayers() []string { return domain.Repayers() }

func (v *visit) caseID() string { return strings.ToUpper(v.PathValue("case")) }

func showCase(v *visit) (any, error) {
	d, err := v.merchant.Dispute(v.Context(), v.caseID())
	if err != nil {
		return nil, err
	}
	open := d.State == "open"
	view := &caseView{
		caseRow: newCaseRow(v, d.Dispute), Form: v.newForm(), Resolved: v.at(d.ResolvedAt), ResolvedByName: who(v, d.ResolvedBy),
		Reply: open && v.can("reply-to-dispute"), ForCustomer: speaksForCustomers(v), Evidence: v.open(&evidencePage), Print: v.can("get-dispute-document"),
		Recover: v.caller.Role == string(domain.RolePlatform) && d.PayoutStatus == string(domain.Paid),
	}
	for _, e := range d.History {
		entry := caseEntry{e, v.at(&e.At), who(v, e.By)}
		if e.Type == "opened" || e.Type == "joined" {
			view.Complaints = append(view.Complaints, entry)
		} else {
			view.History = append(view.History, entry)
		}
	}
	if view.Payout, err = v.merchant.Payout(v.Context(), d.PayoutNo); err != nil {
		return nil, err
	}
	view.Payout.PayeeOrigin = v.unusualOrigin(view.Payout.PayeeOrigin)
	view.Requester, view.Goods = requester(v, &view.Payout), goodsOf(v, &view.Payout)
	if view.Replay, err = replayOf(v, d.PayoutNo); err != nil {
		return nil, err
	}
	if view.Files, err = attachments(v, d.PayoutNo, d.Dispute.Dispute, open); err != nil {
		return nil, err
	}
	if owed := view.Payout.Owed; owed != nil && owed.Dispute == view.number() {
		view.Missing = owed.Rest
	}
	view.CloseRest = d.RestOwed && mayCloseRest(v)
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
	view.Question, view.Requested, view.NoteBy = view.question(v), v.at(view.Payout.RequestedAt), noteAuthor(v, &view.Payout)
	view.CustomerReads = d.CustomerIsParty && view.Payout.Claim != ""
	return view, err
}

// leavesUnderpaid reports whether an outcome admits a debt without linking the payout for it.
func leavesUnderpaid(kind, outcome, followUp string) bool {
	return kind == domain.DisputeUnderpaid && outcome == domain.DisputeUpheld && followUp == ""
}

// followUpAddress is the Pay form with the disputed payout's reason and what is missing, unless a payout for that is under way.
func (c *caseView) followUpAddress(v *visit) string {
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
	return followUpForm(v, c.OrderNo, c.number(), c.Payout.Reason, amount)
}

func (c *caseView) addFollowUps(v *visit) error {
	later, err := v.merchant.PayoutsPage(v.Context(), client.PayoutFilter{OrderNo: c.OrderNo}, client.Page{Limit: recordsShown})
	if err != nil {
		return err
	}
	for _, row := range recordRows(v, later.Payouts) {
		if row.PayoutNo == c.PayoutNo {
			break
		}
		state := domain.PayoutState(row.Status)
		if c.Unlinked == "" && !row.RequestedAt.Before(c.OpenedAt) && state != domain.Refused && state != domain.Returned && !state.GaveBack() {
			c.Unlinked = row.PayoutNo
			if isAboutArrival(&c.Dispute) && sharesPromise(&row.Payout, c.PayoutNo) {
				c.Resend = &earlierPayout{recordRow: row}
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
func followsUp(v *visit, p *types.Payout, d *types.Dispute) (follows bool, err error) {
	disputed := d.PayoutNo
	if sharesPromise(p, disputed) {
		return true, nil
	}
	wouldEndDebt := isAboutArrival(d) && lessThan(d.Money, p.Money, domain.Currency(d.Money.Currency))
	if wouldEndDebt || !v.can("list-payout-events") {
		return false, nil
	}
	err = eachEvent(v, p.PayoutNo, func(event domain.Event) {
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

func actOnCase(v *visit) (any, error) {
	d, err := v.merchant.Dispute(v.Context(), v.caseID())
	if err != nil {
		return nil, err
	}
	switch id := d.Dispute.Dispute; v.action() {
	case "reply":
		reply := types.DisputeReply{Text: v.text("text"), Side: v.text("side"), Internal: v.text("internal") != ""}
		if reply.Text == "" {
			return nil, v.wrongField("text", "case.text.missing")
		}
		if reply.Internal && reply.Side == domain.SideCustomer {
			return nil, v.wrongField("internal", "case.reply.internal.customer")
		}
		isNote := v.text("note") != "" && reply.Side != domain.SideCustomer
		reply.Internal = reply.Internal || isNote
		speaker := v.merchant
		if reply.Side != domain.SideCustomer {
			speaker = asShop(v)
		}
		_, err = speaker.ReplyToDispute(v.Context(), d.PayoutNo, id, reply, v.key("reply"))
	case "close_rest":
		err = closeRest(v, &d.Dispute)
	case "rest_elsewhere":
		err = closeRestElsewhere(v, &d.Dispute)
	case answerUphold, answerDismiss, answerStranger:
		return answerCase(v, &d.Dispute)
	default:
		return actOnAttachments(v, d.PayoutNo, id)
	}
	if err != nil {
		return nil, err
	}
	return v.goTo(v.URL.Path)
}

// asShop is the API as the owner, if the person is that too. Customers know the shop, and no platform.
func asShop(v *visit) client.Merchant {
	if v.owner == nil {
		return v.merchant
	}
	return v.owner.Merchant(v.merchant.ID())
}
