package node

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"slices"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/config/connection"
	"github.com/amends-ledger/amends/internal/config/settings"
	"github.com/amends-ledger/amends/internal/health/telemetry"
	"github.com/amends-ledger/amends/internal/node/live"
	"github.com/amends-ledger/amends/internal/node/simulated"
	"github.com/amends-ledger/amends/internal/payout/raildispatch"
	"github.com/amends-ledger/amends/rails"
	"github.com/amends-ledger/amends/rails/sandbox"
	"github.com/amends-ledger/amends/rails/workers"
)

// connected are the real rails of a node.
type connected struct {
	all []link
	// byMerchant has the rails whose settings name a merchant, and the default ones under live.Everybody.
	byMerchant map[string][]link
	ownKinds   []string // of the accounts that an embedding program's rail pays
	stopped    string   // the name of that rail, if the program is not running
}

// link is a rail as it was connected.
type link struct {
	connection.Connection
	rail  rails.Rail
	kinds []string // of the accounts that it pays; none if it pays any
}

func (c *connected) add(l link) {
	if c.byMerchant == nil {
		c.byMerchant = map[string][]link{}
	}
	c.all = append(c.all, l)
	merchants := l.Merchants
	if len(merchants) == 0 {
		merchants = []string{live.Everybody}
	}
	for _, merchant := range merchants {
		c.byMerchant[merchant] = append(c.byMerchant[merchant], l)
	}
}

// connect opens the rails of a folder. One whose keys are missing today pays nothing until
// they are there, and says so: nobody else must pay in its place.
func connect(s *settings.Snapshot) (c connected, err error) {
	all, err := s.All(connection.Rails)
	if err != nil {
		return c, fmt.Errorf("connect rails: %w", err)
	}
	for _, one := range all {
		rail, err := one.Open(nil)
		if err != nil {
			slog.Error("rail: not connected; its payouts are waiting", "rail", one.Name, "error", err)
			rail = unconnected{one.Name, err}
		} else {
			rail = workers.Share(rail, one.Limits)
		}
		c.add(link{one, rail, one.AccountKinds()})
	}
	return c, nil
}

// ShareCalls lets workers make calls of the real rails that this process has no place for. It
// returns the names of these rails.
func (c *connected) ShareCalls(q workers.Queue) (names []string, err error) {
	for _, l := range c.all {
		if shared, ok := l.rail.(*workers.Shared); ok {
			names = append(names, l.Name)
			err = errors.Join(err, shared.With(q))
		}
	}
	return names, err
}

// unconnected stands for a rail that can't be opened. What became of its payments is not
// known, and nobody else may make them.
type unconnected struct {
	name string
	why  error
}

func (u unconnected) Name() string { return u.name }

func (u unconnected) trouble() error {
	return &rails.Trouble{Code: "NOT_CONNECTED", Do: u.why.Error()}
}

func (u unconnected) Pay(context.Context, rails.Payment) (rails.Result, error) {
	return rails.Result{}, u.trouble()
}

func (u unconnected) Query(context.Context, string) (rails.Result, error) {
	return rails.Result{}, u.trouble()
}

// Accounts and Check let nobody ask for a payout that would wait for ever.
func (u unconnected) Accounts() []string { return nil }

func (u unconnected) Check(rails.Payment) error { return u.Closed() }

// Closed keeps payouts from being submitted without a record of the paying account.
func (u unconnected) Closed() error {
	return errors.New("the rail is not connected: see amends rails ls")
}

// pay gives the dispatcher the real rails beside the sandbox, and lets chooseRail decide among them.
func (m *Node) pay(o *raildispatch.Options, watch *telemetry.Telemetry) {
	if len(m.Connected.all) == 0 {
		return
	}
	seen := func(r rails.Rail) rails.Rail {
		if watch == nil {
			return r
		}
		return watch.Rail(r)
	}
	if m.Vault != nil {
		o.Payees = m.payees()
	}
	o.Choose = m.chooseRail
	for _, l := range m.Connected.all {
		o.Others = append(o.Others, seen(l.rail))
	}
	if o.Rail == nil { // the dispatcher requires one, but chooseRail always names its own
		o.Rail = o.Others[0]
	}
}

// Rail is a real rail by its name, nil if there is none: for what its provider tells.
func (c *connected) Rail(name string) rails.Rail {
	for _, l := range c.all {
		if l.Name == name {
			return l.rail
		}
	}
	return nil
}

// IsClosed reports whether a real rail takes no new payouts.
func (c *connected) IsClosed(name string) bool {
	return slices.ContainsFunc(c.all, func(l link) bool { return l.Name == name && l.Closed })
}

// Troubles tells of each rail what somebody has to do before it pays again, "" for nothing.
func (m *Node) Troubles() map[string]string {
	all := map[string]string{}
	if m.Demo != nil {
		all[sandbox.Name] = "" // it never needs anybody
	}
	for _, l := range m.Connected.all {
		all[l.Name] = ""
		if missing, is := l.rail.(unconnected); is {
			all[l.Name] = missing.trouble().Error()
		} else if m.Payer != nil {
			if t := m.Payer.Trouble(l.Name); t != nil {
				all[l.Name] = t.Error()
			}
		}
	}
	for _, lack := range m.Live.Missing() {
		if lack.Rail != "" {
			all[lack.Rail] = unconnected{lack.Rail, lack}.trouble().Error()
		}
	}
	for _, u := range m.Settings.LastUnapplied() {
		if u.New && u.Rail != nil {
			all[u.Rail.Name] = u.Trouble()
		}
	}
	if m.Payer != nil {
		for _, name := range m.Payer.Troubled() {
			if t := m.Payer.Trouble(name); t != nil && all[name] == "" {
				all[name] = t.Error()
			}
		}
	}
	return all
}

