package simulated

import (
	"context"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/payout/smsdispatch"
)

// Inbox shows the codes that no SMS provider delivers.
type Inbox struct{ Book smsdispatch.Codebook }

// Texted lists the codes that were texted and can still be used, of one merchant or of all
// (""), with pseudonyms for phones.
func (i Inbox) Texted(ctx context.Context, merchant string) (all []types.Texted, err error) {
	open, err := i.Book.Open(ctx, merchant)
	for _, t := range open {
		all = append(all, types.Texted{
			Merchant: t.Merchant, PayoutNo: t.Payout, Money: types.Money{Amount: t.Money.Amount(), Currency: string(t.Money.Currency)}, Phone: t.Phone,
			Send: t.Send, Code: t.Code, ExpiresAt: t.ExpiresAt, Payouts: t.Count,
		})
	}
	return all, err
}
