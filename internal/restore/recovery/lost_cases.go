package recovery

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"slices"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/workflow"
)

// A case decides whether a customer has a payout's money, and whose account it went to. So a recovery
// repeats the case itself, and not only the credit of what was paid back. The ledger decides it again, which
// gives the same result only from the same facts. Otherwise a person has to enter it.

type change = client.Answer[types.Changed]

// caseID identifies a case among all merchants.
type caseID struct{ merchant, dispute string }

// caseOf returns the case that a lost event belongs to, and its payout. Both are "" for any other event.
func caseOf(e domain.Event) (dispute, payout string) {
	switch e := e.(type) {
	case domain.DisputeOpened:
		return e.Dispute, e.Payout
	case domain.DisputeJoined:
		return e.Dispute, e.Payout
	case domain.DisputeResolved:
		return e.Dispute, e.Payout
	case domain.WalletDebited:
		if e.Payout != "" {
			return e.Reference, e.Payout
		}
	}
	return "", ""
}

// belongsToCase reports whether repeatCases deals with a lost event, or with the one that caused it.
func (r *run) belongsToCase(e survivor) bool {
	if credit, ok := e.event.(domain.WalletCredited); ok {
		return r.repaid[caseID{e.merchant, credit.Reference}].Minor > 0
	}
	dispute, _ := caseOf(e.event)
	return dispute != ""
}

// repeatCases repeats the lost cases of each payout, once the payouts have their outcomes.
func (r *run) repeatCases(ctx context.Context) error {
	var all []*lostCases
	byPayout := map[string]*lostCases{}
	for _, e := range r.lost {
		_, payout := caseOf(e.event)
		if payout == "" {
			continue
		}
		if byPayout[payout] == nil {
			byPayout[payout] = &lostCases{run: r, merchant: r.o.Ledger.Merchant(e.merchant), payout: payout}
			all = append(all, byPayout[payout])
		}
		byPayout[payout].events = append(byPayout[payout].events, e)
	}
	if all == nil {
		return nil
	}
	if err := r.catchUp(ctx); err != nil {
		return err
	}
	for _, c := range all {
		if err := c.repeat(ctx); err != nil {
			return err
		}
	}
	return nil
}

// lostCases are the lost events of the cases about one payout, in order.
type lostCases struct {
	run      *run
	merchant client.Merchant
	payout   string
	events   []survivor
}

func (c *lostCases) repeat(ctx context.Context) error {
	obstacle, err := c.obstacle(ctx)
	if err != nil {
		return err
	}
	if obstacle != "" {
		c.leaveToAPerson(obstacle)
		return nil
	}
	for _, e := range c.events {
		if err := c.repeatEvent(ctx, e); err != nil {
			return err
		}
	}
	return nil
}

// obstacle says why the cases cannot be repeated, or returns "".
func (c *lostCases) obstacle(ctx context.Context) (string, error) {
	for _, e := range c.events {
		known, err := c.known(ctx, e)
		if err != nil {
			return "", err
		}
		if c.contradicts(known, e) {
			return c.run.say("recover.case.other", "case", known.Dispute), nil
		}
	}
	lost, err := c.lostPayoutOnOrder(ctx)
	if lost == "" {
		return "", err
	}
	return c.run.say("recover.case.lost", "payout", lost), err
}

// known returns an event's case as the log has it now. Its State is "" if the log lacks it.
func (c *lostCases) known(ctx context.Context, e survivor) (types.Dispute, error) {
	dispute, _ := caseOf(e.event)
	found, err := c.merchant.Dispute(ctx, dispute)
	if client.IsNotFound(err) {
		return types.Dispute{}, nil
	}
	return found.Dispute, err
}

