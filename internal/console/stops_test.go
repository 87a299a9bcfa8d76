package console

import (
	"slices"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/api/apitest"
)

func TestStaleFormsKeepAStop(t *testing.T) {
	t.Parallel()
	s, ctx := &formSite{site: newSite(t)}, t.Context()
	boss, admin := s.upToDate(apitest.Owner), s.upToDate(apitest.Platform)
	quota, permissions, deleted := boss.get("/console/team/amy"), boss.get("/console/team/amy"), boss.get("/console/team/amy")
	profile := admin.get("/console/platform/merchants/m1")
	s.must(s.owner().ChangeQuota(ctx, "amy", types.QuotaPatch{DailyCount: new(1)}))
	s.must(s.owner().DisableQuota(ctx, "amy"))
	s.must(s.owner().GrantPermissions(ctx, "amy", []string{"view"}))
	s.must(s.platform().Change(ctx, types.MerchantPatch{WalletOpen: new(false)}))

	boss.pressOn(quota, "quota", "daily", "100")
	if q, err := s.owner().Quota(ctx, "amy"); err != nil || q.State != "disabled" || *q.DailyCount != 1 || q.DailyAmount.Amount != "100.00" {
		t.Errorf("quota: %+v, %v", q, err)
	}
	boss.pressOn(permissions, "grant")
	s.must(s.owner().RemoveQuota(ctx, "amy"))
	boss.pressOn(deleted, "quota").has(t, english("agent.quota.deleted"))
	if all, err := s.owner().Agents(ctx); err != nil || !slices.Equal(all.Agents[0].Permissions, []string{"view"}) || all.Agents[0].Quota != "none" {
		t.Errorf("agents: %+v, %v", all, err)
	}
	admin.pressOn(profile, "profile", "name", "Tea")
	if m, err := s.platform().Get(ctx); err != nil || m.Profile.WalletOpen || m.Profile.Name != "Tea" {
		t.Errorf("profile: %+v, %v", m.Profile, err)
	}
}

func TestResubmittedFormDoesNotPassForSaved(t *testing.T) {
	t.Parallel()
	s := &formSite{site: newSite(t)}
	boss := s.upToDate(apitest.Owner)
	page := boss.get("/console/team/amy")
	for range 2 { // a double click
		boss.pressOn(page, "quota", "per_payout", "500.00").lacks(t, english("problem.stale"))
	}
	boss.pressOn(page, "quota").has(t, english("problem.stale"))
}

func TestChangeOfOwnerEndsTheShopsKey(t *testing.T) {
	t.Parallel()
	s := &formSite{site: newSite(t)}
	key, err := s.As(apitest.Platform).IssueToken(t.Context(), types.AccessTokenIssue{Role: "platform", Merchant: "m1", Account: "shop", Abilities: "request-payouts"})
	s.must(key, err)
	admin := s.upToDate(apitest.Platform)
	asked := admin.act("/console/platform/merchants/m1", "change_owner", "id", "li", "phone", "+8613700137000")
	asked.has(t, english("hand_over.ends"))
	asked.lacks(t, "NEW_ID", key.ID)
	admin.confirmed(asked)
	if all, err := s.As(apitest.Platform).AccessTokens(t.Context()); err != nil || len(all.Tokens) != 0 {
		t.Errorf("tokens after the hand-over: %+v, %v", all.Tokens, err)
	}
}

func TestRemovedAgentsRequestsAreSettledFromTheirRows(t *testing.T) {
	t.Parallel()
	for _, amount := range []string{"20.00", "150.00"} { // awaits its code, and approval
		for _, action := range []string{"take_over", "cancel"} {
			s := &formSite{site: newSite(t)}
			no := s.site.ask(apitest.Agent, types.PayoutRequest{OrderNo: "o1", Money: apitest.CNY(amount), Reason: "quality"}).PayoutNo
			s.upToDate(apitest.Owner).get(todoAddress).lacks(t, `value="take_over"`)
			s.must(s.owner().RemoveAgent(t.Context(), "amy"))
			boss, replacement := s.upToDate(apitest.Owner), ""
			if next := boss.pressOn(boss.get(todoAddress), action); action == "cancel" {
				boss.confirmed(next)
			} else {
				next.has(t, english("saved.todo.take_over"))
				replacement = payoutAt(boss.pressOn(next, "ask"))
			}
			if p := s.payout(no); p.Status != "CANCELLED" || p.ReplacedBy != replacement {
				t.Errorf("%s of %s: %s, replaced by %q, want %q", action, amount, p.Status, p.ReplacedBy, replacement)
			}
		}
	}
}

func TestQuotaFormLiftsOnlyAClearedLimit(t *testing.T) {
	t.Parallel()
	s, ctx := &formSite{site: newSite(t)}, t.Context()
	s.must(s.owner().RemoveQuota(ctx, "amy"))
	for i, step := range []struct {
		fields           []string
		perPayout, count bool
	}{
		{[]string{"per_payout", "50", "daily", "100", "count", "5"}, true, true},
		{[]string{"daily", "200"}, true, true},
		{[]string{"per_payout", ""}, false, true},
		{[]string{"count", ""}, false, false},
	} {
		boss := s.upToDate(apitest.Owner)
		if page := boss.pressOn(boss.get("/console/team/amy"), "quota", step.fields...); i == 0 {
			boss.confirmed(page)
		}
		q, err := s.owner().Quota(ctx, "amy")
		counted := q.DailyCount != nil && *q.DailyCount > 0
		if err != nil || q.State != "enabled" || (q.PerPayout != nil) != step.perPayout || counted != step.count {
			t.Errorf("after %q: %+v, %v", step.fields, q, err)
		}
	}
}
