package wallet

import (
	"context"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/projections"
)

// Shop is a merchant in a list of merchants: its balance, what it is called, and whether its
// service is open.
type Shop struct {
	Balance
	Name    string
	Service string // none, open, suspended or closed
	Policy  string // that its profile names
}

// shop is what the view keeps of a merchant beside its money.
type shop struct {
	Merchant, Name, Service, Policy string
	Words                           string // id and name as they are searched
}

var shops = &projections.Schema{
	Name: "wallet_shops",
	Columns: []projections.Column{
		{Name: "merchant", Type: projections.Text},
		{Name: "name", Type: projections.Text},
		{Name: "service", Type: projections.Text},
		{Name: "policy", Type: projections.Text},
		{Name: "words", Type: projections.Text},
	},
	Key: []string{"merchant"},
}

func (s *shop) fields() []any { return []any{&s.Merchant, &s.Name, &s.Service, &s.Policy, &s.Words} }

// noService is what a merchant has before it opens the service.
const noService = "none"

// toldOf is what an event says of a merchant: its profile, or the state of its service.
func toldOf(body domain.Event) (profile *domain.Profile, service domain.ServiceState) {
	switch b := body.(type) {
	case domain.MerchantRegistered:
		return &b.Profile, ""
	case domain.MerchantProfileChanged:
		return &b.Profile, ""
	case domain.ServiceOpened, domain.ServiceResumed:
		return nil, domain.ServiceIsOpen
	case domain.ServiceSuspended:
		return nil, domain.ServiceIsSuspended
	case domain.ServiceClosed:
		return nil, domain.ServiceIsClosed
	}
	return nil, ""
}

// observe takes up what an event says of its merchant.
func (w *writer) observe(e *projections.Event) {
	profile, service := toldOf(e.Body)
	if profile == nil && service == "" {
		return
	}
	s := w.shops.Ensure(e.Merchant, shop{Merchant: e.Merchant, Service: noService, Words: domain.FoldWord(e.Merchant) + " "})
	if service != "" {
		s.Service = string(service)
		return
	}
	s.Name, s.Policy = profile.Name, profile.Policy
	s.Words = domain.FoldWord(e.Merchant) + " " + domain.FoldWord(profile.Name)
}

var shopList = projections.List[Shop]{
	View: Name, Fields: (*Shop).fields, Sort: []string{"merchant", "currency"},
	Table: &projections.Schema{
		Name: balances.Name + " JOIN " + shops.Name + " USING (merchant)",
		Columns: append(slices.Clone(balances.Columns),
			projections.Column{Name: "name", Type: projections.Text}, projections.Column{Name: "service", Type: projections.Text},
			projections.Column{Name: "policy", Type: projections.Text}),
	},
}

func (s *Shop) fields() []any { return append(s.Balance.fields(), &s.Name, &s.Service, &s.Policy) }

// ShopFilter chooses merchants; an empty field chooses all.
type ShopFilter struct {
	Search  string // a part of the id or the name
	Service string
}

// Shops lists merchants by id.
func Shops(ctx context.Context, db *projections.DB, f ShopFilter, o projections.PageOptions) (projections.Page[Shop], error) {
	var w projections.Where
	w.Is("service", f.Service)
	if word := domain.FoldWord(f.Search); word != "" { // letters and digits: nothing that LIKE takes for more
		w.And("words LIKE ?", "%"+word+"%")
	} else if strings.TrimSpace(f.Search) != "" {
		w.And("1 = 0") // no name has only signs
	}
	return shopList.Page(ctx, db, w, o)
}

// Currencies lists the currencies of all wallets, sorted.
func Currencies(ctx context.Context, db *projections.DB) (all []string, err error) {
	fields := func(currency *string) []any { return []any{currency} }
	err = db.Read(ctx, Name, func(r *projections.Reader) error {
		all, err = projections.Collect(projections.Select(r, fields, "SELECT DISTINCT currency FROM "+balances.Name+" ORDER BY currency"))
		return err
	})
	return all, err
}
