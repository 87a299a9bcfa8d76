package console

import (
	"cmp"
	"context"
	"html"
	"net/http"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/auth/access"
)

// shopsInSwitcher is how many merchants the header lists; the others are found by a search.
const shopsInSwitcher = 12

// frameWait limits how long the frame around every page waits for the views.
const frameWait = 5 * time.Second

// firstShops lists one merchant more than the switcher shows. It falls back to a stale list and
// then to none, so that pages such as Health still open while the views are down. A list that is
// being rebuilt is no fallback: its first merchant would pass for the only one.
func (v *visit) firstShops(api *client.Client) []types.Balance {
	find := func(opts ...client.Option) (types.Merchants, error) {
		ctx, cancel := context.WithTimeout(v.Context(), frameWait)
		defer cancel()
		return api.FindMerchants(ctx, client.MerchantFilter{}, client.Page{Limit: shopsInSwitcher + 1}, opts...)
	}
	list, err := find()
	v.viewsDown, v.shopsUnknown = err != nil, isPreparing(err)
	if v.shopsUnknown {
		return nil
	}
	if v.viewsDown {
		list, err = find(client.MinPosition(0))
	}
	if err != nil {
		v.c.o.Log.WarnContext(v.Context(), "console: cannot list the merchants", "error", err)
	}
	return list.Merchants
}

// oneShop reports whether the person has no merchant to choose.
func (v *visit) oneShop() bool {
	if v.shopsUnknown {
		return false
	}
	return len(v.shops) == 1 || v.caller.Merchant != "" && len(v.shops) == 0
}

// chosenMerchant is the merchant that the form or the URL names, or else the ledger's only one.
// Nothing else remembers a choice, so browser tabs cannot affect each other.
func (v *visit) chosenMerchant() string {
	id := cmp.Or(v.postedMerchant(), v.URL.Query().Get("merchant"))
	if id == "" && len(v.shops) == 1 {
		return v.shops[0].Merchant
	}
	return id
}

// pinnedMerchant is the merchant that the page's links must name; "" if they need none.
func (v *visit) pinnedMerchant() string {
	if v.oneShop() {
		return ""
	}
	return v.merchant.ID()
}

// withMerchant adds a merchant to a URL of the console that names none.
func withMerchant(address, merchant string) string {
	u, err := url.Parse(address)
	if err != nil || merchant == "" || u.Query().Has("merchant") || strings.HasPrefix(u.Path, Root+"/static/") {
		return address
	}
	u.RawQuery = strings.TrimPrefix(u.RawQuery+"&merchant="+url.QueryEscape(merchant), "&")
	return u.String()
}

// These match only markup, since templates escape the quotes and brackets of a text.
var (
	consoleLink = regexp.MustCompile(` href="(` + Root + `|\?)[^"]*"`)
	queryForm   = regexp.MustCompile(`<form method="get"[^>]*>`)
)

// pinMerchant makes every link and query form of a rendered page name the merchant. Working on
// the page, not in each template, means that none can be forgotten.
func pinMerchant(page []byte, merchant string) []byte {
	if merchant == "" {
		return page
	}
	text := consoleLink.ReplaceAllStringFunc(string(page), func(link string) string {
		address := html.UnescapeString(link[len(` href="`) : len(link)-1])
		return ` href="` + html.EscapeString(withMerchant(address, merchant)) + `"`
	})
	return []byte(queryForm.ReplaceAllStringFunc(text, func(form string) string {
		return form + `<input type="hidden" name="merchant" value="` + html.EscapeString(merchant) + `">`
	}))
}

// switcher links to the same page at other merchants; it is empty if there are none.
func (v *visit) switcher() []choice {
	if v.oneShop() || len(v.shops) == 0 {
		return nil
	}
	path := v.page.path
	if path == "" || strings.Contains(path, "{") { // another merchant has no such payout or order
		path = homePage.path
	}
	overview := homePage.path
	if v.page.byCurrency {
		overview = path
	}
	everything := "home.all"
	if v.runsOwnShops() {
		everything = "home.all.own"
	}
	all := []choice{{v.say(everything), Root + overview + "?merchant=", v.merchant.ID() == ""}}
	ownersOnly := v.owner != nil && slices.ContainsFunc(v.page.needs, func(op string) bool { return !slices.Contains(access.Of(op).Roles, domain.RolePlatform) })
	for _, m := range v.shops[:min(len(v.shops), shopsInSwitcher)] {
		path := path
		if ownersOnly && !slices.ContainsFunc(v.caller.Roles, func(r types.Membership) bool { return r.Role == string(domain.RoleOwner) && r.Merchant == m.Merchant }) {
			path = homePage.path
		}
		all = append(all, choice{cmp.Or(m.Name, m.Merchant), withMerchant(Root+path, m.Merchant), m.Merchant == v.merchant.ID()})
	}
	if len(v.shops) > shopsInSwitcher {
		all = append(all, choice{Name: v.say("choose.more"), Href: platformPath})
	}
	return all
}

// chooseView asks somebody who may look at several merchants which one is meant.
type chooseView struct {
	Action    string
	Asked     string
	Query     url.Values // the rest of the URL, which the choice keeps
	Merchants []types.Balance
	Pager     *pager
	Scopes    []choice // the page for all merchants of each currency
	OwnShops  bool     // they are few, and known by name
}

// merchantsShown is how many are on one page of a list.
const merchantsShown = 50

// At is the requested page at a merchant.
func (c *chooseView) At(merchant string) string {
	return withMerchant(c.Action+"?"+c.Query.Encode(), merchant)
}

func (v *visit) chooseMerchant() {
	view := &chooseView{Action: v.URL.Path, Asked: v.URL.Query().Get("merchant"), Query: v.listQuery(), OwnShops: v.ownsEveryShop()}
	view.Query.Del("merchant")
	if v.can("list-merchants") {
		filter := client.MerchantFilter{Search: view.Asked, Currencies: v.page.byCurrency && v.Method != http.MethodPost}
		list, err := v.api.FindMerchants(v.Context(), filter, client.Page{Limit: merchantsShown, Cursor: v.URL.Query().Get(cursorParameter)})
		if err != nil {
			v.fail(err)
			return
		}
		view.Merchants, view.Pager, view.Scopes = list.Merchants, v.newPager(list.Next), v.scopes(list.Currencies)
	}
	if view.Asked == "" && len(view.Scopes) == 1 { // it covers every merchant, so there is nothing to ask
		http.Redirect(v.w, v.Request, view.Scopes[0].Href, http.StatusSeeOther)
		return
	}
	status := http.StatusOK
	var err error
	if view.Asked != "" && len(view.Merchants) == 0 || v.Method == http.MethodPost {
		status, err = http.StatusNotFound, v.wrong("choose.unknown", "merchant", view.Asked)
	}
	v.show(status, "choose", view, err)
}
