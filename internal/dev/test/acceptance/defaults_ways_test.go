//go:build long

package acceptance

import (
	"crypto/rand"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"strings"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
)

// shortestWay does each job through one entrance, and omits all that it may. An error is the entrance's refusal.
type shortestWay interface {
	wholeActions
	register(merchant, policy string) error // "" omits the policy
	choosePolicy(name string) error
	publish(name, file string) error
	addOrder(no string) error
	request(merchant, order, amount, reason string) error // as the agent lan
	approve(payout string) error                          // as the supervisor bo
	setDailyQuota(amount string) error                    // of lan
	addRailFor(merchant string) error
	goLive() error
	revoke(token string) error
	payoutsTo(day string) (listing string, err error)
}

const ownerPhone = "13800138000"

type inConsole struct{ *defaultsShop }

// press is tab.do for a form that may be refused.
func (c inConsole) press(b *tab, address, button string, pairs ...string) error {
	b.open(address)
	if !b.hasButton(button) {
		return errors.New(b.text("main"))
	}
	b.submit(button, pairs...)
	b.confirm()
	return errorOf(refusalOf(b.status, b.text("main")))
}

func (c inConsole) login(path, role, account string) *tab {
	if c.tabs[path+account] == nil {
		code := c.api(c.token, "POST "+path+"/members", "", object{"role": role, "account": account}).Code
		name := strings.ReplaceAll(path[1:], "/", "-") + account
		c.tabs[path+account] = newTab(c.t, c.service.url+"/console/join?code="+code).do("", "name", name, "password", password)
	}
	return c.tabs[path+account]
}

func (c inConsole) admin() *tab { return c.login("/v1", "platform", "admin") }

func (c inConsole) register(merchant, policy string) error {
	fields := []string{"id", merchant, "phone", ownerPhone, "currency", "CNY", "zone", "Asia/Shanghai"}
	fields = append(fields, "self_after_sales", "", "wallet_open", "") // the form suggests yes, and the others take no answer for no
	if policy != "" {
		fields = append(fields, "policy", policy)
	}
	return c.press(c.admin(), "/console/platform", "register", fields...)
}

func (c inConsole) choosePolicy(name string) error {
	return c.press(c.admin(), "/console/platform/merchants/shop", "profile", "policy", name)
}

func (c inConsole) publish(_, file string) error {
	return c.press(c.admin(), "/console/platform/policies", "publish", "document", file)
}

func (c inConsole) addOrder(no string) error {
	c.admin().open("/console/upload/orders").upload("orders.csv", orderFile(no)).do("import")
	return nil
}

func (c inConsole) request(merchant, order, amount, reason string) error {
	return c.press(c.login("/v1/merchants/"+merchant, "agent", "lan"), "/console/pay?order="+order, "ask", "amount", amount, "reason", reason)
}

func (c inConsole) approve(payout string) error {
	return c.press(c.login("/v1/merchants/shop", "agent", "bo"), "/console/records/"+payout, "approve")
}

func (c inConsole) setDailyQuota(amount string) error {
	return c.press(c.login("/v1/merchants/shop", "owner", "owner"), "/console/team/lan", "quota", "daily", amount)
}

func (c inConsole) addRailFor(merchant string) error {
	return c.press(c.admin(), "/console/platform/connections/http?new=1", "save",
		"name", "own", "merchants", merchant, "set.address", c.bank, "set.token", exampleBankToken, "password", password)
}

func (c inConsole) goLive() error {
	return c.press(c.stagingAdministrator(), "/console/platform/live", "go_live", "password", password)
}

func (c inConsole) revoke(token string) error {
	return c.press(c.admin(), "/console/platform/tokens", "revoke", "id", token)
}

func (c inConsole) payoutsTo(day string) (string, error) {
	return c.admin().open("/console/records?to=" + day).text("table"), nil
}

type onCommandLine struct{ *defaultsShop }

func (c onCommandLine) output(args ...string) (string, error) {
	out, err := c.command(c.waiting(), args...).CombinedOutput()
	if err != nil {
		return "", fmt.Errorf("%w: %s", err, out)
	}
	return string(out), nil
}

