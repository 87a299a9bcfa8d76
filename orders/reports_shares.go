package orders

import (
	"cmp"
	"slices"
	"time"

	"github.com/amends-ledger/amends/domain"
)

// Neither staff nor a part's copy can end what others have reported of an order. But each can take back its share of
// the report: a part what its own copies have stated, and staff what requests have only repeated of their upload.

// share is what one source has added to a report. A report has no more than its shares.
type share struct {
	Part     string  `json:"part,omitempty"`      // whose copies stated it; "" for the order's own
	OfUpload bool    `json:"of_upload,omitempty"` // it repeats what staff had uploaded
	Stated   *record `json:"stated"`
}

func (s share) canBeTakenBack() bool { return s.Part != "" || s.OfUpload }

// sharesOf returns a copy of the shares of an order's report, without what has ended since. shown may be nil.
func (o *Origin) sharesOf(shown *record) (shares []share) {
	report := shown.report()
	if report == nil {
		return nil
	}
	if shown.Reports.Shares == nil {
		return []share{{Stated: &record{OrderFacts: report.OrderFacts}}}
	}
	for _, s := range shown.Reports.Shares {
		s.Stated = new(*s.Stated)
		o.limitTo(s.Stated, &report.OrderFacts)
		shares = append(shares, s)
	}
	return shares
}

// setShares stores the shares of an order's report, unless none can be taken back.
func (o *Origin) setShares(r *record, shares []share) {
	shares = slices.DeleteFunc(shares, func(s share) bool { return !o.narrow(new(domain.OrderFacts), s.Stated) })
	if r.Reports != nil && slices.ContainsFunc(shares, share.canBeTakenBack) {
		r.Reports.Shares = shares
	}
}

// addShares adds the refund and the stop of a request's copy. stored may be nil.
func (b *batch) addShares(shares []share, p *Patch, stored *record) []share {
	added, repeated := p.Facts, p.Facts
	repeated.Refunded.Minor, repeated.State = 0, ""
	if stored.fromStaff() && added.Refunded == stored.Refunded {
		repeated.Refunded, added.Refunded.Minor = added.Refunded, 0
	}
	if stored.fromStaff() && added.State == stored.State {
		repeated.State, added.State = added.State, ""
	}
	shares = b.addShare(shares, share{b.part.number, false, &record{OrderFacts: added}})
	return b.addShare(shares, share{b.part.number, true, &record{OrderFacts: repeated}})
}

// addShare raises the share of one source, which then has the later of its two dates.
func (b *batch) addShare(shares []share, added share) []share {
	p := &Patch{Facts: added.Stated.OrderFacts}
	if !b.restricts(p) {
		return shares
	}
	i := slices.IndexFunc(shares, func(s share) bool { return s.Part == added.Part && s.OfUpload == added.OfUpload })
	if i < 0 {
		i, shares = len(shares), append(shares, share{added.Part, added.OfUpload, &record{OrderFacts: domain.OrderFacts{Total: p.Facts.Total}}})
	}
	before := shares[i].Stated
	next := new(*cmp.Or(b.restate(p, before), before))
	if since := b.part.since; !dated(&p.Facts) && since != nil && b.newer(&since.OrderFacts, &next.OrderFacts) {
		next.Version, next.ChangedAt = since.Version, since.ChangedAt
	}
	b.narrow(&next.OrderFacts, before)
	b.narrow(&next.OrderFacts, added.Stated)
	shares[i].Stated = next
	return shares
}

// takeBackByPart lowers a part's shares if its copy is provably newer than they are, and reports whether it has.
func (b *batch) takeBackByPart(shares []share, p *Patch) (lowered bool) {
	proven := &Patch{Facts: provenRevision(&p.Facts, b.Now)}
	proven.Facts.Total, proven.Facts.Refunded = p.Facts.Total, p.Facts.Refunded
	for i, s := range shares {
		if s.Part != "" && s.Part == b.part.number {
			shares[i].Stated = s.Stated.loweredTo(b.restate(proven, s.Stated))
			lowered = lowered || shares[i].Stated.Refunded != s.Stated.Refunded
		}
	}
	return lowered
}

// takeBackByStaff lowers the shares that repeat an upload, as far as the next one ends them. uploaded is the order
// after that.
func (b *batch) takeBackByStaff(shares []share, p *Patch, uploaded *record) (lowered bool) {
	for i, s := range shares {
		if !s.OfUpload {
			continue
		}
		next := new(*s.Stated)
		next.Reported = time.Time{} // a repeat does not make the upload newer
		stands := b.restate(p, next)
		if stands == nil {
			continue
		}
		b.narrow(&stands.OrderFacts, uploaded.unblocked())
		next.Reported = s.Stated.Reported
		b.limitTo(next, &stands.OrderFacts)
		shares[i].Stated = next
		lowered = lowered || next.OrderFacts != s.Stated.OrderFacts
	}
	return lowered
}

// limitToShares returns a report without what has been taken back of its shares. Waiting copies to which the same
// was reported lose that too.
func (o *Origin) limitToShares(report *record, shares []share, copies []waitingCopy) *record {
	left := &record{OrderFacts: domain.OrderFacts{Total: report.Total}}
	for _, s := range shares {
		o.narrow(&left.OrderFacts, s.Stated)
	}
	for i, w := range copies {
		if w.Reported != nil && w.Reported.Refunded.Minor == report.Refunded.Minor {
			copies[i].Reported = w.Reported.loweredTo(left)
		}
		if w.Reported != nil && w.Reported.State == report.State {
			copies[i].Reported = new(*copies[i].Reported)
			copies[i].Reported.State = left.State
		}
	}
	next := new(*report.unreported())
	o.limitTo(next, &left.OrderFacts)
	o.setReport(next, report.report().loweredTo(left))
	return next
}
