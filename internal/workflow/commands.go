package workflow

import (
	"context"

	"github.com/google/uuid"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/ledger"
)

// NotFound is the error for an object that does not exist, or that the caller may not know of.
type NotFound struct{ Message, Hint string }

func (e *NotFound) Error() string { return e.Message }

// ErrNoMerchant is the error for a merchant that is not registered.
var ErrNoMerchant = &NotFound{Message: "merchant not found"}

// Refused is the error for a command that the ledger refused.
type Refused struct {
	Request ledger.Request
	Receipt ledger.Receipt
}

func (e *Refused) Error() string { return e.Receipt.Refusal().Error() }

// Refusal returns *Refused if a receipt is a refusal, and otherwise nil.
func Refusal(r ledger.Request, receipt ledger.Receipt) error {
	if receipt.Refusal() == nil {
		return nil
	}
	return &Refused{r, receipt}
}

// Do issues a command. A refusal is an error.
func Do(ctx context.Context, l *ledger.Ledger, r ledger.Request) (ledger.Receipt, error) {
	receipt, err := l.Do(ctx, r)
	if err != nil {
		return receipt, err
	}
	return receipt, Refusal(r, receipt)
}

// DryKey is the key of dry runs, which the ledger requires and does not store.
const DryKey = "dry-run"

// DryRun is Do without recording anything. A key that was used gets its stored receipt, and no
// error even if that is a refusal.
func DryRun(ctx context.Context, l *ledger.Ledger, r ledger.Request) (ledger.Receipt, error) {
	if r.Key != "" {
		if known, err := l.Recall(ctx, r); err != nil || known.Repeated {
			return known, err
		}
	}
	r.Key = DryKey
	receipt, err := l.Check(ctx, r)
	if err != nil {
		return receipt, err
	}
	return receipt, Refusal(r, receipt)
}

// KeyOrNew returns the key, or for "" one that nobody has used.
func KeyOrNew(key string) string {
	if key != "" {
		return key
	}
	return uuid.Must(uuid.NewV7()).String() // crypto/rand does not fail
}

// View calls look with the state of a registered merchant, between two decisions.
func View(ctx context.Context, l *ledger.Ledger, merchant string, look func(*domain.Merchant)) error {
	known := false
	err := l.View(ctx, merchant, func(m *domain.Merchant) {
		if known = m.Registered; known {
			look(m)
		}
	})
	if err == nil && !known {
		return ErrNoMerchant
	}
	return err
}

// Registered reports whether a merchant is registered.
func Registered(ctx context.Context, l *ledger.Ledger, merchant string) (known bool, err error) {
	err = l.View(ctx, merchant, func(m *domain.Merchant) { known = m.Registered })
	return known, err
}

// Policy returns the policy that decides a merchant's next command. It is nil if the merchant is not registered.
func Policy(ctx context.Context, l *ledger.Ledger, merchant string) (*domain.Policy, error) {
	name, known := "", false
	err := l.View(ctx, merchant, func(m *domain.Merchant) { name, known = m.Profile.Policy, m.Registered })
	if err != nil || !known {
		return nil, err
	}
	published, _ := l.Policy(name)
	return &published.Policy, nil
}
