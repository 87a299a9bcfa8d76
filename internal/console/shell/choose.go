package shell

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
	"github.com/amends-ledger/amends/internal/console/display"
)

// shopsInSwitcher is how many merchants the header lists; the others are found by a search.
const shopsInSwitcher = 12

// frameWait limits how long the frame around every page waits for the views.
const frameWait = 5 * time.Second

// firstShops lists one merchant more than the switcher shows. It falls back to a stale list and
// then to none, so that pages such as Health still open while the views are down. A list that is
// being rebuilt is no fallback: its first merchant would pass for the only one.
func (v *Visit) firstShops(api *client.Client) []types.Balance {
	find := func(opts ...client.Option) (types.Merchants, error) {
		ctx, cancel := context.WithTimeout(v.Context(), frameWait)
		defer cancel()
		return api.FindMerchants(ctx, client.MerchantFilter{}, client.Page{Limit: shopsInSwitcher + 1}, opts...)
	}
	list, err := find()
	v.viewsDown, v.shopsUnknown = err != nil, IsPreparing(err)
	if v.shopsUnknown {
		return nil
	}
	if v.viewsDown {
		list, err = find(client.MinPosition(0))
	}
	if err != nil {
		v.Console.Options.Log.WarnContext(v.Context(), "console: cannot list the merchants", "error", err)
	}
	return list.Merchants
}

// OneShop reports whether the person has no merchant to choose.
func (v *Visit) OneShop() bool {
	if v.shopsUnknown {
		return false
	}
	return len(v.Shops) == 1 || v.Caller.Merchant != "" && len(v.Shops) == 0
}

// chosenMerchant is the merchant that the form or the URL names, or else the ledger's only one.
// Nothing else remembers a choice, so browser tabs cannot affect each other.
func (v *Visit) chosenMerchant() string {
	id := cmp.Or(v.postedMerchant(), v.URL.Query().Get("merchant"))
	if id == "" && len(v.Shops) == 1 {
		return v.Shops[0].Merchant
	}
	return id
}

// PinnedMerchant is the merchant that the page's links must name; "" if they need none.
func (v *Visit) PinnedMerchant() string {
	if v.OneShop() {
		return ""
	}
	return v.Merchant.ID()
}

// WithMerchant adds a merchant to a URL of the console that names none.
func WithMerchant(address, merchant string) string {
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
		return ` href="` + html.EscapeString(WithMerchant(address, merchant)) + `"`
	})
	return []byte(queryForm.ReplaceAllStringFunc(text, func(form string) string {
		return form + `<input type="hidden" name="merchant" value="` + html.EscapeString(merchant) + `">`
	}))
}

// switcher links to the same page at other merchants; it is empty if there are none.
func switcher(v *Visit) []display.Choice {
	if v.OneShop() || len(v.Shops) == 0 {
		return nil
	}
	path := v.Page.Path
	if path == "" || strings.Contains(path, "{") { // another merchant has no such payout or order
		path = HomePage.Path
	}
	overview := HomePage.Path
	if v.Page.byCurrency {
		overview = path
	}
	everything := "home.all"
	if v.RunsOwnShops() {
		everything = "home.all.own"
	}
	all := []display.Choice{{Name: v.Say(everything), Href: Root + overview + "?merchant=", Here: v.Merchant.ID() == ""}}
	ownersOnly := v.Owner != nil && slices.ContainsFunc(v.Page.Needs, func(op string) bool { return !slices.Contains(access.Of(op).Roles, domain.RolePlatform) })
	for _, m := range v.Shops[:min(len(v.Shops), shopsInSwitcher)] {
		path := path
		if ownersOnly && !slices.ContainsFunc(v.Caller.Roles, func(r types.Membership) bool { return r.Role == string(domain.RoleOwner) && r.Merchant == m.Merchant }) {
			path = HomePage.Path
		}
		all = append(all, display.Choice{Name: cmp.Or(m.Name, m.Merchant), Href: WithMerchant(Root+path, m.Merchant), Here: m.Merchant == v.Merchant.ID()})
	}
	if len(v.Shops) > shopsInSwitcher {
		all = append(all, display.Choice{Name: v.Say("choose.more"), Href: PlatformPath})
	}
	return all
}