// contradicts reports whether somebody has given a lost case's number to another since the restore.
func (c *lostCases) contradicts(known types.Dispute, e survivor) bool {
	switch event := e.event.(type) {
	case domain.DisputeOpened:
		joined := slices.ContainsFunc(c.events, func(other survivor) bool {
			complaint, ok := other.event.(domain.DisputeJoined)
			return ok && complaint.Dispute == event.Dispute && complaint.Kind == known.Kind
		})
		return known.State != "" && known.Kind != cmp.Or(event.Kind, domain.DisputeOther) && !joined
	case domain.DisputeResolved:
		sameAmount := amountOf(known) == minorOf(event.Recovered) || amountOf(known) == minorOf(event.Recovered)-c.correction(event.Dispute)
		return known.Outcome != "" && (known.Outcome != event.Outcome || !sameAmount)
	}
	return false
}

// correction is by how much a lost event lowered a case's recovered amount, in minor units.
func (c *lostCases) correction(dispute string) int64 {
	for _, e := range c.events {
		if debit, ok := e.event.(domain.WalletDebited); ok && debit.Reference == dispute {
			return debit.Money.Minor
		}
	}
	return 0
}

// lostPayoutOnOrder returns a payout of the disputed one's order whose request the log lacks, or "".
func (c *lostCases) lostPayoutOnOrder(ctx context.Context) (string, error) {
	disputed, err := c.run.session.FindPayout(ctx, c.payout)
	if err != nil || isLost(disputed) {
		return c.payout, err
	}
	for _, no := range slices.Sorted(maps.Keys(c.run.owners)) {
		o := c.run.owners[no]
		if o.merchant != disputed.Merchant || o.orderNo != disputed.OrderNo || o.orderNo == "" {
			continue
		}
		other, err := c.run.session.FindPayout(ctx, no)
		if err != nil || isLost(other) {
			return no, err
		}
	}
	return "", nil
}

func isLost(p *types.Payout) bool { return p == nil || p.ConfirmMethod == domain.ConfirmRecovered }

// leaveToAPerson names what the events say. Their money is not credited meanwhile, so no wallet has too much.
func (c *lostCases) leaveToAPerson(obstacle string) {
	for _, e := range c.events {
		dispute, _ := caseOf(e.event)
		c.run.check(c.run.say("recover.case.skipped", "merchant", e.merchant, "case", dispute, "why", obstacle, "what", c.describe(e.event)))
	}
}

func (c *lostCases) describe(e domain.Event) string {
	switch e := e.(type) {
	case domain.DisputeOpened:
		return c.run.say("recover.case.opened", "kind", cmp.Or(e.Kind, domain.DisputeOther))
	case domain.DisputeJoined:
		return c.run.say("recover.case.joined", "kind", cmp.Or(e.Kind, domain.DisputeOther))
	case domain.DisputeResolved:
		text := e.Outcome
		if e.Recovered != nil {
			text += c.run.say("recover.case.repaid", "money", e.Recovered, "who", cmp.Or(e.RepaidBy, c.run.say("recover.case.somebody")))
		}
		if e.FollowUp != "" {
			text += c.run.say("recover.case.follow_up", "payout", e.FollowUp)
		}
		return text
	case domain.WalletDebited:
		return c.run.say("recover.case.lowered", "money", e.Money.String())
	}
	return ""
}

// doneBefore is the response for a step that an earlier run or a person has taken.
var doneBefore = change{Replayed: true}

func (c *lostCases) repeatEvent(ctx context.Context, e survivor) error {
	action := Action{Action: actionDisputed, Merchant: e.merchant}
	action.Subject, _ = caseOf(e.event)
	switch event := e.event.(type) {
	case domain.DisputeOpened:
		hasComplaint := event.Side != domain.SidePlatform || event.Kind != "" || event.Why != ""
		if !hasComplaint && c.run.repaid[caseID{e.merchant, event.Dispute}].Minor > 0 { // recording the repayment opens it
			return nil
		}
	case domain.DisputeResolved:
		action.Action = actionResolved
		if event.Recovered != nil {
			action.Money = event.Recovered.String()
		}
	case domain.WalletDebited:
		action.Action, action.Money = actionDebited, event.Money.String()
	}
	return c.run.repeat(action, func() (change, error) {
		known, err := c.known(ctx, e)
		if err != nil {
			return change{}, err
		}
		key := cmp.Or(e.key, "recover:"+e.id) // under the original key, a client's retry cannot count again
		answer, err := c.send(ctx, e, known, client.WithKey(key))
		if p, ok := errors.AsType[*types.Problem](err); ok && p.Replayed { // an earlier run's refusal is not final
			return c.send(ctx, e, known)
		}
		return answer, err
	})
}

