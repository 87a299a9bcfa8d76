package quota

import (
	"slices"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/derive/authority"
	"github.com/amends-ledger/amends/internal/derive/eventtypes"
	"github.com/amends-ledger/amends/projections"
)

// grantTypes concern only changes.
var grantTypes = eventtypes.Of(
	domain.PermissionsGranted{}, domain.AgentAutomated{}, domain.SMSExemptionSet{}, domain.SMSCoverSet{}, domain.PolicyPublished{},
	domain.PhoneChanged{},
)

// noteChange runs before the event is applied.
func (w *writer) noteChange(e *projections.Event) {
	c := authority.Change{Position: int64(e.Position), Merchant: e.Merchant, Revision: e.Revision}
	switch b := e.Body.(type) {
	case domain.MerchantRegistered:
		c.Policy = b.Policy
	case domain.MerchantProfileChanged:
		if m := w.merchants.Get(e.Merchant); m == nil || m.Policy == b.Policy {
			return
		}
		c.Policy, w.merchants.Change(e.Merchant).Policy = b.Policy, b.Policy
	case domain.PolicyPublished:
		c.Policy = b.Name
	default:
		if agent(e) == "" && !slices.Contains(grantTypes, e.Type) {
			return
		}
	}
	w.changes.Add(c)
}
