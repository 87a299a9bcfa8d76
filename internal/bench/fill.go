package bench

import (
	"context"
	"fmt"
	"slices"
	"strconv"
	"sync"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/ledger"
)

const (
	// fillers ask at the same time, so that one decides while another waits for the
	// disk; fillBatch payouts at once.
	fillers   = 3
	fillBatch = 2_000
	// EventsOfPayout is what the whole life of a payout without SMS leaves in the
	// log: requested, authorized, submitted, paid.
	EventsOfPayout = 4
	// EventsOfSMSPayout is that of one with SMS: requested, a code issued, sent,
	// tried and confirmed, authorized, submitted, paid; and one in the phone's stream.
	EventsOfSMSPayout = 9
)

// Fill asks for payouts and has them paid, so many that the ledger has
// EventsOfPayout times as many events more: this is how a ledger of a given size is
// made. progress, if not nil, is told now and then how many are done.
func (p *Payouts) Fill(ctx context.Context, payouts int, progress func(done int)) error {
	tail, err := p.rig.Store.Tail(ctx)
	if err != nil {
		return fmt.Errorf("fill a ledger: %w", err)
	}
	// No key and no customer comes twice, whatever process fills: customers are told
	// apart by the beginning of this.
	run := []byte(strconv.FormatUint(uint64(tail), 36) + "f-")
	slices.Reverse(run[:len(run)-2])
	p.run = string(run)
	var (
		mu     sync.Mutex
		done   int
		left   = payouts
		failed error
		all    sync.WaitGroup
	)
	for caller := range min(fillers, len(p.callers)) {
		all.Go(func() {
			for n := 0; ; {
				mu.Lock()
				if done += n; n > 0 && progress != nil {
					progress(done)
				}
				n = min(fillBatch, left)
				left -= n
				stop := failed != nil || n == 0
				mu.Unlock()
				if stop {
					return
				}
				if err := p.pay(ctx, caller, n); err != nil {
					mu.Lock()
					failed = fmt.Errorf("fill a ledger: %w", err)
					mu.Unlock()
				}
			}
		})
	}
	all.Wait()
	return failed
}

var (
	processor = domain.Actor{Role: domain.RoleProcessor}
	sender    = domain.Actor{Role: domain.RoleSender}
)

// pay brings n payouts from request to paid.
func (p *Payouts) pay(ctx context.Context, caller, n int) error {
	asked := make([]ledger.Request, n)
	for i := range asked {
		asked[i] = p.Next(caller)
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
	if err := p.rig.accept(ctx, submitted); err != nil {
		return err
	}
	return p.rig.accept(ctx, paid)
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
		if err := p.rig.accept(ctx, step); err != nil {
			return err
		}
	}
	return nil
}
