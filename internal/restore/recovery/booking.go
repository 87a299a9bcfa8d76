package recovery

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/books/statementfile"
	"github.com/amends-ledger/amends/internal/workflow"
)

// bookPayments books the lost payouts. The rails' other lines that may change an outcome, such as returns,
// then go through ordinary reconciliation.
func (r *run) bookPayments(ctx context.Context) error {
	pending := map[source][]domain.StatementLine{}
	reconcileLater := func(merchant string, p *payment) {
		from := source{merchant, p.rail, p.ofAccount}
		pending[from] = append(pending[from], p.lines...)
	}
	var known []*payment
	// A payout's last transfer comes first: the provider failed the earlier ones.
	payments := slices.SortedStableFunc(slices.Values(r.payments), func(a, b *payment) int { return transferOf(b.number) - transferOf(a.number) })
	for _, p := range payments {
		if err := r.catchUpAfterCorrection(ctx, p.number); err != nil {
			return err
		}
		payout, err := r.session.FindPayout(ctx, p.number)
		if err != nil {
			return err
		}
		if payout != nil && payout.Rail != "" && payout.Rail != p.rail && payout.RailRef == p.number { // another rail pays from the same account
			continue
		}
		if payout == nil && !slices.ContainsFunc(p.lines, movedMoney) {
			if merchant := r.reportFailure(p); merchant != "" { // reconciliation opens its break
				reconcileLater(merchant, p)
			}
			continue
		}
		merchant, agrees, err := r.bookPayment(ctx, p, payout)
		if err != nil {
			return err
		}
		if merchant == "" {
			continue
		}
		if known = append(known, p); !agrees {
			reconcileLater(merchant, p)
		}
	}
	for _, from := range slices.SortedFunc(maps.Keys(pending), func(a, b source) int { return cmp.Compare(fmt.Sprint(a), fmt.Sprint(b)) }) {
		if err := r.reconcile(ctx, from, pending[from]); err != nil {
			return err
		}
	}
	for _, p := range known {
		if err := r.closeBreaks(ctx, p); err != nil {
			return err
		}
	}
	return nil
}

// source is where lines are from.
type source struct {
	merchant, rail string
	account        bool // as payment.ofAccount
}

func isReturn(l domain.StatementLine) bool { return l.Outcome == domain.LineReturned }

func movedMoney(l domain.StatementLine) bool { return l.Outcome != domain.LineFailed }

func transferOf(reference string) int {
	_, n := domain.ParseReference(reference)
	return n
}

// catchUpAfterCorrection makes the next query see a payout that this run has booked under a later
// reference.
func (r *run) catchUpAfterCorrection(ctx context.Context, reference string) error {
	if r.bookedLaterTransfer(reference) {
		return r.catchUp(ctx)
	}
	return nil
}

func (r *run) bookedLaterTransfer(reference string) bool {
	no, n := domain.ParseReference(reference)
	for n++; n <= domain.MaxTransfers; n++ {
		if r.booked[domain.TransferReference(no, n)] {
			return true
		}
	}
	return false
}

