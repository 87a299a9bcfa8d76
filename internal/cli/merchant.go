package cli

import (
	"cmp"
	"context"

	"github.com/spf13/cobra"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/cli/call"
	"github.com/amends-ledger/amends/internal/problem"
)

func (a *app) merchantCommand() *cobra.Command {
	return call.Group("merchant", "Manage merchants",
		a.merchantRegister(), a.merchantList(), a.merchantShow(), a.merchantInvite(), a.merchantProfile(), a.merchantOwner(), a.merchantSuspend(), a.merchantReinstate())
}

// nameMerchant lets a verb about a merchant take its id as its argument too.
func (a *app) nameMerchant(args []string) error {
	switch {
	case len(args) == 0:
	case a.Merchant != "" && a.Merchant != args[0]:
		return problem.Usage("the argument %s conflicts with --merchant %s: give only one merchant", args[0], a.Merchant)
	default:
		a.Merchant = args[0]
	}
	return nil
}

// profileFlags are what the platform says of a merchant.
type profileFlags struct {
	name, mode, entity, zone, currency, policy, payeeSource string
	selfAfterSales, walletOpen                              bool
}

func (p *profileFlags) flags(cmd *cobra.Command) {
	f := cmd.Flags()
	f.StringVar(&p.name, "name", "", "display `name`")
	f.StringVar(&p.mode, "mode", "", "cooperation `mode`, such as POP-SOP")
	f.StringVar(&p.entity, "entity-type", "", "entity `type`, such as jingxi_enterprise")
	f.BoolVar(&p.selfAfterSales, "self-after-sales", false, "the merchant runs its own after-sales service")
	f.BoolVar(&p.walletOpen, "wallet-open", false, "the merchant's enterprise wallet is open")
	f.StringVar(&p.zone, "zone", "Asia/Shanghai", "IANA time `zone` for daily and monthly limits")
	f.StringVar(&p.currency, "currency", "CNY", "ISO 4217 currency `code` of the wallet; cannot be changed later")
	f.StringVar(&p.policy, "policy", "standard", "`name` of the platform policy that applies")
	f.StringVar(&p.payeeSource, "payee-source", "", "for your own shop, before its policy exists: `how` customers are paid: order, typed or claim")
}

func (p *profileFlags) profile() types.MerchantProfile {
	return types.MerchantProfile{
		Name: p.name, Mode: p.mode, EntityType: p.entity, SelfAfterSales: p.selfAfterSales, WalletOpen: p.walletOpen,
		Zone: p.zone, Currency: p.currency, Policy: p.policy,
	}
}

func (a *app) merchantRegister() *cobra.Command {
	var p profileFlags
	var owner, phone string
	cmd := &cobra.Command{Use: "register [ID]", Short: "Register a merchant and its owner account", Args: cobra.MaximumNArgs(1)}
	p.flags(cmd)
	cmd.Flags().StringVar(&owner, "owner", "owner", "`id` of the owner account")
	cmd.Flags().StringVar(&phone, "phone", "", "phone `number` that receives the owner's SMS codes")
	d := a.Action(cmd, domain.RolePlatform)
	d.Begins = true
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		if err := a.nameMerchant(args); err != nil {
			return err
		}
		if a.Merchant == "" {
			return problem.Usage("missing argument: give the merchant's ID")
		}
		if err := call.Required(cmd, "phone"); err != nil {
			return err
		}
		register := call.OfMerchant(func(_ context.Context, s *call.Session) (call.Command, error) {
			return call.Command{Type: domain.RegisterMerchant{}, Send: func(ctx context.Context, o ...client.Option) (call.Result, error) {
				put := types.MerchantPut{Profile: p.profile(), Owner: &types.Operator{ID: owner, Phone: phone}, PayeeSource: p.payeeSource}
				return a.withWarnings(s.ThisMerchant.Put(ctx, put, o...))
			}}, nil
		})
		return d.Give(cmd.Context(), func(ctx context.Context, s *call.Session) (call.Command, error) {
			a.noteSoleOwner(ctx, s)
			return register(ctx, s)
		})
	}
	return cmd
}

