package pay

import (
	"cmp"
	"errors"
	"net/url"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/console/display"
	"github.com/amends-ledger/amends/internal/console/parts"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/payout"
)

// relation is what the Pay form says about the order's other payouts. Each answer carries the
// numbers of the payouts that it was given for, so it never applies to another one.
type relation struct {
	From     string        // the payout whose Pay again opened the form
	Replaced *types.Payout // the newest payout of the chain that the request joins

	Because domain.Because // why, if that payout is waiting or paid

	Earlier  []parts.EarlierPayout // to ask about, if From is empty
	Answer   string                // one of their answers, or Additional
	answered *types.Payout         // that Answer names

	Suspects  []parts.EarlierPayout // further ones, which the ledger has asked about
	confirmed []string              // those of them that the request comes on top of

	resent *types.Payout // the paid payout that is said not to have arrived

	Underpaid *parts.EarlierPayout // whose rest is owed, unless Earlier has it
	Rest      string               // the answer: its number, or "other"
}

// Lowers reports whether the owner pays less than From asks for.
func (r *relation) Lowers() bool { return r.Because == domain.BecauseLowered }

// relate finds the payout that the form replaces, if any.
func (p *payView) relate(v *shell.Visit) error {
	p.confirmed = strings.Fields(strings.Join(v.PostForm["additional_to"], " "))
	for _, no := range p.confirmed[:min(len(p.confirmed), domain.MaxAdditionalTo)] {
		p.addSuspect(v, no)
	}
	if err := p.dropResolvedCase(v); err != nil {
		return err
	}
	p.takeDisputedArticle(v)
	if no := v.FormValue("from"); no != "" {
		was, err := p.payoutOfOrder(v, no)
		if err != nil {
			return err
		}
		if p.InPanel && !v.InPanel(was) {
			return shell.OutsidePanel()
		}
		if v.FormValue("less") != "" && was.Status != string(domain.Refused) {
			p.Because = domain.BecauseLowered
		}
		if !p.Sent {
			p.refill(v, was)
		}
		if was.Status != string(domain.Refused) {
			p.From = was.PayoutNo
			if err := p.replace(v, was); err != nil {
				return err
			}
			p.Failure = parts.WhyEnded(v, p.Replaced)
			return nil
		}
		if err := p.keepCase(v, no); err != nil {
			return err
		}
	}
	p.Answer, p.Rest = v.Text("unpaid"), v.Text("rest")
	no, isMistake := strings.CutPrefix(p.Answer, parts.MistakePrefix)
	switch {
	case !domain.IsPayoutNo(no):
		return nil
	case isMistake:
		p.Because = domain.BecauseMistake
	case slices.Contains(v.PostForm["shown_paid"], no): // one that was paid since is no complaint
		p.Because = domain.BecauseNotReceived
	}
	was, err := p.payoutOfOrder(v, no)
	if err != nil {
		return err
	}
	p.answered = was
	return p.replace(v, was)
}

// findRoomByReplacing offers the form on an order that has no room for a further payout, if replacing one
// that the form asks about would be accepted. It tries only the newest of each kind, because each try
// reads all payouts of the order, and those of one kind free the same limits.
func (p *payView) findRoomByReplacing(v *shell.Visit) error {
	if p.Replaced != nil {
		return nil
	}
	type kind struct {
		status                  string
		because                 domain.Because
		needsCase, hasAllowance bool
	}
	tried := map[kind]bool{}
	for _, row := range slices.Backward(p.Earlier) {
		if p.Room.Obstacle == nil && p.Room.OnlyReason == "" {
			return nil
		}
		k := kind{row.Status, because(row), row.Offers(payout.Report), row.Reason == v.Deciding.AllowanceReason}
		if tried[k] {
			continue
		}
		tried[k] = true
		room, err := p.roomFor(v, "", &row.Payout, because(row))
		if err != nil {
			return err
		}
		if room.Obstacle == nil {
			p.Room = room
		}
	}
	return nil
}

func (p *payView) payoutOfOrder(v *shell.Visit, no string) (*types.Payout, error) {
	was, err := v.Merchant.Payout(v.Context(), no)
	if client.IsNotFound(err) || err == nil && was.OrderNo != p.Order.OrderNo && !slices.Contains(p.Order.Parts, was.OrderNo) {
		return nil, v.Wrong("pay.replaces.unrelated", "payout", no)
	}
	return &was, err
}

// dropResolvedCase makes a form that has outlived its case an ordinary one. Without an open case, naming the
// disputed payout would declare the request additional to it, which only the rest of an underpayment is.
func (p *payView) dropResolvedCase(v *shell.Visit) error {
	if p.Case == "" || p.isSentAgain(v) || !v.Can("list-payout-events") { // agents cannot read the case itself
		return nil
	}
	disputed, err := v.Merchant.Payout(v.Context(), domain.PayoutOfDispute(p.Case))
	if client.IsNotFound(err) {
		return nil
	}
	if err != nil || payout.AwaitsFollowUp(&disputed, p.Case) {
		return err
	}
	p.Case = ""
	if !p.Sent {
		p.Amount = "" // the link has what the case owed
	}
	return nil
}

// takeDisputedArticle starts a follow-up with the article of the disputed payout, so that reports count both for it.
func (p *payView) takeDisputedArticle(v *shell.Visit) {
	if p.Case == "" || p.Sent || p.InPanel {
		return
	}
	disputed, err := p.payoutOfOrder(v, domain.PayoutOfDispute(p.Case))
	if err == nil { // paying does not depend on it
		p.Article = disputed.Article
	}
}