// bookPayment returns the merchant that has the payout afterwards, if one does, and whether the payout's
// state accounts for all of the lines.
func (r *run) bookPayment(ctx context.Context, p *payment, payout *types.Payout) (merchant string, agrees bool, err error) {
	// A fee can have the payout's number, so the payment is the largest line.
	slices.SortStableFunc(p.lines, func(a, b domain.StatementLine) int { return cmp.Compare(b.Money.Minor, a.Money.Minor) })
	// A return proves a payment too, whose own line may be older than the files.
	i := slices.IndexFunc(p.lines, func(l domain.StatementLine) bool { return l.Outcome == domain.LinePaid })
	var paid domain.StatementLine
	if i >= 0 {
		paid = p.lines[i]
	} else if i = slices.IndexFunc(p.lines, func(l domain.StatementLine) bool { return l.Outcome == domain.LineReturned }); i >= 0 {
		paid = p.lines[i]
		paid.RailID = ""
	}
	onlyPaid := len(p.lines) == 1 && paid.Outcome == domain.LinePaid
	o := r.ownerOf(p.number)
	inLog := payout != nil && payout.Status != string(domain.Refused)
	switch {
	case inLog:
		same := i >= 0 && payout.Money == *workflow.WireMoney(paid.Money)
		if payout.RailRef != "" && (payout.RailRef != p.number || slices.Contains(unsubmitted, payout.Status)) {
			return payout.Merchant, false, nil // it has several transfers, which reconciliation tells apart
		}
		if payout.Claim == types.ClaimRequired && slices.Contains(unsubmitted, payout.Status) && len(p.lines) <= 2 && slices.ContainsFunc(p.lines, isReturn) {
			return payout.Merchant, true, nil // the account was rejected, and the customer can still claim
		}
		if !same || !slices.Contains(unsubmitted, payout.Status) {
			failed := i < 0 && (payout.Status == string(domain.Failed) || slices.Contains(unsubmitted, payout.Status))
			return payout.Merchant, failed || same && onlyPaid && payout.Status == string(domain.Paid), nil
		}
		o = owner{merchant: payout.Merchant, orderNo: payout.OrderNo}
	case i < 0 || p.explained && o.merchant == "": // no money moved, or an operator found that it is not ours
		return "", false, nil
	case payout != nil: // a retry of the lost request was refused
		o = requesterOf(payout).or(o)
	}
	if o.merchant = cmp.Or(o.merchant, p.merchant, r.session.Only, r.onlyMerchant(p.rail)); o.merchant == "" {
		return "", false, r.leaveOpen(ctx, p, paid, r.say("recover.no_merchant"))
	}
	if !inLog && r.showFirst(paid, o.merchant) {
		return "", false, nil
	}
	why, err := r.book(ctx, p.rail, p.evidence, paid, o)
	if why != "" {
		return "", false, r.leaveOpen(ctx, p, paid, why)
	}
	if !inLog && o.orderNo == "" {
		r.report.WithoutOrder++
	}
	return o.merchant, onlyPaid, err
}

func requesterOf(p *types.Payout) owner {
	return owner{merchant: p.Merchant, orderNo: p.OrderNo, reason: p.Reason, requestedBy: p.RequestedBy}
}

// onlyMerchant is the one merchant that a rail can have paid for; "" if there are several.
func (r *run) onlyMerchant(rail string) string {
	served := r.merchants
	if c := r.connection(rail); c != nil && len(c.Merchants) > 0 {
		served = c.Merchants
	}
	if len(served) == 1 {
		return served[0]
	}
	return ""
}

// book returns the ledger's reason if it rejects the booking.
func (r *run) book(ctx context.Context, rail, evidence string, paid domain.StatementLine, o owner) (why string, err error) {
	booking := r.withOrder(ctx, Action{
		Action: actionBooked, Merchant: o.merchant, Subject: paid.Reference, Money: paid.Money.String(), OrderNo: o.orderNo, RailID: paid.RailID,
	})
	if !r.request.DryRun {
		_, err = r.bookLost(ctx, o, paid.Reference, types.LostPayout{
			Money: *workflow.WireMoney(paid.Money), Rail: rail, RailID: paid.RailID, Evidence: evidence, OrderNo: o.orderNo, Reason: o.reason, RequestedBy: o.requestedBy,
		})
	}
	if why = rejection(err); why != "" {
		return why, nil
	}
	if err == nil {
		r.progress.Lacks = true
		r.did(booking)
	}
	return "", err
}

// withOrder reports a mistyped order, and adds an order's payee while there is still time to compare it.
// An unknown order is booked all the same, because it may have been lost too. Call it first: a booking makes its order known.
func (r *run) withOrder(ctx context.Context, a Action) Action {
	if a.OrderNo == "" {
		return a
	}
	no, _ := domain.ParseReference(a.Subject)
	order, err := r.o.Ledger.Merchant(a.Merchant).Order(ctx, a.OrderNo)
	a.OrderIsUnknown = client.IsNotFound(err) && r.typed[no].orderNo != ""
	if a.OrderIsUnknown {
		r.check(r.say("recover.order.unknown", "payout", no, "order", a.OrderNo))
	}
	if r.request.DryRun {
		a.OrderPayee = cmp.Or(order.Payee, order.Customer)
	}
	return a
}

// bookLost books a payout with the links of its request, if that has survived.
func (r *run) bookLost(ctx context.Context, o owner, reference string, lost types.LostPayout) (client.Answer[types.Changed], error) {
	lost.Replaces, lost.AdditionalTo = r.originalOf(reference), o.additionalTo
	answer, err := r.o.Ledger.Merchant(o.merchant).BookLostPayout(ctx, reference, lost)
	for _, e := range decodeKnown(answer.Value.Events) {
		r.reportAssumedReplacement(e)
	}
	return answer, err
}

