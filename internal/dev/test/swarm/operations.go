package swarm

import (
	"cmp"
	"fmt"
	"maps"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/amends-ledger/amends/internal/network/port"
)

// connect saves a connection through the route behind the console's forms.
func (w *world) connect(connection object) {
	if saved := w.must(operator, "POST /v1/connections:save", connection); !saved.Changed {
		w.giveUp(fmt.Sprintf("the connection %s is not saved", connection["kind"]), saved.body)
	}
}

const (
	sandboxRequest = "a request to the sandbox"
	sandboxForm    = "a form of the sandbox"
)

func (w *world) goLive() {
	w.need(!w.live)
	if w.inPlace = !w.setup.console && w.chance(50); w.inPlace {
		w.note("by CLI")
		w.goLiveByCLI()
	} else {
		w.goLiveInConsole()
	}
	w.live, w.feed.live, w.historyBegan = true, true, w.now()
	w.webhooks.update(func() { w.webhooks.live = true })
	for _, l := range w.links {
		l.void = "a link of the sandbox" + w.wayLive()
	}
	for _, r := range w.requests {
		if r.No == "" && r.form {
			r.void = sandboxForm + w.wayLive()
		} else if r.No == "" || r.Status == "PAID" {
			r.void = cmp.Or(r.void, sandboxRequest)
		}
	}
}

// wayLive tells the findings of the two ways to go live apart.
func (w *world) wayLive() string {
	if w.inPlace {
		return " (after rails add)"
	}
	return ""
}

// goLiveByCLI keeps the sandbox's log, with its top-ups and open payouts.
func (w *world) goLiveByCLI() {
	for _, b := range w.banks {
		w.addRailByCLI(b)
	}
	w.mustCLI("sms", "add", "webhook", "--set", "address="+w.phones.url, "--set", "secret=file:"+w.write("sms.secret", signingSecret))
	w.kill()
}

func (w *world) goLiveInConsole() {
	for _, b := range w.banks {
		w.connect(b.connection())
	}
	w.connect(object{"kind": "webhook", "phone": ownerPhone, "settings": object{"address": w.phones.url, "secret": signingSecret}})
	if w.setup.console {
		w.browser(w.admin).open("/console/platform/live").do("go_live", "password", password) // a slow switch outlasts the page
	} else {
		w.must(operator, "POST /v1/connections:go-live", object{})
	}
	if mode := w.must(nil, "GET /v1/sandbox", nil).body; decode[struct{ Payouts string }](w, mode).Payouts != "none" {
		w.giveUp("the ledger stays a sandbox", mode)
	}
	for _, r := range w.requests {
		r.progress = progress{void: r.void}
	}
	for _, p := range w.staff {
		p.enteredCode = false
	}
	w.reread()
	for _, s := range w.shops {
		clear(s.topUps)
		w.topUp(s, pick[cents](w.dice, 100_00, 2000_00))
	}
}

func (w *world) switchOrderSource() {
	if w.fetching = !w.fetching; !w.fetching {
		w.note("removed")
		w.must(operator, "POST /v1/connections:remove", object{"kind": "shop", "name": "shop"})
		for _, s := range w.shops {
			w.sendOrders(w.ordersOf(s)...)
		}
		return
	}
	w.observe()
	w.connect(object{"kind": "shop", "settings": object{"address": w.source.url, "secret": signingSecret}})
	if !strings.Contains(w.must(operator, feedRoute+w.position, nil, "Ledger-Epoch", "current").body, "127.0.0.1") {
		w.broke(readsAreCurrent, nil, "the log does not name a connected order source", "%s", w.source.url)
	}
}

func (w *world) toggleUpload() {
	w.need(w.backedUp && w.setup.backup != manualBackups)
	if deliver := w.bucket.delayed.Swap(nil); deliver != nil {
		w.note("delivered")
		(*deliver)()
		return
	}
	w.need(!w.bucket.delayNext.Swap(true))
	w.note("delayed")
}

