package console

import (
	"context"
	"slices"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/dispute/narrative"
)

// warningsTimeout keeps a payout's page usable while a large ledger's first replay builds its snapshots.
const warningsTimeout = 5 * time.Second

// warnings are the facts that put a payout in doubt, for the template "warnings".
type warnings struct {
	Facts     []narrative.Fact
	Unchecked bool // the replay failed, so there may be others
	Payout    string
	Order     string // "" unless the person can read its changes
}

// newWarnings is nil if there are none, or if the person may not replay the payout.
func newWarnings(v *visit, p *types.Payout) *warnings {
	if !v.can("replay-payout") {
		return nil
	}
	ctx, cancel := context.WithTimeout(v.Context(), v.c.warningsTimeout)
	defer cancel()
	w := &warnings{Payout: p.PayoutNo}
	view, err := replayWithin(v, ctx, p.PayoutNo)
	if err == nil {
		usual := p.Payee != "" && p.PayeeOrigin == "" // see unusualOrigin
		w.Facts = slices.DeleteFunc(view.Warnings, func(f narrative.Fact) bool { return usual && f.Name == v.say("replay.source") })
		if len(view.Disputes) == 0 { // a password that was reset once would otherwise mark every later payout
			w.Facts = slices.DeleteFunc(w.Facts, func(f narrative.Fact) bool {
				return f.Name == v.say("replay.access") || f.Value == v.say("replay.separation.granted")
			})
		}
		err = w.addOwnerLogin(v, p)
	}
	if err != nil {
		v.c.o.Log.WarnContext(ctx, "console: cannot check a payout for warnings", "payout", p.PayoutNo, "error", err)
		w.Unchecked = true
	}
	if len(w.Facts) == 0 && !w.Unchecked {
		return nil
	}
	if v.open(&orderChangesPage) {
		w.Order = p.OrderNo
	}
	return w
}

// addOwnerLogin tells an approver that the requesting agent's login is also the owner's. The log
// shows that only once the owner has tried to approve.
func (w *warnings) addOwnerLogin(v *visit, p *types.Payout) error {
	by := domain.ParseActor(p.RequestedBy)
	if by.Role != domain.RoleAgent || p.Status != string(domain.AwaitingApproval) || !v.can("list-members") {
		return nil
	}
	list, err := v.merchant.Members(v.Context())
	for _, agent := range list.Members {
		owns := func(m types.Member) bool { return m.Role == string(domain.RoleOwner) && m.User == agent.User }
		if agent.Role == string(by.Role) && agent.Account == by.ID && agent.User != "" && slices.ContainsFunc(list.Members, owns) {
			w.Facts = append(w.Facts, narrative.Fact{Name: v.say("replay.separation"), Value: v.say("warnings.owner_login", "agent", by.ID, "login", agent.User)})
		}
	}
	return err
}
