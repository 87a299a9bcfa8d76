package pay

import (
	"slices"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/console/display"
	"github.com/amends-ledger/amends/internal/console/parts"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/text/explain"
)

// room is how much can be requested.
type room struct {
	Least    *types.Money // nothing smaller is possible; nil: no minimum
	Most     *types.Money // nothing larger is possible, even with approval
	Freely   *types.Money // more needs an approval; nil: nothing does
	From     *types.Money // the figures do not hold for less; nil: they do
	Limits   []limitLeft
	Obstacle *shell.ProblemBox // why no amount is possible
	usedUp   bool              // see limitsResend

	// OnlyWallet is set if a top-up would remove the obstacle. The form then stays, because only a refusal
	// that the ledger has recorded reminds the owner of the customer.
	OnlyWallet bool

	// The order lacks these, so the request has to supply them.
	NeedsCustomer, NeedsPayee bool
	PayeeAbsent               bool // the order's account cannot be paid
	PayeeDoubtful             bool // it may have an error
	NoRail                    bool

	hasUnsettled bool // a promise of the purchase is not plainly paid
	hasEarlier   bool // the API asks about earlier payouts, whatever the reason and the amount

	ClaimReview *types.Money // a claim above it needs an approval of its own; nil: none does

	Marked     bool   // the owner has marked the customer
	OnlyReason string // set if only the reason with an allowance can be paid, whose limits these are
	Allowance  string // otherwise, what is possible for that reason
}

// limitLeft is one limit.
type limitLeft struct {
	Name       string
	Left       types.Money
	Of         types.Money
	Used       bool
	Approvable bool // an approval lifts it
}

// roomFor reads the limits for the form's order. earlier is the disputed payout to follow up, and replaced
// the payout to replace, if any. The form's reason changes the figures, but never hides the form: it
// can be changed there.
func (p *payView) roomFor(v *shell.Visit, earlier string, replaced *types.Payout, because domain.Because) (*room, error) {
	var options []client.Option
	if replaced != nil {
		options = append(options, client.Replacing(replaced.PayoutNo), client.Because(string(because)))
	}
	limits, err := p.limits(v, earlier, options...)
	if err != nil {
		return nil, err
	}
	r := addAllowance(v, roomWithin(v, &limits), limits)
	if r.Obstacle != nil || !p.offersReason() {
		return r, nil
	}
	limits, err = p.limits(v, earlier, append(options, client.ForReason(p.Reason))...)
	if err != nil {
		return nil, err
	}
	if own := roomWithin(v, &limits); own.Most != nil {
		r.Most, r.Freely, r.From, r.Limits = own.Most, own.Freely, own.From, own.Limits
	}
	return r, nil
}

func (p *payView) offersReason() bool {
	return slices.ContainsFunc(p.Reasons, func(o parts.ReasonOption) bool { return o.Code == p.Reason })
}

// claimReview returns the limit for typed accounts if it may stop an agent's payout later, and nil otherwise.
// Whoever has seen a claim link could enter the account, so the claim counts as typed by them.
func claimReview(v *shell.Visit, order *types.Order, r *room) *types.Money {
	policy := v.Deciding
	byLink := policy.PayeeSource == domain.PayeeSourceClaim && policy.ClaimLinksToStaff && order.Payee == ""
	controlled := v.Caller.Role == string(domain.RoleAgent) && policy.PayeeNotOnOrder == domain.PayeeRequireApproval
	if !byLink || !controlled || r.Most == nil {
		return nil
	}
	var limit int64
	if policy.PayeeReviewMax != nil {
		limit = policy.PayeeReviewMax.Minor
	}
	if limit >= display.MinorOf(types.Sum(*r.Most)) {
		return nil
	}
	return new(display.Minor(limit, domain.Currency(r.Most.Currency)))
}

// setRange shows the figures of a dry run. found may be nil.
func (r *room) setRange(found *types.AmountRange) {
	if found == nil {
		return
	}
	r.Most, r.Freely, r.From = &found.Maximum, nil, found.From
	if found.WithoutApproval != found.Maximum {
		r.Freely = &found.WithoutApproval
	}
}

// Help is the line under the amount.
func (r *room) Help(lang explain.Lang) string {
	if r.Most == nil {
		return ""
	}
	most, _ := display.ShowMoney(r.Most) // the API wrote these amounts
	text := display.Say(lang, "pay.room.most", "most", most)
	if r.Freely != nil && display.IsZero(*r.Freely) {
		text = display.Say(lang, "pay.room.approval.only", "most", most)
	} else if r.Freely != nil {
		free, _ := display.ShowMoney(r.Freely)
		text = display.Say(lang, "pay.room.approval", "free", free, "most", most)
	}
	if r.ClaimReview != nil {
		limit, _ := display.ShowMoney(r.ClaimReview)
		text = display.Say(lang, "pay.room.claim", "limits", text, "limit", limit)
	}
	if r.From == nil {
		return text
	}
	from, _ := display.ShowMoney(r.From)
	return display.Say(lang, "pay.room.from", "limits", text, "from", from)
}