func (a *app) merchantOwner() *cobra.Command {
	var owner types.Operator
	var keepKeys bool
	cmd := &cobra.Command{
		Use: "owner [ID]", Short: "Change a merchant's owner", Args: cobra.MaximumNArgs(1),
		Long: "Change a merchant's owner. The former owner's login, tokens, second factor, webhooks and automated\n" +
			"agents end, and so do the merchant's API keys. Their unconfirmed payouts are cancelled.",
	}
	cmd.Flags().StringVar(&owner.ID, "owner", "", "`id` of the new owner's account")
	cmd.Flags().StringVar(&owner.Phone, "phone", "", "phone `number` that receives the new owner's SMS codes")
	cmd.Flags().BoolVar(&keepKeys, "keep-keys", false, "leave the merchant's API keys valid, because the platform holds them")
	d := a.Action(cmd, domain.RolePlatform)
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		if err := cmp.Or(a.nameMerchant(args), call.Required(cmd, "owner"), call.Required(cmd, "phone")); err != nil {
			return err
		}
		return d.Give(cmd.Context(), call.Changes(domain.ChangeOwner{}, func(ctx context.Context, m client.Merchant, o ...client.Option) (client.Answer[types.Changed], error) {
			if keepKeys {
				o = append(o, client.KeepKeys())
			}
			return m.ChangeOwner(ctx, owner, o...)
		}))
	}
	return cmd
}

// noteSoleOwner says what a further merchant ends.
func (a *app) noteSoleOwner(ctx context.Context, s *call.Session) {
	all, err := s.Members(ctx)
	if err == nil && all.SoleOwner != "" { // a ledger need not have logins
		a.Note("%s", a.Words.Say("merchant.register.sole", "login", all.SoleOwner))
	}
}

func (a *app) merchantInvite() *cobra.Command {
	return a.merchantDecision("invite", "Invite a merchant to open the service during a limited rollout", domain.InviteMerchant{}, client.Merchant.Invite)
}

func (a *app) merchantSuspend() *cobra.Command {
	return a.merchantDecision("suspend", "Suspend a merchant's payouts; the owner cannot resume them", domain.SuspendMerchant{}, client.Merchant.Suspend)
}

func (a *app) merchantReinstate() *cobra.Command {
	return a.merchantDecision("reinstate", "Reinstate a merchant that the platform has suspended", domain.ReinstateMerchant{}, client.Merchant.Reinstate)
}

// merchantDecision is a subcommand of the platform that takes a merchant and a reason.
func (a *app) merchantDecision(
	name, short string, command domain.Command, send func(client.Merchant, context.Context, string, ...client.Option) (client.Answer[types.Changed], error),
) *cobra.Command {
	var why string
	cmd := &cobra.Command{Use: name + " [ID]", Short: short, Args: cobra.MaximumNArgs(1)}
	cmd.Flags().StringVar(&why, "why", "", "`reason` to record in the log")
	d := a.Action(cmd, domain.RolePlatform)
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		if err := a.nameMerchant(args); err != nil {
			return err
		}
		return d.Give(cmd.Context(), call.Changes(command, func(ctx context.Context, m client.Merchant, o ...client.Option) (client.Answer[types.Changed], error) {
			return send(m, ctx, why, o...)
		}))
	}
	return cmd
}

// patch is what flags of cmd name.
func (p *profileFlags) patch(cmd *cobra.Command) (out types.MerchantPatch) {
	for _, text := range []struct {
		flag string
		from *string
		to   **string
	}{
		{"name", &p.name, &out.Name},
		{"mode", &p.mode, &out.Mode},
		{"entity-type", &p.entity, &out.EntityType},
		{"zone", &p.zone, &out.Zone},
		{"currency", &p.currency, &out.Currency},
		{"policy", &p.policy, &out.Policy},
	} {
		if cmd.Flag(text.flag).Changed {
			*text.to = text.from
		}
	}
	out.PayeeSource = p.payeeSource
	if cmd.Flag("self-after-sales").Changed {
		out.SelfAfterSales = &p.selfAfterSales
	}
	if cmd.Flag("wallet-open").Changed {
		out.WalletOpen = &p.walletOpen
	}
	return out
}

