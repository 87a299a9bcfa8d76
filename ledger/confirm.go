package ledger

import (
	"context"
	"crypto/subtle"
	"errors"
	"fmt"

	"github.com/google/uuid"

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
	second.command = comparison(c, attempted, matched)
	l.observe(ctx, second)
	res := l.carryOut(ctx, second)
	if res.Err != nil {
		return res
	}
	return Result{Receipt: join(first.Receipt, res.Receipt)}
}

func comparison(c domain.ConfirmSMS, attempted domain.SMSAttempted, matched bool) domain.CompareSMS {
	return domain.CompareSMS{
		Payout: attempted.Payout, Challenge: attempted.Challenge, Attempt: attempted.Attempt, Matched: matched, Orders: c.Orders, Session: c.Session,
		Administrator: c.Administrator,
	}
}

func codeInputOf(merchant string, m *domain.Merchant, p *domain.Payout) CodeInput {
	all, _ := m.Sharing(p)
	return CodeInput{
		Binding:  domain.Binding(all),
		Merchant: merchant, Payout: p.No, Challenge: p.Challenge.ID, Send: p.Challenge.Send, IssuedAt: p.Challenge.IssuedAt,
		Money: p.Money, Customer: p.Customer.Pseudonym, Digits: p.Challenge.Digits,
	}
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
		found, in = true, codeInputOf(merchant, m, p)
		in.Challenge = a.Challenge
	}, reads)
	if err == nil && !found {
		err = fmt.Errorf("compare code of payout %s: it is not in the state of merchant %s", a.Payout, merchant)
	}
	return in, err
}

// join makes one receipt of the two steps.
func join(first, second Receipt) Receipt {
	first.Events = append(first.Events[:len(first.Events):len(first.Events)], second.Events...)
	if second.Last >= 0 {
		first.Last, first.Position = second.Last, second.Position
	}
	return first
}
