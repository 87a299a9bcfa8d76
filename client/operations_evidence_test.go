package client_test

import (
	"context"
	"testing"

	"github.com/amends-ledger/amends/client"
)

// evidence asks a ledger that signs nothing: what there is to prove, verbs and package
// internal/dispute/evidence try.
func evidence(ctx context.Context, t *testing.T, boss client.Merchant, auditor *client.Client) {
	t.Helper()
	paid, err := boss.PayoutsPage(ctx, client.PayoutFilter{Statuses: []string{"PAID"}}, client.Page{})
	must(t, err)
	no := paid.Payouts[0].PayoutNo
	_, err = boss.Evidence(ctx, no, true)
	equal(t, problem(t, err).Code, "NOT_SIGNED")
	_, err = auditor.Merchant("m1").RevealEvidence(ctx, no, "a court asks", false)
	equal(t, problem(t, err).Code, "NOT_SIGNED")
	_, err = auditor.Consistency(ctx, 1)
	equal(t, problem(t, err).Code, "NOT_SIGNED")
}
