package sim

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/anishathalye/porcupine"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/eventstore/jetstream"
	"github.com/amends-ledger/amends/eventstore/kurrent"
	"github.com/amends-ledger/amends/eventstore/kurrent/kurrenttest"
	"github.com/amends-ledger/amends/eventstore/segment"
	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/dev/test/torture"
	"github.com/amends-ledger/amends/internal/eventlog/keyindex"
	"github.com/amends-ledger/amends/internal/feed/bus/natstest"
	"github.com/amends-ledger/amends/internal/storage/vfs"
	"github.com/amends-ledger/amends/ledger"
)

func TestMain(m *testing.M) { natstest.Main(m) }

const (
	linearClients = 6  // of one merchant, at the same time
	linearOps     = 78 // in the history of one merchant, fewer than the bits of open
	linearShops   = 40 // in one ledger
)

// TestLinearizable has clients act on the wallet and the quota of one merchant at
// the same time, in real time, over a store that loses answers, and asks porcupine
// whether some order of all commands one by one, each within the time that its
// caller waited, gives the same answers.
func TestLinearizable(t *testing.T) {
	want := torture.Of(10_000, 5_000_000)
	ops, lost := 0, 0
	for round := uint64(0); ops < want; round++ {
		n, l := newLinear(t, round, 1).live()
		ops, lost = ops+n, lost+l
		if t.Failed() {
			break
		}
	}
	t.Logf("%d commands of %d clients a merchant, %d appends without an answer", ops, linearClients, lost)
	if lost == 0 {
		t.Error("no answer of the store was ever lost")
	}
}

// live has all clients of a round act, and judges what they saw.
func (h *linear) live() (ops, lost int) {
	t := h.t
	defer h.close()
	var wg sync.WaitGroup
	histories := make([][]porcupine.Operation, h.shops)
	limit := cny(1_000_000)
	h.do("", "policy", byPlatform, domain.PublishPolicy{Name: "p", Policy: domain.Policy{AgreementVersion: "1", SMSExemptMax: &limit}})
	for n := range histories {
		h.open(fmt.Sprint("shop-", n))
	}
	for _, n := range h.nodes {
		n.store.calm = false
	}
	for n := range histories {
		wg.Go(func() { histories[n] = h.history(n) })
	}
	wg.Wait()
	for n, history := range histories {
		ops += len(history)
		if res := porcupine.CheckOperationsTimeout(linearModel, history, time.Minute); res != porcupine.Ok {
			h.illegal = true
			t.Errorf("round %d, merchant %d: %s:\n%s", h.round, n, res, describeOps(history))
		}
	}
	for _, n := range h.nodes {
		lost += n.store.lost
	}
	return ops, lost
}

// TestLinearizableNodes is the same with three ledgers on one store, each command and each
// retry of it given to any of them.
func TestLinearizableNodes(t *testing.T) {
	if testing.Short() {
		t.Skip("long: simulation")
	}
	want := torture.Of(10_000, 1_000_000)
	ops, lost, repeated := 0, 0, 0
	for round, illegal := uint64(0), false; ops < want && !illegal; round++ { // a wrong repeat alone does not end the search
		h := newLinear(t, round, 3)
		n, l := h.live()
		illegal = h.illegal
		ops, lost, repeated = ops+n, lost+l, repeated+int(h.repeated.Load())
	}
	t.Logf("%d commands through 3 ledgers, %d appends without an answer, %d answers asked for again elsewhere", ops, lost, repeated)
	if lost == 0 || repeated == 0 {
		t.Error("no answer was lost, or none asked for again")
	}
}

// TestLinearizableOnServers is the same over engines that other processes reach, each ledger with a
// connection of its own.
func TestLinearizableOnServers(t *testing.T) {
	if testing.Short() {
		t.Skip("long: NATS and KurrentDB servers")
	}
	for name, open := range map[string]func(t *testing.T) func() (eventstore.Store, error){
		"JetStream": func(t *testing.T) func() (eventstore.Store, error) {
			url := natstest.New(t).URL
			return func() (eventstore.Store, error) { return jetstream.Open(t.Context(), jetstream.Options{Address: url}) }
		},
		"a fake of KurrentDB": func(t *testing.T) func() (eventstore.Store, error) {
			url := kurrenttest.New(t, 1).URL()
			return func() (eventstore.Store, error) { return kurrent.Open(t.Context(), kurrent.Options{Address: url}) }
		},
	} {
		t.Run(name, func(t *testing.T) {
			another := open(t)
			var stores []eventstore.Store
			for range 3 {
				s, err := another()
				if err != nil {
					t.Fatal(err)
				}
				stores = append(stores, s)
			}
			h := newLinearOn(t, 0, stores)
			h.shops = 10 // each question takes its time there
			ops, lost := h.live()
			t.Logf("%d commands, %d appends without an answer, %d answers asked for again elsewhere", ops, lost, h.repeated.Load())
		})
	}
}

