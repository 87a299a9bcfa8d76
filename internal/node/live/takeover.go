package live

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/config/connection"
	"github.com/amends-ledger/amends/internal/derive/madeup"
	"github.com/amends-ledger/amends/internal/workflow"
	"github.com/amends-ledger/amends/rails/sandbox"
)

// Backfilled is why a replay of past payouts cannot go live: the rows that it refused, or that have the shop's
// own reasons, would be paid again. Merchant is set if the ledger is already live for others.
type Backfilled struct{ Merchant string }

func (b Backfilled) Error() string {
	if b.Merchant != "" {
		return "merchant " + b.Merchant + " was made by amends backfill, so its past payouts could be paid again: " +
			"connect rails only for other merchants, register the shop under a new ID, and upload its past payouts"
	}
	return "the sandbox has payouts of amends backfill, which a real rail could pay again: " +
		"start the real shop in a new data directory, and upload its past payouts there"
}

// TopUpsLeft lists the merchants that were topped up in the sandbox. A real rail would pay with that money.
type TopUpsLeft []types.SandboxTopUp

// ReverseTests is the cure for TopUpsLeft. Reversing a top-up does not find a surplus.
const ReverseTests = "reverse the top-ups with amends wallet reverse (a surplus: send its adjustment again with reverse: true)"

func (t TopUpsLeft) Error() string {
	return t.Cause() + ": " + ReverseTests + ", and record the real ones once it is live"
}

// Cause is Error without the cure.
func (t TopUpsLeft) Cause() string {
	more := ""
	if len(t) > 1 {
		more = fmt.Sprintf(", and %d more merchants have top-ups", len(t)-1)
	}
	return fmt.Sprintf("merchant %s was topped up with %s %s in the sandbox%s; a real rail would pay with that money", t[0].Merchant, t[0].Money.Currency, t[0].Money.Amount, more)
}

// Leftovers is what the sandbox has left of the merchants that are not live yet. Test payouts are not
// among it, because going live voids them.
type Leftovers types.SandboxLeftovers

// Check is the guard of every way to go live in place. It reports why a real rail must not start to pay for
// some merchants, or without any for all: Backfilled, or else TopUpsLeft, unless a person says that those are real.
func (left Leftovers) Check(merchants []string, topUpsAreReal bool) error {
	pays := func(merchant string) bool { return len(merchants) == 0 || slices.Contains(merchants, merchant) }
	if len(left.Backfilled) > 0 && !left.Live {
		return Backfilled{}
	}
	if i := slices.IndexFunc(left.Backfilled, pays); i >= 0 {
		return Backfilled{left.Backfilled[i]}
	}
	topUps := slices.DeleteFunc(slices.Clone(left.TopUps), func(t types.SandboxTopUp) bool { return !pays(t.Merchant) })
	if len(topUps) > 0 && !topUpsAreReal {
		return TopUpsLeft(topUps)
	}
	return nil
}

// ReadLeftovers needs no node.
func ReadLeftovers(ctx context.Context, store eventstore.Store) (Leftovers, error) {
	var recorded providers
	if _, err := recorded.readRecorded(ctx, store, 0); err != nil {
		return Leftovers{}, err
	}
	return recorded.leftovers(ctx, store)
}

func (p *providers) leftovers(ctx context.Context, store eventstore.Store) (Leftovers, error) {
	left := Leftovers{Live: len(p.rails) > 0}
	if p.rail(Everybody) != "" {
		return left, nil
	}
	realFrom, err := p.endOfSimulation(ctx, store)
	if err != nil {
		return left, err
	}
	merchants, err := p.sandboxMerchants(ctx, store, realFrom)
	if err != nil {
		return left, fmt.Errorf("list the merchants of the sandbox: %w", err)
	}
	for _, merchant := range merchants {
		w, err := readSandboxWallet(ctx, store, merchant, realFrom)
		switch {
		case err != nil:
			return left, fmt.Errorf("find the test top-ups of merchant %s: %w", merchant, err)
		case w.backfilled:
			left.Backfilled = append(left.Backfilled, merchant)
		case w.tests > 0:
			money := domain.Money{Minor: int64(w.tests), Currency: w.currency}
			left.TopUps = append(left.TopUps, types.SandboxTopUp{Merchant: merchant, Money: *workflow.WireMoney(money)})
		}
	}
	return left, nil
}

// noSimulationLevel is the level of the first release that simulates no payout on a live ledger.
const noSimulationLevel = 10

// endOfSimulation is the position after which no merchant can get a simulated payout, 0 if that is still to come.
func (p *providers) endOfSimulation(ctx context.Context, store eventstore.Store) (eventstore.Position, error) {
	if p.first == 0 {
		return 0, nil
	}
	raised, err := findLevel(ctx, store, noSimulationLevel)
	if raised.Position == 0 {
		return 0, err
	}
	return max(p.first, raised.Position), nil
}

// sandboxMerchants have no rail, and were registered before endOfSimulation.
func (p *providers) sandboxMerchants(ctx context.Context, store eventstore.Store, realFrom eventstore.Position) (all []string, _ error) {
	filter := eventstore.Filter{Types: []string{domain.TypeName(domain.MerchantRegistered{})}}
	for rec, err := range store.ReadAll(ctx, 0, filter, 0) {
		if err != nil || realFrom != 0 && rec.Position > realFrom {
			return all, err
		}
		if merchant, _ := domain.MerchantOfStream(rec.Stream); p.rail(merchant) == "" {
			all = append(all, merchant)
		}
	}
	return all, nil
}

