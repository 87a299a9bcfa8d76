package statementfile

import (
	"context"
	"errors"
	"fmt"
	"iter"
	"net/http"
	"slices"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/derive/eventtypes"
	"github.com/amends-ledger/amends/internal/importer"
)

// Session is the API connection that a statement is imported through.
type Session struct {
	*client.Client
	Only  string        // the scope: the merchant that every line belongs to; "" assigns each line by its payout
	Fresh client.Option // makes queries wait even for a rebuild of the views; may be nil
	Own   bool          // the caller has the data directory, so the server is of this release

	Actor domain.Actor    // who imports, for the descriptions of results
	As    []client.Option // sent with each write

	// A snapshot asks for these only once.
	position  client.Option
	merchants map[string]*merchant
	zones     map[string]*time.Location
}

func usage(code, format string, args ...any) error {
	return &importer.UsageError{Code: code, Message: fmt.Sprintf(format, args...)}
}

func zoneError(err error) error { return usage("zone", "%v", err) }

func hasStatus(err error, statuses ...int) bool {
	p, ok := errors.AsType[*client.Problem](err)
	return ok && slices.Contains(statuses, p.Status)
}

// ErrNoMerchant reports that the ledger has no merchant to import a statement for.
var ErrNoMerchant = errors.New("no merchant is registered")

// merchant is a merchant with its currency and time zone.
type merchant struct {
	client.Merchant
	currency domain.Currency
	zone     *time.Location
	imported *types.Statements // nil until it is needed
}

// statements returns those that were imported for the merchant, newest first.
func (m *merchant) statements(ctx context.Context) ([]types.Statement, error) {
	if m.imported == nil {
		imported, err := m.Statements(ctx)
		if err != nil {
			return nil, err
		}
		m.imported = &imported
	}
	return m.imported.Statements, nil
}

// snapshot returns a session for one import, which sees all events so far.
func (s *Session) snapshot(ctx context.Context) (_ *Session, err error) {
	one := *s
	one.merchants, one.zones = map[string]*merchant{}, map[string]*time.Location{}
	one.position, err = s.current(ctx)
	return &one, err
}

// sameAccount lists the other rails that pay from the account of a rail that a merchant has used.
func (s *Session) sameAccount(ctx context.Context, merchant, rail string) ([]string, error) {
	books, err := s.Merchant(merchant).Reconciliation(ctx)
	if hasStatus(err, http.StatusForbidden, http.StatusNotFound) {
		return nil, nil
	}
	for _, r := range books.Rails {
		if r.Rail == rail {
			return r.SameAccount, nil
		}
	}
	return nil, err
}

// profile looks a merchant up. One that is unknown or hidden gets defaults: the ledger then
// refuses the import, and records that.
func (s *Session) profile(ctx context.Context, id string) (*merchant, error) {
	if m := s.merchants[id]; m != nil {
		return m, nil
	}
	m := &merchant{Merchant: s.Merchant(id), currency: "CNY", zone: time.UTC}
	if len(id) > domain.MaxIDBytes {
		return m, &domain.Invalid{Field: "merchant", Why: fmt.Sprintf("is longer than %d bytes", domain.MaxIDBytes)}
	}
	about, err := m.Get(ctx)
	if hasStatus(err, http.StatusForbidden, http.StatusNotFound) {
		return m, nil
	}
	if err != nil {
		return m, err
	}
	m.currency = domain.Currency(about.Profile.Currency)
	m.zone = s.zones[about.Profile.Zone]
	if m.zone == nil {
		m.zone, err = time.LoadLocation(about.Profile.Zone)
	}
	if err == nil && s.merchants != nil {
		s.merchants[id], s.zones[about.Profile.Zone] = m, m.zone
	}
	return m, err
}

// soleMerchant returns Only, or the ledger's single merchant; "" if there may be several.
func (s *Session) soleMerchant(ctx context.Context) (string, error) {
	if s.Only != "" {
		return s.Only, nil
	}
	page, err := s.MerchantsPage(ctx, client.Page{Limit: 2}, s.Fresh)
	switch {
	case hasStatus(err, http.StatusForbidden), len(page.Merchants) > 1:
		return "", nil
	case err != nil:
		return "", err
	case len(page.Merchants) == 0:
		return "", ErrNoMerchant
	}
	return page.Merchants[0].Merchant, nil
}

// FindPayout returns the payout with this number, of any merchant; nil if there is none.
func (s *Session) FindPayout(ctx context.Context, no string) (*types.Payout, error) {
	no, _ = domain.ParseReference(no) // a statement may name the transfer to a corrected account
	return s.findPayout(ctx, "", no, s.Fresh)
}

func (s *Session) findPayout(ctx context.Context, merchant, no string, fresh client.Option) (*types.Payout, error) {
	const candidates = 20 // the search also matches order numbers and refused requests
	page, err := s.scope(merchant).PayoutsPage(ctx, client.PayoutFilter{Search: no}, client.Page{Limit: candidates}, fresh)
	for i := range page.Payouts {
		if p := &page.Payouts[i]; p.PayoutNo == no && p.Merchant != "" {
			return p, nil
		}
	}
	return nil, err
}

func (s *Session) events(ctx context.Context, f client.EventFilter) iter.Seq2[types.Event, error] {
	if s.Only != "" {
		return s.Merchant(s.Only).Events(ctx, f)
	}
	return s.Events(ctx, f)
}

// EachEvent calls fn with every event of some types, of the session's merchant or of all.
func (s *Session) EachEvent(ctx context.Context, fn func(merchant string, e domain.Event, of *types.Event) error, kinds ...domain.Event) error {
	for e, err := range s.events(ctx, client.EventFilter{Types: eventtypes.Of(kinds...)}) {
		if err != nil {
			return err
		}
		decoded, err := domain.Decode(e.Type, e.Version, e.Data)
		if err != nil {
			return fmt.Errorf("read %s: %w", e.Type, err)
		}
		merchant, _ := domain.MerchantOfStream(e.Stream)
		if err := fn(merchant, decoded, &e); err != nil {
			return err
		}
	}
	return nil
}

// EachPaid calls fn with the payments that a rail made in a period, of a merchant or for "" of all.
// Each merchant's latest comes first.
func (s *Session) EachPaid(ctx context.Context, merchant, rail string, from, to time.Time, fn func(*types.Entry)) error {
	current, err := s.current(ctx)
	if err != nil {
		return err
	}
	for e, err := range s.scope(merchant).WalletEntries(ctx, client.EntryFilter{From: from, To: to}, current) {
		if err != nil {
			return err
		}
		paid := e.Kind == "pay" || e.Kind == "retake"
		if paid && e.Rail == rail {
			fn(&e)
		}
	}
	return nil
}

// current makes a query include all events so far, also those of other callers.
func (s *Session) current(ctx context.Context) (client.Option, error) {
	if s.position != nil {
		return s.position, nil
	}
	now, err := s.Caller(ctx)
	return client.MinPosition(now.Position), err
}

func (s *Session) scope(merchant string) client.Merchant {
	if merchant == "" {
		return s.AllMerchants()
	}
	return s.Merchant(merchant)
}
