// Package pay has the form that requests a payout.
package pay

import (
	"cmp"
	"embed"
	"errors"
	"net/http"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/account/person"
	"github.com/amends-ledger/amends/internal/console/display"
	"github.com/amends-ledger/amends/internal/console/parts"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/text/pasted"
)

//go:embed templates
var templates embed.FS

// Screen is for console.Screens.
var Screen = shell.Screen{Templates: templates, Handlers: []shell.Handler{payHandler}}

// payHandler pays a customer something for an order: what the order has had already, how much
// is possible, and the request.
var payHandler = shell.Handler{
	Of: &shell.PayPage, Actions: []string{"ask", "check", "not_received"},
	Get: func(v *shell.Visit) (any, error) {
		view := newPayView(v)
		if v.WentBack() && view.Photos != nil {
			if err := view.Photos.read(v); err != nil {
				return nil, err
			}
		}
		err := view.prepare(v)
		if err == nil && view.Case != "" && view.Order != nil {
			view.askFirst(v)
		}
		if !errors.Is(err, errNoOrder) {
			return view, err
		}
		only, err := view.find(v)
		if only != "" {
			return shell.Redirect(only), nil
		}
		return view, err
	},
	Post: func(v *shell.Visit) (any, error) {
		view := newPayView(v)
		to, err := view.submit(v)
		switch {
		case errors.Is(err, errNoOrder):
			err = v.WrongField("order", "pay.unknown", "order", view.OrderNo)
		case view.Room != nil && view.Room.NoRail && shell.RejectsField(err, "payee"):
			err = v.Wrong("pay.no_rail")
		case view.Order != nil && len(view.Order.PayeeKinds) > 0 && shell.RejectsField(err, "payee"):
			err = view.Account.Rejected(v)
		case to != nil:
			return to, err
		}
		return view, err
	},
	Again: showPayAgain,
}

// errNoOrder means that the box holds no whole order number.
var errNoOrder = errors.New("no order has this number")

// errNoCode means that the phone can get no SMS now; the page says when it can.
var errNoCode = errors.New("the phone has had all the codes that it may get")

// submit checks or requests the payout. It returns where to go on, if anywhere.
func (p *payView) submit(v *shell.Visit) (to any, err error) {
	if err := p.prepare(v); err != nil {
		return nil, err
	}
	if p.Order == nil {
		return nil, errNoOrder
	}
	if v.Action() == "not_received" {
		return p.report(v)
	}
	if p.Photos != nil {
		if err := p.Photos.read(v); err != nil {
			return nil, err
		}
	}
	q, err := p.request(v)
	if err != nil {
		return nil, err
	}
	if v.Action() == "check" {
		return nil, p.judge(v, q)
	}
	if err := p.confirmExempt(v, q); errors.Is(err, errNoCode) {
		return nil, nil
	} else if err != nil {
		return nil, err
	}
	asked, err := v.Merchant.RequestPayout(v.Context(), q, v.Key(""))
	if err != nil {
		p.askAbout(v, err)
		return nil, p.explainResend(v, err)
	}
	address := shell.PayoutAddress(asked.Value.PayoutNo)
	if p.Photos != nil {
		if attached := p.Photos.attach(v, asked.Value.PayoutNo); !attached {
			address += "?photos=failed"
		}
	}
	to, err = v.GoOn(address)
	if next, ok := to.(shell.Redirect); ok && q.Payee != "" && v.PostFormValue(shell.ConfirmField) == "" { // no confirmation has shown the account
		to = shell.Forward(next)
	}
	return to, err
}

// confirmExempt asks for confirmation of a payout that would go out at once. For any other,
// entering the SMS code is the confirmation.
func (p *payView) confirmExempt(v *shell.Visit, q types.PayoutRequest) error {
	answer, err := v.Merchant.CheckPayout(v.Context(), q)
	if client.IsRefusal(err) { // otherwise the request records the refusal, or finds that it is a repetition
		return p.askInstead(v, err)
	}
	if err == nil && answer.Unsent != nil { // no money is held for a code that cannot come
		p.Judged = verdictOf(v, &q, &answer)
		return errNoCode
	}
	if err != nil || answer.Status != string(domain.Authorized) {
		return err
	}
	payee := &types.Payout{Payee: answer.Payee, PayeeOrigin: answer.PayeeOrigin}
	if q.Payee != "" && v.Text("payee") != "" { // whoever typed it must be able to check every digit
		payee.Payee = groupedAccount(q.Payee)
	}
	action := "pay"
	if opensClaim(&answer) {
		action = "pay_claim"
	}
	return v.Confirm(shell.Confirmation{Action: action, Amount: &q.Money, Payout: payee, Figures: shell.HashOf(answer.Payee), Facts: []display.KeyValue{
		v.Fact("order_no", q.OrderNo),
		{Key: v.Say("upload.field.item"), Value: cmp.Or(q.Article, p.Order.Item)},
		v.Fact("customer_account", cmp.Or(q.Customer, p.Order.Customer)), v.Fact("reason", parts.ReasonName(v, q.Reason)), v.Fact("replaces", q.Replaces),
	}})
}

