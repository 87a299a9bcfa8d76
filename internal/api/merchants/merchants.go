package merchants

import (
	"cmp"
	"context"
	"net/http"
	"slices"

	"github.com/danielgtaylor/huma/v2"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/query"
	"github.com/amends-ledger/amends/internal/api/route"
	"github.com/amends-ledger/amends/internal/policy"
	"github.com/amends-ledger/amends/internal/privacy/vault"
	"github.com/amends-ledger/amends/projections/wallet"
)

// merchantRoutes are a merchant as a platform knows it, and its service.
func (s *Handlers) merchantRoutes() {
	route.Add(s.router, huma.Operation{
		OperationID: "list-merchants", Method: http.MethodGet, Path: "/v1/merchants",
		Summary: "List merchants with their wallets", Tags: []string{"merchants"},
	}, s.listMerchants)
	route.Add(s.router, huma.Operation{
		OperationID: "put-merchant", Method: http.MethodPut, Path: "/v1/merchants/{merchant}",
		Summary: "Register a merchant", Tags: []string{"merchants"}, Errors: route.CommandErrors,
		Description: "The same registration can be repeated. Another is refused with MERCHANT_EXISTS: use change-merchant for the profile, and change-owner for the owner.",
	}, s.putMerchant)
	route.Add(s.router, huma.Operation{
		OperationID: "change-merchant", Method: http.MethodPatch, Path: "/v1/merchants/{merchant}",
		Summary: "Update a merchant's profile", Tags: []string{"merchants"}, Errors: route.CommandErrors,
	}, s.changeMerchant)
	route.Add(s.router, huma.Operation{
		OperationID: "get-merchant", Method: http.MethodGet, Path: "/v1/merchants/{merchant}",
		Summary: "Retrieve a merchant", Tags: []string{"merchants"},
		Description: "Reads the merchant's event stream, so the response reflects every acknowledged command.",
	}, func(ctx context.Context, c *route.Call, in *route.OfMerchant) (*route.Body[types.Merchant], error) {
		var body types.Merchant
		var phone string
		if c.Owned && s.Due != nil {
			if err := s.Due(ctx, c.Merchant); err != nil {
				return nil, err
			}
		}
		err := s.View(ctx, c, func(m *domain.Merchant) { body, phone = merchantOf(m), m.Owner.Phone.Pseudonym })
		if err != nil {
			return nil, err
		}
		body.OwnerPhone, err = s.Privacy.Masked(ctx, c.Merchant, vault.Phone, phone)
		return route.OK(body), err
	})
	route.Add(s.router, huma.Operation{
		OperationID: "invite-merchant", Method: http.MethodPut, Path: "/v1/merchants/{merchant}/invitation",
		Summary: "Invite a merchant to open the service during rollout", Tags: []string{"merchants"}, Errors: route.CommandErrors,
	}, route.CommandWithReason(s.Commands, func(why string) domain.Command { return domain.InviteMerchant{Why: why} }))
	route.Add(s.router, huma.Operation{
		OperationID: "suspend-merchant", Method: http.MethodPost, Path: "/v1/merchants/{merchant}/suspension",
		Summary: "Suspend a merchant", Tags: []string{"merchants"}, Errors: route.CommandErrors,
		Description: "Refuses new payouts and holds back authorized ones until the merchant is reinstated or they expire. " +
			"Cancels nothing, and does not affect payouts that are at a rail. The owner cannot lift the suspension.",
	}, route.CommandWithReason(s.Commands, func(why string) domain.Command { return domain.SuspendMerchant{Why: why} }))
	route.Add(s.router, huma.Operation{
		OperationID: "reinstate-merchant", Method: http.MethodPost, Path: "/v1/merchants/{merchant}/reinstatement",
		Summary: "Lift the platform's suspension of a merchant", Tags: []string{"merchants"}, Errors: route.CommandErrors,
		Description: "The service resumes unless the owner has also suspended or closed it.",
	}, route.CommandWithReason(s.Commands, func(why string) domain.Command { return domain.ReinstateMerchant{Why: why} }))
	s.ownerRoutes()
	s.serviceRoutes()
}

