package console

import (
	"slices"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
)

// NoteAuthor names who wrote a payout's internal note. A replacement takes the note over, whoever requests it.
func NoteAuthor(v *Visit, p *types.Payout) string {
	author, chain := Requester(v, p), domain.Each(p.Chain)
	own := slices.IndexFunc(chain, func(member types.ChainPayout) bool { return member.PayoutNo == p.PayoutNo })
	if p.InternalNote == "" || own < 0 {
		return author
	}
	for _, member := range slices.Backward(chain[:own]) {
		earlier, err := v.Merchant.Payout(v.Context(), member.PayoutNo)
		if err != nil || earlier.InternalNote != p.InternalNote { // the page can do without the earlier payout
			break
		}
		author = Requester(v, &earlier)
	}
	return author
}
