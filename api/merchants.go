package api

import (
	"context"
	"net/http"

	"github.com/danielgtaylor/huma/v2"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/workflow"
	"github.com/amends-ledger/amends/projections"
	"github.com/amends-ledger/amends/projections/wallet"
	"github.com/amends-ledger/amends/vault"
)

// merchantRoutes are a merchant as a platform knows it, and its service.
func (s *Server) merchantRoutes() {
	register(s, huma.Operation{
		OperationID: "list-merchants", Method: http.MethodGet, Path: "/v1/merchants",
		Summary: "List merchants with their wallets", Tags: []string{"merchants"},
	}, s.listMerchants)
	register(s, huma.Operation{
		OperationID: "put-merchant", Method: http.MethodPut, Path: "/v1/merchants/{merchant}",
		Summary: "Register a merchant or replace its profile", Tags: []string{"merchants"}, Errors: commandErrors,
	}, s.putMerchant)
	register(s, huma.Operation{
		OperationID: "change-merchant", Method: http.MethodPatch, Path: "/v1/merchants/{merchant}",
		Summary: "Update a merchant's profile", Tags: []string{"merchants"}, Errors: commandErrors,
	}, s.changeMerchant)
	register(s, huma.Operation{
		OperationID: "get-merchant", Method: http.MethodGet, Path: "/v1/merchants/{merchant}",
		Summary: "Retrieve a merchant", Tags: []string{"merchants"},
		Description: "Reads the merchant's event stream, so the response reflects every acknowledged command.",
	}, func(ctx context.Context, c *call, in *OfMerchant) (*bodyOf[types.Merchant], error) {
		var body types.Merchant
		var phone string
		if c.owned && s.o.Due != nil {
			if err := s.o.Due(ctx, c.merchant); err != nil {
				return nil, err
			}
		}
		err := s.see(ctx, c, func(m *domain.Merchant) { body, phone = merchantOf(m), m.Owner.Phone.Pseudonym })
		if err != nil {
			return nil, err
		}
		body.OwnerPhone, err = s.privacy.Masked(ctx, c.merchant, vault.Phone, phone)
		return &bodyOf[types.Merchant]{body}, err
	})
	register(s, huma.Operation{
		OperationID: "invite-merchant", Method: http.MethodPut, Path: "/v1/merchants/{merchant}/invitation",
		Summary: "Invite a merchant to open the service during rollout", Tags: []string{"merchants"}, Errors: commandErrors,
	}, changingWhy(s, func(why string) domain.Command { return domain.InviteMerchant{Why: why} }))
	register(s, huma.Operation{
		OperationID: "suspend-merchant", Method: http.MethodPost, Path: "/v1/merchants/{merchant}/suspension",
		Summary: "Suspend a merchant", Tags: []string{"merchants"}, Errors: commandErrors,
		Description: "Refuses new payouts and holds back authorized ones until the merchant is reinstated or they expire. " +
			"Cancels nothing, and does not affect payouts that are at a rail. The owner cannot lift the suspension.",
	}, changingWhy(s, func(why string) domain.Command { return domain.SuspendMerchant{Why: why} }))
	register(s, huma.Operation{
		OperationID: "reinstate-merchant", Method: http.MethodPost, Path: "/v1/merchants/{merchant}/reinstatement",
		Summary: "Lift the platform's suspension of a merchant", Tags: []string{"merchants"}, Errors: commandErrors,
		Description: "The service resumes unless the owner has also suspended or closed it.",
	}, changingWhy(s, func(why string) domain.Command { return domain.ReinstateMerchant{Why: why} }))
	s.serviceRoutes()
}

func (s *Server) listMerchants(ctx context.Context, _ *call, in *struct {
	Paged
	Search  string `query:"search" maxLength:"256" doc:"Substring of the ID or name. Only letters and digits are compared"`
	Service string `query:"service" enum:"none,open,suspended,closed" doc:"Return only merchants whose service is in this state"`
},
) (*read[types.Merchants], error) {
	if err := s.wait(ctx, in.Fresh, wallet.Name); err != nil {
		return nil, err
	}
	page, err := wallet.Shops(ctx, s.o.Views, wallet.ShopFilter{Search: in.Search, Service: in.Service}, in.page())
	if err != nil {
		return nil, err
	}
	out := &read[types.Merchants]{Position: int64(page.AsOf)}
	out.Body.Paging, out.Body.Merchants = paging(page), make([]types.Balance, len(page.Rows))
	for i := range page.Rows {
		m := &page.Rows[i]
		b := balanceOf(&m.Balance)
		b.Name, b.Service, b.Policy = m.Name, m.Service, m.Policy
		out.Body.Merchants[i] = b
	}
	return out, nil
}

