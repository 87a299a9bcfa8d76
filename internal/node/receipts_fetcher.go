package node

import (
	"context"
	"errors"

	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/node/receipts"
	"github.com/amends-ledger/amends/internal/payout/raildispatch"
	"github.com/amends-ledger/amends/internal/storage/archive"
	"github.com/amends-ledger/amends/projections/records"
	"github.com/amends-ledger/amends/rails"
	"github.com/amends-ledger/amends/rails/sandbox"
)

// Receipts fetches electronic receipts and statement lines. It is not running.
func (m *Node) Receipts(h datadir.Home) *receipts.Fetcher {
	m.receiptsOnce.Do(func() {
		m.receipts = &receipts.Fetcher{
			Ledger: m.Ledger, Store: m.Store, Views: m.DB, Runner: m.Runner, Files: m.Attachments, Clock: m.Time, Payee: m.payees().paidAccount,
			Rail: func(name string) rails.Rail {
				if name == sandbox.Name && m.Demo != nil {
					return m.Demo
				}
				return m.Calls.Receipts(m.Connected.Rail(name))
			},
			Statements: func(ctx context.Context) (archive.Store, error) {
				return archive.Dir(h.StatementFiles()).Encrypted(m.StatementKey), m.SyncFiles(ctx)
			},
		}
	})
	return m.receipts
}

// paidAccount is the account that a payout went to, and whether it or the customer was erased.
func (p payees) paidAccount(ctx context.Context, r *records.Record) (account rails.Account, erased bool, err error) {
	for _, pseudonym := range []string{r.Customer, r.Payee} { // without a payee, the customer is the account
		if pseudonym == "" {
			continue
		}
		var wrong error
		account, wrong, err = p.at(r.Merchant).read(ctx, pseudonym)
		if err != nil || errors.Is(wrong, raildispatch.ErrForgotten) {
			return rails.Account{}, err == nil, err
		}
	}
	return account, false, nil
}
