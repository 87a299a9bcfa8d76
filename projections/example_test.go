package projections_test

import (
	"context"
	"fmt"
	"os"
	"sync"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore/segment"
	"github.com/amends-ledger/amends/ledger"
	"github.com/amends-ledger/amends/projections"
	"github.com/amends-ledger/amends/projections/wallet"
)

// Build the wallet view from a log, and query it.
func Example() {
	ctx := context.Background()
	dir, err := os.MkdirTemp("", "amends")
	check(err)
	defer os.RemoveAll(dir)
	store, err := segment.Open(ctx, segment.Options{Dir: dir})
	check(err)
	defer store.Close()
	l, err := ledger.Open(ctx, ledger.Options{Store: store})
	check(err)
	defer l.Close()
	var last ledger.Receipt
	do := func(merchant string, c domain.Command) {
		last, err = l.Do(ctx, ledger.Request{Merchant: merchant, Key: fmt.Sprintf("%T", c), Actor: domain.Actor{Role: domain.RolePlatform}, Command: c})
		check(err)
	}
	do("", domain.PublishPolicy{Name: "standard"})
	do("m1", domain.RegisterMerchant{
		Profile: domain.Profile{Zone: "UTC", Currency: "CNY", Policy: "standard"},
		Owner:   domain.Operator{ID: "boss", Phone: domain.Subject{Pseudonym: "ph_1"}},
	})
	do("m1", domain.CreditWallet{Money: domain.Money{Minor: 500_00, Currency: "CNY"}, Reference: "bank-1"})

	db, err := projections.OpenMemory(projections.Options{})
	check(err)
	defer db.Close()
	runner, err := projections.NewRunner(store, db, []*projections.View{wallet.View()}, projections.RunnerOptions{})
	check(err)
	ctx, stop := context.WithCancel(ctx)
	var running sync.WaitGroup
	running.Go(func() { _ = runner.Run(ctx) }) // until stop
	defer running.Wait()
	defer stop()

	check(runner.WaitFor(ctx, last.Position, wallet.Name))
	page, err := wallet.Balances(ctx, db, "m1", projections.PageOptions{})
	check(err)
	fmt.Println(page.Rows[0].Available, page.Rows[0].Currency)
	// Output: 50000 CNY
}

func check(err error) {
	if err != nil {
		panic(err)
	}
}
