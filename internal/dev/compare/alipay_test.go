package compare

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"

	"github.com/amends-ledger/amends/internal/dev/test/fakealipay"
)

// throughAlipay is underLoad with the Alipay adapter. Each payout has one signed call.
func (s *side) throughAlipay(ctx context.Context, l load) (loaded, error) {
	roots, err := os.ReadFile("rails/alipay/testdata/alipayRootCert.crt")
	if err := errors.Join(err, os.RemoveAll(s.home())); err != nil { // the template is a sandbox ledger
		return loaded{}, err
	}
	fake := fakealipay.New(s.tb, string(roots))
	args := []string{"rails", "add", "alipay", "--set", "app_id=" + fakealipay.App, "--set", "address=" + fake.URL + "/gateway.do"}
	for setting, content := range map[string]string{"key": fake.Key, "app_cert": fake.AppChain, "alipay_cert": fake.Chain, "root_cert": fake.Roots} {
		file := filepath.Join(s.dir, setting+".pem")
		if err := os.WriteFile(file, []byte(content), 0o600); err != nil {
			return loaded{}, err
		}
		args = append(args, "--set", setting+"=file:"+file)
	}
	live := *s
	live.alipay, live.load = true, s.load/20 // requests are accepted far faster than they are paid
	if err := live.createLedger(ctx, s.home(), 1, args); err != nil {
		return loaded{}, err
	}
	r, err := live.underLoad(ctx, l)
	fake.Mu.Lock()
	defer fake.Mu.Unlock()
	if err == nil && int64(len(fake.Book)) < r.payouts {
		err = fmt.Errorf("the provider has %d transfers for %d payouts", len(fake.Book), r.payouts)
	}
	return r, err
}