// sandboxWallet tells test top-ups from those after endOfSimulation, which are real.
type sandboxWallet struct {
	currency    domain.Currency
	backfilled  bool
	all, tests  madeup.OwnMoney
	real        map[string]bool // references
	realSurplus map[string]bool // references
	breaks      map[string]bool // of the sandbox
}

var walletEvents = []string{
	domain.TypeName(domain.MerchantRegistered{}), domain.TypeName(domain.WalletCredited{}),
	domain.TypeName(domain.WalletDebited{}), domain.TypeName(domain.TopUpReversed{}),
	domain.TypeName(domain.WalletAdjusted{}), domain.TypeName(domain.BreakOpened{}),
}

func readSandboxWallet(ctx context.Context, store eventstore.Store, merchant string, realFrom eventstore.Position) (*sandboxWallet, error) {
	w := &sandboxWallet{real: map[string]bool{}, realSurplus: map[string]bool{}, breaks: map[string]bool{}}
	for rec, err := range store.ReadStream(ctx, domain.MerchantStream(merchant), 0, eventstore.ReadOptions{}) {
		if err != nil {
			return nil, err
		}
		if !slices.Contains(walletEvents, rec.Type) {
			continue
		}
		e, err := domain.Decode(rec.Type, rec.Version, rec.Data)
		if err != nil {
			return nil, err
		}
		meta, _, err := domain.DecodeMeta(rec.Meta)
		if err != nil {
			return nil, err
		}
		w.backfilled = strings.HasPrefix(meta.Key, madeup.KeyPrefix)
		if w.backfilled {
			break
		}
		w.note(e, meta.Key, realFrom != 0 && rec.Position > realFrom)
	}
	return w, nil
}

func (w *sandboxWallet) note(e domain.Event, key string, isReal bool) {
	aboutTests := !isReal
	switch e := e.(type) {
	case domain.MerchantRegistered:
		w.currency = e.Profile.Currency
	case domain.WalletCredited:
		w.real[e.Reference] = isReal
	case domain.TopUpReversed:
		aboutTests = !w.real[e.Reference]
	case domain.BreakOpened:
		w.breaks[e.Break] = e.Rail == sandbox.Name
	case domain.WalletAdjusted:
		if w.breaks[e.Reference] { // going live reverses it
			return
		}
		if madeup.IsSurplus(e) && e.Reverses == "" {
			w.realSurplus[e.Reference] = isReal
		}
		aboutTests = !w.realSurplus[e.Reference]
	}
	if aboutTests {
		w.tests.Note(e, key)
	}
	w.all.Note(e, key)
	w.tests = min(w.tests, w.all) // a withdrawal takes real money first
}

// refusal is a rail that has a file, but must not start to pay for a merchant, or for Everybody.
type refusal struct {
	domain.RailWentLive
	why error
}

// admit returns the providers of the settings that may be recorded, and notes the others. A refusal stops
// neither the node, which must reverse the top-ups, nor the merchants that are live.
func (l *State) admit(ctx context.Context, rails []connection.Connection, sms string) (*providers, error) {
	wanted := configured(rails, sms)
	isNew := func(r domain.RailWentLive) bool { return l.known.rail(r.Merchant) == "" }
	if !slices.ContainsFunc(wanted.rails, isNew) {
		return wanted, nil
	}
	left, err := l.known.leftovers(ctx, l.store)
	if err != nil {
		return nil, err
	}
	left.TopUps = slices.DeleteFunc(left.TopUps, func(t types.SandboxTopUp) bool {
		return slices.ContainsFunc(rails, func(c connection.Connection) bool {
			pays := len(c.Merchants) == 0 || slices.Contains(c.Merchants, t.Merchant)
			return pays && c.KeepTopUps
		})
	})
	admitted := &providers{sms: sms}
	for _, r := range wanted.rails {
		var merchants []string
		if r.Merchant != Everybody {
			merchants = []string{r.Merchant}
		}
		if why := left.Check(merchants, false); why != nil {
			l.refused = append(l.refused, refusal{r, why})
		} else {
			admitted.addRail(r.Rail, r.Merchant)
		}
	}
	return admitted, nil
}

// Refused is why a rail of the settings does not take a merchant live, nil if none was refused.
func (l *State) Refused(merchant string) error {
	l.mu.RLock()
	defer l.mu.RUnlock()
	if r := l.refusalOf(merchant); r != nil {
		return r.why
	}
	return nil
}

// refusalOf needs l.mu. Another node may have taken the merchant live since.
func (l *State) refusalOf(merchant string) *refusal {
	i := slices.IndexFunc(l.refused, func(r refusal) bool { return r.Merchant == merchant || r.Merchant == Everybody })
	if i < 0 || l.known.rail(merchant) != "" {
		return nil
	}
	return &l.refused[i]
}

func (r *refusal) missing() Missing {
	file := "rails/" + r.Rail + ".yaml"
	m := Missing{Rail: r.Rail, What: "rail " + r.Rail + " is not in use, because " + r.why.Error(), Fix: "correct or delete " + file + ", and restart"}
	if topUps, is := r.why.(TopUpsLeft); is {
		m.What = "rail " + r.Rail + " is not in use, because " + topUps.Cause()
		m.Fix = ReverseTests + ", or add keep_top_ups: true to " + file + " if they are real, and restart"
	}
	if r.Merchant != Everybody {
		m.Merchants = []string{r.Merchant}
	}
	return m
}