func (p *payView) refill(v *shell.Visit, was *types.Payout) {
	p.Amount, p.Reason = was.Money.Amount, was.Reason
	switch {
	case p.Lowers():
		p.Amount = ""
	case was.Promise != nil:
		p.Amount = cmp.Or(was.Promise.Due, &was.Promise.Promised).Amount
	}
	p.Article = was.Article
	p.Failure = parts.EarlierCause(v, was)
	p.BuyerNote, p.InternalNote = was.BuyerNote, was.InternalNote
	if was.Status == string(domain.Refused) { // the form repeats that request, and replaces nothing
		p.External = was.External
	}
}

// replace makes the request a replacement in the chain of a payout.
func (p *payView) replace(v *shell.Visit, was *types.Payout) (err error) {
	p.Replaced = was
	if no := newestOfChain(v, was); no != was.PayoutNo && p.Because == "" {
		p.Replaced, err = p.payoutOfOrder(v, no)
	}
	if err != nil {
		return err
	}
	if p.Replaced.Replaceable == "" && was.Replaceable != "" { // the customer has paid the newest one back
		p.Replaced = was
	}
	return p.keepCase(v, p.Replaced.PayoutNo)
}

// newestOfChain keeps to the payout that the form showed, so that a form that is sent again makes the same
// request. The ledger links it to the chain's end anyway.
func newestOfChain(v *shell.Visit, p *types.Payout) string {
	chain, shown := domain.Each(p.Chain), v.Text("shown")
	newest := p.PayoutNo
	for _, member := range chain {
		if member.PayoutNo == shown {
			return shown
		}
		newest = member.PayoutNo
	}
	return newest
}

// keepCase makes the request a follow-up for the open case that a payout followed up, if any.
func (p *payView) keepCase(v *shell.Visit, no string) error {
	if p.Case != "" || p.InPanel || !v.Can("list-payout-events") {
		return nil
	}
	was, err := v.Merchant.Payout(v.Context(), no)
	if err != nil || was.Earlier == "" {
		return err
	}
	disputed, err := v.Merchant.Payout(v.Context(), was.Earlier)
	if client.IsNotFound(err) { // a request may name anything as its earlier payout
		return nil
	}
	p.Case = disputed.OpenDispute
	return err
}

func limitsResend(f types.Failure) bool { return payout.CountsEarlier(domain.Rule(f.Rule)) }

// Reportable returns the payouts that cannot be sent again before a case is upheld, and have none yet.
func (p *payView) Reportable() []parts.EarlierPayout {
	return slices.DeleteFunc(slices.Clone(p.Earlier), func(e parts.EarlierPayout) bool { return !e.Offers(payout.Report) || e.IsDisputed() })
}

// report passes on that one of the order's payouts did not arrive.
func (p *payView) report(v *shell.Visit) (any, error) {
	was, err := p.payoutOfOrder(v, v.Text("payout"))
	if err != nil {
		return nil, err
	}
	complaint := types.DisputeOpen{Kind: domain.DisputeNotReceived, Why: v.Text("why")}
	if _, err := v.Merchant.Contest(v.Context(), was.PayoutNo, complaint, v.Key("dispute")); err != nil {
		return nil, err
	}
	return v.GoTo(shell.Root + "/pay?order=" + url.QueryEscape(p.OrderNo))
}

// findResent notes the paid payout that the form sends again, if any. It needs p.Room.
func (p *payView) findResent(v *shell.Visit) error {
	was := p.Replaced
	if was == nil && p.Case != "" && !p.InPanel {
		disputed, err := p.payoutOfOrder(v, domain.PayoutOfDispute(p.Case))
		if _, unrelated := errors.AsType[*shell.Mistake](err); err != nil && !unrelated {
			return err
		}
		was = disputed
	}
	if was == nil || was.Status != string(domain.Paid) || was.Misdirected {
		return nil
	}
	if p.Because != domain.BecauseNotReceived && !parts.IsDisputed(was) {
		return nil
	}
	p.resent = was
	p.hideShortRange()
	if p.Room.usedUp {
		p.Room.Obstacle = v.Problem(p.wayToResend(v))
	}
	return nil
}

// fallsShort reports whether the largest possible amount is less than the resent payout. nil is no amount.
func (p *payView) fallsShort(most *types.Money) bool {
	if p.resent == nil {
		return false
	}
	return most == nil || parts.LessThan(*most, p.resent.Money, domain.Currency(most.Currency))
}

func (p *payView) hideShortRange() {
	if p.fallsShort(p.Room.Most) {
		p.Room.Most, p.Room.Freely = nil, nil
	}
}

// explainResend replaces a refusal by a limit that counts the resent payout, and returns any other error as it is.
func (p *payView) explainResend(v *shell.Visit, err error) error {
	refused, ok := errors.AsType[*types.Problem](err)
	if !ok || refused.Deciding >= len(refused.Failures) {
		return err
	}
	if limitsResend(refused.Failures[refused.Deciding]) && p.fallsShort(refused.Largest) {
		return p.wayToResend(v)
	}
	return err
}

func (p *payView) wayToResend(v *shell.Visit) error {
	money, _ := display.ShowMoney(p.resent.Money) // the API wrote it
	var try []shell.Step
	if !parts.IsDisputed(p.resent) {
		try = append(try, shell.Step{Text: v.Say("pay.resend.report") + " "})
	}
	try = append(try, shell.Step{Text: v.Say("pay.resend.uphold", "money", money)})
	if href := parts.NewEarlierPayout(v, *p.resent).Href; href != "" {
		try = append(try, shell.Step{Text: v.Say("advice.link", "page", p.resent.PayoutNo), Href: href})
	}
	return &shell.Mistake{Text: v.Say("pay.resend.counts", "money", money), Try: try}
}
