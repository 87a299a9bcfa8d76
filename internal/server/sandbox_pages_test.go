package server

import (
	"fmt"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/eventstore/kurrent/kurrenttest"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/node"
)

func TestSandboxPagesDoNotReadTheLog(t *testing.T) {
	const statementPage, download = "/console/upload/statement?merchant=m1", `id="sandbox-statement"`
	ctx, fake := t.Context(), kurrenttest.NewWithoutTLS(t, 1)
	c := startConnecting(t, map[string]string{}, node.Options{Store: datadir.Engine{Address: fake.URL()}})
	s, w := c.service.Load(), &watched{t: t, outside: &outside{}, api: c.api, m1: c.api.Merchant("m1")}
	visit := func(path string) (page string, events int) {
		c.must(s.Runner.WaitFor(ctx, valueOf(s.Store.Tail(ctx))))
		before := fake.Counts().EventsSent
		page = c.read(c.browser.Get(s.Address + path))
		return page, fake.Counts().EventsSent - before
	}
	w.registerShop()
	if page, _ := visit(statementPage); strings.Contains(page, download) {
		t.Error("an empty statement is offered")
	}
	w.pay()

	// The node's periodic checks add a few events to each count.
	const growth, slack = 400, 100
	pages := map[string]string{statementPage: download, "/console/platform/connections": "/platform/connections/alipay"}
	small := map[string]int{}
	for path := range pages {
		_, small[path] = visit(path)
	}
	for i := range growth {
		valueOf(w.m1.Credit(ctx, types.Movement{Money: yuan("1.00"), Reference: fmt.Sprint("credit-", i)}))
	}
	for path, want := range pages {
		page, large := visit(path)
		t.Logf("%s: %d events, then %d", path, small[path], large)
		if large > small[path]+slack || !strings.Contains(page, want) {
			t.Errorf("%s reads %d events, and %d once the log has %d more; it has %s: %t", path, small[path], large, growth, want, strings.Contains(page, want))
		}
	}

	before := fake.Counts().EventsSent
	if left := valueOf(c.api.Connections(ctx)).Leftovers; len(left.TopUps) != 1 || left.TopUps[0].Money.Amount != "900.00" {
		t.Errorf("leftovers: %+v", left)
	}
	if read := fake.Counts().EventsSent - before; read < growth {
		t.Errorf("the leftovers took %d events: the server's count misses readings of the log", read)
	}
	if left := valueOf(c.api.Connections(ctx, client.SkipLeftovers())).Leftovers; left.TopUps != nil {
		t.Errorf("skipped leftovers: %+v", left)
	}
}