// linear is a ledger in real time, or several on one store.
type linear struct {
	illegal  bool // a history was not linearizable
	t        *testing.T
	round    uint64
	stores   []eventstore.Store // of the nodes; a log in memory is the same for all
	nodes    []*linearNode
	shops    int
	repeated atomic.Int64
}

type linearNode struct {
	store  *lossy
	keys   *keyindex.Index
	ledger *ledger.Ledger
}

// any is one of the ledgers.
func (h *linear) any() *ledger.Ledger { return h.nodes[rand.IntN(len(h.nodes))].ledger }

// lossy is a store whose answers get lost now and then: half of the time the
// append was not made.
type lossy struct {
	eventstore.Store
	mu   sync.Mutex
	r    *rand.Rand
	lost int
	calm bool

	shared bool
}

func (s *lossy) Caps() eventstore.Caps {
	c := s.Store.Caps()
	c.Shared = s.shared
	return c
}

func (s *lossy) AppendBatch(ctx context.Context, ws []eventstore.Write) []eventstore.Result {
	s.mu.Lock()
	lose, before := !s.calm && chance(s.r, 20), chance(s.r, 50)
	if lose {
		s.lost++
	}
	s.mu.Unlock()
	out := make([]eventstore.Result, len(ws))
	if !lose || !before {
		out = s.Store.AppendBatch(ctx, ws)
	}
	if lose {
		for i := range out {
			out[i] = eventstore.Result{Err: eventstore.ErrUnknownOutcome}
		}
	}
	return out
}

func newLinear(t *testing.T, round uint64, nodes int) *linear {
	log, err := segment.Open(context.Background(), segment.Options{Dir: logDir, FS: vfs.NewMem(), SegmentBytes: 256 << 10})
	if err != nil {
		t.Fatal(err)
	}
	stores := []eventstore.Store{log}
	for range nodes - 1 {
		stores = append(stores, log)
	}
	return newLinearOn(t, round, stores)
}

// newLinearOn opens a ledger on each of some stores, which all have the same log.
func newLinearOn(t *testing.T, round uint64, stores []eventstore.Store) *linear {
	ctx, fs := context.Background(), vfs.NewMem()
	h := &linear{t: t, round: round, stores: stores, shops: linearShops}
	for i, store := range stores {
		n := &linearNode{store: &lossy{Store: store, r: source(round, fmt.Sprint("lost answers ", i)), calm: true, shared: len(stores) > 1}}
		var err error
		if n.keys, err = keyindex.Open(keyindex.Options{FS: fs, Dir: fmt.Sprint(keysDir, i), MemEntries: 500}); err != nil {
			t.Fatal(err)
		}
		if n.ledger, err = ledger.Open(ctx, ledger.Options{
			Store: n.store, Keys: n.keys, Codes: noCodes{}, FingerprintKey: []byte(fingerprintKey),
			Loops: 3, CachedMerchant: 4, IdleRecords: 8, Clock: clock.NewManual(linearDay.Add(time.Duration(i))), // no two have the same time
		}); err != nil {
			t.Fatal(err)
		}
		h.nodes = append(h.nodes, n)
	}
	return h
}

var linearDay = time.Date(2026, 3, 1, 12, 0, 0, 0, time.UTC)

type noCodes struct{}

func (noCodes) Code(ledger.CodeInput) string { return "" }

func (h *linear) close() {
	for _, n := range h.nodes {
		if err := errors.Join(n.ledger.Close(), n.keys.Close()); err != nil {
			h.t.Error(err)
		}
	}
	for i, s := range h.stores {
		if i > 0 && s == h.stores[0] {
			continue
		}
		if err := s.Close(); err != nil {
			h.t.Error(err)
		}
	}
}