// payView is the page, and what was typed into it.
type payView struct {
	Form    *display.Form
	OrderNo string
	askedNo string // by which a split order was found: a stop can apply to only one of its numbers
	Entry   string // where the person came from: one of domain.Entries
	Order   *types.Order
	Placed  *shell.Moment
	Status  string // of the order

	External string // the ticket that the payout is for
	Customer string // typed, for an order that names none

	Matches     []parts.OrderRow // where OrderNo is the end of a number, or a customer
	MoreMatches bool
	Unstored    []string // numbers that end with OrderNo, and that only payouts have
	AsNumber    string   // see asWholeNumber
	Ambiguous   bool     // OrderNo is a whole number of each match
	Elsewhere   []parts.OrderElsewhere
	MayAdd      bool // an order by hand
	Missing     *missingOrder
	typing

	Unit                                    *types.Money // has the currency of the amount
	Account                                 parts.AccountFields
	Amount, Reason, BuyerNote, InternalNote string
	Article                                 string   // chosen; "" is the whole order
	Articles                                []string // of the order, if it has several
	Reasons                                 []parts.ReasonOption
	Case                                    string       // the dispute case that this payout follows up
	TotalAfter                              *types.Money // see totalAfter
	Photos                                  *photosView  // nil if the user cannot attach any

	relation
	Choice *accountChoice // nil unless a replacement needs one

	Failure     string            // why the payout ended that the form was filled in from
	LostReason  string            // the label of the form's reason, if the order can no longer be paid for it
	ByLink      bool              // the customer gets a link, whose page shows a note to them
	NoClaimPage bool              // the shop pays by claim link, but none can be issued
	Sent        bool              // the form was submitted, so it stays even if no payout is possible now
	Closed      *shell.ProblemBox // why the merchant cannot pay at all
	Room        *room
	Judged      *verdict
	Lately      []types.Payout // nobody has looked for an order yet
	Several     bool           // whether several at once are open to the person
	Try         string         // an order to try with, in a demo

	Compensated *display.Choice
	Awaited     *types.Payout        // see awaitedOnOtherOrder
	MayMark     bool                 // the order's customer
	Records     []shell.ElsewhereRow // of what was paid elsewhere
	MayRecord   bool                 // a further one

	InPanel bool
	History []parts.RecordRow // of the order, in the panel

	PaidElsewhere string // see shopThatPaid
	Rejection     string // see LastRejection
}

// newPayView is what the address and the form say.
func newPayView(v *shell.Visit) *payView {
	view := &payView{
		Form: v.NewForm(), OrderNo: pasted.Visible(v.FormValue("order")), Entry: v.FormValue("entry"), Amount: strings.TrimSpace(v.FormValue("amount")),
		Reason: v.FormValue("reason"), Article: v.FormValue("article"), BuyerNote: v.FormValue("buyer_note"), InternalNote: v.FormValue("internal_note"),
		Customer: pasted.Visible(v.FormValue("customer_account")), Several: v.Can("batch-payouts"), Sent: v.Method == http.MethodPost,
		MayAdd: v.Can("put-orders"), External: strings.TrimSpace(v.FormValue("external")), InPanel: v.Panel != nil, Photos: newPhotosView(v),
	}
	if id := v.FormValue("case"); domain.IsPayoutNo(domain.PayoutOfDispute(id)) {
		view.Case = id
	}
	if !slices.Contains(domain.Entries, view.Entry) {
		view.Entry = "console"
	}
	return view
}

// StartsAtAccount reports whether Pay again has filled in everything but a new account.
func (p *payView) StartsAtAccount() bool {
	return p.From != "" && !p.Sent && p.Choice != nil && p.Choice.Answer == otherAccount
}

// HasExtras reports whether the folded part of the form has something in it.
func (p *payView) HasExtras() bool {
	hasPhotos := p.Photos != nil && len(p.Photos.Kept) > 0
	return hasPhotos || p.BuyerNote+p.InternalNote+p.Article != ""
}

// latelyShown is how many payouts of one's own are on the page before there is an order.
const latelyShown = 5

