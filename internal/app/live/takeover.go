package live

import (
	"context"
	"fmt"
	"slices"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/app/datadir"
	"github.com/amends-ledger/amends/internal/workflow"
	"github.com/amends-ledger/amends/internal/workflow/imported"
	"github.com/amends-ledger/amends/internal/workflow/madeup"
)

// UnfinishedImport is why a merchant cannot go live with half of its past payouts.
type UnfinishedImport struct{}

func (UnfinishedImport) Error() string {
	return "an import of past payouts is unfinished, so their orders could be paid again: " +
		"run amends backfill again with the same plan, while no rail or SMS provider is in use"
}

// TopUpsLeft lists the merchants that were topped up in the sandbox. A real rail would pay with that money.
type TopUpsLeft []types.SandboxTopUp

func (t TopUpsLeft) Error() string {
	more := ""
	if len(t) > 1 {
		more = fmt.Sprintf(", and %d more merchants have top-ups", len(t)-1)
	}
	return fmt.Sprintf("merchant %s was topped up with %s %s in the sandbox%s; a real rail would pay with that money: "+
		"reverse the top-ups with amends wallet reverse, and record the real ones once it is live", t[0].Merchant, t[0].Money.Currency, t[0].Money.Amount, more)
}

// CheckTakeover is the guard of every way to go live. It reports why a real rail must not start to pay for
// some merchants, or without any for all: UnfinishedImport, or else TopUpsLeft, which a person may accept.
// Test payouts are no reason, because going live voids them.
func CheckTakeover(ctx context.Context, store eventstore.Store, merchants []string) error {
	var recorded providers
	if _, err := recorded.readRecorded(ctx, store, 0); err != nil || recorded.rail(Everybody) != "" {
		return err
	}
	leaving, err := registered(ctx, store, func(merchant string) bool {
		named := len(merchants) == 0 || slices.Contains(merchants, merchant)
		return named && recorded.rail(merchant) == ""
	})
	if err != nil {
		return err
	}
	if err := checkImports(ctx, store, leaving); err != nil {
		return err
	}
	var left TopUpsLeft
	for _, m := range leaving {
		var own madeup.OwnMoney
		err := datadir.EachEvent(ctx, store, m.id, func(_ string, e domain.Event, meta domain.Meta) error {
			own.Note(e, meta.Key)
			return nil
		}, domain.WalletCredited{}, domain.WalletDebited{}, domain.TopUpReversed{})
		if err != nil {
			return err
		}
		if own > 0 {
			left = append(left, types.SandboxTopUp{Merchant: m.id, Money: *workflow.WireMoney(domain.Money{Minor: int64(own), Currency: m.Currency})})
		}
	}
	if left != nil {
		return left
	}
	return nil
}

// registration is a merchant with its first profile.
type registration struct {
	id string
	domain.Profile
}

func registered(ctx context.Context, store eventstore.Store, wanted func(merchant string) bool) (all []registration, err error) {
	err = datadir.EachEvent(ctx, store, Everybody, func(merchant string, e domain.Event, _ domain.Meta) error {
		if wanted(merchant) {
			all = append(all, registration{merchant, e.(domain.MerchantRegistered).Profile})
		}
		return nil
	}, domain.MerchantRegistered{})
	return all, err
}

func checkImports(ctx context.Context, store eventstore.Store, merchants []registration) error {
	progress, err := imported.ReadProgress(ctx, store)
	for _, m := range merchants {
		if progress[m.Policy] == imported.Unfinished {
			return UnfinishedImport{}
		}
	}
	return err
}