// do gives a command until it has an answer.
func (h *linear) do(merchant, key string, by domain.Actor, c domain.Command) ledger.Receipt {
	request := ledger.Request{Merchant: merchant, Key: key, Actor: by, Command: c}
	for {
		r, err := h.any().Do(context.Background(), request)
		if err == nil {
			h.again(request, r)
			return r
		}
		if !isRetryable(err) || errors.Is(err, ledger.ErrClosed) {
			h.t.Errorf("%s %s: %v", merchant, key, err)
			return ledger.Receipt{}
		}
	}
}

// again asks once more for an answer now and then, wherever: it is the same for ever.
func (h *linear) again(request ledger.Request, first ledger.Receipt) {
	if len(h.nodes) == 1 || len(first.Events) == 0 || rand.IntN(4) > 0 {
		return
	}
	h.repeated.Add(1)
	for {
		r, err := h.any().Do(context.Background(), request)
		if isRetryable(err) {
			continue
		}
		if err != nil || !r.Repeated || r.First != first.First || r.Stream != first.Stream {
			h.t.Errorf("%s %s was stored at %s %d; asked again: %+v, %v", request.Merchant, request.Key, first.Stream, first.First, r, err)
		}
		return
	}
}

// open makes a merchant whose agent pays without codes up to its quota.
func (h *linear) open(id string) {
	limit := cny(1_000_000)
	owner := domain.Operator{ID: byOwner.ID, Phone: domain.Subject{Pseudonym: "ph_1"}}
	profile := domain.Profile{Zone: "Asia/Shanghai", Currency: "CNY", Policy: "p"}
	all := []string{domain.PermissionView, domain.PermissionInitiate, domain.PermissionExport}
	for n, d := range []deed{
		{byPlatform, domain.RegisterMerchant{Profile: profile, Owner: owner}},
		{byOwner, domain.OpenService{Agreement: "1"}},
		{byOwner, domain.SetSMSExemption{Max: limit}},
		{byOwner, domain.AddAgent{Agent: domain.Operator{ID: "a", Phone: domain.Subject{Pseudonym: "ph_2"}}}},
		{byOwner, domain.GrantPermissions{Agent: "a", Permissions: all}},
		{byOwner, setQuota(linearQuota)},
	} {
		if r := h.do(id, fmt.Sprint("open ", n), d.by, d.c); r.Refusal() != nil {
			h.t.Fatalf("%s: %v", domain.CommandName(d.c), r.Refusal())
		}
	}
}

func cny(minor int64) domain.Money { return domain.Money{Minor: minor, Currency: "CNY"} }

func setQuota(minor int64) domain.SetQuota {
	limit := cny(minor)
	return domain.SetQuota{Agent: "a", DailyAmount: &limit}
}

// history lets the clients of one merchant loose, and returns what they saw.
func (h *linear) history(n int) []porcupine.Operation {
	var mu sync.Mutex
	var wg sync.WaitGroup
	var all []porcupine.Operation
	began := time.Now()
	for client := range linearClients {
		r := source(h.round, fmt.Sprintf("merchant %d client %d", n, client))
		wg.Go(func() {
			var mine []linearIn // own requests that were accepted, with their payouts' numbers
			for i := client; i < linearOps; i += linearClients {
				in := drawLinear(r, i, mine)
				call := time.Since(began).Nanoseconds()
				out := h.carryOut(fmt.Sprint("shop-", n), in)
				if in.what == "request" && out.done {
					own := in
					own.no = out.no
					mine = append(mine, own)
				}
				mu.Lock()
				all = append(all, porcupine.Operation{ClientId: client, Input: in, Call: call, Output: out, Return: time.Since(began).Nanoseconds()})
				mu.Unlock()
			}
		})
	}
	wg.Wait()
	return all
}

func describeOps(history []porcupine.Operation) (text string) {
	slices.SortFunc(history, func(a, b porcupine.Operation) int { return int(a.Call - b.Call) })
	for _, o := range history {
		text += fmt.Sprintf("%9d-%9d client %d: %+v → %+v\n", o.Call, o.Return, o.ClientId, o.Input, o.Output)
	}
	return text
}
