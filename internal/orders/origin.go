package orders

import (
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/amends-ledger/amends/domain"
)

// Origin says where an update comes from. The zero Origin is the platform, now.
type Origin struct {
	Staff  string         // the actor, if it is one of the merchant's staff
	Upload string         // identifies the update in the log
	Now    time.Time      // later change times are not believed
	Policy *domain.Policy // reads the states of orders; nil reads only the well-known words
	// Record, if set, is called with what will change, before anything is stored. An error stores
	// nothing. In a shared table it is called again if another update changes the outcome meanwhile.
	Record func(domain.RecordOrderChange) error
	// OnlyRedirects limits Record to updates that change the payee or customer of a stored order.
	OnlyRedirects bool
	// InRequest marks the copy in a payout request. It is no update, and can only narrow its order: see reports.
	InRequest bool
	// DryRun rolls the update back instead of recording it, and fills Merged.First.
	DryRun bool

	shortReports map[string]*record // by number: see reportUnderShortNumber
}

// MergeFrom is Merge for an update with an origin. Facts from staff are marked as theirs, cannot
// widen what the platform stated, and yield to its next update.
func (f *File) MergeFrom(ctx context.Context, merchant string, from Origin, patches ...Patch) (Merged, error) {
	if len(patches) > MaxOrders {
		return Merged{}, fmt.Errorf("put %d orders: at most %d at once", len(patches), MaxOrders)
	}
	if slices.ContainsFunc(patches, func(p Patch) bool { return p.Facts.ID == "" }) {
		return Merged{}, errNoNumber
	}
	var err error
	from.shortReports, err = f.reportsUnderShortNumbers(ctx, merchant, patches)
	if err != nil {
		return Merged{}, err
	}
	return f.kept.update(ctx, merchant, from, patches)
}

// PlatformOrder is Order without anything that staff supplied.
func (f *File) PlatformOrder(ctx context.Context, merchant, orderNo string) (*domain.OrderFacts, error) {
	stored, err := f.shown(ctx, merchant, orderNo)
	facts := stored.ofPlatform().orderFacts()
	if facts != nil && stored.Block != nil && !stored.Block.ByStaff {
		facts.State = domain.OrderUnreadable
	}
	return facts, err
}

func (r *record) fromStaff() bool { return r != nil && r.Supplied != domain.OrderSupply{} }

// ofPlatform returns what the platform stated of the order, or nil.
func (r *record) ofPlatform() *record {
	if r.fromStaff() {
		return r.Platform
	}
	return r
}

func (r *record) orderFacts() *domain.OrderFacts {
	if r == nil {
		return nil
	}
	return &r.OrderFacts
}

// details are the facts without their origin.
func (r *record) details() domain.OrderFacts {
	facts := r.OrderFacts
	facts.Supplied, facts.FetchedAt = domain.OrderSupply{}, time.Time{}
	return facts
}
