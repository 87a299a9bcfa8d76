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
	*Visit
	Role string // to switch to before acting there, as roleValue writes it; "" if that is not needed
}

// OtherShops is read once for a page: the menu counts their tasks as well. A shop that cannot be read
// is left out, and noted in v.UnreadShops.
func (v *Visit) OtherShops() []otherShop {
	if v.others != nil || v.Panel != nil {
		return v.others
	}
	v.others = []otherShop{}
	seen := []string{v.Merchant.ID()}
	for _, role := range v.Caller.Roles {
		if !worksIn(v, role) || slices.Contains(seen, role.Merchant) || len(seen) > OtherShopsSearched {
			continue
		}
		seen = append(seen, role.Merchant)
		shop, err := visitShop(v, role)
		if err != nil {
			v.Console.Options.Log.InfoContext(v.Context(), "console: cannot read the tasks of another shop", "merchant", role.Merchant, "error", err)
			v.UnreadShops = append(v.UnreadShops, role.Merchant)
			continue
		}
		v.others = append(v.others, shop)
	}
	return v.others
}

// worksIn reports whether the tasks of a role belong on the person's present To do. Whoever runs a
// marketplace looks at one merchant at a time.
func worksIn(v *Visit, role types.Membership) bool {
	pays := func(name string) bool { return name == string(domain.RoleOwner) || name == string(domain.RoleAgent) }
	if v.OwnShop != "" {
		return pays(role.Role) && v.RunsOwnShops()
	}
	return pays(role.Role) && pays(v.Caller.Role)
}

// visitShop reads a shop's tasks as if the person had opened its To do.
func visitShop(v *Visit, role types.Membership) (shop otherShop, err error) {
	r, err := http.NewRequestWithContext(v.Context(), http.MethodGet, WithMerchant(TodoAddress, role.Merchant), nil)
	if err != nil {
		return shop, err
	}
	r.Header, r.Host, r.RemoteAddr, r.TLS = v.Header, v.Host, v.RemoteAddr, v.TLS
	token := TokenOf(r)
	if v.OwnShop == "" || role.Role != string(domain.RoleOwner) { // see joinRoles
		switched, err := v.API.SwitchRole(v.Context(), types.RoleSwitch(role))
		if err != nil {
			return shop, err
		}
		token, shop.Role = switched.Token, RoleValue(role)
	}
	shop.Visit = &Visit{Request: r, Console: v.Console, Writer: v.Writer, Page: v.Console.PageNamed("todo"), Lang: v.Lang}
	shop.API, shop.Horizon = v.Console.ClientFor(r, token)
	if err := shop.Meet(); err != nil {
		return shop, err
	}
	_, err = shop.whatWaits()
	return shop, err
}

// UnreadShopNotices name the shops whose tasks are missing, so that nobody takes them to have none.
func UnreadShopNotices(v *Visit) (all []string) {
	for _, id := range v.UnreadShops {
		all = append(all, v.Say("todo.unread", "shop", MerchantName(v, id)))
	}
	return all
}

// Decisions counts the tasks that wait for the person, and new answers. Nothing waits for a review.
func (v *Visit) Decisions(tasks *types.Tasks) int {
	answers, _ := v.NewAnswers(tasks.Tasks)
	return tasks.Yours - tasks.Reviews + answers
}

// countDecisions is the number on the menu's To do.
func (v *Visit) countDecisions() int {
	tasks, err := v.whatWaits()
	if err != nil { // a page without a number is better than none
		v.Console.Options.Log.InfoContext(v.Context(), "console: cannot count the tasks", "error", err)
	}
	n := v.Decisions(&tasks)
	for _, shop := range v.OtherShops() {
		n += shop.Decisions(shop.Tasks)
	}
	return n
}

// tasksElsewhere are those of a shop where the person has another role.
type tasksElsewhere struct {
	Shop, Href, Role, Action string
	Count                    int
}

// addOtherShops lists the tasks of the shops that the person can act in, and counts those of the rest.
func (t *todoView) addOtherShops(v *Visit) error {
	for _, shop := range v.OtherShops() {
		if shop.Role != "" {
			t.Elsewhere = append(t.Elsewhere, tasksElsewhere{
				Shop: shop.ShopName(), Count: shop.Decisions(shop.Tasks),
				Href: WithMerchant(TodoAddress, shop.Merchant.ID()), Role: shop.Role, Action: v.Say("elsewhere.open", "shop", shop.ShopName()),
			})
			continue
		}
		tasks, err := newShopTasks(shop.Visit)
		if err != nil {
			return err
		}
		tasks.Suffix = "-" + HashOf(shop.Merchant.ID())
		t.Shops = append(t.Shops, tasks)
	}
	t.Unread = UnreadShopNotices(v)
	t.Elsewhere = slices.DeleteFunc(t.Elsewhere, func(e tasksElsewhere) bool { return e.Count == 0 })
	// An action leads to its shop's To do, where nothing should have moved.
	slices.SortStableFunc(t.Shops, func(a, b *shopTasks) int { return strings.Compare(a.Form.Merchant, b.Form.Merchant) })
	return nil
}