// prepare finds what the API says of the order and of what is possible for it.
func (p *payView) prepare(v *shell.Visit) error {
	ctx := v.Context()
	if p.OrderNo == "" {
		if demo := v.Console.Options.Demo; demo != nil && demo.Order != nil {
			p.Try = demo.Order(ctx, v.Merchant.ID())
		}
		if v.About.Service.State != "open" { // then there is something else to do first
			obstacles, err := parts.Obstacles(v)
			if err != nil {
				return err
			}
			if len(obstacles.Failures) > 0 {
				p.Closed = &shell.ProblemBox{Title: v.Say("pay.impossible"), Rules: v.Problem(obstacles).Rules}
			}
		}
		filter := client.PayoutFilter{}
		if v.Caller.Role == string(domain.RoleAgent) {
			filter.Agent = v.Caller.Subject
		}
		lately, err := v.Merchant.PayoutsPage(ctx, filter, client.Page{Limit: latelyShown})
		p.Lately = lately.Payouts
		return err
	}
	order, err := p.orderOrTyped(v)
	if err != nil {
		return err
	}
	p.Order, p.Placed, p.Status = &order, v.At(order.PlacedAt), parts.OrderState(v, cmp.Or(order.StateRead, order.State))
	p.Account, p.Unit = parts.NewAccountFields(v, order.PayeeKinds), &types.Money{Amount: "0", Currency: v.About.Profile.Currency}
	if p.InPanel {
		if p.History, err = panelHistory(v, &order); err != nil {
			return err
		}
	}
	if articles := domain.Each(order.Articles); len(articles) > 1 {
		p.Articles = articles
	}
	p.Records, p.MayRecord = parts.ElsewhereRows(v, order.PaidElsewhere), p.Typed == nil && v.Open(&shell.PaidElsewherePage)
	p.Compensated = compensated(v, p.OrderNo)
	p.Awaited = awaitedOnOtherOrder(v, &order)
	if err := p.checkOvertaken(v); err != nil {
		return err
	}
	reasons, err := parts.AllowedReasons(v)
	if err != nil {
		return err
	}
	if len(reasons) == 0 {
		return v.Wrong("pay.noreason")
	}
	p.Reasons = parts.ReasonOptions(v, reasons)
	if err := p.relate(v); err != nil {
		return err
	}
	p.PaidElsewhere = shopThatPaid(v, p.OrderNo)
	p.Rejection, err = parts.LastRejection(v, p.OrderNo)
	if err != nil {
		return err
	}
	p.Room, err = p.roomFor(v, domain.PayoutOfDispute(p.Case), p.Replaced, p.Because)
	if err != nil {
		return err
	}
	if err := p.askAboutEarlier(v); err != nil {
		return err
	}
	if err := p.findRoomByReplacing(v); err != nil {
		return err
	}
	if err := p.findResent(v); err != nil {
		return err
	}
	p.Room.NeedsCustomer = p.Room.NeedsCustomer || p.asksTypedCustomer()
	p.TotalAfter = p.totalAfter(v)
	if p.Room.OnlyReason != "" {
		p.offerOnly(v, p.Room.OnlyReason)
	}
	p.MayMark = !p.InPanel && order.Customer != "" && !display.IsErased(order.Customer) && v.Open(&shell.MarksPage)
	p.NoClaimPage = p.Room.NeedsPayee && !p.Room.NoRail && (order.Payee == "" || p.Room.PayeeAbsent) && v.Deciding.PayeeSource == domain.PayeeSourceClaim
	p.ByLink = v.Deciding.PayeeSource == domain.PayeeSourceClaim && !p.NoClaimPage
	p.Room.ClaimReview = claimReview(v, &order, p.Room)
	overdrawn := order.Remaining != nil && strings.HasPrefix(order.Remaining.Amount, "-") // by a payout that did not arrive
	if p.Room.Obstacle != nil || p.Room.OnlyReason != "" || overdrawn {
		order.Remaining = nil
	}
	return p.chooseAccount(v)
}

// request is what the form asks for.
func (p *payView) request(v *shell.Visit) (types.PayoutRequest, error) {
	q := p.newRequest("")
	if p.Room.NeedsCustomer {
		q = p.newRequest(p.Customer)
		if !person.Identifies(p.Customer) {
			return q, v.WrongField("customer_account", "pay.customer.missing")
		}
	}
	q.Reason, q.BuyerNote, q.InternalNote, q.External = p.Reason, p.BuyerNote, p.InternalNote, p.External
	if slices.Contains(p.Articles, p.Article) { // an import may have renamed it meanwhile, which must not stop the payout
		q.Article = p.Article
	}
	var err error
	if q.Money, err = parts.Money(v, p.Amount); err != nil {
		return q, err
	}
	if err := p.relation.complete(v, &q); err != nil {
		return q, err
	}
	if err := p.completeRest(v, &q); err != nil {
		return q, err
	}
	if err := p.Choice.checkNotBoth(v, &p.Account); err != nil {
		return q, err
	}
	if q.Payee, err = p.Account.Payee(v); err != nil {
		return q, err
	}
	if p.Choice != nil {
		if err := p.Choice.complete(v, &q); err != nil {
			return q, err
		}
	}
	if p.Reason == "" {
		return q, v.WrongField("reason", "pay.reason.missing")
	}
	return q, nil
}
