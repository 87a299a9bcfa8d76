package parts

import (
	"cmp"
	"net/url"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/internal/console/shell"
)

// Covered is the page's merchant, or all.
func Covered(v *shell.Visit) client.Merchant {
	if v.CoversCurrency() {
		return v.API.AllMerchants()
	}
	return v.Merchant
}

// InScope makes an address without a query cover all merchants, if this page does.
func InScope(v *shell.Visit, address string) string {
	if !v.CoversCurrency() {
		return address
	}
	return address + "?currency=" + url.QueryEscape(v.FormValue("currency"))
}

// AllCurrencies are those of all merchants; v.Shops has only the first few.
func AllCurrencies(v *shell.Visit) ([]string, error) {
	list, err := v.API.FindMerchants(v.Context(), client.MerchantFilter{Currencies: true}, client.Page{Limit: 1})
	return list.Currencies, err
}

// MerchantProfiles caches the profiles for a list that covers several merchants.
type MerchantProfiles map[string]types.MerchantProfile

// Visit returns a merchant's name, and v in its time zone.
func (p MerchantProfiles) Visit(v *shell.Visit, id string) (string, *shell.Visit) {
	profile, known := p[id]
	if !known && id != "" {
		m, _ := v.API.Merchant(id).Get(v.Context()) // without it the result has the ID and UTC
		profile, p[id] = m.Profile, m.Profile
	}
	there := *v
	if zone, err := time.LoadLocation(profile.Zone); err == nil {
		there.Zone = zone
	}
	return cmp.Or(profile.Name, id), &there
}
