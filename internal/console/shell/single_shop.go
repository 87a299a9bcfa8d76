package shell

import (
	"slices"

	"github.com/amends-ledger/amends/api/types"
)

// The owner of a ledger's only shop needs nothing that is for a marketplace, and seldom what is for a developer.
// Those pages keep their addresses, and get their tabs back with a second merchant.

// IsSingleShop reports whether the person administers the ledger, and owns its only shop.
func (v *Visit) IsSingleShop() bool { return v.Administrator != nil && v.OneShop() }

// DeveloperPages are in one fold of a single shop's Settings.
var DeveloperPages = []string{"tokens", "webhooks", "access"}

// DeveloperQuery makes Team and Health show their parts for developers in a single shop.
const DeveloperQuery = "developer"

// ShowsDeveloperParts is false in a single shop, unless the address asks for them.
func (v *Visit) ShowsDeveloperParts() bool {
	return !v.IsSingleShop() || v.URL.Query().Has(DeveloperQuery)
}

// hasNoTab reports whether a single shop's owner reaches a page only by a link, where it is needed.
func hasNoTab(v *Visit, p *Page) bool {
	if !v.IsSingleShop() || p.Name == v.Page.Name {
		return false
	}
	if p.Name == "setup" {
		return !v.SetupUnfinished()
	}
	return slices.Contains(DeveloperPages, p.Name) || slices.Contains([]string{"people", "platform", "notifications"}, p.Name)
}

// SetupUnfinished reports whether the set-up has a required step left for this person to see.
func (v *Visit) SetupUnfinished() bool {
	if !v.Can("get-setup") || v.Merchant.ID() == "" && len(v.Shops) > 0 {
		return false
	}
	setup, err := v.API.Setup(v.Context(), v.Merchant.ID())
	if err != nil {
		if !IsPreparing(err) {
			v.Console.Options.Log.WarnContext(v.Context(), "console: cannot get the set-up checklist", "error", err)
		}
	}
	return slices.ContainsFunc(setup.Steps, func(s types.SetupStep) bool { return !s.Done && !s.Optional })
}