func (c onCommandLine) do(args ...string) error { return errorOf(c.output(args...)) }

func (c onCommandLine) register(merchant, policy string) error {
	args := []string{"merchant", "register", merchant, "--phone", ownerPhone}
	if policy != "" {
		args = append(args, "--policy", policy)
	}
	return c.do(args...)
}

func (c onCommandLine) choosePolicy(name string) error {
	return c.do("merchant", "profile", "--policy", name)
}

func (c onCommandLine) publish(_, file string) error {
	return c.do("policy", "publish", c.write("policy.yaml", []byte(file)))
}

func (c onCommandLine) addOrder(no string) error {
	return c.do("orders", "import", c.write("orders.csv", []byte(orderFile(no))))
}

func (c onCommandLine) request(merchant, order, amount, reason string) error {
	return c.do("request", "--merchant", merchant, "--order", order, "--amount", amount, "--reason", reason, "--as", "agent/lan")
}

func (c onCommandLine) approve(payout string) error {
	return c.do("approve", payout, "--as", "agent/bo")
}

func (c onCommandLine) setDailyQuota(amount string) error {
	return c.do("quota", "set", "lan", "--daily", amount)
}

func (c onCommandLine) addRailFor(merchant string) error {
	return c.do(c.railsAdd("--name", "own", "--for", merchant)...)
}

func (c onCommandLine) goLive() error {
	c.service.stop()
	defer c.start()
	c.addSMSProvider()
	return c.do(c.railsAdd()...)
}

func (c onCommandLine) revoke(token string) error { return c.do("token", "revoke", token) }

func (c onCommandLine) payoutsTo(day string) (string, error) {
	return c.output("payouts", "ls", "--to", day, "-o", "csv")
}

type overHTTP struct{ *defaultsShop }

func (c overHTTP) call(token, actor, request string, body object) (string, error) {
	header := []string{"Authorization", "Bearer " + token, "Idempotency-Key", rand.Text(), "Content-Type", "application/json"}
	if actor != "" {
		header = append(header, "Amends-Actor", actor)
	}
	var content strings.Builder
	if body != nil {
		c.must(json.NewEncoder(&content).Encode(body))
	}
	return refusalOf(c.send(request, content.String(), header...))
}

func refusalOf(status int, text string) (string, error) {
	if status >= http.StatusBadRequest {
		return "", errors.New(text)
	}
	return text, nil
}

func (c overHTTP) do(actor, request string, body object) error {
	return errorOf(c.call(c.token, actor, request, body))
}

func (c overHTTP) register(merchant, policy string) error {
	profile := object{"zone": "Asia/Shanghai", "currency": "CNY"}
	if policy != "" {
		profile["policy"] = policy
	}
	return c.do("", "PUT /v1/merchants/"+merchant, object{"profile": profile, "owner": object{"id": "owner", "phone": ownerPhone}})
}

func (c overHTTP) choosePolicy(name string) error {
	return c.do("", "PATCH /v1/merchants/shop", object{"policy": name})
}

func (c overHTTP) publish(name, file string) error {
	return errorOf(refusalOf(c.send("PUT /v1/policies/"+name, file, "Authorization", "Bearer "+c.token, "Idempotency-Key", rand.Text(), "Content-Type", "application/yaml")))
}

func (c overHTTP) addOrder(no string) error {
	return c.do("", "PUT /v1/merchants/shop/orders/"+no, object{"customer_account": "buyer", "total": yuan("80.00")})
}

func (c overHTTP) request(merchant, order, amount, reason string) error {
	return c.do("agent/lan", "POST /v1/merchants/"+merchant+"/payouts", object{"order_no": order, "money": yuan(amount), "reason": reason})
}

func (c overHTTP) approve(payout string) error {
	return c.do("agent/bo", "POST /v1/merchants/shop/payouts/"+payout+":approve", object{})
}

