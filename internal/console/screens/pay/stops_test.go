package pay

import (
	"slices"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
)

func TestStaleFormsKeepAStop(t *testing.T) {
	t.Parallel()
	s, ctx := &consoletest.FormSite{Site: consoletest.NewSite(t)}, t.Context()
	boss, admin := s.UpToDate(apitest.Owner), s.UpToDate(apitest.Platform)
	quota, permissions, deleted := boss.Get("/console/team/amy"), boss.Get("/console/team/amy"), boss.Get("/console/team/amy")
	profile := admin.Get("/console/platform/merchants/m1")
	s.Must(s.Owner().ChangeQuota(ctx, "amy", types.QuotaPatch{DailyCount: new(1)}))
	s.Must(s.Owner().DisableQuota(ctx, "amy"))
	s.Must(s.Owner().GrantPermissions(ctx, "amy", []string{"view"}))
	s.Must(s.Platform().Change(ctx, types.MerchantPatch{WalletOpen: new(false)}))

	boss.PressOn(quota, "quota", "daily", "100")
	if q, err := s.Owner().Quota(ctx, "amy"); err != nil || q.State != "disabled" || *q.DailyCount != 1 || q.DailyAmount.Amount != "100.00" {
		t.Errorf("quota: %+v, %v", q, err)
	}
	boss.PressOn(permissions, "grant")
	s.Must(s.Owner().RemoveQuota(ctx, "amy"))
	boss.PressOn(deleted, "quota").Has(t, consoletest.English("agent.quota.deleted"))
	if all, err := s.Owner().Agents(ctx); err != nil || !slices.Equal(all.Agents[0].Permissions, []string{"view"}) || all.Agents[0].Quota != "none" {
		t.Errorf("agents: %+v, %v", all, err)
	}
	admin.PressOn(profile, "profile", "name", "Tea")
	if m, err := s.Platform().Get(ctx); err != nil || m.Profile.WalletOpen || m.Profile.Name != "Tea" {
		t.Errorf("profile: %+v, %v", m.Profile, err)
	}
}

func TestResubmittedFormDoesNotPassForSaved(t *testing.T) {
	t.Parallel()
	s := &consoletest.FormSite{Site: consoletest.NewSite(t)}
	boss := s.UpToDate(apitest.Owner)
	page := boss.Get("/console/team/amy")
	for range 2 { // a double click
		boss.PressOn(page, "quota", "per_payout", "500.00").Lacks(t, consoletest.English("problem.stale"))
	}
	boss.PressOn(page, "quota").Has(t, consoletest.English("problem.stale"))
}

func TestChangeOfOwnerEndsTheShopsKey(t *testing.T) {
	t.Parallel()
	s := &consoletest.FormSite{Site: consoletest.NewSite(t)}
	key, err := s.As(apitest.Platform).IssueToken(t.Context(), types.AccessTokenIssue{Role: "platform", Merchant: "m1", Account: "shop", Abilities: "request-payouts"})
	s.Must(key, err)
	admin := s.UpToDate(apitest.Platform)
	asked := admin.Act("/console/platform/merchants/m1", "change_owner", "id", "li", "phone", "+8613700137000")
	asked.Has(t, consoletest.English("hand_over.ends"))
	asked.Lacks(t, "NEW_ID", key.ID)
	admin.Confirmed(asked)
	if all, err := s.As(apitest.Platform).AccessTokens(t.Context()); err != nil || len(all.Tokens) != 0 {
		t.Errorf("tokens after the hand-over: %+v, %v", all.Tokens, err)
	}
}

func TestRemovedAgentsRequestsAreSettledFromTheirRows(t *testing.T) {
	t.Parallel()
	for _, amount := range []string{"20.00", "150.00"} { // awaits its code, and approval
		for _, action := range []string{"take_over", "cancel"} {
			s := &consoletest.FormSite{Site: consoletest.NewSite(t)}
			no := s.Site.Ask(apitest.Agent, types.PayoutRequest{OrderNo: "o1", Money: apitest.CNY(amount), Reason: "quality"}).PayoutNo
			s.UpToDate(apitest.Owner).Get(shell.TodoAddress).Lacks(t, `value="take_over"`)
			s.Must(s.Owner().RemoveAgent(t.Context(), "amy"))
			boss, replacement := s.UpToDate(apitest.Owner), ""
			if next := boss.PressOn(boss.Get(shell.TodoAddress), action); action == "cancel" {
				boss.Confirmed(next)
			} else {
				next.Has(t, consoletest.English("saved.todo.take_over"))
				replacement = consoletest.PayoutAt(boss.PressOn(next, "ask"))
			}
			if p := s.Payout(no); p.Status != "CANCELLED" || p.ReplacedBy != replacement {
				t.Errorf("%s of %s: %s, replaced by %q, want %q", action, amount, p.Status, p.ReplacedBy, replacement)
			}
		}
	}
}

func TestQuotaFormLiftsOnlyAClearedLimit(t *testing.T) {
	t.Parallel()
	s, ctx := &consoletest.FormSite{Site: consoletest.NewSite(t)}, t.Context()
	s.Must(s.Owner().RemoveQuota(ctx, "amy"))
	for i, step := range []struct {
		fields           []string
		perPayout, count bool
	}{
		{[]string{"per_payout", "50", "daily", "100", "count", "5"}, true, true},
		{[]string{"daily", "200"}, true, true},
		{[]string{"per_payout", ""}, false, true},
		{[]string{"count", ""}, false, false},
	} {
		boss := s.UpToDate(apitest.Owner)
		if page := boss.PressOn(boss.Get("/console/team/amy"), "quota", step.fields...); i == 0 {
			boss.Confirmed(page)
		}
		q, err := s.Owner().Quota(ctx, "amy")
		counted := q.DailyCount != nil && *q.DailyCount > 0
		if err != nil || q.State != "enabled" || (q.PerPayout != nil) != step.perPayout || counted != step.count {
			t.Errorf("after %q: %+v, %v", step.fields, q, err)
		}
	}
}
