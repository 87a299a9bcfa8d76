package provisional

import (
	"context"
	"fmt"
	"strings"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/derive/madeup"
	"github.com/amends-ledger/amends/internal/workflow"
	"github.com/amends-ledger/amends/ledger"
)

// balance is what is left of the money that an import made up for one merchant.
type balance struct {
	left        int64 // in minor units
	withdrawals int
}

// WithdrawRest is for an imported merchant that an earlier release took live. It withdraws the made-up
// money that voiding its tests has given back.
func WithdrawRest(ctx context.Context, log eventstore.Store, l *ledger.Ledger, merchant string) error {
	b, err := readBalance(ctx, log, merchant)
	if err != nil || b.withdrawals == 0 { // a person may have withdrawn it under a reference of their own
		return err
	}
	var debit domain.DebitWallet
	if err := l.View(ctx, merchant, func(m *domain.Merchant) { debit = b.withdrawal(m) }); err != nil || debit.Money.Minor <= 0 {
		return err
	}
	_, err = workflow.Do(ctx, l, ledger.Request{Merchant: merchant, Key: workflow.KeyOrNew(""), Actor: platform, Command: debit})
	return err
}

// readBalance returns the zero value if no import registered the merchant.
func readBalance(ctx context.Context, log eventstore.Store, merchant string) (b balance, _ error) {
	for rec, err := range log.ReadStream(ctx, domain.MerchantStream(merchant), 0, eventstore.ReadOptions{}) {
		if err != nil {
			return b, err
		}
		meta, _, err := domain.DecodeMeta(rec.Meta)
		if err != nil {
			return b, err
		}
		if rec.Revision == 0 && !strings.HasPrefix(meta.Key, KeyPrefix) {
			break
		}
		e, err := domain.Decode(rec.Type, rec.Version, rec.Data)
		if err != nil {
			return b, err
		}
		b.note(e, meta.Key)
	}
	return b, nil
}

func (b *balance) note(e domain.Event, key string) {
	switch e := e.(type) {
	case domain.WalletCredited:
		if madeup.Money(e, key) {
			b.left += e.Money.Minor
		}
	case domain.WalletDebited:
		if madeup.Money(e, key) {
			b.left -= e.Money.Minor
			b.withdrawals++
		}
	default:
		if effect := domain.EffectOf(e); effect.Rail == madeup.Rail {
			b.left -= effect.Net.Minor
		}
	}
}

// withdrawal takes the made-up money out of the wallet, as far as it is there.
func (b *balance) withdrawal(m *domain.Merchant) domain.DebitWallet {
	return domain.DebitWallet{
		Money:     domain.Money{Minor: min(b.left, m.Wallet.Available), Currency: m.Profile.Currency},
		Reference: fmt.Sprintf("%s (%d)", madeup.BalanceReference, b.withdrawals+1),
	}
}
