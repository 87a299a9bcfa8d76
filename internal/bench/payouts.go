package bench

import (
	"context"
	"encoding/binary"
	"fmt"
	"strconv"
	"sync/atomic"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/ledger"
)

// payoutsPerCustomer: every tenth payout goes to a customer who had none.
const payoutsPerCustomer = 10

// Payouts asks a rig for payouts that are accepted and need no SMS. Each is on an
// order of its own, with the facts that the policy asks for.
type Payouts struct {
	rig       *Rig
	merchants []merchantLoad
	turn      atomic.Int64
	callers   []callerLoad
	placed    time.Time
	run       string // tells the keys of one Payouts from those of another
}

type merchantLoad struct {
	name string
	next atomic.Int64 // payout
}

// callerLoad is what a caller uses alone.
type callerLoad struct {
	buf []byte
	_   [64]byte // its own cache line
}

var runs atomic.Int64

// NewPayouts asks for payouts of the rig's first so many merchants in turn, from so many
// callers.
func NewPayouts(rig *Rig, merchants, callers int) *Payouts {
	p := &Payouts{
		rig: rig, merchants: make([]merchantLoad, merchants), callers: make([]callerLoad, callers),
		placed: time.Now().Add(-3 * day).UTC().Truncate(time.Second), run: "r" + strconv.FormatInt(runs.Add(1), 36) + "-",
	}
	for i := range p.merchants {
		p.merchants[i].name = MerchantName(i)
	}
	return p
}

// Do asks for one payout; it is a function for Run.
func (p *Payouts) Do(caller, _ int) error {
	receipt, err := p.rig.Do(context.Background(), p.Next(caller))
	if err := accepted(receipt, err); err != nil {
		return err
	}
	if n := len(receipt.Events); n != 2 {
		return fmt.Errorf("a payout produced %d events, expected a request and its authorization", n)
	}
	return nil
}

// Next is the next request of a caller, who uses it alone.
func (p *Payouts) Next(caller int) ledger.Request {
	m := &p.merchants[p.turn.Add(1)%int64(len(p.merchants))]
	n := m.next.Add(1) - 1
	c := &p.callers[caller]
	c.buf = strconv.AppendInt(append(append(c.buf[:0], p.run...), m.name[1:]...), n, 36)
	number := len(c.buf)
	c.buf = append(c.buf, "-order-payout"...)
	key := string(c.buf)
	order := key[:number]
	customer := pseudonym(uint64(n/payoutsPerCustomer), p.run)
	return ledger.Request{
		Merchant: m.name, Key: key, Actor: p.rig.agents[n%int64(len(p.rig.agents))],
		Command: domain.RequestPayout{PayoutTerms: domain.PayoutTerms{
			// Another amount each time, or it would be a suspected duplicate.
			Money:  domain.Money{Minor: 100 + n%payoutsPerCustomer, Currency: currency},
			Reason: domain.ReasonShipping, Entry: "after_sales_detail", OrderNo: order,
			Order: &domain.OrderFacts{
				ID: order, State: "completed", Customer: customer.Pseudonym, Total: domain.Money{Minor: 99_00, Currency: currency},
				PlacedAt: p.placed, CompletedAt: p.placed.Add(day),
			},
			Customer: customer,
		}},
	}
}

// pseudonym has the form and the lengths of the vault's.
func pseudonym(n uint64, run string) *domain.Subject {
	var id [16]byte
	binary.BigEndian.PutUint64(id[:], n*0x9e3779b97f4a7c15)
	copy(id[8:], run)
	no := domain.PayoutNo(id)
	return &domain.Subject{Pseudonym: "cu_" + no[1:17], Commitment: no + "_" + no}
}

// Bytes is what one payout takes in the log, measured on one.
func (p *Payouts) Bytes(ctx context.Context) (int, error) {
	receipt, err := p.rig.Do(ctx, p.Next(0))
	if err := accepted(receipt, err); err != nil {
		return 0, fmt.Errorf("measure a payout: %w", err)
	}
	return p.rig.EventBytes(ctx, receipt)
}
