package live

import (
	"cmp"
	"context"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/config/connection"
)

// Everybody stands for the merchant of a rail that pays all who have no rail of their own.
const Everybody = ""

// providers is a set of real rails, each with whom it pays, and of a real SMS provider.
type providers struct {
	rails  []domain.RailWentLive // in the order in which they were added
	has    map[domain.RailWentLive]bool
	railOf map[string]string // the latest rail, by merchant or everybody
	sms    string

	// Only those that the log records have these.
	boundaries map[string]boundary // by merchant or everybody
	first      eventstore.Position // the earliest of them
}

// addRail adds a rail for some merchants; without any, for everybody.
func (p *providers) addRail(name string, merchants ...string) {
	if p.has == nil {
		p.has, p.railOf = map[domain.RailWentLive]bool{}, map[string]string{}
	}
	if len(merchants) == 0 {
		merchants = []string{Everybody}
	}
	for _, merchant := range merchants {
		r := domain.RailWentLive{Rail: name, Merchant: merchant}
		if !p.has[r] && len(merchant) <= domain.MaxIDBytes { // a longer id is no merchant's
			p.rails, p.has[r], p.railOf[merchant] = append(p.rails, r), true, name
		}
	}
}

func (p *providers) add(other *providers) {
	for _, r := range other.rails {
		p.addRail(r.Rail, r.Merchant)
	}
	for merchant, b := range other.boundaries {
		p.noteBoundary(merchant, b)
	}
	p.sms = cmp.Or(other.sms, p.sms)
}

// rail names a real rail that pays a merchant, "" if there is none.
func (p *providers) rail(merchant string) string {
	return cmp.Or(p.railOf[merchant], p.railOf[Everybody])
}

func (p *providers) empty() bool { return len(p.rails) == 0 && p.sms == "" }

// configured returns the providers that have a settings file, closed rails included.
func configured(rails []connection.Connection, sms string) *providers {
	p := &providers{sms: sms}
	for _, c := range rails {
		p.addRail(c.Name, c.Merchants...)
	}
	return p
}

// readRecorded adds what the log records from a revision on, and returns the next revision.
func (p *providers) readRecorded(ctx context.Context, store eventstore.Store, from int64) (next int64, err error) {
	head, err := store.Head(ctx, domain.LiveStream)
	if err != nil || head < from {
		return from, err
	}
	next = from
	for rec, err := range store.ReadStream(ctx, domain.LiveStream, from, eventstore.ReadOptions{}) {
		if err != nil {
			return from, err
		}
		e, err := domain.Decode(rec.Type, rec.Version, rec.Data)
		if err != nil {
			return from, err
		}
		switch e := e.(type) {
		case domain.RailWentLive:
			p.addRail(e.Rail, e.Merchant)
			p.noteBoundary(e.Merchant, boundary{rec.Position, e.EndsSandbox})
		case domain.SMSWentLive:
			p.sms = e.Provider
		}
		next = rec.Revision + 1
	}
	return next, nil
}