// commandErrors are the statuses of commands beside those of every route.
var commandErrors = []int{http.StatusConflict, http.StatusUnprocessableEntity}

// bodyOf is an answer that is a body and nothing else.
type bodyOf[B any] struct{ Body B }

// ChangeInput is the request of a command that a body says all about.
type ChangeInput[B any] struct {
	OfMerchant
	Keyed
	Body B
}

// changing is the handler of such a command.
func changing[B any](s *Server, make func(context.Context, *call, *B) (domain.Command, error)) func(context.Context, *call, *ChangeInput[B]) (*written[types.Changed], error) {
	return func(ctx context.Context, c *call, in *ChangeInput[B]) (*written[types.Changed], error) {
		command, err := make(ctx, c, &in.Body)
		if err != nil {
			return nil, err
		}
		return s.change(ctx, c, in.Key, command)
	}
}

// WhyInput is the request of a command that needs no body.
type WhyInput struct {
	OfMerchant
	Keyed
	Body *types.Why
}

// changingWhy is the handler of a command that takes a reason at most.
func changingWhy(s *Server, make func(why string) domain.Command) func(context.Context, *call, *WhyInput) (*written[types.Changed], error) {
	return func(ctx context.Context, c *call, in *WhyInput) (*written[types.Changed], error) {
		why := ""
		if in.Body != nil {
			why = in.Body.Why
		}
		return s.change(ctx, c, in.Key, make(why))
	}
}

// see calls look with the state of the call's merchant, between two decisions.
func (s *Server) see(ctx context.Context, c *call, look func(*domain.Merchant)) error {
	return workflow.View(ctx, s.o.Ledger, c.merchant, look)
}

func (s *Server) putMerchant(ctx context.Context, c *call, in *struct {
	OfMerchant
	Keyed
	Body types.MerchantPut
},
) (*written[types.Changed], error) {
	p := domain.Profile{
		Name: in.Body.Profile.Name, Mode: in.Body.Profile.Mode, EntityType: in.Body.Profile.EntityType,
		SelfAfterSales: in.Body.Profile.SelfAfterSales, WalletOpen: in.Body.Profile.WalletOpen, Zone: in.Body.Profile.Zone,
		Currency: domain.Currency(in.Body.Profile.Currency), Policy: in.Body.Profile.Policy,
	}
	if in.Body.Owner == nil {
		return s.change(ctx, c, in.Key, domain.UpdateMerchantProfile{Profile: p})
	}
	phone, err := s.phone(ctx, c, "owner.phone", &in.Body.Owner.Phone, p.Zone)
	if err != nil {
		return nil, err
	}
	return s.change(ctx, c, in.Key, domain.RegisterMerchant{Profile: p, Owner: domain.Operator{ID: in.Body.Owner.ID, Phone: phone}})
}

// changeMerchant changes what is named and keeps the rest: a profile is stored whole, but who
// changes a name must not have to know everything else.
func (s *Server) changeMerchant(ctx context.Context, c *call, in *ChangeInput[types.MerchantPatch]) (*written[types.Changed], error) {
	now := domain.Profile{Zone: "UTC", Currency: "CNY", Policy: "standard"} // of one that is not registered: the ledger says so
	if err := s.o.Ledger.View(ctx, c.merchant, func(m *domain.Merchant) {
		if m.Registered {
			now = m.Profile
		}
	}); err != nil {
		return nil, err
	}
	looked(c, string(encoded(in.Body)), func(e domain.MerchantProfileChanged) domain.Command {
		return domain.UpdateMerchantProfile{Profile: patchedProfile(e.Profile, &in.Body)}
	})
	return s.change(ctx, c, in.Key, domain.UpdateMerchantProfile{Profile: patchedProfile(now, &in.Body)})
}

func patchedProfile(p domain.Profile, by *types.MerchantPatch) domain.Profile {
	currency := string(p.Currency)
	for _, text := range []struct{ to, from *string }{
		{&p.Name, by.Name}, {&p.Mode, by.Mode}, {&p.EntityType, by.EntityType}, {&p.Zone, by.Zone}, {&currency, by.Currency}, {&p.Policy, by.Policy},
	} {
		if text.from != nil {
			*text.to = *text.from
		}
	}
	p.Currency = domain.Currency(currency)
	if by.SelfAfterSales != nil {
		p.SelfAfterSales = *by.SelfAfterSales
	}
	if by.WalletOpen != nil {
		p.WalletOpen = *by.WalletOpen
	}
	return p
}

