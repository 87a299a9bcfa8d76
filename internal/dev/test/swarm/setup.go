package swarm

import (
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"regexp"

	"github.com/amends-ledger/amends/internal/network/port"
)

const (
	password         = "nine quiet paper lanterns"
	ownerPhone       = "+8613800138000"
	deskOrigin       = "https://desk.example"
	platformWebhooks = "/v1/merchants/-/webhooks"
	// ordersPerShop lets some payouts share an order, and most have their own.
	ordersPerShop = 30
)

func (w *world) setUp() {
	var err error
	w.dir, err = os.MkdirTemp("", "swarm") // the test's own directory is too long for a socket
	w.check(err)
	w.t.Cleanup(func() { os.RemoveAll(w.dir) })
	w.startProviders()
	w.write("amends.yaml", configuration)
	w.server = &server{binary: w.programs.Amends, home: filepath.Join(w.dir, "first"), address: port.Of(w.t).Address()}
	if w.setup.upgrade = w.setup.upgrade && w.programs.Release != ""; w.setup.upgrade {
		w.server.binary = w.programs.Release
	}
	w.note("%s", w.setup)
	if w.clockMoves() {
		w.setFirstDay()
	}
	w.backend, w.admin = &person{role: "platform", id: "backend"}, &person{role: "platform", id: "admin"}
	w.start()
	if w.setup.console {
		w.setUpInConsole()
	} else if !w.setup.builtInPolicy {
		w.mustCLI("policy", "publish", w.write("policy.yaml", w.mustCLI("policy", "show", "--template")))
	}
	if w.setup.platformHook {
		w.platformHook = &consumer{name: "the platform's webhook receiver", events: map[string]event{}}
		w.platformHook.url = w.listen(w.platformHook.serve)
		w.addWebhook(w.platformHook, "POST "+platformWebhooks)
	}
	if w.setup.live {
		w.goLive()
	}
	for n := range w.setup.shops {
		w.openShop(n)
	}
	if w.setup.orderSource && !w.onRelease() {
		w.switchOrderSource()
	}
}

func (w *world) startProviders() {
	w.phones, w.source = &smsGateway{}, &orderSource{}
	w.bucket = w.newBucket()
	w.feed = &consumer{name: "the feed's reader", events: map[string]event{}}
	w.webhooks = &consumer{name: "the webhook receiver", events: map[string]event{}}
	w.phones.url = w.listen(w.phones.serve)
	w.source.url, w.webhooks.url = w.listen(w.source.serve), w.listen(w.webhooks.serve)
	w.openBank("http")
}

var setUpLink = regexp.MustCompile(`/console/join\S+`)

func (w *world) setUpInConsole() {
	if !within(hangTimeout, func() bool { return setUpLink.MatchString(w.server.output()) }) {
		w.giveUp("the server prints no set-up link", "")
	}
	w.admin.login = "boss"
	w.browser(nil).open(setUpLink.FindString(w.server.output())).
		mustDo("", "name", w.admin.login, "password", password).
		mustDo("start", "name", "青禾家居", "phone", ownerPhone, "payee_source", w.setup.payeeSource, "read", "yes")
}

func (w *world) openShop(n int) {
	s := &shop{origin: origin(-n), id: []string{"shop", "second"}[n], bank: w.banks[0], topUps: map[string]cents{}}
	s.owner = &person{origin: origin(-10*n - 1), role: "owner", shop: s, logsIn: w.setup.logins}
	if n == 0 && w.setup.console {
		s.owner.login = w.admin.login
	} else {
		w.register(s)
	}
	if n > 0 && w.setup.oneOwner {
		w.must(w.admin, s.route("POST", "/owner-login"), nil)
		s.owner.login = w.admin.login
	}
	if n > 0 && w.setup.ownRail {
		w.giveOwnRail(s)
	}
	registered := decode[struct {
		Owner   string
		Profile struct{ Policy string }
	}](w, w.must(w.backend, s.route("GET", ""), nil).body)
	s.owner.id, s.policy = registered.Owner, w.adoptPolicy(registered.Profile.Policy)
	w.shops, w.staff = append(w.shops, s), append(w.staff, s.owner)
	w.setExemption(s, pick[cents](w.dice, 0, 20_00, 20_00))
	w.topUp(s, pick[cents](w.dice, 300_00, 3000_00))
	for i, p := range []person{{id: "amy"}, {id: "sue", supervisor: true}, {id: "bot", automated: true}} {
		if p.origin, p.shop = s.owner.origin-origin(i+1), s; i == 0 || w.chance(70) {
			w.hire(&p)
		}
	}
	if role := pick(w.dice, "finance", "auditor", ""); role != "" {
		w.staff = append(w.staff, &person{origin: s.owner.origin - 5, role: role, id: role, shop: s})
	}
	for i := range ordersPerShop {
		o := &order{shop: s, no: fmt.Sprint("T", 100*(n+1)+i), total: pick[cents](w.dice, 120_00, 900_00, 900_00), state: "completed"}
		if w.setup.payeeSource == "order" || w.chance(25) {
			o.account = w.newAccount()
		}
		s.orders = append(s.orders, o)
	}
	w.sendOrders(s.orders...)
	w.addWebhook(w.webhooks, s.route("POST", "/webhooks"))
}

func (w *world) register(s *shop) {
	profile, agreement := object{"name": s.id, "zone": "Asia/Shanghai", "currency": "CNY"}, any("1.1")
	if !w.setup.builtInPolicy {
		maps.Copy(profile, object{"policy": "standard", "mode": "POP-SOP", "self_after_sales": true, "wallet_open": true})
		agreement = w.readPolicy("standard")["agreement_version"]
	} else if w.setup.console { // which has published a policy, so a registration must name one
		profile["policy"] = "builtin-CNY"
	}
	w.must(w.backend, s.route("PUT", ""), object{"owner": object{"id": "owner", "phone": ownerPhone}, "profile": profile})
	w.mustAsOwner(s, "PUT", "/service", object{"agreement": agreement})
}

func (w *world) addWebhook(c *consumer, route string) {
	added := w.must(w.backend, route, object{"address": c.url, "types": []string{"PayoutEnded"}})
	c.update(func() { c.secrets = append(c.secrets, decode[struct{ Secret string }](w, added.body).Secret) })
}
