package client_test

import (
	"context"
	"encoding/json"
	"testing"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/clock/clocktest"
	"github.com/amends-ledger/amends/internal/dev/test/testpolicy"
)

func audits(ctx context.Context, t *testing.T, market *client.Client, boss client.Merchant) {
	t.Helper()
	paid, err := boss.PayoutsPage(ctx, client.PayoutFilter{Statuses: []string{"PAID"}}, client.Page{})
	must(t, err)
	no := paid.Payouts[0].PayoutNo
	told, err := boss.Replay(ctx, no)
	must(t, err)
	var story struct {
		State    string `json:"state"`
		Decision struct {
			Again  bool              `json:"decided_again"`
			Checks []json.RawMessage `json:"checks"`
		} `json:"decision"`
	}
	must(t, json.Unmarshal(told.Story, &story))
	equal(t, story.State, "PAID")
	equal(t, story.Decision.Again && len(story.Decision.Checks) > 20, true)

	before, err := boss.Past(ctx, clocktest.Now().AddDate(-1, 0, 0).Format(time.RFC3339), "")
	must(t, err)
	var moment struct {
		Revision int64 `json:"revision"`
	}
	must(t, json.Unmarshal(before.Moment, &moment))
	equal(t, moment.Revision, -1)
	since, err := boss.Past(ctx, "", "2001-01-01")
	must(t, err)
	equal(t, len(since.Changes) > 10, true)

	policy := testpolicy.Plain("CNY")
	policy.AmountMax = &domain.Money{Minor: 1, Currency: "CNY"}
	policy.AmountMin, policy.ApprovalRules = nil, nil
	text := testpolicy.JSON(policy)
	one, err := boss.WhatIf(ctx, types.WhatIf{Policy: text, Payout: no}, client.Days{})
	must(t, err)
	equal(t, one.Payout.After, "AMOUNT_ABOVE_MAX")
	all, err := boss.WhatIf(ctx, types.WhatIf{Policy: text}, client.Days{})
	must(t, err)
	equal(t, len(all.Merchants), 1)

	_, err = boss.Detections(ctx, time.Time{})
	must(t, err)
	_, err = market.Sample(ctx, client.SampleDraw{Month: "2026-12", Seed: "s", N: 3, Size: 1})
	equal(t, problem(t, err).Code, "NOT_SIGNED") // nothing signs the log of a test
}
