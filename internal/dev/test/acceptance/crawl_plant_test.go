//go:build long

package acceptance

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/amends-ledger/amends/internal/dev/test/poll"
	"github.com/amends-ledger/amends/internal/network/limit"
	"github.com/amends-ledger/amends/internal/network/port"
)

type object = map[string]any

// plantedShop is a merchant with a marker of every class.
type plantedShop struct {
	id, path string
	// values fill the path parameters and body fields of the same names.
	values     map[string][]string
	customer   string // a full account
	claimLinks []string
}

// sharedCustomer has an order at both merchants, which must not lead from one to the other.
const sharedCustomer = "regular@example.com"

func startCrawl(t *testing.T) *crawl {
	address := port.Of(t).Address()
	c := &crawl{
		installation: install(t), url: "http://" + address,
		shops: map[string]*plantedShop{}, leaks: map[string]bool{}, succeeded: map[string]bool{}, delivered: map[string][]byte{},
	}
	c.run("policy", "publish", c.write("policy.yaml", c.run("policy", "show", "--template")))
	settings := fmt.Appendf(nil, "claims:\n  url: %s\nwebhooks:\n  networks: 127.0.0.0/8\n"+
		"limits:\n  person: none\n  system: none\n  merchant: none\n  failed_tokens: none\n  claim_links: none\n  routes:\n", c.url)
	for operation := range limit.Defaults.Routes {
		settings = fmt.Appendf(settings, "    %s: none\n", operation)
	}
	c.write("home/amends.yaml", settings)
	var root struct{ Token string }
	c.decode(&root, "token", "issue", "--role", "platform", "--subject", "planter")
	c.serve("--listen", address, "--nats", "off", "--log-level", "error")
	receiver := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		body, _ := io.ReadAll(r.Body) // checkDeliveries waits for a whole one
		merchant := path.Base(path.Dir(r.URL.Path))
		c.mu.Lock()
		defer c.mu.Unlock()
		c.delivered[merchant] = append(c.delivered[merchant], body...)
	}))
	t.Cleanup(receiver.Close)

	p := &planter{crawl: c, platform: &reader{kind: platform, token: root.Token}, receiver: receiver.URL}
	p.auditor = p.withToken(&reader{kind: auditor, role: "auditor", subject: "planter"})
	p.plant("m1", "one", 1)
	p.plant("m2", "two", 2)
	c.readers = []*reader{
		{kind: unauthorized},
		{kind: unauthorized, role: "processor", subject: "worker"},
		{kind: unauthorized, role: "platform", subject: "gateway", actor: "agent/stranger"},
		{kind: unauthorized, role: "agent", subject: "ned", merchant: "m1"},
		{kind: unauthorized, role: "agent", subject: "ian", merchant: "m1"},
		{kind: agent, role: "agent", subject: "ben", merchant: "m1"},
		{kind: agent, role: "agent", subject: "amy", merchant: "m1"},
		{kind: finance, role: "finance", subject: "fred", merchant: "m1"},
		{kind: auditor, role: "auditor", subject: "bob", merchant: "m1"},
		{kind: owner, role: "owner", subject: "boss", merchant: "m2"},
		{kind: owner, role: "owner", subject: "boss", merchant: "m1"},
		{kind: platform, role: "platform", subject: "branch", merchant: "m1"},
		{kind: finance, role: "finance", subject: "fay"},
		{kind: auditor, role: "auditor", subject: "eve"},
		{kind: platform, role: "platform", subject: "market"},
	}
	for _, who := range c.readers[1:] {
		p.withToken(who)
	}
	return c
}

// planter sends the requests that must succeed.
type planter struct {
	*crawl
	platform, auditor *reader
	receiver          string
	shop              *plantedShop
	suffix            string // of the shop's markers: letters, since digits in free text are masked
}

func (p *planter) do(who *reader, method, path string, body any, headers ...string) (result object) {
	p.t.Helper()
	got := p.call(who, planting, method, path, body, headers...)
	if got.status/100 != 2 {
		p.t.Fatalf("%s %s: %d %s", method, path, got.status, got.body)
	}
	_ = json.Unmarshal(got.body, &result) // some responses are empty
	return result
}

func (p *planter) withToken(who *reader) *reader {
	p.t.Helper()
	issued := p.do(p.platform, "POST", "/v1/tokens", object{"role": who.role, "account": who.subject, "merchant": who.merchant})
	who.token = p.secret("token of "+who.subject, issued["token"])
	return who
}

// mark returns a new marker.
func (p *planter) mark(of class, what string) string {
	return p.markAs(of, what, "zq"+strings.ReplaceAll(what, " ", "")+p.suffix)
}

