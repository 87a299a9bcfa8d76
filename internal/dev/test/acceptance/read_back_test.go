//go:build long

package acceptance

import (
	"errors"
	"flag"
	"fmt"
	"testing"

	"golang.org/x/sync/errgroup"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/internal/dev/test/testpolicy"
)

var readBackWrites = flag.Int("writes", 400, "writes of TestReadsSeeEarlierWrites")

// Each request and each cancellation is read back at once, without min_position.
func TestReadsSeeEarlierWrites(t *testing.T) {
	if testing.Short() {
		t.Skip("long: several nodes")
	}
	t.Run("one node", func(t *testing.T) {
		in := install(t)
		in.env = noRateLimits
		readBack(t, in, in.serve("--nats", "off").url)
	})
	t.Run("three nodes", func(t *testing.T) {
		first, _, site := serveCluster(t, noRateLimits...)
		readBack(t, first, site)
	})
}

func readBack(t *testing.T, in *installation, site string) {
	const callers = 16
	c, err := client.New(site, client.Options{Tokens: client.Token((&shop{installation: in}).token("platform", "backend")), Patience: hangTimeout})
	in.must(err)
	ctx, m, owner := t.Context(), c.Merchant("m1"), client.As("owner")
	_, err = c.PublishPolicy(ctx, "standard", testpolicy.Only(`{"amount_max":{"amount":"0.50","currency":"CNY"},"approval_rules":["AMOUNT_ABOVE_MAX"]}`))
	in.must(err)
	_, err = m.Put(ctx, types.MerchantPut{
		Profile: types.MerchantProfile{Zone: "UTC", Currency: "CNY", Policy: "standard"}, Owner: &types.Operator{ID: "boss", Phone: "+8613800138000"},
	})
	in.must(err)
	_, err = m.OpenService(ctx, "1.1", owner)
	in.must(err)
	_, err = m.Credit(ctx, types.Movement{Money: types.Money{Amount: "100.00", Currency: "CNY"}, Reference: "first"})
	in.must(err)

	group, ctx := errgroup.WithContext(ctx)
	group.SetLimit(callers)
	for range *readBackWrites / 2 {
		group.Go(func() error {
			asked, err := m.RequestPayout(ctx, types.PayoutRequest{Money: types.Money{Amount: "1.00", Currency: "CNY"}, Reason: "shipping"}, owner)
			if err != nil {
				return err
			}
			no := asked.Value.PayoutNo
			if p, err := m.Payout(ctx, no); err != nil || p.Status != asked.Value.Status {
				return errors.Join(err, fmt.Errorf("payout %s is %q after its request", no, p.Status))
			}
			if _, err := m.Cancel(ctx, no, "mistake", owner); err != nil {
				return err
			}
			list, err := m.PayoutsPage(ctx, client.PayoutFilter{Search: no}, client.Page{})
			if err == nil && (len(list.Payouts) != 1 || list.Payouts[0].Status != "CANCELLED") {
				err = fmt.Errorf("payout %s is listed as %+v after its cancellation", no, list.Payouts)
			}
			return err
		})
	}
	in.must(group.Wait())
}