func (s *Handlers) listMerchants(ctx context.Context, _ *route.Call, in *struct {
	query.Paged
	Search  string `query:"search" maxLength:"256" doc:"Substring of the ID or name. Only letters and digits are compared"`
	Service string `query:"service" enum:"none,open,suspended,closed" doc:"Return only merchants whose service is in this state"`

	Currencies bool `query:"currencies" doc:"Also return the currencies of all merchants, whatever the page and the filters"`
},
) (*query.Result[types.Merchants], error) {
	if err := s.Wait(ctx, in.Fresh, wallet.Name); err != nil {
		return nil, err
	}
	page, err := wallet.Shops(ctx, s.Views, wallet.ShopFilter{Search: in.Search, Service: in.Service}, in.Page())
	if err != nil {
		return nil, err
	}
	out := &query.Result[types.Merchants]{Position: int64(page.AsOf)}
	out.Body.Paging, out.Body.Merchants = query.Paging(page), make([]types.Balance, len(page.Rows))
	for i := range page.Rows {
		m := &page.Rows[i]
		b := query.BalanceOf(&m.Balance)
		b.Name, b.Service, b.Policy = m.Name, m.Service, m.Policy
		out.Body.Merchants[i] = b
	}
	if in.Currencies {
		out.Body.Currencies, err = wallet.Currencies(ctx, s.Views)
	}
	return out, err
}

// merchantPut is types.MerchantPut with an optional policy. Responses always name one.
type merchantPut struct {
	types.MerchantPut
	Profile merchantProfilePut `json:"profile"`
}

type merchantProfilePut struct {
	types.MerchantProfile
	WalletOpen *bool  `json:"wallet_open,omitempty" doc:"Whether the merchant's enterprise wallet is open. The built-in policy stops payouts only if it is given as false, or is left out after it has been given"`
	Policy     string `json:"policy,omitempty" doc:"Name of the policy that applies to the merchant. A new merchant gets standard if that is published, or else the built-in policy of its currency, such as builtin-CNY. Required if the platform has published policies, and no standard in that currency" maxLength:"64" example:"standard"`
}

// setProfile issues a command that sets the profile p, and publishes the policy that comes with it.
func (s *Handlers) setProfile(ctx context.Context, c *route.Call, key string, command domain.Command, p domain.Profile, payeeSource string) (*route.Written[types.Changed], error) {
	var was domain.Profile
	if err := s.Ledger.View(ctx, c.Merchant, func(m *domain.Merchant) { was = m.Profile }); err != nil {
		return nil, err
	}
	owners, err := s.ownersPolicy(c, p, payeeSource)
	if err != nil {
		return nil, err
	}
	out, err := s.Change(ctx, c, key, command)
	if err == nil && owners != nil {
		err = s.follow(ctx, c, "", key, "policy", *owners)
	}
	if err != nil {
		return nil, err
	}
	builtin, err := s.missingBuiltin(ctx, c, false)
	if err != nil {
		return nil, err
	}
	if err := s.publishBuiltin(ctx, builtin); err != nil {
		return nil, err
	}
	s.warnOfProfile(ctx, c, out, was)
	return out, nil
}

