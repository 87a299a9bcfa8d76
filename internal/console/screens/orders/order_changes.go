package orders

import (
	"fmt"
	"slices"

	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/console/parts"
	"github.com/amends-ledger/amends/internal/console/shell"
)

// orderChangesHandler lists who added or replaced an order's account. It is apart from the order's
// page, and not live, because it reads the merchant's whole stream.
var orderChangesHandler = shell.Handler{Of: &shell.OrderChangesPage, Get: showOrderChanges}

type orderChangesView struct {
	OrderNo string
	Changes []orderChange // newest first
	More    bool          // earlier ones are left out
}

type orderChange struct {
	When             *shell.Moment
	By, What, Upload string
}

func (o *orderChangesView) PageTitle(v *shell.Visit) string {
	return v.Say("order_changes.of", "no", o.OrderNo)
}

func (o *orderChangesView) ShownNumber() string { return o.OrderNo }

func showOrderChanges(v *shell.Visit) (any, error) {
	view := &orderChangesView{OrderNo: v.PathValue("order")}
	for e, err := range v.Merchant.Events(v.Context(), client.EventFilter{Types: []string{domain.TypeName(domain.OrdersChanged{})}}) {
		if err != nil {
			return nil, err
		}
		event, err := domain.Decode(e.Type, e.Version, e.Data)
		if err != nil {
			return nil, fmt.Errorf("read event %d: %w", e.Position, err)
		}
		changed, _ := event.(domain.OrdersChanged) // the filter admits no other
		if what := changeOf(&changed, view.OrderNo); what != "" {
			view.Changes = append(view.Changes, orderChange{v.At(e.EffectiveAt), e.Actor, v.Say("order_changes." + what), changed.Upload})
		}
	}
	slices.Reverse(view.Changes)
	if view.More = len(view.Changes) > parts.OrdersShown; view.More {
		view.Changes = view.Changes[:parts.OrdersShown]
	}
	return view, nil
}

// changeOf is what an event did to an order's account; "" if nothing. An event lists only its first
// orders, so a longer list may include any order.
func changeOf(e *domain.OrdersChanged, order string) string {
	switch added, replaced := e.AccountsAdded, e.AccountsReplaced; {
	case slices.Contains(replaced.Orders, order):
		return "replaced"
	case slices.Contains(added.Orders, order):
		return "added"
	case replaced.Count > len(replaced.Orders), added.Count > len(added.Orders):
		return "unlisted"
	}
	return ""
}
