package ledger

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/eventlog/snapshot"
	"github.com/amends-ledger/amends/internal/storage/vfs"
)

// traffic gives random commands to a few merchants with few orders and customers,
// so that records close, leave memory, and are used again.
type traffic struct {
	*harness
	rng     *rand.Rand
	given   int
	busy    int                 // commands that had to be given again
	payouts map[string][]string // by merchant
}

func newTraffic(t *testing.T, seed uint64) *traffic { return newTrafficWith(t, seed, 4<<10) }

// newTrafficWith has so many bytes of snapshots in memory; 0: they are written beside
// the loops.
func newTrafficWith(t *testing.T, seed uint64, snapBytes int) *traffic {
	h := &harness{t: t, fs: vfs.NewCrashMem(), idle: 3, every: 20, snapBytes: snapBytes}
	h.open()
	tr := &traffic{harness: h, rng: rand.New(rand.NewPCG(seed, 5)), payouts: map[string][]string{}}
	for _, id := range tr.merchants() {
		h.merchant(id, 100_000_00, 5_00)
	}
	return tr
}

func (tr *traffic) merchants() []string { return []string{"a", "b", "c"} }

// give gives n commands; a refusal is an answer.
func (tr *traffic) give(n int) {
	tr.t.Helper()
	for range n {
		merchant := tr.merchants()[min(tr.rng.IntN(6), 2)] // c has most to do
		tr.given++
		c, by := tr.command(merchant)
		r := Request{
			Merchant: merchant, Key: fmt.Sprint("t", tr.given), Actor: by,
			EffectiveAt: day(1).Add(time.Duration(tr.given) * time.Minute), Command: c,
		}
		receipt, err := tr.Do(context.Background(), r)
		// Where a test damages some, or the other loop is just writing what is more
		// than may wait: a loop that decides meanwhile is told that there is no room.
		for try := 0; errors.Is(err, ErrBusy) && try < 9; try++ {
			if errors.Is(err, snapshot.ErrDamaged) {
				tr.busy++
			} else if err := tr.snaps.Flush(); err != nil {
				tr.t.Fatal(err)
			}
			receipt, err = tr.Do(context.Background(), r)
		}
		if err != nil && !isInvalid(err) {
			tr.t.Fatalf("%s: %v", domain.CommandName(c), err)
		}
		if _, ok := c.(domain.RequestPayout); ok {
			tr.payouts[merchant] = append(tr.payouts[merchant], receipt.Payout())
		}
	}
}

func (tr *traffic) command(merchant string) (domain.Command, domain.Actor) {
	rng := tr.rng
	order := fmt.Sprint("o", rng.IntN(12))
	known := tr.payouts[merchant]
	if len(known) == 0 || rng.IntN(3) == 0 {
		terms := domain.PayoutTerms{
			Money: cny(rng.Int64N(8_00) + 1), Reason: []string{"shipping", "quality"}[rng.IntN(2)], Entry: "cli", OrderNo: order,
		}
		if rng.IntN(4) > 0 {
			terms.Customer = &domain.Subject{Pseudonym: fmt.Sprint("c", rng.IntN(9)), Commitment: "x"}
		}
		return domain.RequestPayout{PayoutTerms: terms}, owner
	}
	no := known[len(known)-1-min(rng.IntN(len(known)), rng.IntN(40))]
	switch rng.IntN(10) {
	case 0:
		return domain.CancelPayout{Payout: no}, owner
	case 1:
		return domain.ObserveRefund{OrderNo: order, Money: cny(rng.Int64N(100) + 1), Reference: fmt.Sprint("r", tr.given)}, platform
	case 2:
		return domain.RecordReturned{Payout: no}, processor
	case 3:
		return domain.RecordFailed{Payout: no, Code: "X"}, processor
	case 4:
		return domain.OpenDispute{Payout: no}, platform
	case 5:
		return domain.ResolveDispute{Payout: no, Dispute: domain.DisputeID(no, 1), Outcome: domain.DisputeDismissed}, platform
	case 6:
		return domain.ConfirmSMS{Payout: no, Code: fmt.Sprintf("%06d", rng.IntN(900))}, owner
	case 7:
		return domain.RecordPaid{Payout: no, RailID: "x"}, processor
	}
	return domain.SubmitPayout{Payout: no, Rail: "sandbox"}, processor
}

// check compares what a restart would fold from snapshot and tail, with all records
// recalled, with the fold of every event from the first on. It says how many states
// had a snapshot that was used.
func (tr *traffic) check(when string) (used int) {
	tr.t.Helper()
	ctx := context.Background()
	if err := tr.snaps.Flush(); err != nil {
		tr.t.Fatal(err)
	}
	snaps, err := snapshot.Open(snapshot.Options{FS: tr.fs.Clone(), Dir: "/snapshots", Shape: domain.Shape(), Inline: true})
	if err != nil {
		tr.t.Fatal(err)
	}
	defer snaps.Close()
	next := &Ledger{o: tr.o}
	next.o.Snapshots = snaps
	if _, err := FoldAll(ctx, tr.store, 1, func(stream string, want *domain.Merchant) error {
		before, _, had, _ := snaps.Load(stream)
		st, err := next.fold(ctx, stream)
		if err == nil {
			if had && st.kept.generation == before.Generation {
				used++
			}
			err = next.recall(st, recordsOf(want))
		}
		if errors.Is(err, snapshot.ErrDamaged) { // as a loop does
			if err = snaps.Drop(stream); err == nil {
				if st, err = next.fold(ctx, stream); err == nil {
					err = next.recall(st, recordsOf(want))
				}
			}
		}
		if err == nil {
			err = st.m.Check()
		}
		if err != nil {
			return err
		}
		if diff := cmp.Diff(stateOf(tr.t, want), stateOf(tr.t, st.m)); diff != "" {
			return fmt.Errorf("from snapshot and tail it differs from the whole fold:\n%s", diff)
		}
		return nil
	}); err != nil {
		tr.t.Fatalf("%s: %v", when, err)
	}
	return used
}

func recordsOf(m *domain.Merchant) (keys []domain.ColdKey) {
	for no := range m.Payouts {
		keys = append(keys, domain.ColdKey{Kind: domain.ColdPayout, ID: no})
	}
	for no := range m.Orders {
		keys = append(keys, domain.ColdKey{Kind: domain.ColdOrder, ID: no})
	}
	for id := range m.Customers {
		keys = append(keys, domain.ColdKey{Kind: domain.ColdCustomer, ID: id})
	}
	for id := range m.Bookings {
		keys = append(keys, domain.ColdKey{Kind: domain.ColdBooking, ID: id})
	}
	for no := range m.Disputes {
		keys = append(keys, domain.ColdKey{Kind: domain.ColdDisputes, ID: no})
	}
	return keys
}

func stateOf(t testing.TB, m *domain.Merchant) string {
	t.Helper()
	data, err := m.MarshalState()
	if err != nil {
		t.Fatal(err)
	}
	return strings.ReplaceAll(string(data), ",", ",\n")
}

// restart ends the process, at once or properly, and begins the next.
func (tr *traffic) restart(clean bool) {
	tr.t.Helper()
	if clean {
		tr.reopen()
		return
	}
	fs := tr.fs.CrashClone(tr.rng) // as if the power went: what was answered is durable
	tr.shut()
	tr.fs = fs
	tr.open()
}
