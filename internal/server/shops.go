package server

import (
	"context"
	"fmt"

	"github.com/amends-ledger/amends/internal/config/connection"
	"github.com/amends-ledger/amends/internal/node"
	"github.com/amends-ledger/amends/internal/orders/shop"
)

// shopsOf is api.Options.Shop for the connected shops; nil if there are none. Settings that cannot
// be read stop payouts, which would otherwise be decided on stale orders unnoticed.
func shopsOf(m *node.Node) func(merchant string) (*shop.Shop, error) {
	all, err := m.Settings.All(connection.Shops)
	if err != nil {
		return func(string) (*shop.Shop, error) { return nil, err }
	}
	type opened struct {
		shop *shop.Shop
		err  error
	}
	byMerchant := map[string]opened{}
	for _, c := range all {
		s, err := c.OpenShop()
		if err != nil {
			err = fmt.Errorf("connect shop %s: %w", c.Name, err)
		}
		for _, merchant := range c.Serves() {
			byMerchant[merchant] = opened{s, err}
		}
	}
	if len(byMerchant) == 0 {
		return nil
	}
	return func(merchant string) (*shop.Shop, error) {
		o, own := byMerchant[merchant]
		if !own {
			o = byMerchant[""]
		}
		return o.shop, o.err
	}
}

// testShop probes a connection that is not closed.
func testShop(ctx context.Context, c *connection.Connection) error {
	s, err := c.OpenShop()
	if err != nil {
		return err
	}
	return s.Probe(ctx, c.Serves()[0])
}
