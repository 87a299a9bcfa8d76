package server

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/dev/test/ledgertest"
	"github.com/amends-ledger/amends/internal/node"
)

func TestRetryGetsItsFirstResponseWhateverHasChanged(t *testing.T) {
	c := startConnecting(t, map[string]string{}, node.Options{})
	ctx, s, shop, owner := t.Context(), c.service.Load(), c.api.Merchant("m1"), client.As("owner")
	(&ledgertest.World{T: t, Ledger: s.Ledger, Store: s.Store}).Open("m1", "ph_m1", domain.Policy{PayeeSource: domain.PayeeSourceOrder})
	const card, otherCard = "bank:6200000000000013, Lin Mei", "bank:6200000000000021, Lin Mei"
	putOrder := func(no, customer, payee string) {
		c.must(shop.PutOrder(ctx, no, types.OrderFacts{
			State: "completed", Customer: customer, Payee: payee, Total: types.Money{Amount: "80.00", Currency: "CNY"}, PlacedAt: new(time.Now()),
		}))
	}
	erase := func(kind, account string) {
		token, err := s.EmbeddedToken(domain.RoleAuditor, "ada")
		c.must(err)
		auditor, err := client.New(s.Address, client.Options{Tokens: client.Token(token)})
		c.must(err)
		_, err = auditor.Merchant("m1").ErasePerson(ctx, types.PersonRequest{PersonQuery: types.PersonQuery{Kind: kind, Account: account}, Why: "requested"})
		c.must(err)
	}
	closeRail := func() {
		c.must(<-s.Reopen(func(context.Context) error {
			settings := "kind: http\naddress: http://127.0.0.1:1\ntoken: env:NO_SUCH_TOKEN\nclosed: true\nkeep_top_ups: true"
			return errors.Join(os.MkdirAll(s.Home.Connections(), 0o700), os.WriteFile(filepath.Join(s.Home.Connections(), "bank.yaml"), []byte(settings), 0o600))
		}))
	}
	for _, step := range []struct {
		order, typed string
		change       func()
		code         string // of the same request under a new key
	}{
		{"changed-order", "", func() { putOrder("changed-order", "changed-order", "bank:6222****0128, Lin Mei") }, "INVALID_REQUEST"},
		{"erased-customer", "", func() { erase("customer", "erased-customer") }, "PERSON_ERASED"},
		{"erased-account", otherCard, func() { erase("payee", otherCard) }, "PERSON_ERASED"},
		{"changed-rail", "", closeRail, "INVALID_REQUEST"},
	} {
		putOrder(step.order, step.order, card)
		q := types.PayoutRequest{OrderNo: step.order, Payee: step.typed, Reason: "shipping", Money: types.Money{Amount: "5.00", Currency: "CNY"}}
		first, err := shop.RequestPayout(ctx, q, owner, client.WithKey(step.order))
		c.must(err)
		_, err = shop.Cancel(ctx, first.Value.PayoutNo, "", owner) // an open payout would hold up an erasure
		c.must(err)
		step.change()

		again, err := shop.RequestPayout(ctx, q, owner, client.WithKey(step.order))
		if err != nil || !again.Replayed || again.Value.PayoutNo != first.Value.PayoutNo || again.Value.Status != first.Value.Status {
			t.Errorf("%s: the retry got %+v, %v; want %+v", step.order, again, err, first.Value)
		}
		_, err = shop.RequestPayout(ctx, q, owner)
		if p, _ := errors.AsType[*types.Problem](err); p == nil || p.Code != step.code {
			t.Errorf("%s: a new request got %v, want %s", step.order, err, step.code)
		}
	}
}
