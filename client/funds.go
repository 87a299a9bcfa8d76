package client

import (
	"context"
	"net/http"
	"strconv"

	"github.com/amends-ledger/amends/api/types"
)

// Funds returns the result of the last funds check.
func (c *Client) Funds(ctx context.Context, opts ...Option) (types.Funds, error) {
	return ask[types.Funds](ctx, c, newCall("get funds", http.MethodGet, "/v1/funds", opts))
}

// CheckFunds compares wallets with the balances of the provider accounts that back them.
func (c *Client) CheckFunds(ctx context.Context, check types.FundsCheck, opts ...Option) (types.Funds, error) {
	return ask[types.Funds](ctx, c, newCall("check funds", http.MethodPost, "/v1/funds:check", opts).json(check))
}

// BankReconciliation compares the statements' balances with all wallets of a currency at the end of a day.
func (c *Client) BankReconciliation(ctx context.Context, day, currency string, opts ...Option) (types.BankReconciliation, error) {
	call := newCall("get bank reconciliation", http.MethodGet, "/v1/bank-reconciliation", opts)
	call.set("day", day)
	call.set("currency", currency)
	return ask[types.BankReconciliation](ctx, c, call)
}

// OpenDifference makes BankReconciliation list the items of a difference, or of a break's, without the first few.
func OpenDifference(id string, skip int) Option {
	return func(c *call) {
		c.set("open", id)
		if skip > 0 {
			c.set("skip", strconv.Itoa(skip))
		}
	}
}

// DecideReconciliation accepts the steps of differences, pairs or explains items of the bank reconciliation, undoes that, or withdraws statement files.
func (c *Client) DecideReconciliation(ctx context.Context, d types.BankDecision, opts ...Option) (Answer[types.Changed], error) {
	return give[types.Changed](ctx, c, newCall("decide reconciliation", http.MethodPost, "/v1/bank-reconciliation/decisions", opts).json(d))
}
