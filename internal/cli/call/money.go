package call

import (
	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/problem"
)

// AmountAt is an amount that may not be there.
func AmountAt(m *types.Money) string {
	if m == nil {
		return ""
	}
	return m.Amount
}

// Amount reads an amount of a flag or argument in the merchant's currency.
func (s *Session) Amount(text string) (types.Money, error) {
	return AmountIn(text, s.Currency())
}

// AmountIn is Session.Amount in another currency than the merchant's.
func AmountIn(text string, currency domain.Currency) (types.Money, error) {
	m, err := domain.ParseMoney(text, currency)
	if err != nil {
		return types.Money{}, problem.Usage("%v", err)
	}
	return types.Money{Amount: m.Amount(), Currency: string(m.Currency)}, nil
}

// Currency is the merchant's; of one that is not registered, or can't be seen, any will do,
// since the ledger refuses whatever is asked for it.
func (s *Session) Currency() domain.Currency {
	if s.Profile == nil {
		return "CNY"
	}
	return domain.Currency(s.Profile.Profile.Currency)
}

// OptionalAmount is nil for a flag that is not given.
func (s *Session) OptionalAmount(text string) (*types.Money, error) {
	if text == "" {
		return nil, nil
	}
	m, err := s.Amount(text)
	return &m, err
}
