package orders

import (
	"cmp"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"hash"
	"maps"
	"reflect"
	"slices"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/orders/article"
)

// batch applies the patches of one update, and sums up their effect.
type batch struct {
	Origin
	merchant  string
	done      Merged
	change    domain.RecordOrderChange
	hash      hash.Hash
	redirects bool
}

func newBatch(merchant string, from Origin) *batch {
	if from.Now.IsZero() {
		from.Now = time.Now()
	}
	return &batch{Origin: from, merchant: merchant, hash: sha256.New()}
}

// outcome is what a patch does to the entries of its number.
type outcome struct {
	at   int      // index of the entry that next replaces; -1 for none
	next entry    // without facts if nothing is stored
	drop []string // merchants whose entries are removed besides
}

// into returns the entries after the outcome.
func (o *outcome) into(known []entry) []entry {
	if o.at < 0 {
		known = append(known, o.next)
	} else {
		known[o.at] = o.next
	}
	return slices.DeleteFunc(known, func(e entry) bool { return slices.Contains(o.drop, e.merchant) })
}

// others returns the entries that the outcome does not replace.
func (o *outcome) others(known []entry) []entry {
	if o.at < 0 {
		return known
	}
	return slices.Concat(known[:o.at], known[o.at+1:])
}

// locate returns where a patch is stored, and the order that it applies to, or nil.
func (b *batch) locate(known []entry, p *Patch) (out outcome, shown *record) {
	shared := sharedOf(known)
	if b.Staff == "" {
		out.at, out.next.merchant = place(known, b.merchant, p.sameOrder)
	} else { // staff never change a shared order: their entry hides it
		out.at, out.next.merchant, shown = indexOf(known, b.merchant), b.merchant, shared
	}
	if out.at >= 0 && known[out.at].facts != nil {
		shown = known[out.at].facts
	}
	if !shown.onlyReported() || shared == nil || b.InRequest {
		return out, shown
	}
	switch fits := p.sameOrder(&shared.OrderFacts); {
	case b.Staff != "" && !fits && shown.hasOtherSale():
		shown = new(*shown)
		shown.OwnSale = true
	case b.Staff != "" || fits:
		shown = shown.inFrontOf(shared)
	}
	return out, shown
}

