package records

import (
	"slices"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/projections"
)

// Releases below domain.UnpaidLevel recorded neither replacements nor closings. At the upgrade, their
// payouts stop counting as unpaid if they ended long ago, or if domain.SureReplaced finds their replacement.

// upgradeChunk limits the rows that the upgrade reads, or changes, at once.
const upgradeChunk = 2_000

// recoveredEntry is the entry point of a payment that a restore had lost. Nobody knows when it was requested.
const recoveredEntry = "recovery"

// upgrades has a row once the upgrade is done, so that a later level does not repeat it.
var upgrades = &projections.Schema{
	Name:    "records_upgrades",
	Columns: upgradeColumns.schema(),
	Key:     []string{"level"},
}

type upgrade struct{ level, position int64 }

var upgradeColumns = columns[upgrade]{
	{"level", projections.Integer, plain, func(u *upgrade) any { return &u.level }},
	{"position", projections.Integer, plain, func(u *upgrade) any { return &u.position }},
}

// olderPayout is what the upgrade reads of a record.
type olderPayout struct {
	requestedPosition, position, amount int64
	requestedAt, unpaidAt               int64
	no, entry                           string
	state                               domain.PayoutState
	order                               [2]string    // merchant and order number
	match                               *olderPayout // the last request that replaced it
}

var olderColumns = []string{
	"requested_position", "position", "amount", "requested_at", "unpaid_at", "payout_no", "entry", "status", "merchant", "order_no",
}

func readOlder(values []any) *olderPayout {
	number := func(i int) int64 {
		n, _ := values[i].(int64) // NULL is 0
		return n
	}
	return &olderPayout{
		requestedPosition: number(0), position: number(1), amount: number(2), requestedAt: number(3), unpaidAt: number(4),
		no: values[5].(string), entry: values[6].(string), state: domain.PayoutState(values[7].(string)),
		order: [2]string{values[8].(string), values[9].(string)},
	}
}

// endedBefore reports whether a payout that has ended had done so when another was requested.
func (p *olderPayout) endedBefore(request *olderPayout) bool {
	return p.position < request.requestedPosition || p.unpaidAt != 0 && p.unpaidAt < request.requestedAt
}

func (p *olderPayout) withdrawn() bool {
	return domain.Withdrawn(p.state, projections.Instant(p.unpaidAt).Time())
}

// replacedBy is the number of the payout that has surely replaced p, or "".
func (p *olderPayout) replacedBy() string {
	if p.match == nil || p.match.withdrawn() {
		return ""
	}
	return p.match.no
}

// upgrade applies a NewerReleaseRequired. All earlier events are stored.
func (w *writer) upgrade(tx *projections.Tx, e *projections.Event, level int) error {
	if level < domain.UnpaidLevel {
		return nil
	}
	w.upgrades.Want(domain.UnpaidLevel)
	if err := w.upgrades.Load(tx); err != nil {
		return err
	}
	first := w.upgrades.Insert(domain.UnpaidLevel, upgrade{domain.UnpaidLevel, int64(e.Position)})
	if !first {
		return nil
	}
	ended, err := w.endedUnpaid(tx)
	if err != nil {
		return err
	}
	limit := int64(projections.InstantOf(e.EffectiveAt.Add(-domain.UnpaidBeforeUpgrade)))
	settled := slices.DeleteFunc(ended, func(p *olderPayout) bool { return p.replacedBy() == "" && p.unpaidAt >= limit })
	for chunk := range slices.Chunk(settled, upgradeChunk) {
		if err := w.settle(tx, chunk); err != nil {
			return err
		}
	}
	return nil
}

// endedUnpaid returns the stored payouts that ended unpaid, each with its match. It
// reads the table once, because a table that is being rebuilt has no indexes.
func (w *writer) endedUnpaid(tx *projections.Tx) (ended []*olderPayout, err error) {
	byOrder := map[[2]string][]*olderPayout{}
	for after, rows := int64(0), upgradeChunk; rows == upgradeChunk && err == nil; {
		rows = 0
		err = w.payouts.Scan(tx, olderColumns, after, upgradeChunk, func(values []any) {
			p := readOlder(values)
			after, rows = p.requestedPosition, rows+1
			p.replace(byOrder[p.order])
			if p.unpaidAt == 0 || p.state == domain.Submitted || p.state == domain.Unknown {
				return
			}
			ended = append(ended, p)
			if p.order[1] != "" {
				byOrder[p.order] = append(byOrder[p.order], p)
			}
		})
	}
	return ended, err
}

// replace marks the earlier payout of its order that p has surely replaced, if there is one.
func (p *olderPayout) replace(earlier []*olderPayout) {
	if p.state == domain.Refused || p.entry == recoveredEntry {
		return
	}
	var ended []domain.UnpaidPayout
	for _, e := range earlier {
		unmatched := e.match == nil || e.match.withdrawn() && e.match.endedBefore(p)
		if unmatched && e.endedBefore(p) {
			ended = append(ended, domain.UnpaidPayout{Payout: e.no, Amount: e.amount})
		}
	}
	replaced := domain.SureReplaced(ended, p.amount)
	for _, e := range earlier {
		if e.no == replaced {
			e.match = p
		}
	}
}

// settle stores that payouts are no longer unpaid.
func (w *writer) settle(tx *projections.Tx, settled []*olderPayout) error {
	for _, p := range settled {
		w.payouts.Want(p.no)
	}
	if err := w.payouts.Load(tx); err != nil {
		return err
	}
	for _, p := range settled {
		r := w.payouts.Change(p.no)
		r.UnpaidAt = 0
		if r.ReplacedBy == "" {
			r.ReplacedBy = p.replacedBy()
		}
	}
	return w.payouts.Flush(tx)
}