func (c *lostCases) send(ctx context.Context, e survivor, known types.Dispute, opts ...client.Option) (change, error) {
	switch event := e.event.(type) {
	case domain.DisputeOpened:
		if known.State == "" {
			return c.complain(ctx, domain.DisputeJoined{Why: event.Why, AnswerBy: event.AnswerBy, Kind: event.Kind, Claimed: event.Claimed, Side: event.Side}, opts)
		}
	case domain.DisputeJoined:
		if known.Outcome == "" {
			return c.complain(ctx, event, opts)
		}
	case domain.DisputeResolved:
		if known.Outcome == "" {
			return c.resolve(ctx, event, known, opts)
		}
	case domain.WalletDebited:
		// Without the recovered amount, the debit would be a withdrawal. A person may have entered it corrected.
		lost, wasLost := c.run.repaid[caseID{e.merchant, event.Reference}]
		if known.Recovered != nil && (!wasLost || amountOf(known) == lost.Minor) {
			return c.merchant.Debit(ctx, types.Movement{Money: *workflow.WireMoney(event.Money), Reference: event.Reference}, opts...)
		}
	}
	return doneBefore, nil
}

func (c *lostCases) complain(ctx context.Context, e domain.DisputeJoined, opts []client.Option) (change, error) {
	complaint := types.DisputeOpen{Why: e.Why, Kind: e.Kind, Claimed: optionalMoney(e.Claimed), Side: e.Side}
	if e.AnswerBy.After(c.run.o.Now()) {
		complaint.AnswerBy = &e.AnswerBy
	}
	if e.Side == domain.SideMerchant {
		opts = append(opts, asOwner)
	}
	return c.merchant.Contest(ctx, c.payout, complaint, opts...)
}

func (c *lostCases) resolve(ctx context.Context, e domain.DisputeResolved, known types.Dispute, opts []client.Option) (change, error) {
	if known.State == "" && e.Recovered != nil {
		repayment := types.Recovered{Money: *workflow.WireMoney(*e.Recovered), RepaidBy: e.RepaidBy, BankReference: e.BankReference, Why: e.Why}
		return c.merchant.RecordRecovery(ctx, c.payout, repayment, opts...)
	}
	if e.FollowUp == "" && e.Reason+e.Why != "" { // the event does not keep that a follow-up was set aside, which needs a reason
		e.FollowUp = domain.NoFollowUp
	}
	return c.merchant.ResolveDispute(ctx, c.payout, e.Dispute, types.DisputeResolve{
		Outcome: e.Outcome, Recovered: optionalMoney(e.Recovered), Why: e.Why, Reason: e.Reason,
		FollowUp: e.FollowUp, RepaidBy: e.RepaidBy, BankReference: e.BankReference,
	}, opts...)
}

// amountOf is a case's recovered amount in minor units.
func amountOf(d types.Dispute) int64 {
	if d.Recovered == nil {
		return 0
	}
	money, _ := domain.ParseMoney(d.Recovered.Amount, domain.Currency(d.Recovered.Currency)) // the ledger wrote it
	return money.Minor
}

func minorOf(m *domain.Money) int64 {
	if m == nil {
		return 0
	}
	return m.Minor
}

func optionalMoney(m *domain.Money) *types.Money {
	if m == nil {
		return nil
	}
	return workflow.WireMoney(*m)
}
