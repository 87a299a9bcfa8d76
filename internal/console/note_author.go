package console

import (
	"slices"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
)

// noteAuthor names who wrote a payout's internal note. A replacement takes the note over, whoever requests it.
func noteAuthor(v *visit, p *types.Payout) string {
	author, chain := requester(v, p), domain.Each(p.Chain)
	own := slices.IndexFunc(chain, func(member types.ChainPayout) bool { return member.PayoutNo == p.PayoutNo })
	if p.InternalNote == "" || own < 0 {
		return author
	}
	for _, member := range slices.Backward(chain[:own]) {
		earlier, err := v.merchant.Payout(v.Context(), member.PayoutNo)
		if err != nil || earlier.InternalNote != p.InternalNote { // the page can do without the earlier payout
			break
		}
		author = requester(v, &earlier)
	}
	return author
}
