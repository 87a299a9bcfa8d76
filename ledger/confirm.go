package ledger

import (
	"context"
	"crypto/subtle"
	"errors"
	"fmt"
	"slices"

	"github.com/google/uuid"
	"golang.org/x/sync/errgroup"

	"github.com/amends-ledger/amends/domain"
)

// compare is the second step of ConfirmSMS. The attempt is durable by now, so a
// crash between here and the comparison has used up a try, and a retry with the
// same key finishes this attempt instead of counting another.
func (l *Ledger) compare(ctx context.Context, t *task, c domain.ConfirmSMS, first Result) Result {
	if first.Err != nil {
		return first
	}
	if len(first.Receipt.Events) == 0 {
		return first
	}
	attempted, ok := first.Receipt.Events[len(first.Receipt.Events)-1].(domain.SMSAttempted)
	if !ok {
		return first // refused before anything was compared
	}
	if l.o.Codes == nil {
		return Result{Err: errors.New("confirm a payout: the ledger was opened without Options.Codes")}
	}
	in, err := l.codeInput(ctx, t.merchant, attempted)
	if err != nil {
		return Result{Err: err}
	}
	typed, _ := domain.TypedCode(c.Code, in.Digits)
	matched := subtle.ConstantTimeCompare([]byte(l.o.Codes.Code(in)), []byte(typed)) == 1
	meta := t.meta
	meta.ID = uuid.NewSHA1(t.meta.ID, []byte("compare"))
	second := l.newTask()
	second.merchant, second.stream, second.meta = t.merchant, t.stream, meta
	second.command = domain.CompareSMS{
		Payout: attempted.Payout, Challenge: attempted.Challenge, Attempt: attempted.Attempt, Matched: matched, Orders: c.Orders, Session: c.Session,
	}
	l.observe(ctx, second)
	res := l.carryOut(ctx, second)
	if res.Err != nil {
		return res
	}
	return Result{Receipt: join(first.Receipt, res.Receipt)}
}

// codeInput reads from the state what the code of an attempt's challenge is bound to.
func (l *Ledger) codeInput(ctx context.Context, merchant string, a domain.SMSAttempted) (in CodeInput, err error) {
	found := false
	// The payout may be over and out of memory: this is then a late repeat, which
	// gets the answer that is stored.
	reads := domain.CompareSMS{Payout: a.Payout}
	err = l.view(ctx, merchant, func(m *domain.Merchant) {
		p, ok := m.Payouts[a.Payout]
		if !ok {
			return
		}
		found = true
		all, _ := m.Sharing(p)
		in = CodeInput{
			Binding:  domain.Binding(all),
			Merchant: merchant, Payout: a.Payout, Challenge: a.Challenge, Send: p.Challenge.Send,
			Money: p.Money, Customer: p.Customer.Pseudonym, Digits: p.Challenge.Digits,
		}
	}, reads)
	if err == nil && !found {
		err = fmt.Errorf("compare code of payout %s: it is not in the state of merchant %s", a.Payout, merchant)
	}
	return in, err
}

// Orders is a trusted source of order facts: nil for an order that it does not have.
type Orders func(ctx context.Context, merchant, orderNo string) (*domain.OrderFacts, error)

// LookAgain has the order of a payout looked at again before its code is accepted: it may
// have been cancelled or refunded since. Call it before the first command, if at all.
func (l *Ledger) LookAgain(orders Orders) { l.orders = orders }

// ordersAtOnce limits concurrent lookups for one code, which can confirm hundreds of remote orders.
const ordersAtOnce = 16

// ordersOf looks up what is known now of the orders whose payouts a code confirms.
func (l *Ledger) ordersOf(ctx context.Context, merchant string, c domain.ConfirmSMS) (facts []*domain.OrderFacts, err error) {
	var orders []string
	if err := l.view(ctx, merchant, func(m *domain.Merchant) {
		p := m.Payouts[c.Payout]
		if p == nil || p.State != domain.AwaitingSMS {
			return
		}
		all, _ := m.Sharing(p)
		for _, q := range all {
			if q.Order != "" && !slices.Contains(orders, q.Order) {
				orders = append(orders, q.Order)
			}
		}
	}, c); err != nil {
		return nil, err
	}
	facts = make([]*domain.OrderFacts, len(orders))
	lookups, ctx := errgroup.WithContext(ctx)
	lookups.SetLimit(ordersAtOnce)
	for i, no := range orders {
		lookups.Go(func() (err error) {
			if facts[i], err = l.orders(ctx, merchant, no); err != nil {
				return fmt.Errorf("recheck order %s: %w", no, err)
			}
			return nil
		})
	}
	err = lookups.Wait()
	return slices.DeleteFunc(facts, func(o *domain.OrderFacts) bool { return o == nil }), err
}

// orderOfClaim looks up what is known now of the order of a payout that is being claimed.
func (l *Ledger) orderOfClaim(ctx context.Context, merchant, payout string) (*domain.OrderFacts, error) {
	order := ""
	err := l.view(ctx, merchant, func(m *domain.Merchant) {
		if p := m.Payouts[payout]; p != nil {
			order = p.Order
		}
	})
	if err != nil || order == "" {
		return nil, err
	}
	return l.orders(ctx, merchant, order)
}

// orderOfApproval looks up the order of a payout whose approval pays. Otherwise its code does that.
func (l *Ledger) orderOfApproval(ctx context.Context, merchant, payout string) (*domain.OrderFacts, error) {
	order := ""
	err := l.view(ctx, merchant, func(m *domain.Merchant) {
		if p := m.Payouts[payout]; p != nil && (m.ApprovalPays(p) || awaitsApprovalOfClaim(p)) {
			order = p.Order
		}
	})
	if err != nil || order == "" {
		return nil, err
	}
	return l.orders(ctx, merchant, order)
}

func awaitsApprovalOfClaim(p *domain.Payout) bool {
	return p.State == domain.AwaitingApproval && p.Claim != nil && p.Claim.Rail != ""
}

// join makes one receipt of the two steps.
func join(first, second Receipt) Receipt {
	first.Events = append(first.Events[:len(first.Events):len(first.Events)], second.Events...)
	if second.Last >= 0 {
		first.Last, first.Position = second.Last, second.Position
	}
	return first
}