// chooseView asks somebody who may look at several merchants which one is meant.
type chooseView struct {
	Action    string
	Asked     string
	Query     url.Values // the rest of the URL, which the choice keeps
	Merchants []types.Balance
	Pager     *display.Pager
	Scopes    []display.Choice // the page for all merchants of each currency
	OwnShops  bool             // they are few, and known by name
}

// MerchantsShown is how many are on one page of a list.
const MerchantsShown = 50

// At is the requested page at a merchant.
func (c *chooseView) At(merchant string) string {
	return WithMerchant(c.Action+"?"+c.Query.Encode(), merchant)
}

func (v *Visit) chooseMerchant() {
	view := &chooseView{Action: v.URL.Path, Asked: v.URL.Query().Get("merchant"), Query: v.ListQuery(), OwnShops: v.OwnsEveryShop()}
	view.Query.Del("merchant")
	if v.Can("list-merchants") {
		filter := client.MerchantFilter{Search: view.Asked, Currencies: v.Page.byCurrency && v.Method != http.MethodPost}
		list, err := v.API.FindMerchants(v.Context(), filter, client.Page{Limit: MerchantsShown, Cursor: v.URL.Query().Get(CursorParameter)})
		if err != nil {
			v.fail(err)
			return
		}
		view.Merchants, view.Pager, view.Scopes = list.Merchants, v.NewPager(list.Next), v.Scopes(list.Currencies)
	}
	if view.Asked == "" && len(view.Scopes) == 1 { // it covers every merchant, so there is nothing to ask
		http.Redirect(v.Writer, v.Request, view.Scopes[0].Href, http.StatusSeeOther)
		return
	}
	status := http.StatusOK
	var err error
	if view.Asked != "" && len(view.Merchants) == 0 || v.Method == http.MethodPost {
		status, err = http.StatusNotFound, v.Wrong("choose.unknown", "merchant", view.Asked)
	}
	v.Show(status, "choose", view, err)
}

// CoversCurrency reports whether the page is about all merchants of the currency in its address or form.
func (v *Visit) CoversCurrency() bool {
	return v.Page.byCurrency && v.Merchant.ID() == "" && v.FormValue("merchant") == "" && v.FormValue("currency") != ""
}

// Scopes link to the requested page for all merchants of each currency.
func (v *Visit) Scopes(currencies []string) (all []display.Choice) {
	q := v.ListQuery()
	q.Del("merchant")
	for _, c := range currencies {
		q.Set("currency", c)
		here := v.CoversCurrency() && strings.EqualFold(c, v.FormValue("currency"))
		all = append(all, display.Choice{Name: v.Say("report.all", "currency", c), Href: v.URL.Path + "?" + q.Encode(), Here: here})
	}
	return all
}

// The API's cursors only lead forward, so the address carries those of the pages before.
const (
	CursorParameter, backParameter = "cursor", "back"
	// pagesBack limits them to what fits into an address of a few kilobytes.
	pagesBack = 20
)

// ListQuery is the address's query without the position in its list.
func (v *Visit) ListQuery() url.Values {
	q := v.URL.Query()
	q.Del(CursorParameter)
	q.Del(backParameter)
	return q
}

// NewPager is one for a list whose address has its cursor in "cursor"; nil where the list
// is all on this page.
func (v *Visit) NewPager(next string) *display.Pager {
	address := func(cursor string, back []string) string {
		q := v.ListQuery()
		if cursor != "" {
			q.Set(CursorParameter, cursor)
			q[backParameter] = back[max(len(back)-pagesBack, 0):]
		}
		return (&url.URL{Path: v.URL.Path, RawQuery: q.Encode()}).String()
	}
	var p display.Pager
	here, back := v.URL.Query().Get(CursorParameter), v.URL.Query()[backParameter]
	if here == "" {
		back = nil
	} else {
		p.First = address("", nil)
	}
	if last := len(back) - 1; last >= 0 {
		p.Previous = address(back[last], back[:last])
	}
	if next != "" {
		p.Next = address(next, append(back, here))
	}
	if p == (display.Pager{}) {
		return nil
	}
	return &p
}