// apply counts a patch and returns its outcome.
func (b *batch) apply(known []entry, p *Patch) (out outcome, err error) {
	mayAdd, fromFile := !p.keeps("total"), len(p.Keep) > 0 && !p.Correction
	p = p.keepingUnreadable()
	m, no := &b.done, p.Facts.ID
	out, shown := b.locate(known, p)
	if b.DryRun {
		defer func() { b.preview(cmp.Or(out.next.facts, shown)) }()
	}
	stored := shown.unreported().unblocked()
	p = p.keepingReported(shown).keepingOmitted(stored)
	if b.InRequest {
		out.next.facts = b.addReport(p, shown, stored)
		if shared := sharedOf(known); shared != nil && out.next.facts.onlyReported() {
			out.next.facts.Reports.OtherSale = shown.hasOtherSale() || !p.sameOrder(&shared.OrderFacts)
		}
		if out.at >= 0 { // a shared order stays so
			out.next.merchant = known[out.at].merchant
		}
		return out, nil
	}
	if out.at >= 0 && known[out.at].merchant == "" && out.next.merchant != "" && shown.report() != nil {
		out.at = -1 // the merchant gets a copy, so that the others keep the report
	}
	if fromFile {
		p = b.keepingRefundedTotal(p, stored)
	}
	rival := stored
	if b.Staff == "" {
		rival = stored.ofPlatform()
	}
	if rival != nil && !p.Facts.FetchedAt.IsZero() && b.older(&p.Facts, &rival.OrderFacts) {
		// A fetched order is current whatever its date: a refund does not move every shop's change
		// time. As a tie it applies, but undoes no refund.
		p = new(*p)
		p.Facts.Version, p.Facts.ChangedAt = rival.Version, rival.ChangedAt
	}
	p, outdated := b.keepingProgress(p, rival)
	p = b.withFirstPayment(p, stored).withEarlyRefunds(shown)
	switch {
	case stored == nil && p.keeps("total") && len(p.Unreadable) > 0:
		if mayAdd || len(p.Refunds) > 0 {
			out.next.facts = b.placeholder(p, shown)
		}
		return out, nil
	case stored == nil && p.keeps("total"):
		m.Unknown = append(m.Unknown, no)
		return out, nil
	case rival != nil && b.older(&p.Facts, &rival.OrderFacts):
		m.Older++
		return out, nil
	case stored == nil && (out.at < 0 || shown != nil):
		m.Added++
	default:
		m.Replaced++
	}
	corrected := b.withCorrections(p, stored)
	next, kept, err := b.merge(p, corrected, stored)
	if err == nil {
		err = p.checkCorrection(stored, next)
	}
	if err != nil {
		return out, err
	}
	kept = kept || outdated
	if next.Refunded.Minor > next.Total.Minor {
		m.OverRefunded = append(m.OverRefunded, no)
	}
	if b.raisesTotal(stored, next) {
		m.Raised = append(m.Raised, no)
	}
	detailsChanged := b.carryOver(p, cmp.Or(stored, shown), next)
	changed := stored == nil || detailsChanged || !next.sameFacts(stored) || !maps.Equal(next.Refunds, stored.Refunds)
	next.Item = corrected.Item
	// A client that sends back the shortened item which it was shown must not cut the list.
	if stored != nil && (next.Item == "" || next.Item == article.Summary(stored.Item)) {
		next.Item = stored.Item
	}
	next.Uncorrected = b.uncorrected(p, stored, next)
	next.OwnSale = next.fromStaff() && shown != nil && shown.OwnSale
	next.setBlock(b.blockWithRefund(p, shown, stored, next))
	changed = changed || !reflect.DeepEqual(next.Block, shown.Block)
	out.next.facts = next
	if b.Staff == "" {
		out.drop = superseded(known, &out, p)
	}
	next.Taken = shown != nil && shown.Taken
	report := shown.report()
	if stored == nil {
		report = b.combine(report, b.reportUnderShortNumber(&next.OrderFacts)).meeting(&next.OrderFacts)
	}
	for _, merchant := range out.drop { // what that merchant saw is what changes
		stored, changed = known[indexOf(known, merchant)].facts, true
		report = b.combine(stored.report(), report)
	}
	b.setReport(next, b.reportAfterUpdate(corrected, report))
	kept = kept || corrected != p || b.outranks(shown) || next.overruledByReport(p)
	if kept {
		m.Protected = append(m.Protected, no)
	}
	changed = changed || next.State != shown.State || next.Refunded != shown.Refunded
	if b.Staff != "" && !changed && next.Item == stored.Item && reflect.DeepEqual(next.Uncorrected, stored.Uncorrected) {
		return b.onlyConfirms(known, p, next), nil
	}
	next.Digest = b.digestToStore(p, next, kept)
	hides := func(e entry) bool {
		return e.merchant != "" && !slices.Contains(out.drop, e.merchant) && !e.facts.onlyReported()
	}
	if out.next.merchant == "" && slices.ContainsFunc(out.others(known), hides) {
		m.Hidden = append(m.Hidden, no)
	}
	// Confirming an account from staff changes how it is paid.
	if b.Record != nil && (changed || stored.Supplied != next.Supplied) {
		err = b.note(stored, next)
	}
	return out, err
}

// raisesTotal leaves out an unpaid order, whose total exports give as 0. stored may be nil.
func (b *batch) raisesTotal(stored, next *record) bool {
	wasPaid := stored != nil && b.read(stored.State) != domain.OrderBeforePayment
	return wasPaid && next.Total.Currency == stored.Total.Currency && next.Total.Minor > stored.Total.Minor
}

// previewOrders is how many orders a dry run returns.
const previewOrders = 5

// preview adds an order, which may be nil, to the first ones.
func (b *batch) preview(r *record) {
	if r != nil && !r.onlyReported() && len(b.done.First) < previewOrders {
		b.done.First = append(b.done.First, r.found(b.merchant, ""))
	}
}

// onlyConfirms is the outcome of an upload that changes no facts. Its time would look like a change to a waiting
// payout, so it only dates staff's refund and stop.
func (b *batch) onlyConfirms(known []entry, p *Patch, next *record) outcome {
	at := indexOf(known, b.merchant)
	confirmed := next.ChangedAt.Add(maxClockSkew + time.Nanosecond) // so that protect lets only a later time pass
	if at < 0 || !known[at].facts.fromStaff() || !b.restricts(&p.Facts) || next.ChangedAt.IsZero() || !confirmed.After(known[at].facts.Reported) {
		return outcome{at: -1}
	}
	stored := *known[at].facts
	stored.Reported = confirmed
	return outcome{at: at, next: entry{merchant: b.merchant, facts: &stored}}
}

