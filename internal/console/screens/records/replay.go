package records

import (
	"context"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/console/parts"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/dispute/narrative"
)

// replayHandler is what was known of a payout and which rule decided, to read and to print.
var replayHandler = shell.Handler{Of: &shell.ReplayPage, Get: showReplay}

type replayView struct {
	*narrative.View
	No string
}

func (r *replayView) PageTitle(*shell.Visit) string { return r.Overview.Title }

func showReplay(v *shell.Visit) (any, error) {
	no := strings.ToUpper(v.PathValue("payout"))
	view, err := parts.ReplayOf(v, no)
	if err != nil {
		return nil, err
	}
	return &replayView{view, no}, nil
}

// warnings are the facts that put a payout in doubt, for the template "warnings".
type warnings struct {
	Facts     []narrative.Fact
	Unchecked bool // the replay failed, so there may be others
	Payout    string
	Order     string // "" unless the person can read its changes
}

// newWarnings is nil if there are none, or if the person may not replay the payout.
func newWarnings(v *shell.Visit, p *types.Payout) *warnings {
	if !v.Can("replay-payout") {
		return nil
	}
	ctx, cancel := context.WithTimeout(v.Context(), v.Console.WarningsTimeout)
	defer cancel()
	w := &warnings{Payout: p.PayoutNo}
	view, err := parts.ReplayWithin(v, ctx, p.PayoutNo)
	if err == nil {
		usual := p.Payee != "" && p.PayeeOrigin == "" // see UnusualOrigin
		w.Facts = slices.DeleteFunc(view.Warnings, func(f narrative.Fact) bool { return usual && f.Name == v.Say("replay.source") })
		if len(view.Disputes) == 0 { // a password that was reset once would otherwise mark every later payout
			w.Facts = slices.DeleteFunc(w.Facts, func(f narrative.Fact) bool {
				return f.Name == v.Say("replay.access") || f.Value == v.Say("replay.separation.granted")
			})
		}
		err = w.addOwnerLogin(v, p)
	}
	if err != nil {
		v.Console.Options.Log.WarnContext(ctx, "console: cannot check a payout for warnings", "payout", p.PayoutNo, "error", err)
		w.Unchecked = true
	}
	if len(w.Facts) == 0 && !w.Unchecked {
		return nil
	}
	if v.Open(&shell.OrderChangesPage) {
		w.Order = p.OrderNo
	}
	return w
}

// addOwnerLogin tells an approver that the requesting agent's login is also the owner's. The log
// shows that only once the owner has tried to approve.
func (w *warnings) addOwnerLogin(v *shell.Visit, p *types.Payout) error {
	by := domain.ParseActor(p.RequestedBy)
	if by.Role != domain.RoleAgent || p.Status != string(domain.AwaitingApproval) || !v.Can("list-members") {
		return nil
	}
	list, err := v.Merchant.Members(v.Context())
	for _, agent := range list.Members {
		owns := func(m types.Member) bool { return m.Role == string(domain.RoleOwner) && m.User == agent.User }
		if agent.Role == string(by.Role) && agent.Account == by.ID && agent.User != "" && slices.ContainsFunc(list.Members, owns) {
			w.Facts = append(w.Facts, narrative.Fact{Name: v.Say("replay.separation"), Value: v.Say("warnings.owner_login", "agent", by.ID, "login", agent.User)})
		}
	}
	return err
}
