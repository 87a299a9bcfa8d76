package bench

import (
	"context"
	"fmt"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/ledger"
)

// fillBatch is how many payouts are requested at once.
const fillBatch = 2_000

// Fill requests so many payouts and has them paid.
func (p *Payouts) Fill(ctx context.Context, payouts int) error {
	for left := payouts; left > 0; left -= fillBatch {
		if err := p.pay(ctx, min(left, fillBatch)); err != nil {
			return fmt.Errorf("fill a ledger: %w", err)
		}
	}
	return nil
}

var (
	processor = domain.Actor{Role: domain.RoleProcessor}
	sender    = domain.Actor{Role: domain.RoleSender}
)

// pay brings n payouts from request to paid.
func (p *Payouts) pay(ctx context.Context, n int) error {
	asked := make([]ledger.Request, n)
	for i := range asked {
		asked[i] = p.Next(0)
	}
	results := p.rig.DoBatch(ctx, asked)
	submitted, paid := make([]ledger.Request, n), make([]ledger.Request, n)
	var waiting []ledger.Receipt // for a code
	for i, res := range results {
		if err := accepted(res.Receipt, res.Err); err != nil {
			return err
		}
		if len(res.Receipt.Events) == 2 {
			if _, ok := res.Receipt.Events[1].(domain.SMSChallengeIssued); ok {
				waiting = append(waiting, res.Receipt)
			}
		}
		no := res.Receipt.Payout()
		submitted[i] = ledger.Request{
			Merchant: asked[i].Merchant, Key: "submit:" + no, Actor: processor,
			Command: domain.SubmitPayout{Payout: no, Rail: "sandbox"},
		}
		paid[i] = ledger.Request{
			Merchant: asked[i].Merchant, Key: "paid:" + no, Actor: processor,
			Command: domain.RecordPaid{Payout: no, RailID: "sb_" + no},
		}
	}
	if err := p.confirm(ctx, waiting, asked); err != nil {
		return err
	}
	if err := accept(ctx, p.rig.Ledger, submitted); err != nil {
		return err
	}
	return accept(ctx, p.rig.Ledger, paid)
}

// confirm sends each payout its code and gives it back. All payouts that were asked
// for wait for one, or none does.
func (p *Payouts) confirm(ctx context.Context, waiting []ledger.Receipt, asked []ledger.Request) error {
	if len(waiting) == 0 {
		return nil
	}
	var counted, sent, confirmed []ledger.Request
	for i, receipt := range waiting {
		issued := receipt.Events[1].(domain.SMSChallengeIssued)
		key := receipt.Merchant + ":" + issued.Challenge
		counted = append(counted, ledger.Request{
			Phone: issued.Phone + "-" + receipt.Merchant, Key: "count:" + key, Actor: sender,
			Command: domain.CountPhoneSend{Merchant: receipt.Merchant, Payout: issued.Payout, Challenge: issued.Challenge},
		})
		sent = append(sent, ledger.Request{
			Merchant: receipt.Merchant, Key: "sms-sent:" + key, Actor: sender,
			Command: domain.RecordSMSSent{Payout: issued.Payout, Challenge: issued.Challenge, Send: issued.Send, Provider: "sandbox", MessageID: "sb-" + issued.Challenge},
		})
		confirmed = append(confirmed, ledger.Request{
			Merchant: receipt.Merchant, Key: "confirm:" + key, Actor: asked[i].Actor,
			Command: domain.ConfirmSMS{Payout: issued.Payout, Code: code},
		})
	}
	for _, step := range [][]ledger.Request{counted, sent, confirmed} {
		if err := accept(ctx, p.rig.Ledger, step); err != nil {
			return err
		}
	}
	return nil
}