func (w *world) kill() {
	w.server.stop()
	w.start()
}

func (w *world) upgrade() {
	w.need(w.onRelease())
	w.payAgainUnrecorded()
	w.server.binary = w.programs.Amends
	w.kill()
	for _, s := range w.shops { // the upgrade adds protections
		s.policy.keys = w.readPolicy(s.policy.name)
	}
}

func (w *world) downloadKey() {
	w.need(w.keyFile == "")
	w.keyFile = w.write("recovery-key.json", decode[struct{ Content string }](w, w.must(operator, "POST /v1/recovery-key", object{}).body).Content)
}

func (w *world) backUp() {
	w.need(w.live || w.setup.backup != manualBackups && w.chance(30))
	if w.note("%s", w.setup.backup); w.keyFile == "" {
		w.downloadKey()
	}
	switch w.setup.backup {
	case manualBackups:
		w.mustCLI("backup", "backups", "--with-secrets")
	case bucketBySetting:
		w.server.backupTo = w.bucket.address()
		w.kill()
	case bucketByConsole:
		w.connect(object{"kind": "s3", "settings": object{"bucket": "backups", "prefix": "shop", "endpoint": w.bucket.url, "key_id": bucketKey, "key_secret": bucketSecret}})
	}
	w.backedUp, w.historyBegan = true, w.now()
}

// restore loses the machine, and follows docs/operating/recover.md on a new one.
func (w *world) restore() {
	w.need(w.live && w.backedUp)
	from := "backups"
	if w.setup.backup != manualBackups {
		if from = w.bucket.address(); !w.uploaded() {
			w.waitForBank()
		}
		w.need(w.uploaded())
	}
	var gap *outage
	if w.setup.backup != manualBackups && w.chance(60) {
		gap = w.workThroughOutage()
	}
	w.observe()
	wanted := slices.DeleteFunc(slices.Clone(w.requests), func(r *request) bool { return r.No == "" || r.Status == "CANCELLED" })
	w.server.stop()
	lost := time.Now()
	w.bucket.down.Store(false)
	w.dropOrders(true) // the lost machine's last one must not arrive during the recovery
	w.deliverBankResponses()
	w.judgePayments()
	for _, r := range w.requests {
		if bankDelays(r) && w.setup.backup == manualBackups { // recovery finds a lost payout only in a statement
			w.moveTransfer(r, statePaid)
		}
	}
	w.replaced, w.server = w.server, new(*w.server)
	w.server.home, w.historyBegan = filepath.Join(w.dir, "restored"), w.now()
	w.mustCLI("restore", from, "--home", w.server.home, "--secrets", w.keyFile)
	known := "merchant,payout_no,order_no\n"
	for _, r := range w.requests {
		if r.No != "" {
			known += fmt.Sprintf("%s,%s,%s\n", r.order.shop.id, r.No, r.order.no)
		}
		r.record, r.unsure = record{}, true
		r.ended, r.reserved = false, false
		r.reported, r.order.marked = "", false
	}
	w.write(knownPayouts, known)
	if gap != nil {
		w.resumeWithoutStatement()
	} else {
		w.resumeLedger("--payouts", knownPayouts)
	}
	w.dropOrders(false)
	w.start()
	w.reread()
	if gap != nil || w.setup.backup == manualBackups {
		w.giveUpUnsentOrders()
		for _, r := range w.requests {
			r.beforeGap = true
		}
	}
	w.restoreAccess()
	if gap == nil {
		w.checkLostFailures()
	}
	w.repeatWithdrawals()
	for _, r := range wanted {
		if r.Status == "CANCELLED" && len(w.attempts(r)) == 1 {
			w.expectUnpaid(r, "that the recovery cancelled")
		}
	}
	// Tokens have their time in whole seconds, so a restore cannot tell the very last ones from new ones.
	w.oldTokens = slices.DeleteFunc(w.oldTokens, func(p *person) bool { return lost.Sub(p.signedIn) < 2*time.Second })
	if w.statement = ""; w.platformHook != nil {
		w.replayWebhooks(platformWebhooks)
	}
	w.fetching = false // the connection may be lost, so the orders are sent as well
	for _, s := range w.shops {
		w.repeatChanges(s)
	}
	w.fetching = slices.Contains(decode[struct{ Connections []struct{ Kind string } }](w, w.must(operator, "GET /v1/connections", nil).body).Connections, struct{ Kind string }{"shop"})
	if gap != nil {
		w.payAgainAfter(gap)
	}
	w.finishRecovery()
}

