package todo

import (
	"context"
	"strings"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/policy/provisional"
	"github.com/amends-ledger/amends/internal/privacy/vault"
	"github.com/amends-ledger/amends/projections/statistics"
)

// A wallet is low when it lasts for less than lowDays at the pace of the last paceDays: a transfer into it
// takes as long.
const paceDays, lowDays = 7, 3

// ofBooks adds the breaks, the findings and what the merchant owes.
func (t *tasks) ofBooks(m *domain.Merchant) {
	for id, b := range m.Breaks {
		task := types.Task{Kind: Break, ID: id, PayoutNo: b.Payout, OtherPayout: b.Other, Detail: b.Kind, Yours: t.May("close-break")}
		if b.Moved != 0 {
			task.Money = money(max(b.Moved, -b.Moved), string(m.Profile.Currency))
		}
		t.all = append(t.all, task)
	}
	for id, f := range m.Findings {
		t.all = append(t.all, types.Task{Kind: Finding, ID: id, Detail: f.Why, Yours: t.May("close-finding")})
	}
	for kind, owes := range map[Kind]int64{Arrears: m.Arrears, Owed: m.Wallet.Owed} {
		if owes > 0 {
			t.all = append(t.all, types.Task{Kind: kind, Money: money(owes, string(m.Profile.Currency)), Yours: t.isOwner()})
		}
	}
}

// taskOfBalance tells of a wallet that will be empty soon. An empty one counts whatever the pace, since
// imported payouts may be older than a week.
func (s *Lister) taskOfBalance(ctx context.Context, t *tasks) error {
	currency := string(t.shop.currency)
	today := t.now.In(t.Zone)
	days, _, err := statistics.Sum(ctx, s.Views, statistics.Filter{
		Merchant: t.Merchant, Currency: currency, From: today.AddDate(0, 0, 1-paceDays).Format(time.DateOnly), To: today.Format(time.DateOnly),
	}, statistics.ByMerchant)
	runsOut := len(days) > 0 && t.shop.available/lowDays < days[0].Paid.Amount/paceDays
	if runsOut || t.IsLive && t.shop.isEmptied {
		t.all = append(t.all, types.Task{Kind: LowBalance, Money: money(t.shop.available, currency), Yours: t.isOwner()})
	}
	return err
}

// tasksOfImport adds what the owner of a live shop has yet to give in place of what an import made up.
func (s *Lister) tasksOfImport(ctx context.Context, t *tasks) error {
	if !t.IsLive {
		return nil
	}
	if t.shop.agreement == provisional.Agreement {
		t.all = append(t.all, types.Task{Kind: Agreement, Yours: t.isOwner()})
	}
	phone, err := s.Privacy.Masked(ctx, t.Merchant, vault.Phone, t.shop.ownerPhone)
	if strings.HasPrefix(phone, vault.MadeUp) {
		t.all = append(t.all, types.Task{Kind: Phone, Yours: t.isOwner()})
	}
	return err
}

// taskOfBankReturn has no amount, because the credit of a shared account may be another merchant's.
func (s *Lister) taskOfBankReturn(ctx context.Context, t *tasks) error {
	open, err := t.HasOpenReturn(string(t.shop.currency))
	if err != nil && ctx.Err() == nil { // a damaged statement file must not hide the other tasks
		s.Log.WarnContext(ctx, "tasks: cannot read the bank's returns", "error", err)
	}
	if open {
		t.all = append(t.all, types.Task{Kind: BankReturn, Yours: t.May("decide-reconciliation")})
	}
	return nil
}
