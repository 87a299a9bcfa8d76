package ledger

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"math"
	"slices"

	"github.com/google/uuid"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
)

// DoTogether is DoBatch for requests of one merchant and one actor, whose payouts are
// confirmed together: where an SMS is needed, one code is asked for, and not one for
// each; another one only behind every domain.MaxCodePayouts. codes are the answers that
// gave the payouts their first code, or refused it. When the requests are repeated they
// are the stored ones, whatever has become of the payouts since.
//
// After a crash in between, the same requests again find the payouts and ask for the
// code. The order of their events then is that of the payouts in rs.
func (l *Ledger) DoTogether(ctx context.Context, rs []Request) (results, codes []Result) {
	together := l.withEarlierRows(rs)
	for i := range together {
		if c, ok := together[i].Command.(domain.RequestPayout); ok {
			c.Together = true
			together[i].Command = c
		}
	}
	results = l.DoBatch(ctx, together)
	var taken []*Receipt
	seen := map[uuid.UUID]bool{} // rows may share a key
	for i := range results {
		if r := &results[i]; r.Err == nil && needsCode(r.Receipt.Events) && !seen[r.Receipt.ID] {
			seen[r.Receipt.ID] = true
			taken = append(taken, &r.Receipt)
		}
	}
	for group := range slices.Chunk(taken, domain.MaxCodePayouts) {
		receipts, err := l.firstCodes(ctx, &rs[0], group)
		for _, receipt := range receipts {
			codes = append(codes, Result{Receipt: receipt})
		}
		if err != nil {
			codes = append(codes, Result{Err: err})
		}
	}
	return results, codes
}

// withEarlierRows returns a copy of a batch in which each request knows the earlier ones for its order.
// Its sender cannot name them, because they have no numbers yet.
func (l *Ledger) withEarlierRows(batch []Request) []Request {
	rs := slices.Clone(batch)
	previous := make(map[string]int, len(rs)) // the latest row of each order
	for i := range rs {
		c, ok := rs[i].Command.(domain.RequestPayout)
		if !ok || c.OrderNo == "" {
			continue
		}
		if j, repeats := previous[c.OrderNo]; repeats {
			beside := domain.Each(rs[j].Command.(domain.RequestPayout).Beside)
			beside = beside[max(0, len(beside)+1-domain.MaxAdditionalTo):]
			c.Beside = domain.Several(append(slices.Clone(beside), l.payoutNo(rs[j])))
			rs[i].Command = c
		}
		previous[c.OrderNo] = i
	}
	return rs
}

// firstCodes returns the answers that gave a group of requests their first code: the
// group's own, and those of other batches that had some of its rows before.
func (l *Ledger) firstCodes(ctx context.Context, by *Request, group []*Receipt) (codes []Receipt, err error) {
	payouts := make([]string, len(group))
	for i, request := range group {
		payouts[i] = request.Payout()
	}
	own, err := l.askForCode(ctx, by, payouts)
	if err != nil {
		return nil, err
	}
	before := int64(math.MaxInt64) // a code asked for after the group's own is not part of its answer
	issued := map[string]bool{}
	add := func(code Receipt) {
		codes = append(codes, code)
		for _, e := range code.Events {
			if e, ok := e.(domain.SMSChallengeIssued); ok {
				issued[e.Payout] = true
			}
		}
	}
	if len(own.Events) > 0 {
		add(own)
		before = own.First
	}
	for i, request := range group {
		if issued[payouts[i]] {
			continue
		}
		code, found, err := l.findFirstCode(ctx, request, before)
		if err != nil {
			return codes, fmt.Errorf("find the first code of payout %s: %w", payouts[i], err)
		}
		if found {
			add(code)
		}
	}
	return codes, nil
}

// askForCode asks for one code for those of the payouts that have none yet, once for ever.
// The receipt has no events if none of them needed it.
func (l *Ledger) askForCode(ctx context.Context, by *Request, payouts []string) (Receipt, error) {
	var waiting []string
	if err := l.View(ctx, by.Merchant, func(m *domain.Merchant) {
		for _, no := range payouts {
			if p := m.Payouts[no]; p != nil && p.State == domain.Requested {
				waiting = append(waiting, no)
			}
		}
	}); err != nil {
		return Receipt{}, err
	}
	key := codeKey(payouts)
	if len(waiting) > 0 {
		receipt, err := l.Do(ctx, Request{
			Merchant: by.Merchant, Key: key, Actor: by.Actor, Via: by.Via, Person: by.Person, Credential: by.Credential, EffectiveAt: by.EffectiveAt,
			Command: domain.ResendSMS{Payout: waiting[0], Payouts: domain.Several(waiting)},
		})
		if !errors.Is(err, ErrKeyReused) { // else it was answered while more of them waited
			return receipt, err
		}
	}
	return l.Lookup(ctx, domain.MerchantStream(by.Merchant), key)
}

// findFirstCode reads the stream from a payout's request to the command that first issued a code
// for it, which normally follows at once. It stops where the payout ends, or at revision before.
func (l *Ledger) findFirstCode(ctx context.Context, request *Receipt, before int64) (code Receipt, found bool, err error) {
	payout := request.Payout()
	var command domain.Meta // of the event that is being read, and
	var first int64         // the revision at which it begins
	for rec, err := range l.o.Store.ReadStream(ctx, request.Stream, request.Last+1, eventstore.ReadOptions{}) {
		if err != nil || rec.Revision >= before {
			return code, false, err
		}
		if domain.FirstOfCommand(rec.Meta) {
			command.ID, first = rec.ID, rec.Revision
		}
		if rec.Type != challengeIssued && !slices.Contains(endsWithoutCode, rec.Type) {
			continue
		}
		switch no, err := domain.PayoutOf(rec.Data); {
		case err != nil:
			return code, false, err
		case no != payout:
		case rec.Type == challengeIssued:
			code, _, found, err = l.stored(ctx, request.Merchant, command, request.Stream, first)
			return code, found, err
		default:
			return code, false, nil
		}
	}
	return code, false, nil
}

// Types of the events that end a payout's wait for its first code.
var (
	challengeIssued = domain.TypeName(domain.SMSChallengeIssued{})
	endsWithoutCode = domain.EffectStop.Types()
)

// needsCode tells whether the events of a request say that a code is asked for apart
// from it.
func needsCode(events []domain.Event) bool {
	for _, e := range slices.Backward(events) {
		switch e := e.(type) {
		case domain.PayoutReplaced, domain.UnpaidClosed: // about the other payouts of its promise
		case domain.PayoutRequested:
			return e.AwaitsCode()
		default:
			return false
		}
	}
	return false
}

// codeKey is a pure function of the payouts: whoever asks for their first code again
// after a crash gets the same one.
func codeKey(payouts []string) string {
	h := sha256.New()
	for _, no := range payouts {
		h.Write([]byte(no + "\n"))
	}
	return "first-code:" + hex.EncodeToString(h.Sum(nil))
}