func (s *Handlers) putMerchant(ctx context.Context, c *route.Call, in *struct {
	route.ChangeInput[merchantPut]
	RegisterOnly bool `query:"register_only" doc:"True if omitted. With false, replace the whole profile of a registered merchant, which clears every field that is omitted"`

	Given string `query:"register_only" hidden:"true"` // huma would take an explicit false for an omission, and apply a default
},
) (*route.Written[types.Changed], error) {
	replaces := in.Given != "" && !in.RegisterOnly
	p := domain.Profile{
		Name: in.Body.Profile.Name, Mode: in.Body.Profile.Mode, EntityType: in.Body.Profile.EntityType,
		SelfAfterSales: in.Body.Profile.SelfAfterSales, Zone: in.Body.Profile.Zone,
		Currency: domain.Currency(in.Body.Profile.Currency), Policy: in.Body.Profile.Policy,
	}
	var was domain.Profile
	if err := s.Ledger.View(ctx, c.Merchant, func(m *domain.Merchant) { was = m.Profile }); err != nil {
		return nil, err
	}
	if was.Policy == "" && in.Body.PayeeSource != "" { // the shop's own policy is no built-in one
		p.Policy = cmp.Or(p.Policy, policy.TemplateName)
	}
	var err error
	if p.Policy, err = s.choosePolicy(ctx, "body.profile.policy", p.Policy, p.Currency, was); err != nil {
		return nil, err
	}
	p.WalletClosed = was.WalletOpen || was.WalletClosed // clients leave out false, and so does get-merchant
	if open := in.Body.Profile.WalletOpen; open != nil {
		p.WalletOpen, p.WalletClosed = *open, !*open
	}
	if in.Body.Owner == nil && !replaces {
		return nil, route.BadRequest("body.owner", "is required to register a merchant; to change a profile, use PATCH")
	} else if in.Body.Owner == nil {
		return s.setProfile(ctx, c, in.Key, domain.UpdateMerchantProfile{Profile: p}, p, in.Body.PayeeSource)
	}
	phone, err := s.phone(ctx, c, "owner.phone", &in.Body.Owner.Phone, p.Zone)
	if err != nil {
		return nil, err
	}
	owner := domain.Operator{ID: in.Body.Owner.ID, Phone: phone}
	return s.setProfile(ctx, c, in.Key, domain.RegisterMerchant{Profile: p, Owner: owner, OrUpdate: replaces}, p, in.Body.PayeeSource)
}

// changeMerchant changes what is named and keeps the rest: a profile is stored whole, but who
// changes a name must not have to know everything else.
func (s *Handlers) changeMerchant(ctx context.Context, c *route.Call, in *route.ChangeInput[types.MerchantPatch]) (*route.Written[types.Changed], error) {
	now := domain.Profile{Zone: "UTC", Currency: "CNY", Policy: "standard"} // of one that is not registered: the ledger says so
	if err := s.Ledger.View(ctx, c.Merchant, func(m *domain.Merchant) {
		if m.Registered {
			now = m.Profile
		}
	}); err != nil {
		return nil, err
	}
	if name := in.Body.Policy; name != nil && *name == "" {
		return nil, route.BadRequest("body.policy", "must name a published policy")
	} else if name != nil {
		if _, err := s.choosePolicy(ctx, "body.policy", *name, now.Currency, now); err != nil {
			return nil, err
		}
	}
	route.LookedUp(c, string(route.JSON(in.Body)), func(e domain.MerchantProfileChanged) domain.Command {
		return domain.UpdateMerchantProfile{Profile: patchedProfile(e.Profile, &in.Body)}
	})
	p := patchedProfile(now, &in.Body)
	return s.setProfile(ctx, c, in.Key, domain.UpdateMerchantProfile{Profile: p}, p, in.Body.PayeeSource)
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
		p.WalletOpen, p.WalletClosed = *by.WalletOpen, !*by.WalletOpen
	}
	return p
}