func (p *planter) markAs(of class, what, value string) string {
	p.markers = append(p.markers, &marker{class: of, what: what, value: value, merchant: p.shop.id})
	return value
}

// secret marks a value that its creator has just read.
func (p *planter) secret(what string, value any) string {
	p.t.Helper()
	text, _ := value.(string)
	if len(text) < 16 {
		p.t.Fatalf("the %s is %v", what, value)
	}
	p.markers = append(p.markers, &marker{class: secrets, what: what, value: text, foundBy: planting})
	return text
}

func (p *planter) add(name string, value any) string {
	p.shop.values[name] = append(p.shop.values[name], value.(string))
	return value.(string)
}

func cny(amount string) object { return object{"amount": amount, "currency": "CNY"} }

func (p *planter) plant(id, suffix string, n int) {
	p.shop, p.suffix = &plantedShop{id: id, path: "/v1/merchants/" + id, values: map[string][]string{}}, suffix
	p.shops[id] = p.shop
	m := p.shop.path
	p.do(p.platform, "PUT", m, object{
		"profile": object{"name": p.mark(sharedRecords, "name"), "mode": "POP-SOP", "self_after_sales": true, "wallet_open": true, "zone": "Asia/Shanghai", "currency": "CNY", "policy": "standard"},
		"owner":   object{"id": "boss", "phone": "+86" + p.markAs(personalData, "owner's phone", fmt.Sprint("1385550137", n))},
	})
	boss := p.withToken(&reader{kind: owner, role: "owner", subject: "boss", merchant: id})
	p.do(boss, "PUT", m+"/service", object{"agreement": "1.1"})
	p.do(boss, "PUT", m+"/sms-exemption", object{"max": cny("20.00")})
	hook := p.do(boss, "POST", m+"/webhooks", object{"address": p.receiver + "/" + id + "/" + p.mark(oversight, "webhook path")})
	p.secret("webhook secret", hook["secret"])
	p.add("webhook", hook["id"])
	p.secret("invitation code", p.do(boss, "POST", m+"/members", object{"role": "finance", "account": p.mark(logins, "invited account")})["code"])
	everything := []string{"view", "initiate", "export"}
	for i, a := range []struct {
		id          string
		permissions []string
	}{{"amy", everything}, {"ben", everything}, {"ian", []string{"initiate"}}, {"ned", nil}, {"spare", nil}} {
		p.do(boss, "POST", m+"/agents", object{"id": a.id, "phone": fmt.Sprintf("+86139555024%d%d", i, n)})
		if a.permissions != nil {
			p.do(boss, "PATCH", m+"/agents/"+a.id, object{"permissions": a.permissions})
			p.do(boss, "PUT", m+"/quotas/"+a.id, object{"daily_amount": cny("500.00"), "daily_count": 100})
		}
	}
	p.markAs(personalData, "agent's phone", fmt.Sprint("1395550240", n))
	p.do(p.platform, "POST", m+"/wallet/credits", object{"money": cny(fmt.Sprint("8642.", n, "7")), "reference": p.mark(records, "top up")})
	p.plantPayouts(boss, n)
	p.plantOversight(boss)
	for _, found := range pseudonym.FindAll(p.call(p.auditor, planting, "GET", m+"/events", nil).body, -1) {
		if !slices.Contains(p.shop.values["pseudonym"], string(found)) {
			p.add("pseudonym", string(found))
		}
	}
}

var pseudonym = regexp.MustCompile(`\b(cu|pa|ph)_[0-9A-Z]{16}\b`)

