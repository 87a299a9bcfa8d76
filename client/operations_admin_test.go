package client_test

import (
	"context"
	"encoding/base32"
	"fmt"
	"testing"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/internal/auth/totp"
	"github.com/amends-ledger/amends/internal/clock/clocktest"
)

func house(ctx context.Context, t *testing.T, boss client.Merchant, market *client.Client) {
	t.Helper()
	took(boss.AddAgent(ctx, types.Operator{ID: "bob", Phone: "+8613900139002"}))(t)
	bot, err := boss.AddAutomatedAgent(ctx, types.AutomatedAgent{ID: "bot", Quota: types.QuotaPut{DailyAmount: new(cny("50.00"))}})
	must(t, err)
	equal(t, bot.MCPPath, "/v1/merchants/m1/mcp")
	took(boss.RemoveAgent(ctx, "bot"))(t)
	took(boss.GrantPermissions(ctx, "bob", nil))(t)
	took(boss.ChangePhone(ctx, types.Phone{Phone: "+8613800138001"}))(t)
	most := cny("9.00")
	took(boss.SetQuota(ctx, "bob", types.QuotaPut{PerPayout: &most}))(t)
	few := 3
	took(boss.ChangeQuota(ctx, "bob", types.QuotaPatch{DailyCount: &few}))(t)
	took(boss.DisableQuota(ctx, "bob"))(t)
	last := took(boss.EnableQuota(ctx, "bob"))(t)
	quota, err := boss.Quota(ctx, "bob", client.MinPosition(last.Position))
	must(t, err)
	equal(t, *quota.PerPayout, most)
	agents, err := boss.Agents(ctx)
	must(t, err)
	got := ""
	for _, a := range agents.Agents {
		got += fmt.Sprint(a.ID, " ", a.CanPay, ", ")
	}
	equal(t, got, "amy true, bob false, ")
	took(boss.RemoveQuota(ctx, "bob"))(t)
	last = took(boss.RemoveAgent(ctx, "bob"))(t)
	got = ""
	for q, err := range boss.Quotas(ctx, client.MinPosition(last.Position)) {
		must(t, err)
		got += q.Agent + " "
	}
	equal(t, got, "amy ")
	if _, err := boss.SetSMSExemption(ctx, cny("0.00")); err != nil && !client.IsRefusal(err) {
		t.Error(err)
	}
	took(boss.SetSMSCover(ctx, types.SMSCover{Total: cny("0.00")}))(t)
	took(boss.Review(ctx, []string{"P2V7K9M4X1QRT8WY6ZJ3N"}))(t)
	if _, err := boss.CloseUnpaid(ctx, []string{"P2V7K9M4X1QRT8WY6ZJ3N"}, "refunded instead"); !client.IsRefusal(err) {
		t.Errorf("closing a payout that does not exist: %v", err)
	}
	if _, err := boss.CloseAsPaidElsewhere(ctx, []string{"P2V7K9M4X1QRT8WY6ZJ3N"}, "red packet"); !client.IsFinal(err) || client.IsRefusal(err) {
		t.Errorf("closing a payout instead of a case as paid elsewhere: %v", err)
	}
	exempt, err := boss.SMSExemption(ctx)
	must(t, err)
	equal(t, exempt.Max, cny("0.00"))
	took(boss.SuspendService(ctx, "holidays"))(t)
	took(boss.ResumeService(ctx))(t)
	would, err := boss.CheckOpenService(ctx, "1")
	must(t, err)
	equal(t, len(would.Events), 0)
	would, err = boss.CheckCloseService(ctx, "moved")
	must(t, err)
	equal(t, would.Events[len(would.Events)-1].Type, "ServiceClosed")
	closed := took(boss.CloseService(ctx, "moved"))(t)
	left, err := boss.Outstanding(ctx)
	must(t, err)
	equal(t, left.Any(), closed.Value.Outstanding != nil)
	took(boss.OpenService(ctx, "1"))(t)
	// A platform acts for whom it has identified, and the log says who it was.
	as := took(market.Merchant("m1").SuspendService(ctx, "asked by phone", client.As("owner/boss")))(t)
	equal(t, as.Value.Events[0].Type, "ServiceSuspended")
	for _, owner := range []types.Operator{{ID: "li", Phone: "+8613700137000"}, {ID: "boss", Phone: "+8613800138001"}} {
		took(market.Merchant("m2").ChangeOwner(ctx, owner))(t)
	}
	must(t, market.Healthy(ctx))
	ready, err := market.Ready(ctx)
	must(t, err)
	equal(t, ready.Ready, true)
	for _, get := range []func(context.Context, ...client.Option) (types.Sandbox, error){market.Sandbox, boss.Sandbox} {
		simulated, err := get(ctx)
		must(t, err)
		equal(t, simulated, types.Sandbox{Payouts: types.SandboxAll, SMS: true})
	}
}

func factor(ctx context.Context, t *testing.T, boss client.Merchant, as func(client.Token) *client.Client, market client.Merchant) {
	t.Helper()
	e, err := boss.EnrolSecondFactor(ctx, types.SecondFactorEnrol{})
	must(t, err)
	secret, err := base32.StdEncoding.WithPadding(base32.NoPadding).DecodeString(e.Secret)
	must(t, err)
	now := clocktest.Now()
	code := func(steps int) string { return totp.Code(secret, now.Add(time.Duration(steps)*30*time.Second)) }
	state, err := boss.ConfirmSecondFactor(ctx, code(0))
	must(t, err)
	equal(t, state.Enrolled, true)
	_, err = boss.EnableQuota(ctx, "amy")
	equal(t, problem(t, err).Code, "SECOND_FACTOR_NEEDED")
	up, err := boss.StepUp(ctx, code(1)) // the next one: a code counts once
	must(t, err)
	took(as(client.Token(up.Token)).Merchant("m1").EnableQuota(ctx, "amy"))(t)
	must(t, market.RemoveSecondFactor(ctx))
	state, err = boss.SecondFactor(ctx)
	must(t, err)
	equal(t, state.Enrolled, false)
}
