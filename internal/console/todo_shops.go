package console

import (
	"net/http"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
)

// otherShop is a further shop of an owner or agent, whose tasks are theirs too.
type otherShop struct {
	*visit
	role string // to switch to before acting there, as roleValue writes it; "" if that is not needed
}

// otherShops is read once for a page: the menu counts their tasks as well. A shop that cannot be read
// is left out, and noted in v.unreadShops.
func (v *visit) otherShops() []otherShop {
	if v.others != nil || v.panel != nil {
		return v.others
	}
	v.others = []otherShop{}
	seen := []string{v.merchant.ID()}
	for _, role := range v.caller.Roles {
		if !worksIn(v, role) || slices.Contains(seen, role.Merchant) || len(seen) > otherShopsSearched {
			continue
		}
		seen = append(seen, role.Merchant)
		shop, err := visitShop(v, role)
		if err != nil {
			v.c.o.Log.InfoContext(v.Context(), "console: cannot read the tasks of another shop", "merchant", role.Merchant, "error", err)
			v.unreadShops = append(v.unreadShops, role.Merchant)
			continue
		}
		v.others = append(v.others, shop)
	}
	return v.others
}

// worksIn reports whether the tasks of a role belong on the person's present To do. Whoever runs a
// marketplace looks at one merchant at a time.
func worksIn(v *visit, role types.Membership) bool {
	pays := func(name string) bool { return name == string(domain.RoleOwner) || name == string(domain.RoleAgent) }
	if v.ownShop != "" {
		return pays(role.Role) && v.runsOwnShops()
	}
	return pays(role.Role) && pays(v.caller.Role)
}

// visitShop reads a shop's tasks as if the person had opened its To do.
func visitShop(v *visit, role types.Membership) (shop otherShop, err error) {
	r, err := http.NewRequestWithContext(v.Context(), http.MethodGet, withMerchant(todoAddress, role.Merchant), nil)
	if err != nil {
		return shop, err
	}
	r.Header, r.Host, r.RemoteAddr, r.TLS = v.Header, v.Host, v.RemoteAddr, v.TLS
	token := tokenOf(r)
	if v.ownShop == "" || role.Role != string(domain.RoleOwner) { // see joinRoles
		switched, err := v.api.SwitchRole(v.Context(), types.RoleSwitch(role))
		if err != nil {
			return shop, err
		}
		token, shop.role = switched.Token, roleValue(role)
	}
	shop.visit = &visit{Request: r, c: v.c, w: v.w, page: v.c.pageNamed("todo"), lang: v.lang}
	shop.api, shop.horizon = v.c.clientFor(r, token)
	if err := shop.meet(); err != nil {
		return shop, err
	}
	_, err = shop.whatWaits()
	return shop, err
}

// unreadShopNotices name the shops whose tasks are missing, so that nobody takes them to have none.
func unreadShopNotices(v *visit) (all []string) {
	for _, id := range v.unreadShops {
		all = append(all, v.say("todo.unread", "shop", merchantName(v, id)))
	}
	return all
}

// decisions counts the tasks that wait for the person, and new answers. Nothing waits for a review.
func (v *visit) decisions(tasks *types.Tasks) int {
	answers, _ := v.newAnswers(tasks.Tasks)
	return tasks.Yours - tasks.Reviews + answers
}

// countDecisions is the number on the menu's To do.
func (v *visit) countDecisions() int {
	tasks, err := v.whatWaits()
	if err != nil { // a page without a number is better than none
		v.c.o.Log.InfoContext(v.Context(), "console: cannot count the tasks", "error", err)
	}
	n := v.decisions(&tasks)
	for _, shop := range v.otherShops() {
		n += shop.decisions(shop.tasks)
	}
	return n
}

// tasksElsewhere are those of a shop where the person has another role.
type tasksElsewhere struct {
	Shop, Href, Role, Action string
	Count                    int
}

// addOtherShops lists the tasks of the shops that the person can act in, and counts those of the rest.
func (t *todoView) addOtherShops(v *visit) error {
	for _, shop := range v.otherShops() {
		if shop.role != "" {
			t.Elsewhere = append(t.Elsewhere, tasksElsewhere{
				Shop: shop.shopName(), Count: shop.decisions(shop.tasks),
				Href: withMerchant(todoAddress, shop.merchant.ID()), Role: shop.role, Action: v.say("elsewhere.open", "shop", shop.shopName()),
			})
			continue
		}
		tasks, err := newShopTasks(shop.visit)
		if err != nil {
			return err
		}
		tasks.Suffix = "-" + hashOf(shop.merchant.ID())
		t.Shops = append(t.Shops, tasks)
	}
	t.Unread = unreadShopNotices(v)
	t.Elsewhere = slices.DeleteFunc(t.Elsewhere, func(e tasksElsewhere) bool { return e.Count == 0 })
	// An action leads to its shop's To do, where nothing should have moved.
	slices.SortStableFunc(t.Shops, func(a, b *shopTasks) int { return strings.Compare(a.Form.Merchant, b.Form.Merchant) })
	return nil
}
