package published

import (
	"bytes"
	"context"
	"slices"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/derive/eventtypes"
	"github.com/amends-ledger/amends/internal/derive/promise"
	"github.com/amends-ledger/amends/projections"
	"github.com/amends-ledger/amends/projections/records"
)

// changeStanding are the events after which a promise may stand elsewhere.
var changeStanding = slices.Concat(domain.EffectAny.Types(), eventtypes.Of(
	domain.PayoutRequested{}, domain.PayoutApproved{}, domain.TransferRejected{}, domain.PayoutReminded{},
	domain.DeliveryChanged{}, domain.PayoutReplaced{}, domain.UnpaidClosed{},
	domain.DisputeOpened{}, domain.DisputeJoined{}, domain.BreakClosed{},
))

var (
	paidType     = domain.TypeName(domain.PayoutPaid{})
	replacedType = domain.TypeName(domain.PayoutReplaced{})
)

// joinPromises are the events that may make one promise of two.
var joinPromises = eventtypes.Of(domain.PayoutRequested{}, domain.PayoutReplaced{}, domain.DisputeResolved{})

// promiseState has the attributes promise, standing and merged.
type promiseState struct {
	no       string
	standing domain.Standing
	merged   string
}

// standing is zero for an event that cannot change its promise. It is as of the end of the event's
// command, so that a consumer never acts on a step in between.
func (d *Describer) standing(ctx context.Context, m *merchant, payout string, r request, rec *eventstore.Recorded, ofCommand int) (promiseState, error) {
	// A payment that is late, or meets a closing or a stranger's account, is not alone in its command.
	plainPayment := rec.Type == paidType && ofCommand == 1 && !bytes.Contains(rec.Data, []byte(`"after":`))
	switch {
	case !slices.Contains(changeStanding, rec.Type):
		return promiseState{}, nil
	case r.first && rec.Type == requestedType:
		return promiseState{no: payout, standing: domain.StandingUnderWay}, nil
	case r.first && plainPayment && d.wasNeverReplaced(ctx, m, payout, r, rec):
		return promiseState{no: payout, standing: domain.StandingPaid}, nil
	}
	command, err := d.commandOf(ctx, m, rec)
	if err != nil {
		return promiseState{}, err
	}
	events, err := d.related(ctx, m, payout, command.next-1)
	if err != nil {
		return promiseState{}, err
	}
	after, err := promise.Fold(payout, events)
	if err != nil { // the request was refused; or no ledger wrote these events, which must not stop a feed for good
		return promiseState{}, nil
	}
	state := promiseState{no: after.No, standing: after.Standing}
	if slices.Contains(joinPromises, rec.Type) {
		earlier := slices.DeleteFunc(events, func(e eventstore.Recorded) bool { return e.Revision >= command.first })
		state.merged = mergedInto(after, earlier)
	}
	return state, nil
}

// mergedInto returns the promise that a command made part of another, or "". The command may have no
// event about it. earlier are the events before the command, which joins at most two promises.
func mergedInto(after domain.PromiseSummary, earlier []eventstore.Recorded) string {
	before, err := promise.Fold(after.No, earlier)
	if err != nil {
		return ""
	}
	for _, p := range after.Payouts {
		belonged := slices.ContainsFunc(before.Payouts, func(member domain.PromisePayout) bool { return member.No == p.No })
		existed := slices.ContainsFunc(earlier, func(e eventstore.Recorded) bool { return e.Type == requestedType && promise.PayoutOf(&e) == p.No })
		if existed && !belonged {
			return p.No
		}
	}
	return ""
}

// wasNeverReplaced is false if that cannot be told without reading the log.
func (d *Describer) wasNeverReplaced(ctx context.Context, m *merchant, payout string, r request, rec *eventstore.Recorded) bool {
	m.mu.Lock()
	reread := m.reread.has(r.revision) && m.reread.has(rec.Revision)
	followed, replaced := r.revision >= m.since || reread, m.replaced[payout]
	m.mu.Unlock()
	if followed || d.views == nil {
		return followed && !replaced
	}
	page, err := records.Find(ctx, d.views, records.Filter{Merchant: m.id, Payout: payout}, projections.PageOptions{Limit: 1})
	return err == nil && page.AsOf >= rec.Position && len(page.Rows) == 1 && page.Rows[0].ReplacedBy == ""
}

// noteReplaced remembers a payout that was replaced while its provider had it.
func (m *merchant) noteReplaced(rec *eventstore.Recorded) error {
	if rec.Type != replacedType {
		return nil
	}
	event, err := domain.Decode(rec.Type, rec.Version, rec.Data)
	e, _ := event.(domain.PayoutReplaced)
	if e.State == domain.Submitted || e.State == domain.Unknown {
		m.replaced[e.Payout] = true
	}
	return err
}

// commandOf returns the revisions of the events that were stored together with rec.
func (d *Describer) commandOf(ctx context.Context, m *merchant, rec *eventstore.Recorded) (span, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.command.has(rec.Revision) { // or each event of a large command would walk back to its first
		return m.command, nil
	}
	for e, err := range d.cache.backwards(ctx, m, rec.Revision, rec.Revision) {
		if err != nil {
			return span{}, err
		}
		_, events, err := domain.DecodeMeta(e.Meta)
		if err != nil {
			return span{}, err
		}
		if events > 0 {
			m.command = span{e.Revision, e.Revision + int64(events)}
			return span{e.Revision, max(rec.Revision+1, m.command.next)}, nil
		}
	}
	return span{rec.Revision, rec.Revision + 1}, nil
}

// netAmount returns the attribute netamount, or "" if the event does not change the net paid. day is
// set if that change belongs to another day than the event's own.
func netAmount(rec *eventstore.Recorded) (net, day string, _ error) {
	if !slices.Contains(moveNet, rec.Type) {
		return "", "", nil
	}
	event, err := domain.Decode(rec.Type, rec.Version, rec.Data)
	if err != nil {
		return "", "", err
	}
	effect := domain.EffectOf(event)
	if effect.Category == "" {
		return "", "", nil
	}
	return effect.Net.Amount(), effect.Day, nil
}

var moveNet = domain.EffectMoney.Types()
