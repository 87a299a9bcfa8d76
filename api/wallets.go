package api

import (
	"context"
	"net/http"

	"github.com/danielgtaylor/huma/v2"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/projections"
	"github.com/amends-ledger/amends/projections/wallet"
)

// walletRoutes are a merchant's money.
func (s *Server) walletRoutes() {
	const path = "/v1/merchants/{merchant}/wallet"
	register(s, huma.Operation{
		OperationID: "get-wallet", Method: http.MethodGet, Path: path, Summary: "Retrieve a merchant's balances", Tags: []string{"wallet"},
	}, func(ctx context.Context, c *call, in *struct {
		OfMerchant
		Paged
	},
	) (*read[types.Wallet], error) {
		page, err := s.balances(ctx, c.merchant, in.Paged)
		if err != nil {
			return nil, err
		}
		out := &read[types.Wallet]{Position: int64(page.AsOf)}
		out.Body.Paging, out.Body.Balances = paging(page), balances(page.Rows)
		return out, nil
	})
	register(s, huma.Operation{
		OperationID: "list-wallet-entries", Method: http.MethodGet, Path: path + "/entries",
		Summary: "List wallet entries, newest first", Tags: []string{"wallet"},
	}, s.listEntries)
	register(s, huma.Operation{
		OperationID: "get-wallet-period", Method: http.MethodGet, Path: path + "/period",
		Summary: "Retrieve opening and closing balances and totals for a period", Tags: []string{"wallet"},
	}, s.walletPeriod)
	s.movement("credit-wallet", path+"/credits", "Credit a top-up that the platform has received", func(m domain.Money, ref string) domain.Command {
		return domain.CreditWallet{Money: m, Reference: ref}
	})
	s.movement("debit-wallet", path+"/debits", "Debit the wallet for something other than a payout", func(m domain.Money, ref string) domain.Command {
		return domain.DebitWallet{Money: m, Reference: ref}
	})
	register(s, huma.Operation{
		OperationID: "reverse-top-up", Method: http.MethodPost, Path: path + "/reversals", DefaultStatus: http.StatusCreated,
		Summary: "Reverse a top-up, so that it can be booked again with the correct amount", Tags: []string{"wallet"}, Errors: commandErrors,
	}, s.reverseTopUp)
	s.movement("record-arrears", path+"/arrears", "Record arrears, which block payouts", func(m domain.Money, ref string) domain.Command {
		return domain.RecordArrears{Money: m, Reference: ref}
	})
	register(s, huma.Operation{
		OperationID: "clear-arrears", Method: http.MethodDelete, Path: path + "/arrears",
		Summary: "Clear arrears and release held-back payouts", Tags: []string{"wallet"}, Errors: commandErrors,
	}, func(ctx context.Context, c *call, in *struct {
		OfMerchant
		Keyed
		Reference string `query:"reference" required:"true" minLength:"1" maxLength:"128" doc:"Reference number of the payment"`
	},
	) (*written[types.Changed], error) {
		return s.commit(ctx, c, http.StatusOK, in.Key, domain.ClearArrears{Reference: c.reference(in.Reference)})
	})
	register(s, huma.Operation{
		OperationID: "list-holds", Method: http.MethodGet, Path: "/v1/merchants/{merchant}/wallet/holds",
		Summary: "List holds for open payouts, oldest first", Tags: []string{"wallet"},
	}, listed(s, wallet.Name, func(ctx context.Context, c *call, in *PageInput) (projections.Page[wallet.Reservation], error) {
		return wallet.Holds(ctx, s.o.Views, c.merchant, in.page())
	}, func(h *wallet.Reservation) types.Hold {
		return types.Hold{Merchant: h.Merchant, PayoutNo: h.Payout, Money: money(h.Amount, h.Currency), Since: instant(h.Since), Position: h.Position}
	}, func(p types.Paging, all []types.Hold) types.Holds { return types.Holds{Holds: all, Paging: p} }))
	register(s, huma.Operation{
		OperationID: "list-arrears", Method: http.MethodGet, Path: "/v1/merchants/{merchant}/wallet/arrears",
		Summary: "List current and past arrears", Tags: []string{"wallet"},
	}, listed(s, wallet.Name, func(ctx context.Context, c *call, in *PageInput) (projections.Page[wallet.Debt], error) {
		return wallet.Arrears(ctx, s.o.Views, c.merchant, in.page())
	}, func(d *wallet.Debt) types.Debt {
		return types.Debt{Merchant: d.Merchant, Money: money(d.Amount, d.Currency), Reference: d.Reference, ChangedAt: instant(d.ChangedAt)}
	}, func(p types.Paging, all []types.Debt) types.Debts { return types.Debts{Arrears: all, Paging: p} }))
}

// movement registers a command of the platform about an amount. It needs a key.
func (s *Server) movement(id, path, summary string, command func(domain.Money, string) domain.Command) {
	register(s, huma.Operation{
		OperationID: id, Method: http.MethodPost, Path: path, Summary: summary, Tags: []string{"wallet"}, Errors: commandErrors,
		DefaultStatus: http.StatusCreated,
	}, func(ctx context.Context, c *call, in *struct {
		OfMerchant
		Keyed
		Body types.Movement
	},
	) (*written[types.Changed], error) {
		m, err := amount("money", in.Body.Money)
		if err != nil {
			return nil, err
		}
		return s.commit(ctx, c, http.StatusCreated, in.Key, command(m, c.reference(in.Body.Reference)))
	})
}

