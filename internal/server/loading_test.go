package server

import (
	"errors"
	"fmt"
	"html"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/auth/identity"
	"github.com/amends-ledger/amends/internal/clock/patience"
	"github.com/amends-ledger/amends/internal/dev/test/ledgertest"
	"github.com/amends-ledger/amends/internal/dev/test/poll"
	"github.com/amends-ledger/amends/internal/node"
	"github.com/amends-ledger/amends/internal/text/texts"
	"github.com/amends-ledger/amends/ledger"
)

// grow gives m1 so many events, whose keys begin with prefix.
func (w *watched) grow(prefix string, events int) {
	batch := make([]ledger.Request, events)
	for i := range batch {
		key := fmt.Sprint(prefix, i)
		batch[i] = ledger.Request{Merchant: "m1", Key: key, Actor: ledgertest.Platform, Command: domain.CreditWallet{Money: ledgertest.CNY(1), Reference: key}}
	}
	for _, res := range w.service.Ledger.DoBatch(w.t.Context(), batch) {
		w.must(res.Err)
	}
}

// growAndStall gives m1 so many events, and makes a load of it hang until w.undo is called.
// The stall comes second, because a writer may read its own events back.
func (w *watched) growAndStall(events int) {
	w.grow("top-up-", events)
	w.undo = w.kurrent.StallReads("amends-merchant-m1", 200, 300) // where it leaves the loop
}

func startSlowLoad(w *watched) {
	w.growAndStall(600)
	w.restart(func() { w.must(os.RemoveAll(w.home.Path("snapshots"))) })
	if _, err := w.service.Ledger.Zone(patience.Short(w.t.Context()), "m1"); !errors.Is(err, ledger.ErrLoading) {
		w.t.Fatalf("got %v, want ErrLoading", err)
	}
}

func (w *watched) ready() bool { return strings.Contains(w.get("/readyz"), `"ready":true`) }

func TestRequestsForALoadingMerchantNameTheCause(t *testing.T) {
	if testing.Short() {
		t.Skip("long: waits for real timeouts")
	}
	t.Parallel()
	defer failOnPanic(t)
	ctx, w := t.Context(), newWatched(t)
	onKurrent(w)
	w.openShop()
	w.addOwner()
	w.must(w.m1.PutOrder(ctx, "late", types.OrderFacts{Total: yuan("80.00"), Customer: "buyer", Payee: somePayee}))
	token, _, err := w.service.ring.Issue(ctx, identity.Grant{Subject: "boss", Role: domain.RoleOwner, Merchant: "m1"})
	w.must(err)
	startSlowLoad(w)
	poll.Until(t, "a single node to be ready", w.ready)

	m1 := valueOf(client.New(w.service.Address, client.Options{Tokens: client.Token(token), Tries: 1})).Merchant("m1")
	request := types.PayoutRequest{OrderNo: "late", Reason: "shipping", Money: yuan("5.00")}
	_, paying := m1.RequestPayout(ctx, request, client.WithKey("late"))
	_, changing := m1.SetSMSExemption(ctx, yuan("10.00"))
	_, reading := m1.Agents(ctx)
	for name, err := range map[string]error{"payout": paying, "command": changing, "read": reading} {
		p, ok := errors.AsType[*types.Problem](err)
		if !ok || p.Code != "MERCHANT_LOADING" || !p.Retryable || !p.Unprocessed() {
			t.Errorf("%s: %v", name, err)
		}
	}
	w.logIn()
	for _, path := range []string{"/console/home", "/console/pay"} {
		if page := html.UnescapeString(w.get(path)); !strings.Contains(page, texts.In("en").Say("problem.MERCHANT_LOADING")) {
			t.Errorf("%s: %s", path, page)
		}
	}
	found := valueOf(w.api.Health(ctx)).Conditions
	if len(found) != 1 || !strings.Contains(found[0].Detail, "m1, 256 of 6") {
		t.Errorf("Health: %+v", found)
	}

	w.undo()
	w.await("merchant_loading", false, 0)
	accepted := valueOf(m1.RequestPayout(ctx, request, client.WithKey("late")))
	w.awaitStatus(accepted.Value.PayoutNo, "PAID")
}

func TestNewNodeLoadsLargeMerchantsBeforeItIsReady(t *testing.T) {
	if testing.Short() {
		t.Skip("long: several servers")
	}
	t.Parallel()
	defer failOnPanic(t)
	a := newWatched(t)
	onKurrent(a)
	a.options.Open.Views = newDatabase(t).url
	a.openShop()
	a.growAndStall(5_500)
	b := a.node(t, a.env)
	b.options = a.options
	b.write("secrets.json", a.read("secrets.json"))
	b.start()
	waitsForMerchants := func() bool {
		failed := slices.DeleteFunc(b.service.Node.Ready(t.Context()), func(c types.Check) bool { return c.OK })
		return len(failed) == 1 && failed[0].Name == node.MerchantsCheck && len(b.service.Ledger.Loads()) == 1
	}
	poll.Until(t, "the new node to wait for m1 alone", waitsForMerchants)
	poll.Until(t, "the new node to be on standby", b.service.Members.Relieved)
	a.pay()

	a.stop()
	poll.Until(t, "a node that is left alone to be ready", b.ready)
	a.start()
	poll.Until(t, "a node with its snapshots to be ready", a.ready)
	poll.Until(t, "the new node to wait again", waitsForMerchants)

	a.undo()
	poll.Until(t, "the new node to take work", func() bool { return b.ready() && !b.service.Members.Relieved() })
	a.kurrent.StallReads("amends-merchant-m1", 200, 5_000) // it must not need them again
	b.pay()
}

func TestNodeKeepsALargeMerchantCurrent(t *testing.T) {
	if testing.Short() {
		t.Skip("long: several servers")
	}
	t.Parallel()
	defer failOnPanic(t)
	a := newWatched(t)
	onKurrent(a)
	a.options.Open.Views = newDatabase(t).url
	a.openShop()
	b := a.node(t, a.env)
	b.options = a.options
	b.write("secrets.json", a.read("secrets.json"))
	b.start()
	poll.Until(t, "the second node to be ready", b.ready)

	a.growAndStall(600) // it is not large yet
	a.grow("later-", 4_900)
	poll.Until(t, "the second node to load m1 unasked", func() bool { return len(b.service.Ledger.Loads()) == 1 })
	a.undo()
	poll.Until(t, "the load to end", func() bool { return len(b.service.Ledger.Loads()) == 0 })
	a.kurrent.StallReads("amends-merchant-m1", 200, 5_000) // it must not need them again
	a.stop()
	b.pay()
}