func (c overHTTP) setDailyQuota(amount string) error {
	return c.do("owner", "PUT /v1/merchants/shop/quotas/lan", object{"daily_amount": yuan(amount)})
}

func (c overHTTP) addRailFor(merchant string) error {
	save := object{"kind": "http", "name": "own", "merchants": []string{merchant}, "settings": c.bankSettings(), "verification": object{"password": password}}
	return c.changeConnections(c.session(), "save", save)
}

func (c overHTTP) goLive() error {
	return c.changeConnections(c.stageProviders(), "go-live", object{"password": password})
}

func (c overHTTP) changeConnections(session, action string, body object) error {
	text, err := c.call(session, "", "POST /v1/connections:"+action, body)
	var result types.ConnectionResult
	if err == nil {
		c.must(json.Unmarshal([]byte(text), &result))
	}
	return refusalIn(result, err)
}

func refusalIn(result types.ConnectionResult, err error) error {
	if err == nil && !result.Changed {
		return fmt.Errorf("nothing was changed: %+v", result)
	}
	return err
}

func (c overHTTP) revoke(token string) error { return c.do("", "DELETE /v1/tokens/"+token, nil) }

func (c overHTTP) payoutsTo(day string) (string, error) {
	return c.call(c.token, "", "GET /v1/merchants/shop/payouts?to="+url.QueryEscape(day), nil)
}

type inGo struct{ *defaultsShop }

func (c inGo) register(merchant, policy string) error {
	profile := types.MerchantProfile{Zone: "Asia/Shanghai", Currency: "CNY", Policy: policy}
	return errorOf(c.platform.Merchant(merchant).Put(c.t.Context(), types.MerchantPut{Profile: profile, Owner: &types.Operator{ID: "owner", Phone: ownerPhone}}))
}

func (c inGo) choosePolicy(name string) error {
	return errorOf(c.merchant.Change(c.t.Context(), types.MerchantPatch{Policy: &name}))
}

func (c inGo) publish(name, file string) error {
	return errorOf(c.platform.PublishPolicy(c.t.Context(), name, types.Policy(file)))
}

func (c inGo) addOrder(no string) error {
	return c.merchant.PutOrder(c.t.Context(), no, types.OrderFacts{Customer: "buyer", Total: inYuan("80.00")})
}

func (c inGo) request(merchant, order, amount, reason string) error {
	request := types.PayoutRequest{OrderNo: order, Money: inYuan(amount), Reason: reason}
	return errorOf(c.platform.Merchant(merchant).RequestPayout(c.t.Context(), request, byLan))
}

func (c inGo) approve(payout string) error {
	return errorOf(c.merchant.Approve(c.t.Context(), payout, "", client.As("agent/bo")))
}

func (c inGo) setDailyQuota(amount string) error {
	return errorOf(c.merchant.SetQuota(c.t.Context(), "lan", types.QuotaPut{DailyAmount: new(inYuan(amount))}, byOwner))
}

func (c inGo) addRailFor(merchant string) error {
	save := types.ConnectionSave{Kind: "http", Name: "own", Merchants: []string{merchant}, Settings: c.bankSettings(), Verification: types.AdministratorProof{Password: password}}
	return refusalIn(c.clientOf(c.session()).SaveConnection(c.t.Context(), save))
}

func (c inGo) goLive() error {
	return refusalIn(c.clientOf(c.stageProviders()).GoLive(c.t.Context(), types.AdministratorProof{Password: password}))
}

func (c inGo) revoke(token string) error { return c.platform.RevokeToken(c.t.Context(), token) }

func (c inGo) payoutsTo(day string) (string, error) {
	page, err := c.merchant.PayoutsPage(c.t.Context(), client.PayoutFilter{On: client.Days{To: day}}, client.Page{})
	return fmt.Sprint(page.Payouts), err
}

// inProgram is inGo with the client of amends.Open.
type inProgram struct{ inGo }

func (c inProgram) goLive() error {
	c.must(c.ledger.Close())
	c.addSMSProvider()
	err := c.open(c.bankRail())
	if err != nil {
		c.must(c.open(nil))
	}
	return err
}