// merchantOf copies what the API shows of a state; it keeps nothing of it.
func merchantOf(m *domain.Merchant) types.Merchant {
	currency := string(m.Profile.Currency)
	out := types.Merchant{
		ID: m.ID, PolicyVersion: m.Adopted.Version, Invited: m.Invited, Owner: m.Owner.ID, OwnerPhoneSince: moment(m.Owner.PhoneSince),
		Profile: types.MerchantProfile{
			Name: m.Profile.Name, Mode: m.Profile.Mode, EntityType: m.Profile.EntityType, SelfAfterSales: m.Profile.SelfAfterSales,
			WalletOpen: m.Profile.WalletOpen, Zone: m.Profile.Zone, Currency: currency, Policy: m.Profile.Policy,
		},
		Service:   types.Service{State: string(m.Service), Agreement: m.Agreement.Version, AgreedAt: moment(m.Agreement.At)},
		Exemption: money(m.Exemption.Minor, currency), Available: money(m.Wallet.Available, currency), Held: money(m.Wallet.Held, currency),
		Arrears: money(m.Arrears, currency), Owed: owed(m.Wallet.Owed, currency), OpenPayouts: m.OpenPayouts, Revision: m.Rev,
	}
	out.Service.SuspendedByPlatform, out.Service.SuspensionWhy = m.Suspension.Active, m.Suspension.Why
	if m.Service == domain.ServiceIsNone {
		out.Service.State = "none"
	}
	if m.Agreement.Version != "" {
		out.Service.AgreedBy = m.Agreement.By.String()
	}
	for _, a := range m.Agents {
		if !a.Removed {
			out.Agents++
		}
	}
	return out
}

func (s *Server) serviceRoutes() {
	const path = "/v1/merchants/{merchant}/service"
	register(s, huma.Operation{
		OperationID: "open-service", Method: http.MethodPut, Path: path,
		Summary: "Accept the agreement and open the service", Tags: []string{"service"}, Errors: commandErrors,
		Description: "Records the accepted version, who accepted it and when.",
	}, changing(s, s.openService))
	register(s, huma.Operation{
		OperationID: "get-service", Method: http.MethodGet, Path: path, Summary: "Retrieve the service state", Tags: []string{"service"},
	}, func(ctx context.Context, c *call, _ *OfMerchant) (*bodyOf[types.Service], error) {
		var body types.Service
		err := s.see(ctx, c, func(m *domain.Merchant) { body = merchantOf(m).Service })
		return &bodyOf[types.Service]{body}, err
	})
	register(s, huma.Operation{
		OperationID: "close-service", Method: http.MethodDelete, Path: path,
		Summary: "Close the service", Tags: []string{"service"}, Errors: commandErrors,
		Description: "Cancels payouts that have not been submitted. Refused while a payout is at a rail or has an unknown outcome.",
	}, func(ctx context.Context, c *call, in *struct {
		OfMerchant
		Keyed
		DryRun bool   `query:"dry_run" doc:"Report which payouts would be cancelled, without recording anything"`
		Why    string `query:"why" maxLength:"800" doc:"Reason, recorded in the event log"`
	},
	) (*written[types.Changed], error) {
		if in.DryRun {
			receipt, err := s.dry(ctx, c, in.Key, domain.CloseService{Why: in.Why})
			if err != nil {
				return nil, err
			}
			return answered(http.StatusOK, receipt, changed(receipt)), nil
		}
		return s.change(ctx, c, in.Key, domain.CloseService{Why: in.Why})
	})
	register(s, huma.Operation{
		OperationID: "suspend-service", Method: http.MethodPost, Path: path + ":suspend",
		Summary: "Suspend new payouts and submissions to rails", Tags: []string{"service"}, Errors: commandErrors,
	}, changingWhy(s, func(why string) domain.Command { return domain.SuspendService{Why: why} }))
	register(s, huma.Operation{
		OperationID: "resume-service", Method: http.MethodPost, Path: path + ":resume",
		Summary: "Resume the service and release held-back payouts", Tags: []string{"service"}, Errors: commandErrors,
	}, changingWhy(s, func(string) domain.Command { return domain.ResumeService{} }))
}

// balances is a page of wallets, of all merchants or of one.
func (s *Server) balances(ctx context.Context, merchant string, p Paged) (projections.Page[wallet.Balance], error) {
	if err := s.wait(ctx, p.Fresh, wallet.Name); err != nil {
		return projections.Page[wallet.Balance]{}, err
	}
	return wallet.Balances(ctx, s.o.Views, merchant, p.page())
}