func roomWithin(v *shell.Visit, limits *types.PayoutLimits) *room {
	currency := domain.Currency(v.About.Profile.Currency)
	r := &room{Marked: limits.CustomerMarked, Least: limits.Minimum, NeedsCustomer: limits.NeedsCustomer, NeedsPayee: limits.NeedsPayee}
	r.PayeeAbsent, r.PayeeDoubtful, r.NoRail = limits.PayeeAbsent, limits.PayeeDoubtful, limits.NoRail
	r.hasUnsettled, r.hasEarlier = limits.Unsettled != nil, len(limits.EarlierPayouts) > 0
	if r.NoRail && len(limits.Obstacles) == 0 {
		r.Obstacle = &shell.ProblemBox{Title: v.Say("pay.impossible"), Rules: []shell.RuleBox{{What: v.Say("pay.no_rail")}}}
		return r
	}
	if len(limits.Obstacles) > 0 {
		r.Obstacle = &shell.ProblemBox{Title: v.Say("pay.impossible")}
		obstacles := limits.Obstacles
		r.OnlyWallet = !r.NoRail && parts.OnlyNeedsTopUp(obstacles)
		if i := slices.IndexFunc(obstacles, isOrderMissing); i >= 0 { // the others may only follow from that
			obstacles = obstacles[i : i+1]
		}
		for _, f := range obstacles {
			r.usedUp = r.usedUp || limitsResend(f)
			box := v.Rule(&f)
			if limit, used, isAmount := shell.Figures(&f, currency); isAmount && f.Asked != "" {
				box = v.Exhausted(&f, display.Minor(max(limit-used, 0), currency))
			}
			r.Obstacle.Rules = append(r.Obstacle.Rules, box)
		}
		return r
	}
	for _, l := range limits.Amounts {
		name := v.LimitName(&types.Failure{Rule: l.Rule, Name: l.Name})
		r.Limits = append(r.Limits, limitLeft{Name: name, Left: l.Left, Of: l.Limit, Used: l.Left != l.Limit, Approvable: l.Approvable})
	}
	r.setRange(limits.Range)
	return r
}

// opensClaim reports whether a request makes its payout wait for the customer's account.
func opensClaim(r *types.PayoutReceipt) bool {
	return slices.ContainsFunc(r.Events, func(e types.Event) bool { return e.Type == domain.TypeName(domain.ClaimOpened{}) })
}

// reasonsInView is how many reasons Pay shows without a further tap.
const reasonsInView = 4

var commonReasons = []string{domain.ReasonPriceDifference, domain.ReasonShipping, domain.ReasonQuality}

// isUsual holds for every reason of a shop that has few, or none of the common ones.
func (p *payView) isUsual(r parts.ReasonOption) bool {
	isCommon := func(r parts.ReasonOption) bool { return slices.Contains(commonReasons, r.Code) }
	return isCommon(r) || r.Code == p.Reason || len(p.Reasons) <= reasonsInView || !slices.ContainsFunc(p.Reasons, isCommon)
}

// UsualReasons are in view on the Pay form.
func (p *payView) UsualReasons() []parts.ReasonOption {
	return slices.DeleteFunc(slices.Clone(p.Reasons), func(r parts.ReasonOption) bool { return !p.isUsual(r) })
}

// RareReasons are folded.
func (p *payView) RareReasons() []parts.ReasonOption {
	return slices.DeleteFunc(slices.Clone(p.Reasons), p.isUsual)
}

// addAllowance adds the reason that has its own allowance to the room that all other reasons have.
func addAllowance(v *shell.Visit, r *room, limits types.PayoutLimits) *room {
	a := limits.Allowance
	if a == nil {
		if isRefunded(limits.Obstacles) {
			hint := shell.Step{Text: allowanceHint(v)}
			r.Obstacle.Rules[0].Try = append(r.Obstacle.Rules[0].Try, hint)
		}
		return r
	}
	refunded := isRefunded(limits.Obstacles)
	limits.Obstacles, limits.Amounts, limits.Range = a.Obstacles, a.Amounts, a.Range
	own := roomWithin(v, &limits)
	switch {
	case r.Obstacle == nil && own.Most != nil:
		most, _ := display.ShowMoney(own.Most) // it accepts a Money
		r.Allowance = v.Say("pay.allowance", "reason", parts.ReasonName(v, a.Reason), "most", most)
	case own.Most != nil, refunded:
		own.OnlyReason = a.Reason
		return own
	}
	return r
}

// allowanceHint says what keeps return postage from being paid on a refunded order.
func allowanceHint(v *shell.Visit) string {
	if p, err := v.NextPolicy(); err == nil && p.AllowanceAmount != nil {
		return v.Say("pay.allowance.disabled", "reason", parts.ReasonName(v, p.AllowanceReason))
	}
	return v.Say("pay.allowance.off")
}

func isRefunded(obstacles []types.Failure) bool {
	return slices.ContainsFunc(obstacles, func(f types.Failure) bool {
		return f.Rule == string(domain.RuleOrderStateForbidden) && f.Name == domain.OrderRefunded
	})
}

// offerOnly leaves one reason in the form. It selects it only if the form has none, so that a refund
// never turns a sent form or Pay again into a payout for something else.
func (p *payView) offerOnly(v *shell.Visit, reason string) {
	p.Reasons = slices.DeleteFunc(p.Reasons, func(o parts.ReasonOption) bool { return o.Code != reason })
	switch {
	case p.Reason == "" && !p.Sent:
		p.Reason = reason
	case p.Reason != "" && p.Reason != reason:
		p.LostReason = parts.ReasonName(v, p.Reason)
	}
}
