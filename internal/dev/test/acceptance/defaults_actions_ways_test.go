//go:build long

package acceptance

import (
	"cmp"
	"crypto/rand"
	"errors"
	"fmt"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
)

// wholeActions are the part of a shortestWay that sameActions take, all at the merchant "shop".
type wholeActions interface {
	changeOwner(keepKeys bool) error
	payAgain(payout, ticket string) error // 5.00 on the order 1, as lan; "" omits the ticket
	saveRecoveryKey(file string) error
	erase(customer string, evenIfUnpaid bool) error
	openShop(cover bool) error // whose customers are paid to their order's account
	raiseMaximumOfShop(amount string) error
	addPayingAgent() error // lan
}

const (
	shopName                = "Lantern Tea"
	lanPhone                = "13900139000"
	nextOwner, nextOwnerTel = "mei", "13700137000"
	erasureReason           = "request 7"
)

var payingPermissions = []string{"view", "initiate", "export"}

func (s *defaultsShop) auditorsToken() string {
	return (&shop{installation: s.installation}).token("auditor", "ida")
}

func (c inConsole) changeOwner(keepKeys bool) error {
	if keepKeys {
		c.t.Skip("the console always ends the keys, and says so before")
	}
	return c.press(c.admin(), "/console/platform/merchants/shop", "change_owner", "id", nextOwner, "phone", nextOwnerTel)
}

func (c inConsole) payAgain(payout, ticket string) error {
	address := "/console/pay?order=1&from=" + payout
	if ticket != "" {
		address += "&external=" + ticket
	}
	return c.press(c.login("/v1/merchants/shop", "agent", "lan"), address, "ask")
}

func (c inConsole) saveRecoveryKey(file string) error {
	b := c.admin().open("/console/platform/connections/s3")
	b.submit("recovery_key", "key_password", password)
	key, err := refusalOf(b.status, b.text("body"))
	c.write(file, []byte(key))
	return err
}

// erase takes the confirmation for the explicit word.
func (c inConsole) erase(customer string, evenIfUnpaid bool) error {
	b := c.login("/v1", "auditor", "ida").open("/console/privacy?merchant=shop").do("find", "person", customer)
	if evenIfUnpaid {
		b.do("erase", "why", erasureReason)
		return nil
	}
	b.submit("erase", "why", erasureReason)
	return errors.New(b.text("main"))
}

func (c inConsole) openShop(cover bool) error {
	return c.press(c.admin(), "/console/setup", "start", "name", shopName, "phone", ownerPhone, "zone", "Asia/Shanghai",
		"payee_source", "order", "sms_cover", map[bool]string{true: "yes"}[cover], "read", "yes")
}

func (c inConsole) raiseMaximumOfShop(amount string) error {
	return cmp.Or(c.publish("own", policyWithMaximum("own", amount)), c.choosePolicy("own"))
}

// shopsReachedByEdits returns what the console asks before it changes a policy, by its form and by its text.
func (c inConsole) shopsReachedByEdits(policy string) (questions []string) {
	for button, fields := range map[string][]string{"limits": {"amount_max", "48.00"}, "publish": {"document", policyWithMaximum(policy, "48.00")}} {
		b := c.admin().open("/console/platform/policies/" + policy)
		b.submit(button, fields...)
		questions = append(questions, b.wantOK().text("main"))
	}
	return questions
}

func (c inConsole) addPayingAgent() error {
	return c.press(c.login("/v1/merchants/shop", "owner", "owner"), "/console/team", "add", "id", "lan", "phone", lanPhone)
}

func (c onCommandLine) changeOwner(keepKeys bool) error {
	return c.do("merchant", "owner", "--owner", nextOwner, "--phone", nextOwnerTel, fmt.Sprint("--keep-keys=", keepKeys))
}

func (c onCommandLine) payAgain(payout, ticket string) error {
	args := []string{"request", "--order", "1", "--amount", "5.00", "--reason", "shipping", "--replaces", payout, "--as", "agent/lan"}
	if ticket != "" {
		args = append(args, "--external", ticket)
	}
	return c.do(args...)
}

func (c onCommandLine) saveRecoveryKey(file string) error { return c.do("backup", "key", file) }

func (c onCommandLine) erase(customer string, evenIfUnpaid bool) error {
	return c.do("people", "erase", customer, "--why", erasureReason, "--confirm", fmt.Sprint("--even-if-unpaid=", evenIfUnpaid))
}

func (c onCommandLine) openShop(cover bool) error {
	return cmp.Or(
		c.do("merchant", "register", "shop", "--name", shopName, "--phone", ownerPhone, "--payee-source", "order"),
		c.do("service", "open", "--agreement", "1.1", fmt.Sprint("--sms-cover=", cover)))
}

func (c onCommandLine) raiseMaximumOfShop(amount string) error {
	return c.do("policy", "publish", c.write("policy.yaml", []byte(policyWithMaximum("own", amount))), "--merchant", "shop")
}

func (c onCommandLine) addPayingAgent() error {
	return cmp.Or(c.do("agent", "add", "lan", "--phone", lanPhone), c.do("agent", "grant", "lan"), c.do("quota", "set", "lan", "--suggested"))
}

