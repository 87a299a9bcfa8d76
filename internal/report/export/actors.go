package export

import (
	"slices"

	"github.com/amends-ledger/amends/domain"
)

// actorName gives a merchant's owner one name, whether or not the command named her.
func (o Options) actorName(merchant, actor string) string {
	if actor != string(domain.RoleOwner) || o.Owner == nil {
		return actor
	}
	return domain.Actor{Role: domain.RoleOwner, ID: o.Owner(merchant)}.String()
}

// accountName is actorName for an account's bare ID. It is empty without Options.Owner.
func (o Options) accountName(merchant, id string) string {
	switch {
	case o.Owner == nil:
		return ""
	case o.Owner(merchant) == id, o.LaterOwners != nil && slices.Contains(o.LaterOwners(merchant), id):
		return domain.Actor{Role: domain.RoleOwner, ID: id}.String()
	}
	return domain.Actor{Role: domain.RoleAgent, ID: id}.String()
}