func (s *Server) reverseTopUp(ctx context.Context, c *call, in *struct {
	OfMerchant
	Keyed
	Body types.Reversal
},
) (*written[types.Changed], error) {
	m, err := amount("money", in.Body.Money)
	if err != nil {
		return nil, err
	}
	return s.commit(ctx, c, http.StatusCreated, in.Key, domain.ReverseTopUp{Money: m, Reference: c.reference(in.Body.Reference), Why: in.Body.Why})
}

func (s *Server) listEntries(ctx context.Context, c *call, in *struct {
	OfMerchant
	Paged
	AsOf
	Kind     []string `query:"kind" maxItems:"7" enum:"credit,debit,hold,release,pay,retake,return"`
	Category []string `query:"category" maxItems:"9" enum:"top_up,reversal,withdrawal,paid,returned,recovered,recovery_reversal,hold,release"`
	Payout   string   `query:"payout_no" maxLength:"64"`
	Totals   bool     `query:"totals" doc:"Also return the count and sums of all matching rows"`
	During
},
) (*read[types.Entries], error) {
	filter := wallet.EntryFilter{Merchant: c.merchant, Kinds: in.Kind, Categories: in.Category, Payout: in.Payout}
	span, err := in.span()
	if err != nil {
		return nil, err
	}
	filter.During(span)
	if filter.AsOf, err = s.asOf(ctx, in.AsOf); err != nil {
		return nil, err
	}
	if err := s.wait(ctx, in.Fresh, wallet.Name); err != nil {
		return nil, err
	}
	page, err := wallet.Entries(ctx, s.o.Views, filter, in.page())
	if err != nil {
		return nil, err
	}
	out := &read[types.Entries]{Position: int64(page.AsOf)}
	out.Body.Paging, out.Body.Entries = paging(page), make([]types.Entry, len(page.Rows))
	for i, e := range page.Rows {
		out.Body.Entries[i] = types.Entry{
			Merchant: e.Merchant, Kind: e.Kind, Money: money(e.Amount, e.Currency), Available: money(e.Available, e.Currency), Held: money(e.Held, e.Currency),
			PayoutNo: e.Payout, Reference: e.Reference, EffectiveAt: instant(e.EffectiveAt), RecordedAt: instant(e.RecordedAt),
			Position: e.Position, Revision: e.Revision, Owed: owed(e.Owed, e.Currency),
			Day: e.Day, Category: e.Category, Rail: e.Rail, BankDate: e.BankDate,
		}
	}
	if in.Totals {
		out.Body.Totals, err = totalsOf(func(limit int, each func(string, string, int64)) error {
			return wallet.Amounts(ctx, s.o.Views, filter, limit, each)
		})
	}
	return out, err
}

func (s *Server) walletPeriod(ctx context.Context, c *call, in *struct {
	OfMerchant
	Fresh
	During
},
) (*read[types.Period], error) {
	span, err := in.span()
	if err != nil {
		return nil, err
	}
	if err := s.wait(ctx, in.Fresh, wallet.Name); err != nil {
		return nil, err
	}
	p, asOf, err := wallet.During(ctx, s.o.Views, c.merchant, span)
	if err != nil {
		return nil, err
	}
	if p.Currency == "" { // nothing has moved yet
		if err := s.see(ctx, c, func(m *domain.Merchant) { p.Currency = string(m.Profile.Currency) }); err != nil {
			return nil, err
		}
	}
	of := func(minor int64) types.Sum { return types.Sum(money(minor, p.Currency)) }
	stand := func(at wallet.Stand) types.Stand {
		return types.Stand{Available: of(at.Available), Held: of(at.Held), Owed: of(at.Owed), Total: of(at.Total())}
	}
	return &read[types.Period]{Position: int64(asOf), Body: types.Period{
		Opening: stand(p.Opening), Closing: stand(p.Closing), Credited: of(p.Credited), Debited: of(p.Debited), Returned: of(p.Returned), Paid: of(p.Paid), Position: int64(asOf),
		ToppedUp: of(p.ToppedUp), Reversed: of(p.Reversed), Withdrawn: of(p.Withdrawn), Recovered: of(p.Recovered), Net: of(p.Net()),
	}}, nil
}

func balances(rows []wallet.Balance) []types.Balance {
	out := make([]types.Balance, len(rows))
	for i := range rows {
		out[i] = balanceOf(&rows[i])
	}
	return out
}

func balanceOf(b *wallet.Balance) types.Balance {
	of := func(minor int64) types.Money { return money(minor, b.Currency) }
	sum := func(minor int64) types.Sum { return types.Sum(of(minor)) }
	return types.Balance{
		Merchant: b.Merchant, Available: of(b.Available), Held: of(b.Held), Credited: of(b.Credited), Debited: of(b.Debited),
		Paid: of(b.Paid), Returned: of(b.Returned), Entries: b.Entries, ChangedAt: instant(b.EffectiveAt), Position: b.Position,
		Owed: owed(b.Owed, b.Currency), Arrears: sum(b.Arrears), TotalOwed: sum(b.Owed + b.Arrears),
		ToppedUp: sum(b.ToppedUp), Reversed: sum(b.Reversed), Recovered: sum(b.Recovered), Net: sum(b.Paid - b.Returned - b.Recovered),
	}
}

// owed is what a wallet owes, if it does.
func owed(minor int64, currency string) *types.Money {
	if minor == 0 {
		return nil
	}
	m := money(minor, currency)
	return &m
}
