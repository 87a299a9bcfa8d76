package console

import (
	"net/url"
	"strings"

	"github.com/amends-ledger/amends/client"
)

// CoversCurrency reports whether the page is about all merchants of the currency in its address or form.
func (v *Visit) CoversCurrency() bool {
	return v.Page.byCurrency && v.Merchant.ID() == "" && v.FormValue("merchant") == "" && v.FormValue("currency") != ""
}

// Covered is the page's merchant, or all.
func Covered(v *Visit) client.Merchant {
	if v.CoversCurrency() {
		return v.API.AllMerchants()
	}
	return v.Merchant
}

// InScope makes an address without a query cover all merchants, if this page does.
func InScope(v *Visit, address string) string {
	if !v.CoversCurrency() {
		return address
	}
	return address + "?currency=" + url.QueryEscape(v.FormValue("currency"))
}

// AllCurrencies are those of all merchants; v.Shops has only the first few.
func AllCurrencies(v *Visit) ([]string, error) {
	list, err := v.API.FindMerchants(v.Context(), client.MerchantFilter{Currencies: true}, client.Page{Limit: 1})
	return list.Currencies, err
}

// Scopes link to the requested page for all merchants of each currency.
func (v *Visit) Scopes(currencies []string) (all []Choice) {
	q := v.ListQuery()
	q.Del("merchant")
	for _, c := range currencies {
		q.Set("currency", c)
		here := v.CoversCurrency() && strings.EqualFold(c, v.FormValue("currency"))
		all = append(all, Choice{Name: v.Say("report.all", "currency", c), Href: v.URL.Path + "?" + q.Encode(), Here: here})
	}
	return all
}