// plantPayouts has amy request a payout that is paid, one that awaits its claim, and one that is refused.
func (p *planter) plantPayouts(boss *reader, n int) {
	m, amy := p.shop.path, p.withToken(&reader{kind: agent, role: "agent", subject: "amy", merchant: p.shop.id})
	order := func(no, customer, payee string) string {
		p.do(p.platform, "PUT", m+"/orders/"+no, object{
			"state": "completed", "customer_account": customer, "payee": payee, "placed_at": time.Now().Add(-time.Hour),
			"total": cny(fmt.Sprint("319.", n, "3")),
		})
		return no
	}
	p.shop.customer = "to" + p.mark(customerData, "customer account") + "@example.com"
	payee := fmt.Sprintf("bank:%s, Li %s", p.markAs(personalData, "payee account", fmt.Sprint("622202555000000736", n)), p.mark(personalData, "holder"))
	paid := p.add("payout", p.do(amy, "POST", m+"/payouts", object{
		"order_no": p.add("order", order(p.mark(sharedRecords, "paid order"), p.shop.customer, payee)), "money": cny("5.00"), "reason": "shipping",
		"internal_note": p.mark(records, "internal note"), "external": p.mark(records, "external number"),
	})["payout_no"])
	claimed := p.add("payout", p.do(amy, "POST", m+"/payouts", object{
		"order_no": order(p.mark(sharedRecords, "claimed order"), sharedCustomer, ""), "money": cny("6.00"), "reason": "shipping",
		"internal_note": p.mark(records, "note of a claim"), "buyer_note": p.mark(sharedRecords, "buyer note"),
	})["payout_no"])
	var refused struct {
		No string `json:"payout_no"`
	}
	p.must(json.Unmarshal(p.call(amy, planting, "POST", m+"/payouts", object{
		"order_no": p.shop.values["order"][0], "money": cny("9999.00"), "reason": "shipping", "internal_note": p.mark(records, "note of a refusal"),
	}).body, &refused))
	p.add("payout", refused.No)
	p.markAs(records, "balance", fmt.Sprint("631.", n, "7")) // 8,642 less 11
	p.markAs(records, "order total", fmt.Sprint("319.", n, "3"))
	poll.Until(p.t, "the payout is paid", func() bool {
		return bytes.Contains(p.call(boss, planting, "GET", m+"/payouts/"+paid, nil).body, []byte(`"status":"PAID"`))
	})
	for _, no := range []string{paid, claimed} {
		link := p.do(p.platform, "GET", m+"/payouts/"+no+"/claim-link", nil)["url"].(string)
		p.shop.claimLinks = append(p.shop.claimLinks, strings.TrimPrefix(link, p.url))
		p.markAs(claimLinks, "claim link", path.Base(link))
	}
	p.call(amy, planting, "POST", m+"/payouts:batch", `{"order_no":"none","reason":"shipping","money":{"amount":"1.00","currency":"CNY"}}`+"\n",
		"Content-Type", "application/x-ndjson", "Idempotency-Key", p.add("batch", "planted"))
}

// plantOversight plants what agents may not read.
func (p *planter) plantOversight(boss *reader) {
	m, paid := p.shop.path, p.shop.values["payout"][0]
	p.do(p.auditor, "POST", m+"/findings", object{"finding": p.add("finding", p.mark(oversight, "finding id")), "about": "agent/amy", "why": p.mark(oversight, "finding text")})
	cases := m + "/payouts/" + paid + "/disputes"
	p.do(boss, "POST", cases, object{"why": p.mark(oversight, "reason for a case")})
	p.do(p.platform, "POST", cases+"/"+p.add("dispute", paid+"-D1")+":resolve", object{
		"outcome": "dismissed", "why": p.mark(oversight, "note of an outcome"), "reason": p.mark(caseStatements, "reason for an outcome"),
	})
	p.do(p.platform, "POST", cases, object{"why": p.mark(caseStatements, "complaint"), "side": "customer"})
	p.do(p.auditor, "POST", cases, object{"why": p.mark(oversight, "reason for joining")})
	replies := cases + "/" + p.add("dispute", paid+"-D2") + "/replies"
	p.do(boss, "POST", replies, object{"text": p.mark(caseStatements, "public reply")})
	p.do(p.auditor, "POST", replies, object{"text": p.mark(oversight, "internal reply"), "internal": true})
	file := p.do(boss, "POST", m+"/payouts/"+paid+"/attachments?dispute="+p.shop.values["dispute"][1], "%PDF-1.4\n"+p.mark(attachments, "file content")+"\n%%EOF\n",
		"Content-Type", "application/pdf", "Amends-File-Name", p.mark(attachments, "file name")+".pdf")
	p.add("attachment", file["sha256"])
	now, statement := time.Now(), p.mark(records, "statement")
	p.add("break", statement+"-B2")
	p.do(p.platform, "POST", m+"/statements", object{
		"statement": statement, "rail": "sandbox", "from": now.Add(-time.Hour), "to": now.Add(time.Hour),
		"lines": []object{{"reference": paid, "money": cny("5.01"), "outcome": "paid"}, {"reference": p.markAs(oversight, "unknown payment", "ZQUNKNOWN"+strings.ToUpper(p.suffix)), "money": cny("1.00"), "outcome": "paid"}},
	})
	p.do(p.platform, "POST", m+"/breaks/"+statement+"-B1:close", object{"resolution": "our_error", "note": p.mark(oversight, "note of a break")})
	chunk := p.do(p.platform, "POST", "/v1/statement-chunks", object{"content": []byte("payee," + p.mark(statementFiles, "line of a statement file"))})
	p.add("chunk", chunk["sha256"])
}
