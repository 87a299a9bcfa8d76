package api

import (
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/auth/access"
)

func TestAPIKeys(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.open()
	issue := func(merchant, abilities string) reply {
		return w.send(asPlatform, "POST", "/v1/tokens", types.AccessTokenIssue{Role: "platform", Merchant: merchant, Account: "shop", Abilities: abilities})
	}
	w.want(issue("m1", "credit-wallets"), 400, nil)
	feeder, payer := w.tokenIn(issue("m1", access.WriteOrders)), w.tokenIn(issue("m1", access.RequestPayouts))

	order := types.OrderFacts{State: "completed", Customer: "bea", Total: cny("80.00")}
	w.want(w.send(feeder, "PUT", m1+"/orders/o1", order), 204, nil)
	w.fails(w.send(payer, "PUT", m1+"/orders/o1", order), 403, access.CodeAbilityMissing)
	w.want(w.send(feeder, "PUT", "/v1/merchants/m2/orders/o1", order), 404, nil)
	w.fails(w.send(feeder, "POST", m1+"/wallet/credits", types.Movement{Money: cny("1.00"), Reference: "r"}, "Idempotency-Key", "c"), 403, access.CodeAbilityMissing)

	request := types.PayoutRequest{OrderNo: "o1", Money: cny("5.00"), Reason: "shipping"}
	pay := func(key, idempotencyKey string) reply {
		return w.send(key, "POST", m1+"/payouts", request, "Amends-Actor", "agent/amy", "Idempotency-Key", idempotencyKey)
	}
	w.fails(pay(feeder, "a"), 403, access.CodeAbilityMissing)
	w.want(pay(payer, "b"), 201, nil)
	request.Order = &order
	w.fails(pay(payer, "d"), 403, access.CodeAbilityMissing)
	w.fails(w.send(payer, "PUT", m1+"/quotas/amy", types.QuotaPut{DailyCount: 99}, "Amends-Actor", "owner"), 403, access.CodeAbilityMissing)

	// NATS admits whom MayFollow and MayPay admit.
	for key, follows := range map[string]bool{
		w.tokenIn(issue("", access.ReadEvents)): true, w.tokenIn(issue("m1", access.ReadEvents)): false, w.tokenIn(issue("", access.ReadRecords)): false,
	} {
		if until, err := w.server.MayFollow(t.Context(), key); (err == nil) != follows || until.IsZero() == follows {
			t.Errorf("MayFollow: %v, %v; want admission %t", until, err, follows)
		}
		if _, err := w.server.MayPay(t.Context(), key); err == nil {
			t.Error("a key was admitted as a worker")
		}
	}
}

func TestTopUpKey(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.open()
	grant := types.AccessTokenIssue{Role: "platform", Merchant: "m1", Account: "billing", Abilities: access.RecordTopUps}
	key := w.tokenIn(w.send(asPlatform, "POST", "/v1/tokens", grant))

	topUp := types.Movement{Money: cny("1.00"), Reference: "r"}
	w.want(w.send(key, "POST", m1+"/wallet/credits", topUp, "Idempotency-Key", "a"), 201, nil)
	w.want(w.send(key, "POST", "/v1/merchants/m2/wallet/credits", topUp, "Idempotency-Key", "b"), 404, nil)
	w.fails(w.send(key, "POST", m1+"/wallet/credits", topUp, "Idempotency-Key", "c", "Amends-Actor", "owner"), 403, access.CodeAbilityMissing)
	w.fails(w.send(key, "POST", m1+"/wallet/debits", topUp, "Idempotency-Key", "d"), 403, access.CodeAbilityMissing)
	w.fails(w.send(key, "GET", m1+"/wallet", nil), 403, access.CodeAbilityMissing)
	w.fails(w.send(key, "POST", "/v1/tokens", grant), 403, access.CodeAbilityMissing)

	// Nobody at a merchant can issue or hold one, and it combines with nothing.
	ofMerchant := w.tokenIn(w.send(asPlatform, "POST", "/v1/tokens", types.AccessTokenIssue{Role: "platform", Merchant: "m1", Account: "shop"}))
	for _, issuer := range []string{asOwner, ofMerchant} {
		w.fails(w.send(issuer, "POST", "/v1/tokens", grant), 403, "ROLE_FORBIDDEN")
	}
	for _, role := range []string{"owner", "agent", "finance", "auditor", "processor"} {
		held := grant
		held.Role = role
		w.want(w.send(asPlatform, "POST", "/v1/tokens", held), 400, nil)
	}
	for _, other := range []string{access.WriteOrders, access.RequestPayouts, access.ReadRecords, access.ReadEvents, access.ManageWebhooks} {
		grant.Abilities = access.RecordTopUps + "," + other
		w.want(w.send(asPlatform, "POST", "/v1/tokens", grant), 400, nil)
	}
}