// merge returns the stored order, which may be nil, with a patch applied: p is stated with the
// corrections that outlast it. kept reports whether a stored fact overruled the patch.
func (b *batch) merge(stated, p *Patch, stored *record) (next *record, kept bool, err error) {
	if b.Staff == "" && !stored.fromStaff() {
		return b.advance(p, stored)
	}
	platform := stored.ofPlatform()
	var supply domain.OrderSupply
	if b.Staff != "" {
		if next, kept, err = b.advance(p, stored); err != nil {
			return nil, false, err
		}
		if platform != nil && b.subordinate(next, platform) {
			kept = true
		}
		supply.By, supply.Upload = b.Staff, b.Upload
	} else {
		// What a partial update leaves of staff's facts stays theirs. Only the total is adopted,
		// because no order is without one.
		if platform == nil {
			platform = &record{OrderFacts: domain.OrderFacts{Total: stored.Total, Refunded: domain.Money{Currency: stored.Refunded.Currency}}}
		}
		if platform, kept, err = b.advance(stated, platform); err != nil {
			return nil, false, err
		}
		if next, err = p.over(stored); err != nil {
			return nil, false, err
		}
		next.Version, next.ChangedAt = platform.Version, platform.ChangedAt
		if b.subordinate(next, platform); len(p.Keep) == 0 && p == stated || next.OrderFacts == platform.OrderFacts {
			return platform, kept, nil
		}
		supply.By, supply.Upload = stored.Supplied.By, stored.Supplied.Upload
	}
	next.Platform, next.Supplied = platform, supply
	if next.markParties(); next.Supplied.Account != "" {
		next.Supplied.AccountUpload = supply.Upload
		if stored != nil && cmp.Or(next.Payee, next.Customer) == cmp.Or(stored.Payee, stored.Customer) {
			next.Supplied.AccountUpload = cmp.Or(stored.Supplied.AccountUpload, supply.Upload)
		}
	}
	return next, kept, nil
}

// advance applies a patch to facts of the same rank, which may be nil.
func (b *batch) advance(p *Patch, known *record) (next *record, kept bool, err error) {
	if next, err = p.over(known); err != nil {
		return nil, false, err
	}
	revision, _ := b.revision(&next.OrderFacts)
	if known != nil {
		kept = b.protect(next, known, &p.Facts)
		if !dated(&revision) { // or a repeat of the known facts would look newer
			revision, _ = b.revision(&known.OrderFacts)
		}
	}
	next.Version, next.ChangedAt = revision.Version, revision.ChangedAt
	next.Reported = b.reported(next, cmp.Or(known, &record{}), &p.Facts)
	return next, kept, nil
}

// note adds a changed order to what is recorded.
func (b *batch) note(stored, next *record) error {
	var was domain.OrderFacts
	if stored == nil {
		b.change.Added++
	} else {
		b.change.Replaced++
		was = stored.OrderFacts
	}
	payee, customer := difference(was.Payee, next.Payee), difference(was.Customer, next.Customer)
	switch {
	case payee == domain.PayeeReplaced || customer == domain.PayeeReplaced:
		b.change.AccountsReplaced.Add(next.ID)
	case payee != "" || customer != "":
		b.change.AccountsAdded.Add(next.ID)
	}
	b.redirects = b.redirects || stored != nil && (payee != "" || customer != "")
	return json.NewEncoder(b.hash).Encode(next.details())
}

// toRecord returns the change, and whether it must be recorded.
func (b *batch) toRecord() (domain.RecordOrderChange, bool) {
	change := b.change
	change.Upload, change.SHA256 = b.Upload, hex.EncodeToString(b.hash.Sum(nil))
	return change, change.Added+change.Replaced > 0 && (b.redirects || !b.OnlyRedirects)
}

// sameFacts reports whether two records differ at most in their change time, which a scheduled
// export sets to the time of each run.
func (r *record) sameFacts(other *record) bool {
	a, b := r.details(), other.details()
	for _, t := range [...]*time.Time{&a.PlacedAt, &b.PlacedAt, &a.CompletedAt, &b.CompletedAt} {
		*t = t.UTC() // == also compares the location's address
	}
	a.ChangedAt = b.ChangedAt
	return a == b
}
