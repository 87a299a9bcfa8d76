package wechat

import (
	"context"
	"errors"
	"net/http"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/rails"
	"github.com/amends-ledger/amends/rails/internal/provider"
)

// Balances implements rails.Balancer for the operating account (运营账户), which transfers are paid
// from. WeChat grants this call only to some merchants.
func (r *Rail) Balances(ctx context.Context) ([]domain.Money, error) {
	var b struct {
		Available *int64 `json:"available_amount"`
	}
	err := r.ask(ctx, http.MethodGet, "/v3/merchant/fund/balance/OPERATION", nil, &b)
	if refused, ok := errors.AsType[*refusal](err); ok && refused.code == "NO_AUTH" {
		const fix = "WeChat Pay reports the balance only to some merchants, and payouts do not need it: see the 运营账户 in its console"
		return nil, &rails.Trouble{Code: refused.code, Do: provider.Explain(fix, refused.message, rails.Account{}), Cause: domain.CauseSettings}
	}
	if err != nil {
		return nil, err
	}
	if b.Available == nil {
		return nil, errors.New("WeChat's response has no balance")
	}
	return []domain.Money{{Minor: *b.Available, Currency: "CNY"}}, nil
}
