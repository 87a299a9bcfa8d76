package swarm

import (
	"fmt"
	"maps"
	"slices"
)

// shop is a merchant, as its people have set it up.
type shop struct {
	origin
	id        string
	owner     *person
	policy    *policy
	orders    []*order
	exemption cents
	topUps    map[string]cents // by reference
	paid      cents            // by the banks, less returns
	overdraft cents            // what failures by hand have released, and a bank may pay all the same
	bank      *bank            // the only one that may pay its new payouts
	former    []*bank          // of rails that were replaced
	stop      *stoppage
}

func (s *shop) route(method, path string) string { return method + " /v1/merchants/" + s.id + path }

func (s *shop) banks() []*bank { return append([]*bank{s.bank}, s.former...) }

func (s *shop) funds() cents {
	left := -s.paid
	for _, amount := range s.topUps {
		left += amount
	}
	return left
}

func (w *world) mustAsOwner(s *shop, method, path string, body any) {
	w.must(w.backend, s.route(method, path), body, "Amends-Actor", "owner")
}

func (w *world) someShop(fits func(*shop) bool) *shop {
	s := choose(w, w.shops, fits)
	w.note("%s", s.id)
	return s
}

func isRunning(s *shop) bool { return s.stop == nil }

func (w *world) topUp(s *shop, amount cents) {
	reference := w.unique("top-up-")
	s.topUps[reference] = amount
	w.must(w.backend, s.route("POST", "/wallet/credits"), object{"money": amount.money(), "reference": reference})
}

func (w *world) topUpSome() {
	amount := pick[cents](w.dice, 50_00, 300_00, 1000_00)
	w.topUp(w.someShop(func(s *shop) bool { return s.funds() < 2000_00 }), amount)
	w.note("%s", amount)
}

func (w *world) setExemption(s *shop, limit cents) {
	s.exemption = limit
	w.mustAsOwner(s, "PUT", "/sms-exemption", object{"max": limit.money()})
}

func (w *world) changeExemption() {
	s := w.someShop(isRunning)
	w.setExemption(s, pick[cents](w.dice, 0, 8_00, 20_00))
	w.note("%s", s.exemption)
	w.sampleLimits(s)
}

// stoppage is a way to stop a shop's payouts, and to undo that.
type stoppage struct {
	name, actor string
	begin, end  call
	needsKey    string // of the policy
}

type call struct {
	method, path string
	body         any
}

var stoppages = []*stoppage{
	{name: "suspended by its owner", actor: "owner", begin: call{"POST", "/service:suspend", object{}}, end: call{"POST", "/service:resume", object{}}},
	{name: "suspended by the platform", begin: call{"POST", "/suspension", object{"why": "audit"}}, end: call{"POST", "/reinstatement", object{"why": "done"}}},
	{name: "without a wallet", needsKey: "wallet_required", begin: call{"PATCH", "", object{"wallet_open": false}}, end: call{"PATCH", "", object{"wallet_open": true}}},
}

func (w *world) stopShop() {
	s, how := w.someShop(isRunning), pick(w.dice, stoppages...)
	w.need(how.needsKey == "" || s.policy.keys[how.needsKey] == true)
	w.note("%s", how.name)
	w.must(w.backend, s.route(how.begin.method, how.begin.path), how.begin.body, "Amends-Actor", how.actor)
	s.stop = how
}

func (w *world) resumeShop() { w.resume(w.someShop(func(s *shop) bool { return s.stop != nil })) }

func (w *world) resume(s *shop) {
	w.judgePayments()
	how := s.stop
	w.forgetStoppage(s)
	w.must(w.backend, s.route(how.end.method, how.end.path), how.end.body, "Amends-Actor", how.actor)
}

func (w *world) forgetStoppage(s *shop) {
	s.stop = nil
	for _, r := range w.requests {
		if r.order.shop == s {
			r.heldBy = nil
		}
	}
}

// policy is a published policy in the API's JSON.
type policy struct {
	name string
	keys object
}

// rules are the keys of a policy that the promises depend on.
type rules struct {
	Max           money    `json:"amount_max"`
	Floor         money    `json:"approval_floor"`
	Percent       int64    `json:"approval_percent,string"`
	SelfApproval  string   `json:"owner_self_approval"`
	Approvable    []string `json:"approval_rules"`
	CodeMinutes   float64  `json:"expire_sms_minutes"`
	ApprovalHours float64  `json:"expire_approval_hours"`
}

func (w *world) rulesOf(s *shop) rules { return decode[rules](w, w.encode(s.policy.keys)) }

// policyChoices are the values that seeds give to keys. Nil lifts the key.
var policyChoices = map[string][]any{
	"amount_max":              {cents(40_00).money(), cents(200_00).money(), cents(200_00).money()},
	"code_before_approval":    {true, nil},
	"claim_links_to_staff":    {true, true, true, nil},
	"customer_daily_amount":   {cents(40_00).money(), cents(2000_00).money(), nil},
	"merchant_daily_amount":   {cents(400_00).money(), cents(50_000_00).money(), nil},
	"payee_not_on_order":      {"allow", "require_approval"},
	"payee_review_max":        {cents(50_00).money(), nil},
	"platform_approval_above": {cents(80_00).money(), nil, nil},
}

// lifted is how a policy's document has a key that is nil here. The earlier release omits it instead.
const lifted = "none"