// uploaded reports whether the bucket must have a restore point: payments wait for their upload.
func (w *world) uploaded() bool {
	w.judgePayments()
	return slices.ContainsFunc(w.requests, func(r *request) bool { return r.origin > w.historyBegan && len(r.payments) > 0 })
}

// restoreAccess resets the logins that the backup has. The others are invited again.
func (w *world) restoreAccess() {
	reset := map[string]bool{"": true}
	for _, p := range append([]*person{w.backend, w.admin}, w.staff...) {
		if w.retireToken(p); reset[p.login] || p.removed {
			continue
		}
		if link := w.api(operator, "POST /v1/users/"+p.login+"/reset", nil); link.ok() {
			w.must(nil, "POST /v1/invitations:accept", object{"code": link.Code, "name": p.login, "password": password})
			reset[p.login] = true
		} else {
			p.login = ""
		}
	}
}

// repeatChanges enters again what a restore may have lost. Those that it has not lost may be refused.
func (w *world) repeatChanges(s *shop) {
	w.publish(s.policy)
	w.sendOrders(w.ordersOf(s)...)
	w.forgetStoppage(s)
	for _, how := range slices.Backward(stoppages) {
		w.api(w.backend, s.route(how.end.method, how.end.path), how.end.body, "Amends-Actor", how.actor)
	}
	w.setExemption(s, s.exemption)
	for _, reference := range slices.Sorted(maps.Keys(s.topUps)) {
		w.must(w.backend, s.route("POST", "/wallet/credits"), object{"money": s.topUps[reference].money(), "reference": reference})
	}
	for _, p := range w.staff {
		if p.shop != s || p.role != "agent" {
			continue
		}
		if p.removed || p.automated || !w.as(s.owner, byBackend, s.route("POST", "/quotas/"+p.id+":enable"), nil).ok() {
			p.removed = true
			w.as(s.owner, byBackend, s.route("DELETE", "/agents/"+p.id), nil)
		} else {
			w.sendQuota(p)
		}
	}
	w.replayWebhooks("/v1/merchants/" + s.id + "/webhooks")
}

func (w *world) replayWebhooks(path string) {
	for _, hook := range decode[struct{ Webhooks []reply }](w, w.must(w.backend, "GET "+path, nil).body).Webhooks {
		w.must(w.backend, "POST "+path+"/"+hook.ID+":replay", object{})
	}
}

// startOldServer brings the lost machine back, where somebody pays. Only a bucket can stop it.
func (w *world) startOldServer() {
	w.need(w.replaced != nil && w.setup.backup != manualBackups)
	current, s := w.server, w.shops[0]
	defer func() { w.server = current }()
	w.server, w.replaced.address = w.replaced, port.Of(w.t).Address()
	if !w.launch(w.server, "/healthz") {
		w.note("it exits")
		return
	}
	o := &order{shop: s, no: "OLD", account: cardNumber(ordinaryAccount, 0)}
	r := w.intend(s.owner, o, w.unusedAmount(50))
	r.void, r.confirmed, r.accounts = "a server that was replaced", true, []string{o.account}
	w.api(operator, s.route("PUT", "/orders/"+o.no), object{"total": cents(100_00).money(), "customer_account": o.customer(), "payee": payee(o.account)})
	w.note("%s", w.api(operator, s.route("POST", "/payouts"), r.body(), "Amends-Actor", "owner"))
}