// TroubleCause is the cause of a provider's refusal in Troubles, "" for any other trouble.
func (m *Node) TroubleCause(rail string) domain.Cause {
	if m.Payer != nil {
		if t := m.Payer.Trouble(rail); t != nil {
			return t.Cause
		}
	}
	return ""
}

// Rails tells how much waits to be paid, and with book what the demo rail's own book says was
// paid. The figures of what waits are those of all rails together, on the first.
func (m *Node) Rails(ctx context.Context, book bool) ([]types.Rail, error) {
	var all []types.Rail
	unapplied, _ := m.Settings.Unapplied() // doctor reports a file that cannot be read
	troubles := m.Troubles()
	for _, l := range m.Connected.all {
		_, missing := l.rail.(unconnected)
		all = append(all, types.Rail{
			Rail: l.Name, Kind: l.Kind, OK: !missing, Merchants: l.Merchants, Closed: l.Closed, Trouble: troubles[l.Name],
			TroubleCause: string(m.TroubleCause(l.Name)),
		})
	}
	index := func(name string) int { return slices.IndexFunc(all, func(r types.Rail) bool { return r.Rail == name }) }
	for _, u := range unapplied {
		switch c := u.Rail; {
		case c == nil:
		case u.New:
			all = append(all, types.Rail{Rail: c.Name, Kind: c.Kind, Merchants: c.Merchants, Closed: c.Closed, Trouble: u.Trouble()})
		default:
			addTrouble(&all[index(c.Name)], u.Trouble())
		}
	}
	for _, lack := range m.Live.Missing() {
		if lack.Rail != "" && index(lack.Rail) < 0 {
			all = append(all, types.Rail{Rail: lack.Rail, Merchants: lack.Merchants, Closed: true, Trouble: troubles[lack.Rail]})
		}
	}
	if m.Demo != nil {
		all = append(all, types.Rail{Rail: sandbox.Name, OK: true, Closed: m.Live.SandboxBarred(live.Everybody) != nil})
	}
	for i, r := range all {
		unknown, err := unknownMerchants(ctx, m.Unchecked, r.Rail, r.Merchants)
		if err != nil {
			return nil, err
		}
		if unknown != nil && !r.Closed {
			addTrouble(&all[i], unknown.String())
		}
	}
	for name, trouble := range troubles {
		if index(name) < 0 { // its file is gone
			all = append(all, types.Rail{Rail: name, Closed: true, Trouble: trouble})
		}
	}
	slices.SortStableFunc(all, func(x, y types.Rail) int { return cmp.Compare(pays(x), pays(y)) })
	if m.Payer != nil && len(all) > 0 {
		tail, err := m.Unchecked.Tail(ctx)
		if err != nil {
			return nil, err
		}
		s := m.Payer.Stats()
		all[0].OK, all[0].Open, all[0].HeldBack, all[0].Lag = all[0].OK && !m.Behind(), s.Active, s.Parked, int64(m.Store.Caps().Between(s.Position, tail))
	}
	if !book || m.Demo == nil {
		return all, nil
	}
	var err error
	all[index(sandbox.Name)].Book, err = demoBook(ctx, m.Demo)
	return all, err
}

func addTrouble(r *types.Rail, trouble string) {
	if r.Trouble != "" {
		r.Trouble += "; "
	}
	r.Trouble += trouble
}

// pays puts the rail of everybody first, and those that get nothing new last.
func pays(r types.Rail) int {
	switch {
	case r.Closed:
		return 2
	case len(r.Merchants) > 0:
		return 1
	}
	return 0
}

// demoBook is what the demo rail paid, by currency.
func demoBook(ctx context.Context, demo simulated.Bank) (book []types.RailTotal, err error) {
	totals, err := demo.Totals(ctx)
	for currency, t := range totals {
		paid := types.Sum{Amount: domain.Money{Minor: t.Minor, Currency: currency}.Amount(), Currency: string(currency)}
		book = append(book, types.RailTotal{Payments: t.Payments, Paid: paid})
	}
	slices.SortFunc(book, func(x, y types.RailTotal) int { return cmp.Compare(x.Paid.Currency, y.Paid.Currency) })
	return book, err
}

// CancelAtRail asks the rail that has a payment to take it back, as long as its payee has not
// confirmed it.
func (m *Node) CancelAtRail(ctx context.Context, no string) error {
	var all []rails.Rail
	for _, l := range m.Connected.all {
		all = append(all, l.rail)
	}
	if m.Demo != nil {
		all = append(all, m.Demo)
	}
	for _, rail := range all {
		canceller, ok := rails.As[rails.Canceller](rail)
		if !ok {
			continue
		}
		for n := 1; n <= domain.MaxTransfers; n++ { // the customer may have corrected the account
			reference := domain.TransferReference(no, n)
			is, err := rail.Query(ctx, reference)
			if err != nil {
				m.Calls.Called(rail.Name(), err)
				break
			}
			if is.State == rails.Pending {
				err = canceller.Cancel(ctx, reference)
				m.Calls.Called(rail.Name(), err)
				return err
			}
		}
	}
	return errors.New("payout " + no + " is not waiting at a rail for the customer's confirmation")
}
