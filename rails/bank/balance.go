package bank

import (
	"context"
	"errors"
	"net/http"

	"github.com/amends-ledger/amends/domain"
)

// Balances implements rails.Balancer.
func (b *Bank) Balances(ctx context.Context) ([]domain.Money, error) {
	_, all, err := b.balances(ctx)
	return all, err
}

func (b *Bank) balances(ctx context.Context) (http.Header, []domain.Money, error) {
	var got struct {
		Balances []struct {
			Available string `json:"available"`
			Currency  string `json:"currency"`
		} `json:"balances"`
	}
	header, err := b.call(ctx, http.MethodGet, "/balances", nil, nil, &got)
	if err != nil {
		return nil, nil, err
	}
	var all []domain.Money
	for _, x := range got.Balances {
		m, err := domain.ParseMoney(x.Available, domain.Currency(x.Currency))
		if err != nil {
			return nil, nil, errors.New("the bank returned an invalid amount")
		}
		all = append(all, m)
	}
	return header, all, nil
}