// flagIf is a query with one flag, or none.
func flagIf(set bool, name string) string {
	if set {
		return "?" + name + "=true"
	}
	return ""
}

func (c overHTTP) changeOwner(keepKeys bool) error {
	return c.do("", "PUT /v1/merchants/shop/owner"+flagIf(keepKeys, "keep_keys"), object{"id": nextOwner, "phone": nextOwnerTel})
}

func (c overHTTP) payAgain(payout, ticket string) error {
	request := object{"order_no": "1", "money": yuan("5.00"), "reason": "shipping", "replaces": payout}
	if ticket != "" {
		request["external"] = ticket
	}
	return c.do("agent/lan", "POST /v1/merchants/shop/payouts", request)
}

func (c overHTTP) saveRecoveryKey(file string) error {
	c.write(file, []byte(c.api(c.session(), "POST /v1/recovery-key", "", object{"password": password}).Content))
	return nil
}

func (c overHTTP) erase(customer string, evenIfUnpaid bool) error {
	request := "POST /v1/merchants/shop/people:erase" + flagIf(evenIfUnpaid, "even_if_unpaid")
	return errorOf(c.call(c.auditorsToken(), "", request, object{"account": customer, "why": erasureReason}))
}

func (c overHTTP) openShop(cover bool) error {
	profile := object{"name": shopName, "zone": "Asia/Shanghai", "currency": "CNY"}
	return cmp.Or(
		c.do("", "PUT /v1/merchants/shop", object{"profile": profile, "owner": object{"id": "owner", "phone": ownerPhone}, "payee_source": "order"}),
		c.do("owner", "PUT /v1/merchants/shop/service", object{"agreement": "1.1", "sms_cover": cover}))
}

func (c overHTTP) raiseMaximumOfShop(amount string) error {
	return errorOf(refusalOf(c.send("PUT /v1/policies/own?merchant=shop", policyWithMaximum("own", amount),
		"Authorization", "Bearer "+c.token, "Idempotency-Key", rand.Text(), "Content-Type", "application/yaml")))
}

func (c overHTTP) addPayingAgent() error {
	return cmp.Or(
		c.do("owner", "POST /v1/merchants/shop/agents", object{"id": "lan", "phone": lanPhone}),
		c.do("owner", "PATCH /v1/merchants/shop/agents/lan", object{"permissions": payingPermissions}),
		c.do("owner", "PATCH /v1/merchants/shop/quotas/lan", object{"suggested": true}))
}

func optionIf(set bool, option client.Option) []client.Option {
	if set {
		return []client.Option{option}
	}
	return nil
}

func (c inGo) changeOwner(keepKeys bool) error {
	return errorOf(c.merchant.ChangeOwner(c.t.Context(), types.Operator{ID: nextOwner, Phone: nextOwnerTel}, optionIf(keepKeys, client.KeepKeys())...))
}

func (c inGo) payAgain(payout, ticket string) error {
	request := types.PayoutRequest{OrderNo: "1", Money: inYuan("5.00"), Reason: "shipping", Replaces: payout, External: ticket}
	return errorOf(c.merchant.RequestPayout(c.t.Context(), request, byLan))
}

func (c inGo) saveRecoveryKey(file string) error {
	key, err := c.clientOf(c.session()).RecoveryKey(c.t.Context(), types.AdministratorProof{Password: password})
	c.write(file, []byte(key.Content))
	return err
}

func (c inGo) erase(customer string, evenIfUnpaid bool) error {
	request := types.PersonRequest{Account: customer, Why: erasureReason}
	return errorOf(c.clientOf(c.auditorsToken()).Merchant("shop").ErasePerson(c.t.Context(), request, optionIf(evenIfUnpaid, client.EvenIfUnpaid())...))
}

func (c inGo) openShop(cover bool) error {
	profile := types.MerchantProfile{Name: shopName, Zone: "Asia/Shanghai", Currency: "CNY"}
	return cmp.Or(
		errorOf(c.merchant.Put(c.t.Context(), types.MerchantPut{Profile: profile, Owner: &types.Operator{ID: "owner", Phone: ownerPhone}, PayeeSource: "order"})),
		errorOf(c.merchant.AcceptAgreement(c.t.Context(), types.ServiceOpen{Agreement: "1.1", SMSCover: cover}, byOwner)))
}

func (c inGo) raiseMaximumOfShop(amount string) error {
	return errorOf(c.platform.PublishPolicy(c.t.Context(), "own", types.Policy(policyWithMaximum("own", amount)), client.ForMerchant("shop")))
}

func (c inGo) addPayingAgent() error {
	ctx := c.t.Context()
	return cmp.Or(
		errorOf(c.merchant.AddAgent(ctx, types.Operator{ID: "lan", Phone: lanPhone}, byOwner)),
		errorOf(c.merchant.GrantPermissions(ctx, "lan", payingPermissions, byOwner)),
		errorOf(c.merchant.ChangeQuota(ctx, "lan", types.QuotaPatch{Suggested: true}, byOwner)))
}
