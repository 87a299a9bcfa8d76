package console

import (
	"net/url"
	"strings"

	"github.com/amends-ledger/amends/client"
)

// coversCurrency reports whether the page is about all merchants of the currency in its address or form.
func (v *visit) coversCurrency() bool {
	return v.page.byCurrency && v.merchant.ID() == "" && v.FormValue("merchant") == "" && v.FormValue("currency") != ""
}

// covered is the page's merchant, or all.
func covered(v *visit) client.Merchant {
	if v.coversCurrency() {
		return v.api.AllMerchants()
	}
	return v.merchant
}

// inScope makes an address without a query cover all merchants, if this page does.
func inScope(v *visit, address string) string {
	if !v.coversCurrency() {
		return address
	}
	return address + "?currency=" + url.QueryEscape(v.FormValue("currency"))
}

// allCurrencies are those of all merchants; v.shops has only the first few.
func allCurrencies(v *visit) ([]string, error) {
	list, err := v.api.FindMerchants(v.Context(), client.MerchantFilter{Currencies: true}, client.Page{Limit: 1})
	return list.Currencies, err
}

// scopes link to the requested page for all merchants of each currency.
func (v *visit) scopes(currencies []string) (all []choice) {
	q := v.listQuery()
	q.Del("merchant")
	for _, c := range currencies {
		q.Set("currency", c)
		here := v.coversCurrency() && strings.EqualFold(c, v.FormValue("currency"))
		all = append(all, choice{v.say("report.all", "currency", c), v.URL.Path + "?" + q.Encode(), here})
	}
	return all
}
