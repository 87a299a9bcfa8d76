package orders

import (
	"context"
	"fmt"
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

// reportedBesides reports whether an order, which may be nil, has a report from another than a merchant.
func (r *record) reportedBesides(merchant string) bool {
	return r.report() != nil && slices.ContainsFunc(r.report().Reporters, func(other string) bool { return other != merchant })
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

func (s copyStore) IsOwn(ctx context.Context, merchant, orderNo string) (bool, error) {
	all, err := s.file.kept.entries(ctx, []string{orderNo})
	if err != nil {
		return false, fmt.Errorf("look up whose order %s is: %w", orderNo, err)
	}
	return slices.ContainsFunc(all[orderNo], func(e entry) bool {
		return e.merchant == merchant && e.facts.unreported() != nil && !e.facts.fromStaff()
	}), nil
}
