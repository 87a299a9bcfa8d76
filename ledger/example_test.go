package ledger_test

import (
	"context"
	"fmt"
	"os"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore/segment"
	"github.com/amends-ledger/amends/ledger"
)

// A key gets the same receipt again, even after a restart.
func Example() {
	ctx := context.Background()
	dir, err := os.MkdirTemp("", "amends")
	check(err)
	defer os.RemoveAll(dir)
	store, err := segment.Open(ctx, segment.Options{Dir: dir})
	check(err)
	defer store.Close()

	for range 2 {
		l, err := ledger.Open(ctx, ledger.Options{Store: store})
		check(err)
		receipt, err := l.Do(ctx, ledger.Request{
			Key: "policy-1", Actor: domain.Actor{Role: domain.RolePlatform},
			Command: domain.PublishPolicy{Name: "standard", Policy: domain.DefaultPolicy("CNY")},
		})
		check(err)
		fmt.Printf("%T, repeated: %t\n", receipt.Events[0], receipt.Repeated)
		check(l.Close())
	}
	// Output:
	// domain.PolicyPublished, repeated: false
	// domain.PolicyPublished, repeated: true
}

func check(err error) {
	if err != nil {
		panic(err)
	}
}
