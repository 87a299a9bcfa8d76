package orders

import (
	"context"
	"slices"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/workflow/ordercopy"
)

// Shops count their orders alike, so a merchant may have a sale of its own under a shared order's number. What only
// other merchants have reported of that order does not limit the sale.

// ownSale is what a waiting copy has stated of such a sale. Its number can be that of a part.
type ownSale struct {
	Number string `json:"number"`
	Total  int64  `json:"total"`
}

// reportedAt returns an order, which may be nil, without a report to which none of a merchant's requests has added.
func (r *record) reportedAt(merchant string) *record {
	if r.report() == nil || slices.Contains(r.report().Reporters, merchant) {
		return r
	}
	return r.unreported()
}

// confirmsOwnSale reports whether a merchant's entry has a report that confirms what staff say: that their order is
// another customer's sale than the shared one. A report names nobody, so only its total can.
func (r *record) confirmsOwnSale(uploaded, shared *domain.OrderFacts) bool {
	fitsOnlyTheUpload := r.report() != nil && r.report().Total == uploaded.Total && uploaded.Total != shared.Total
	return fitsOnlyTheUpload && !mayBeOneCustomer(uploaded, shared)
}

// addReporters adds to record.Reporters, which other records may share.
func (r *record) addReporters(merchants ...string) {
	all := slices.Concat(r.Reporters, merchants)
	slices.Sort(all)
	r.Reporters = slices.Compact(all)
}

// ownReports looks orders up with only one merchant's reports.
type ownReports struct {
	kept
	merchant string
}

func (o ownReports) order(ctx context.Context, merchant, orderNo string) (*record, error) {
	r, err := o.kept.order(ctx, merchant, orderNo)
	return r.reportedAt(o.merchant), err
}

func (s copyStore) ForOwnSale(merchant string) ordercopy.Orders {
	return newFile(ownReports{s.file.kept, merchant})
}