func (w *world) readPolicy(name string) object {
	keys := decode[struct{ Policy object }](w, w.must(w.backend, "GET /v1/policies/"+name, nil).body).Policy
	for key, value := range keys {
		if value == lifted || value == false {
			keys[key] = nil
		}
	}
	return keys
}

// adoptPolicy lifts a policy's limits on SMS codes, which a run would reach within a second.
func (w *world) adoptPolicy(name string) *policy {
	if len(w.shops) > 0 && w.shops[0].policy.name == name {
		return w.shops[0].policy
	}
	p := &policy{name, w.readPolicy(name)}
	maps.Copy(p.keys, object{"sms_phone_hour_max": 1000, "sms_phone_day_max": 1000, "sms_phone_failures_max": 1000, "sms_resend_seconds": nil, "sms_digits": 10})
	if !w.setup.console && !w.setup.builtInPolicy {
		p.keys["payee_source"] = w.setup.payeeSource
		for _, key := range slices.Sorted(maps.Keys(policyChoices)) {
			w.drawKey(p, key)
		}
		if p.keys[unsettledKey] != nil && w.chance(50) { // the templates of earlier releases lack it
			p.keys[unsettledKey] = nil
		}
	}
	w.publish(p)
	return p
}

func (w *world) drawKey(p *policy, key string) {
	p.keys[key] = pick(w.dice, policyChoices[key]...)
	w.note("%s %s", key, w.encode(p.keys[key]))
}

func (w *world) publish(p *policy) {
	document := object{}
	for key, value := range p.keys {
		if value != nil {
			document[key] = value
		} else if !w.onRelease() {
			document[key] = lifted
		}
	}
	w.must(w.backend, "PUT /v1/policies/"+p.name, document)
}

func (w *world) changePolicy() {
	s := pick(w.dice, w.shops...)
	w.sampleLimits(s)
	w.drawKey(s.policy, pick(w.dice, slices.Sorted(maps.Keys(policyChoices))...))
	w.publish(s.policy)
	w.sampleLimits(s)
}

func (w *world) changePayeeSource() {
	p, source := pick(w.dice, w.shops...).policy, pick(w.dice, "order", "typed", "claim")
	form := w.browser(w.admin).open("/console/platform/policies/" + p.name)
	saved := form.do("payee", "payee_source", source)
	w.note("%s: %s", source, saved)
	if p.keys = w.readPolicy(p.name); p.keys["payee_source"] != source && (saved.ok() || saved == form) {
		w.broke(readsAreCurrent, nil, "how customers are paid does not change", "%s", saved.text())
	}
}

// order is the shop's own record of an order.
type order struct {
	shop               *shop
	no, state, account string
	total, refunded    cents
	version            int
	marked             bool // its customer is, unless a restore has lost that
	renamed            bool // its customer's name was corrected
}

const holder = "Lin Yu"

func payee(account string) string { return "bank:" + account + ", " + holder }

// newAccount is an account that nobody has used. Some are closed or slow.
func (w *world) newAccount() string {
	w.serial++
	switch {
	case w.chance(15):
		return cardNumber(closedAccount, w.serial)
	case w.chance(25):
		return cardNumber(slowAccount, w.serial)
	}
	return cardNumber(ordinaryAccount, w.serial)
}

// cardNumber ends in its Luhn check digit.
func cardNumber(prefix string, n int) string {
	digits, sum := fmt.Sprintf("%s2202%09d", prefix, n), 0
	for i, digit := range digits {
		value := int(digit-'0') * (2 - i%2)
		sum += value/10 + value%10
	}
	return fmt.Sprint(digits, (10-sum%10)%10)
}

func (o *order) customer() string {
	if o.renamed {
		return "corrected-" + o.no
	}
	return "buyer-" + o.no
}

// ordersOf returns a shop's usual orders, and those that actions have made for their own payouts.
func (w *world) ordersOf(s *shop) []*order {
	all := slices.Clone(s.orders)
	for _, r := range w.requests {
		if r.order.shop == s && !slices.Contains(all, r.order) {
			all = append(all, r.order)
		}
	}
	return all
}

// sendOrders puts one shop's orders into the order source, and sends them unless the ledger fetches them.
func (w *world) sendOrders(orders ...*order) {
	var all []object
	for _, o := range orders {
		o.version++
		details := object{
			"order_no": o.no, "state": o.state, "customer_account": o.customer(), "item": "tea " + o.no[len(o.no)-1:],
			"total": o.total.money(), "refunded": o.refunded.money(), "version": fmt.Sprint(o.version),
		}
		if o.account != "" {
			details["payee"] = payee(o.account)
		}
		w.source.orders.Store([2]string{o.shop.id, o.no}, details)
		all = append(all, details)
	}
	if !w.fetching {
		w.must(w.backend, orders[0].shop.route("POST", "/orders"), object{"orders": all})
	}
}

func (w *world) changeAccount() {
	o := w.payout(waits).order
	o.account = w.newAccount()
	w.note("order %s names %s", o.no, o.account)
	w.sendOrders(o)
}

func (w *world) endOrder() {
	o := w.payout(waits).order
	if w.chance(60) {
		o.state = "cancelled"
	} else {
		o.refunded = o.total - 5_00
	}
	w.note("order %s is %s with %s refunded", o.no, o.state, o.refunded)
	w.sendOrders(o)
}