func (a *app) merchantProfile() *cobra.Command {
	var p profileFlags
	cmd := &cobra.Command{
		Use: "profile [ID]", Short: "Update a merchant's profile", Args: cobra.MaximumNArgs(1),
		Long: "Update a merchant's profile. Only the fields that you pass as flags change.",
	}
	p.flags(cmd)
	d := a.Action(cmd, domain.RolePlatform)
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		if err := a.nameMerchant(args); err != nil {
			return err
		}
		return d.Give(cmd.Context(), call.Changes(domain.UpdateMerchantProfile{}, func(ctx context.Context, m client.Merchant, o ...client.Option) (client.Answer[types.Changed], error) {
			return m.Change(ctx, p.patch(cmd), o...)
		}))
	}
	return cmd
}

// merchantFacts is a merchant as scripts read it.
type merchantFacts struct {
	Merchant       string `json:"merchant" col:"merchant"`
	Name           string `json:"name" col:"name"`
	Mode           string `json:"mode"`
	EntityType     string `json:"entity_type"`
	SelfAfterSales bool   `json:"self_after_sales"`
	WalletOpen     bool   `json:"wallet_open"`
	Zone           string `json:"zone" col:"time zone,after=open_payouts"`
	Currency       string `json:"currency" col:",after=service"`
	Policy         string `json:"policy" col:"policy,wide,after=zone"`
	Adopted        int    `json:"policy_version"` // 0 before the first decision under it
	Invited        bool   `json:"invited"`
	Service        string `json:"service" col:"service,kind=service"`
	Agreement      string `json:"agreement"`
	AgreedBy       string `json:"agreed_by"`
	AgreedAt       string `json:"agreed_at"`
	Owner          string `json:"owner"`
	Agents         int    `json:"agents" col:"agents,right,after=arrears"`
	ExemptUpTo     string `json:"sms_exempt_max"`
	Available      string `json:"available" col:"available,right,main"`
	Held           string `json:"held" col:"held,right,main"`
	Arrears        string `json:"arrears" col:"arrears,right,main"`
	OpenPayouts    int    `json:"open_payouts" col:"open payouts,right"`
	Revision       int64  `json:"revision"`
	Owed           string `json:"owed"` // by the wallet
	SuspendedBy    string `json:"suspended_by,omitempty"`
}

// factsOfMerchant are what is known of the session's merchant.
func factsOfMerchant(s *call.Session) merchantFacts {
	m := s.Profile
	f := merchantFacts{
		Merchant: m.ID, Name: m.Profile.Name, Mode: m.Profile.Mode, EntityType: m.Profile.EntityType,
		SelfAfterSales: m.Profile.SelfAfterSales, WalletOpen: m.Profile.WalletOpen, Zone: m.Profile.Zone,
		Currency: m.Profile.Currency, Policy: m.Profile.Policy, Adopted: m.PolicyVersion, Invited: m.Invited,
		Service: m.Service.State, Agreement: m.Service.Agreement, AgreedBy: m.Service.AgreedBy, Owner: m.Owner, Agents: m.Agents,
		ExemptUpTo: m.Exemption.Amount, Available: m.Available.Amount, Held: m.Held.Amount,
		Arrears: m.Arrears.Amount, OpenPayouts: m.OpenPayouts, Revision: m.Revision, Owed: owedAt(m.Owed, m.Profile.Currency),
	}
	if m.Service.SuspendedByPlatform {
		f.SuspendedBy = string(domain.RolePlatform)
	}
	if m.Service.Agreement != "" {
		f.AgreedAt = s.Local(call.TimeOf(m.Service.AgreedAt))
	}
	return f
}

func (a *app) merchantShow() *cobra.Command {
	return &cobra.Command{
		Use: "show [ID]", Short: "Show a merchant's profile, service status, balances and open payouts", Args: cobra.MaximumNArgs(1),
		RunE: func(cmd *cobra.Command, args []string) error {
			if err := a.nameMerchant(args); err != nil {
				return err
			}
			return a.See(cmd.Context(), func(_ context.Context, s *call.Session) error { return a.Facts(factsOfMerchant(s)) })
		},
	}
}