// merchantOf copies what the API shows of a state; it keeps nothing of it.
func merchantOf(m *domain.Merchant) types.Merchant {
	currency := string(m.Profile.Currency)
	out := types.Merchant{
		ID: m.ID, Invited: m.Invited, Owner: m.Owner.ID, FormerOwners: domain.Several(slices.Clone(m.FormerOwners)), OwnerPhoneSince: route.OptionalTime(m.Owner.PhoneSince),
		Profile: types.MerchantProfile{
			Name: m.Profile.Name, Mode: m.Profile.Mode, EntityType: m.Profile.EntityType, SelfAfterSales: m.Profile.SelfAfterSales,
			WalletOpen: m.Profile.WalletOpen, Zone: m.Profile.Zone, Currency: currency, Policy: m.Profile.Policy,
		},
		Service:   types.Service{State: string(m.Service), Agreement: m.Agreement.Version, AgreedAt: route.OptionalTime(m.Agreement.At)},
		Exemption: route.Money(m.Exemption.Minor, currency), Available: route.Money(m.Wallet.Available, currency), Held: route.Money(m.Wallet.Held, currency),
		Arrears: route.Money(m.Arrears, currency), Owed: query.Owed(m.Wallet.Owed, currency), OpenPayouts: m.OpenPayouts, Revision: m.Rev,
	}
	if m.Adopted.Name == m.Profile.Policy {
		out.PolicyVersion = m.Adopted.Version
	}
	if c := m.CoverLimit; c.Total.Minor > 0 {
		out.SMSCover = &types.SMSCover{Total: route.Money(c.Total.Minor, currency), Minutes: c.Minutes}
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

func (s *Handlers) serviceRoutes() {
	const path = "/v1/merchants/{merchant}/service"
	route.Add(s.router, huma.Operation{
		OperationID: "open-service", Method: http.MethodPut, Path: path,
		Summary: "Accept the agreement and open the service", Tags: []string{"service"}, Errors: route.CommandErrors,
		Description: "Records the accepted version, who accepted it and when. A dry run tells whether the merchant is eligible, with the same refusals.",
	}, s.putService)
	route.Add(s.router, huma.Operation{
		OperationID: "get-service", Method: http.MethodGet, Path: path, Summary: "Retrieve the service state", Tags: []string{"service"},
	}, func(ctx context.Context, c *route.Call, _ *route.OfMerchant) (*route.Body[types.Service], error) {
		var body types.Service
		err := s.View(ctx, c, func(m *domain.Merchant) { body = merchantOf(m).Service })
		return route.OK(body), err
	})
	route.Add(s.router, huma.Operation{
		OperationID: "close-service", Method: http.MethodDelete, Path: path,
		Summary: "Close the service", Tags: []string{"service"}, Errors: route.CommandErrors,
		Description: "Cancels payouts that have not been submitted. Refused while a payout is at a rail or has an unknown outcome. " +
			"Warns of what is outstanding.",
	}, func(ctx context.Context, c *route.Call, in *struct {
		route.OfMerchant
		route.Keyed
		DryRun bool   `query:"dry_run" doc:"Report which payouts would be cancelled, without recording anything"`
		Why    string `query:"why" maxLength:"800" doc:"Reason, recorded in the event log"`
	},
	) (*route.Written[types.Changed], error) {
		out, err := s.changeOrTry(ctx, c, in.Key, domain.CloseService{Why: in.Why}, in.DryRun)
		if err == nil {
			s.WarnOfOutstanding(ctx, c, &out.Body)
		}
		return out, err
	})
	route.Add(s.router, huma.Operation{
		OperationID: "suspend-service", Method: http.MethodPost, Path: path + ":suspend",
		Summary: "Suspend new payouts and submissions to rails", Tags: []string{"service"}, Errors: route.CommandErrors,
	}, route.CommandWithReason(s.Commands, func(why string) domain.Command { return domain.SuspendService{Why: why} }))
	route.Add(s.router, huma.Operation{
		OperationID: "resume-service", Method: http.MethodPost, Path: path + ":resume",
		Summary: "Resume the service and release held-back payouts", Tags: []string{"service"}, Errors: route.CommandErrors,
	}, route.CommandWithReason(s.Commands, func(string) domain.Command { return domain.ResumeService{} }))
}

// changeOrTry issues a command, or its dry run.
func (s *Handlers) changeOrTry(ctx context.Context, c *route.Call, key string, command domain.Command, dry bool) (*route.Written[types.Changed], error) {
	if !dry {
		return s.Change(ctx, c, key, command)
	}
	receipt, err := s.DryRun(ctx, c, key, command)
	if err != nil {
		return nil, err
	}
	return route.Respond(http.StatusOK, receipt, route.Changed(receipt)), nil
}
