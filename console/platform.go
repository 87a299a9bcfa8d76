package console

import (
	"strings"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
)

// platformPage is the merchants of a platform, found by a part of their name or by the state
// of their service, and the form for a new one.
var platformPage = page{
	name: "platform", path: "/platform", settings: true, needs: []string{"list-merchants"},
	does:    map[string]string{"merchant ls": "/platform", "merchant register": "/platform"},
	actions: []string{"register"},
	get:     showPlatform,
	post: func(v *visit) (any, error) {
		to, position, err := v.register()
		if err == nil {
			return v.goTo(to, position)
		}
		view, failed := showPlatform(v)
		if failed != nil {
			return nil, err
		}
		return view, err
	},
}

const (
	platformPath = Root + "/platform"
	shopsPath    = platformPath + "/merchants/"
)

type platformView struct {
	Form      *form
	States    []string
	State     string
	Search    string
	Merchants []shopRow
	Pager     *pager
	Register  bool
	Policies  []string
}

// shopRow is a merchant in the list.
type shopRow struct {
	types.Balance
	Href string
}

// serviceStates are those that a list can be narrowed to, in the order of the form.
var serviceStates = []string{"", "open", "suspended", "closed", "none"}

func showPlatform(v *visit) (any, error) {
	q := v.URL.Query()
	view := &platformView{
		Form: v.newForm(), State: q.Get("service"), Search: strings.TrimSpace(q.Get("search")), States: serviceStates, Register: v.can("put-merchant"),
	}
	list, err := v.api.FindMerchants(v.Context(), client.MerchantFilter{Search: view.Search, Service: view.State},
		client.Page{Limit: merchantsShown, Cursor: q.Get("cursor")}, v.fresh())
	if err != nil {
		return nil, err
	}
	for _, m := range list.Merchants {
		view.Merchants = append(view.Merchants, shopRow{m, shopsPath + escape(m.Merchant)})
	}
	view.Pager = v.newPager(list.Next)
	if view.Register {
		if view.Policies, err = v.policyNames(); len(view.Policies) == 0 { // a merchant may be registered before its policy is published
			view.Policies = []string{firstPolicy}
		}
	}
	return view, err
}

// knownCodes are those that platforms have said of merchants so far; they may say others.
var knownCodes = map[string][]string{
	"mode":   {domain.ModePOPSOP, domain.ModeFBP, domain.ModeLOC, domain.ModeCard, domain.ModeSCF, domain.ModeFCS},
	"entity": {domain.EntityJingxiEnterprise, domain.EntityJingxiSoleTrader, domain.EntitySmallShopSoleTrader, domain.EntityNaturalPerson},
}

// policyNames are the policies that a merchant can be under.
func (v *visit) policyNames() (names []string, err error) {
	all, err := v.api.Policies(v.Context())
	for _, p := range all.Policies {
		names = append(names, p.Name)
	}
	return names, err
}

// profileTyped is what a form says of a merchant.
func (v *visit) profileTyped() types.MerchantProfile {
	text := func(name string) string { return strings.TrimSpace(v.PostFormValue(name)) }
	return types.MerchantProfile{
		Name: text("name"), Mode: text("mode"), EntityType: text("entity_type"), Zone: text("zone"), Currency: strings.ToUpper(text("currency")), Policy: text("policy"),
		SelfAfterSales: text("self_after_sales") != "", WalletOpen: text("wallet_open") != "",
	}
}

// register makes a merchant known, with its owner's account.
func (v *visit) register() (to string, position int64, err error) {
	id, profile := strings.TrimSpace(v.PostFormValue("id")), v.profileTyped()
	if err := v.confirm(confirmation{Action: "register", Facts: []keyValue{
		v.entered("platform.id", "id"), v.fact("name", profile.Name), v.fact("currency", profile.Currency), v.entered("platform.owner", "owner"), v.entered("platform.phone", "phone"),
	}}); err != nil {
		return "", 0, err
	}
	answer, err := v.api.Merchant(id).Put(v.Context(), types.MerchantPut{
		Profile: profile, Owner: &types.Operator{ID: strings.TrimSpace(v.PostFormValue("owner")), Phone: strings.TrimSpace(v.PostFormValue("phone"))},
	}, v.key(""))
	return shopsPath + escape(id), answer.Position, err
}
