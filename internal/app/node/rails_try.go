package node

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/app/connection"
	"github.com/amends-ledger/amends/internal/app/datadir"
	"github.com/amends-ledger/amends/rails"
	"github.com/amends-ledger/amends/rails/sandbox"
)

// trialWarning marks a finding that needs a look, but fails no trial.
const trialWarning = connection.Warning

// TryRails tries the connections of real rails as they stand in the folder, of all ("") or of
// one: keys, clock, permissions and balance. Nothing is paid. The rails' unknown merchants are
// reported as warnings.
func TryRails(ctx context.Context, h datadir.Home, name string, unknown []UnknownMerchants) (all []types.RailTrial, err error) {
	known, err := connection.Read(h.Connections())
	for _, c := range known {
		if name != "" && c.Name != name {
			continue
		}
		found := c.ProbeRail(ctx)
		for _, u := range unknown {
			if u.Rail == c.Name {
				found = append(found, rails.Finding{What: trialWarning, OK: true, Tell: u.String()})
			}
		}
		for _, f := range found {
			all = append(all, types.RailTrial{Rail: c.Name, What: f.What, OK: f.OK, Tell: f.Tell})
		}
	}
	return all, err
}

// TryRails is Home.TryRails for an open ledger. It also reports settings that need a restart.
func (m *Node) TryRails(ctx context.Context, h datadir.Home, name string) ([]types.RailTrial, error) {
	unknown, err := FindUnknownMerchants(ctx, h, m.Store)
	if err != nil {
		return nil, err
	}
	unapplied, _ := m.Settings.Unapplied() // the rails' files were readable a moment ago
	all, err := TryRails(ctx, h, name, unknown)
	for _, u := range unapplied {
		if u.Rail != nil && slices.ContainsFunc(all, func(t types.RailTrial) bool { return t.Rail == u.Rail.Name }) {
			all = append(all, types.RailTrial{Rail: u.Rail.Name, What: trialWarning, OK: true, Tell: u.Trouble()})
		}
	}
	return all, err
}

// DemoRail is the demo rail as the API tells it what payments shall meet.
type DemoRail struct{ *sandbox.Bank }

// demoFaults are what can be ordered for a payment, by the names that the API has for them.
var demoFaults = []struct {
	name string
	kind sandbox.FaultKind
}{
	{"fail", sandbox.Fail},
	{"hold", sandbox.Hold},
	{"confirm", sandbox.Ask},
	{"timeout", sandbox.LosePaid},
	{"timeout-failed", sandbox.LoseFailed},
	{"lost", sandbox.LoseRequest},
}

// Faults implements api.DemoRail.
func (d DemoRail) Faults() types.RailFaults { return faultsOf(d.Orders()) }

func faultsOf(standing []sandbox.Standing, silent []string) types.RailFaults {
	out := types.RailFaults{Faults: make([]types.RailFault, len(standing)), Silent: append([]string{}, silent...)}
	for i, s := range standing {
		out.Faults[i] = faultOf(s)
	}
	return out
}

// Order implements api.DemoRail.
func (d DemoRail) Order(ctx context.Context, f types.RailFault) (types.RailFault, error) {
	return orderFault(ctx, d.Bank, f)
}

// faultyRail is what a sandbox.Bank and a sandbox.Shared have in common.
type faultyRail interface {
	Order(context.Context, sandbox.Standing) (sandbox.Standing, error)
	Speak(ctx context.Context, reference string) (bool, error)
	Settle(ctx context.Context, reference string, paid bool) (bool, error)
}

func orderFault(ctx context.Context, rail faultyRail, f types.RailFault) (types.RailFault, error) {
	i := slices.IndexFunc(demoFaults, func(known struct {
		name string
		kind sandbox.FaultKind
	},
	) bool {
		return known.name == f.Fault
	})
	if i < 0 {
		return f, errors.New("unknown sandbox rail fault: " + f.Fault)
	}
	s := sandbox.Standing{
		Reference: f.PayoutNo, Merchant: f.Merchant, Times: f.Times, Silent: f.Silent, Fault: sandbox.Fault{Kind: demoFaults[i].kind, Code: f.Code, Why: f.Why},
	}
	if f.Money != nil {
		var err error
		if s.Money, err = domain.ParseMoney(f.Money.Amount, domain.Currency(f.Money.Currency)); err != nil {
			return f, err
		}
	}
	kept, err := rail.Order(ctx, s)
	return faultOf(kept), err
}

func faultOf(s sandbox.Standing) types.RailFault {
	f := types.RailFault{
		No: s.No, Fault: fmt.Sprint(s.Fault.Kind), PayoutNo: s.Reference, Merchant: s.Merchant, Times: s.Times, Code: s.Fault.Code, Why: s.Fault.Why, Silent: s.Silent,
	}
	for _, known := range demoFaults {
		if known.kind == s.Fault.Kind {
			f.Fault = known.name
		}
	}
	if s.Money != (domain.Money{}) {
		f.Money = &types.Money{Amount: s.Money.Amount(), Currency: string(s.Money.Currency)}
	}
	return f
}

// Settle implements api.DemoRail.
func (d DemoRail) Settle(ctx context.Context, payout string, paid bool) (bool, error) {
	return settleAt(ctx, d.Bank, payout, paid)
}

func settleAt(ctx context.Context, rail faultyRail, payout string, paid bool) (bool, error) {
	spoke, err := rail.Speak(ctx, payout)
	if err != nil {
		return false, err
	}
	decided, err := rail.Settle(ctx, payout, paid)
	return spoke || decided, err
}

// SharedDemoRail is DemoRail for a ledger that has several nodes.
type SharedDemoRail struct{ *sandbox.Shared }

// SharedDemoRail returns the demo rail, if it is in the database that nodes share.
func (m *Node) SharedDemoRail() (SharedDemoRail, bool) {
	shared, ok := m.demo.(*sandbox.Shared)
	return SharedDemoRail{shared}, ok
}

// ListFaults is what the API calls instead of Faults.
func (d SharedDemoRail) ListFaults(ctx context.Context) (types.RailFaults, error) {
	standing, silent, err := d.Orders(ctx)
	return faultsOf(standing, silent), err
}

// Faults implements api.DemoRail. It is empty while the database is unavailable.
func (d SharedDemoRail) Faults() types.RailFaults {
	faults, _ := d.ListFaults(context.Background())
	return faults
}

// Order implements api.DemoRail.
func (d SharedDemoRail) Order(ctx context.Context, f types.RailFault) (types.RailFault, error) {
	return orderFault(ctx, d.Shared, f)
}

// Settle implements api.DemoRail.
func (d SharedDemoRail) Settle(ctx context.Context, payout string, paid bool) (bool, error) {
	return settleAt(ctx, d.Shared, payout, paid)
}
