package quota

import (
	"fmt"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/projections"
)

// changeOwner leaves each person the row with what they have used.
func (w *writer) changeOwner(e *projections.Event, b *domain.OwnerChanged) error {
	m, former := w.merchants.Change(e.Merchant), w.accounts.Change(accountKey{e.Merchant, b.Former})
	if m == nil || former == nil {
		return fmt.Errorf("merchant %q has no owner %q", e.Merchant, b.Former)
	}
	at, position := projections.InstantOf(e.EffectiveAt), int64(e.Position)
	m.Owner = b.Owner
	former.Role, former.Removed, former.ChangedAt, former.Position = Agent, 1, at, position
	a := w.accounts.Ensure(accountKey{e.Merchant, b.Owner}, Account{Merchant: e.Merchant, Account: b.Owner, State: None, Currency: m.Currency})
	a.Role, a.Removed, a.ChangedAt, a.Position = Owner, 0, at, position
	return nil
}
