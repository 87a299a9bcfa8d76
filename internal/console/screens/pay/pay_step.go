package pay

import (
	"errors"

	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/internal/console/shell"
)

// showPayAgain shows a submitted Pay form with the questions that a dry run raises now.
func showPayAgain(v *shell.Visit) (any, error) {
	p := newPayView(v)
	if err := p.prepare(v); errors.Is(err, errNoOrder) || err == nil && p.Order == nil {
		return p, v.WrongField("order", "pay.unknown", "order", p.OrderNo)
	} else if err != nil || v.Action() == "not_received" {
		return p, err
	}
	if p.Photos != nil {
		if err := p.Photos.read(v); err != nil {
			return p, err
		}
	}
	q, err := p.request(v)
	if err != nil {
		return p, err
	}
	if v.Action() == "check" {
		return p, p.judge(v, q)
	}
	answer, err := v.Merchant.CheckPayout(v.Context(), q)
	if client.IsRefusal(err) {
		p.askAbout(v, err)
		return p, nil
	}
	if err == nil && answer.Unsent != nil {
		p.Judged = verdictOf(v, &q, &answer)
	}
	return p, err
}