// reportAssumedReplacement names a customer whom a booking took off the unpaid list by its amount alone.
func (r *run) reportAssumedReplacement(e domain.Event) {
	replaced, ok := e.(domain.PayoutReplaced)
	if ok && !slices.Contains(r.replacedBy(replaced.By), replaced.Payout) {
		r.check(r.say("recover.assumed", "payout", replaced.By, "other", replaced.Payout))
	}
}

// replacedBy returns the payouts that surviving requests show a transfer to replace, oldest first.
func (r *run) replacedBy(reference string) (chain []string) {
	no, _ := domain.ParseReference(reference)
	for r.replaces[no] != "" && len(chain) < domain.MaxChain {
		no = r.replaces[no]
		chain = slices.Insert(chain, 0, no)
	}
	return chain
}

// originalOf returns the oldest of replacedBy, or "".
func (r *run) originalOf(reference string) string { return cmp.Or(r.replacedBy(reference)...) }

// leaveOpen makes sure that a payment that was not booked has a break.
func (r *run) leaveOpen(ctx context.Context, p *payment, paid domain.StatementLine, why string) error {
	r.unresolved(r.say("recover.unbooked", "payout", p.number, "money", paid.Money, "rail", p.rail, "why", why))
	for _, l := range p.lines {
		if r.request.DryRun || l.Outcome == domain.LineFailed || slices.ContainsFunc(p.breaks, func(b openBreak) bool { return b.outcome == l.Outcome }) {
			continue
		}
		if _, err := r.o.Ledger.OpenUnassignedBreak(ctx, types.UnassignedBreak{Rail: p.rail, Line: statementfile.WireLine(l)}); err != nil {
			return err
		}
	}
	return nil
}

// reconcile imports lines of known payouts as a statement that expects no further line.
func (r *run) reconcile(ctx context.Context, from source, lines []domain.StatementLine) error {
	if r.request.DryRun {
		return nil
	}
	merchant, rail := from.merchant, from.rail
	for _, indexes := range domain.StatementParts(lines, nil) {
		p := statementfile.Part{Merchant: r.o.Ledger.Merchant(merchant)}
		p.Rail, p.Account = rail, from.account
		for _, i := range indexes.Lines {
			at := cmp.Or(lines[i].SettledAt, r.o.Now())
			if begin := statementfile.DayOf(at, time.UTC, 0); p.From.IsZero() || begin.Before(p.From) {
				p.From = begin
			}
			if end := statementfile.DayOf(at, time.UTC, 1); end.After(p.To) {
				p.To = end
			}
			p.Lines = append(p.Lines, lines[i])
		}
		content, err := json.Marshal(p.ImportStatement)
		if err != nil {
			return err
		}
		sum := sha256.Sum256(content)
		p.Statement = fmt.Sprintf("recovery-%x", sum[:8])
		p.Key = p.Statement
		out, err := p.Send(ctx, &r.session, false)
		if why := rejection(err); why != "" {
			r.unresolved(r.say("recover.unreconciled", "rail", rail, "merchant", merchant, "why", why))
			continue
		}
		if err != nil {
			return err
		}
		if !out.Replayed {
			r.didReconcile(merchant, out.Value.Events)
		}
	}
	return nil
}

// closeBreaks closes the breaks that a payment opened while no merchant had its payout. A booking has closed
// the one of its own line already.
func (r *run) closeBreaks(ctx context.Context, p *payment) error {
	why := types.BreakClose{Resolution: domain.ResolvedMatchedLater, Note: "the ledger has this payout after recovery"}
	for _, b := range p.breaks {
		if r.request.DryRun {
			break
		}
		if b.merchant == "" {
			if _, err := r.o.Ledger.CloseUnassignedBreak(ctx, b.id, why); err != nil {
				return err
			}
			continue
		}
		m := r.o.Ledger.Merchant(b.merchant)
		open, err := m.Breaks(ctx)
		if err == nil && slices.ContainsFunc(open.Breaks, func(o types.Break) bool { return o.Break == b.id }) {
			_, err = m.CloseBreak(ctx, b.id, why)
		}
		if err != nil {
			return err
		}
	}
	return nil
}
