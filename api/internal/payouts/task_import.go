package payouts

import (
	"context"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/api/internal/route"
	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/workflow/imported"
	"github.com/amends-ledger/amends/vault"
)

// tasksOfImport adds what the owner of a live shop has yet to give in place of what an import made up.
func (s *Handlers) tasksOfImport(ctx context.Context, c *route.Call, t *tasks) error {
	if s.SandboxOf(c.Merchant).Payouts == types.SandboxAll {
		return nil
	}
	var madeUpAgreement, emptied bool
	var pseudonym string
	var nothing types.Money
	err := s.View(ctx, c, func(m *domain.Merchant) {
		madeUpAgreement, pseudonym = m.Agreement.Version == imported.Agreement, m.Owner.Phone.Pseudonym
		emptied = m.Service == domain.ServiceIsOpen && m.Wallet.Paid > 0 && m.Wallet.Available == 0
		nothing = route.Money(0, string(m.Profile.Currency))
	})
	if err != nil {
		return err
	}
	phone, err := s.Privacy.Masked(ctx, c.Merchant, vault.Phone, pseudonym)
	yours := t.role == domain.RoleOwner
	if madeUpAgreement {
		t.all = append(t.all, types.Task{Kind: "agreement", Yours: yours})
	}
	if strings.HasPrefix(phone, vault.MadeUp) {
		t.all = append(t.all, types.Task{Kind: "phone", Yours: yours})
	}
	// taskOfBalance goes by the last week, and imported payouts may be older.
	listed := slices.ContainsFunc(t.all, func(task types.Task) bool { return task.Kind == "low_balance" })
	if emptied && !listed {
		t.all = append(t.all, types.Task{Kind: "low_balance", Money: &nothing, Yours: yours})
	}
	return err
}
