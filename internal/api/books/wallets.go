package books

import (
	"context"
	"net/http"

	"github.com/danielgtaylor/huma/v2"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/query"
	"github.com/amends-ledger/amends/internal/api/route"
	"github.com/amends-ledger/amends/projections"
	"github.com/amends-ledger/amends/projections/wallet"
)

// walletRoutes are a merchant's money.
func (s *Handlers) walletRoutes() {
	const path = "/v1/merchants/{merchant}/wallet"
	route.Add(s.router, huma.Operation{
		OperationID: "get-wallet", Method: http.MethodGet, Path: path, Summary: "Retrieve a merchant's balances", Tags: []string{"wallet"},
	}, func(ctx context.Context, c *route.Call, in *query.PageInput) (*query.Result[types.Wallet], error) {
		page, err := s.balances(ctx, c.Merchant, in.Paged)
		if err != nil {
			return nil, err
		}
		out := &query.Result[types.Wallet]{Position: int64(page.AsOf)}
		out.Body.Paging, out.Body.Balances = query.Paging(page), balances(page.Rows)
		return out, nil
	})
	route.Add(s.router, huma.Operation{
		OperationID: "list-wallet-entries", Method: http.MethodGet, Path: path + "/entries",
		Summary: "List wallet entries, newest first", Tags: []string{"wallet"},
	}, s.listEntries)
	route.Add(s.router, huma.Operation{
		OperationID: "get-wallet-period", Method: http.MethodGet, Path: path + "/period",
		Summary: "Retrieve opening and closing balances and totals for a period", Tags: []string{"wallet"},
	}, s.walletPeriod)
	s.movement("credit-wallet", path+"/credits", "Credit a top-up that the platform has received", func(m domain.Money, ref string) domain.Command {
		return domain.CreditWallet{Money: m, Reference: ref}
	})
	s.movement("debit-wallet", path+"/debits", "Debit the wallet for something other than a payout", func(m domain.Money, ref string) domain.Command {
		return domain.DebitWallet{Money: m, Reference: ref}
	})
	route.Add(s.router, huma.Operation{
		OperationID: "reverse-top-up", Method: http.MethodPost, Path: path + "/reversals", DefaultStatus: http.StatusCreated,
		Summary: "Reverse a top-up, so that it can be booked again with the correct amount", Tags: []string{"wallet"}, Errors: route.CommandErrors,
	}, s.reverseTopUp)
	route.Add(s.router, huma.Operation{
		OperationID: "adjust-wallet", Method: http.MethodPost, Path: path + "/adjustments", DefaultStatus: http.StatusCreated,
		Summary: "Book a fee, a payment difference or a write-off, settle a break, or reverse such an entry", Tags: []string{"wallet"}, Errors: route.CommandErrors,
	}, s.adjustWallet)
	s.movement("record-arrears", path+"/arrears", "Record arrears, which block payouts", func(m domain.Money, ref string) domain.Command {
		return domain.RecordArrears{Money: m, Reference: ref}
	})
	route.Add(s.router, huma.Operation{
		OperationID: "clear-arrears", Method: http.MethodDelete, Path: path + "/arrears",
		Summary: "Clear arrears and release held-back payouts", Tags: []string{"wallet"}, Errors: route.CommandErrors,
	}, func(ctx context.Context, c *route.Call, in *struct {
		route.OfMerchant
		route.Keyed
		Reference string `query:"reference" required:"true" minLength:"1" maxLength:"128" doc:"Reference number of the payment"`
	},
	) (*route.Written[types.Changed], error) {
		return s.Commit(ctx, c, http.StatusOK, in.Key, domain.ClearArrears{Reference: c.Reference(in.Reference)})
	})
	route.Add(s.router, huma.Operation{
		OperationID: "list-holds", Method: http.MethodGet, Path: "/v1/merchants/{merchant}/wallet/holds",
		Summary: "List holds for open payouts, oldest first", Tags: []string{"wallet"},
	}, query.List(s.Reader, wallet.Name, func(ctx context.Context, c *route.Call, in *query.PageInput) (projections.Page[wallet.Reservation], error) {
		return wallet.Holds(ctx, s.Views, c.Merchant, in.Page())
	}, func(h *wallet.Reservation) types.Hold {
		return types.Hold{Merchant: h.Merchant, PayoutNo: h.Payout, Money: route.Money(h.Amount, h.Currency), Since: query.OptionalTime(h.Since), Position: h.Position}
	}, func(p types.Paging, all []types.Hold) types.Holds { return types.Holds{Holds: all, Paging: p} }))
	route.Add(s.router, huma.Operation{
		OperationID: "list-arrears", Method: http.MethodGet, Path: "/v1/merchants/{merchant}/wallet/arrears",
		Summary: "List current and past arrears", Tags: []string{"wallet"},
	}, query.List(s.Reader, wallet.Name, func(ctx context.Context, c *route.Call, in *query.PageInput) (projections.Page[wallet.Debt], error) {
		return wallet.Arrears(ctx, s.Views, c.Merchant, in.Page())
	}, func(d *wallet.Debt) types.Debt {
		return types.Debt{Merchant: d.Merchant, Money: route.Money(d.Amount, d.Currency), Reference: d.Reference, ChangedAt: query.OptionalTime(d.ChangedAt)}
	}, func(p types.Paging, all []types.Debt) types.Debts { return types.Debts{Arrears: all, Paging: p} }))
}

// movement registers a command of the platform about an amount. It needs a key.
func (s *Handlers) movement(id, path, summary string, command func(domain.Money, string) domain.Command) {
	route.Add(s.router, huma.Operation{
		OperationID: id, Method: http.MethodPost, Path: path, Summary: summary, Tags: []string{"wallet"}, Errors: route.CommandErrors,
		DefaultStatus: http.StatusCreated,
	}, func(ctx context.Context, c *route.Call, in *route.ChangeInput[types.Movement]) (*route.Written[types.Changed], error) {
		m, err := route.ParseMoney("money", in.Body.Money)
		if err != nil {
			return nil, err
		}
		moves := command(m, c.Reference(in.Body.Reference))
		out, err := s.Commit(ctx, c, http.StatusCreated, in.Key, moves)
		if _, debits := moves.(domain.DebitWallet); debits && err == nil && !s.hasMoneyLeft(ctx, c) {
			s.WarnOfOutstanding(ctx, c, &out.Body)
		}
		return out, err
	})
}

// hasMoneyLeft is false if that is not known.
func (s *Handlers) hasMoneyLeft(ctx context.Context, c *route.Call) (has bool) {
	err := s.Ledger.View(ctx, c.Merchant, func(m *domain.Merchant) { has = m.Wallet.Available > 0 })
	return has && err == nil
}

func (s *Handlers) reverseTopUp(ctx context.Context, c *route.Call, in *route.ChangeInput[types.Reversal]) (*route.Written[types.Changed], error) {
	m, err := route.ParseMoney("money", in.Body.Money)
	if err != nil {
		return nil, err
	}
	return s.Commit(ctx, c, http.StatusCreated, in.Key, domain.ReverseTopUp{Money: m, Reference: c.Reference(in.Body.Reference), Why: in.Body.Why})
}

func (s *Handlers) adjustWallet(ctx context.Context, c *route.Call, in *route.ChangeInput[types.Adjustment]) (*route.Written[types.Changed], error) {
	m, err := route.ParseMoney("money", in.Body.Money)
	if err != nil {
		return nil, err
	}
	command, rows := domain.AdjustWallet{Category: in.Body.Category, Money: m, Reference: in.Body.Reference, Settles: in.Body.Settles}, in.Body.Rows
	if in.Body.Reverse {
		if command.Settles || rows != nil {
			return nil, route.BadRequest("body.reverse", "cannot be combined with settles or rows")
		}
		return s.Commit(ctx, c, http.StatusCreated, in.Key, domain.ReverseAdjustment{Category: command.Category, Money: m, Reference: command.Reference})
	}
	if rows == nil || in.Key == "" { // without a key, it is rejected
		return s.Commit(ctx, c, http.StatusCreated, in.Key, command)
	}
	if c.Principal.Merchant != "" && c.Actor.Role != domain.RoleFinance { // finance staff get here only if one person owns every merchant
		return nil, route.NewProblem(http.StatusForbidden, string(domain.RuleRoleForbidden), "statement rows concern all merchants, but the token is restricted to one", "")
	}
	q, err := s.bankQuery(ctx, c, rows.Day, string(m.Currency))
	if err != nil {
		return nil, err
	}
	receipt, err := s.Books.BookRows(ctx, s.Originals, q, c.Request(in.Key, nil), command, rows.Items)
	return route.Respond(http.StatusCreated, receipt, route.Changed(receipt)), itemProblem(err)
}

func (s *Handlers) listEntries(ctx context.Context, c *route.Call, in *struct {
	route.OfMerchant
	query.Paged
	query.AsOf
	Kind     []string `query:"kind" maxItems:"7" enum:"credit,debit,hold,release,pay,retake,return"`
	Category []string `query:"category" maxItems:"22" enum:"top_up,reversal,withdrawal,paid,returned,recovered,recovery_reversal,hold,release,fee,fee_refund,overpayment,repayment,loss,surplus,return_reversal,fee_reversal,fee_refund_reversal,overpayment_reversal,repayment_reversal,loss_reversal,surplus_reversal"`
	Payout   string   `query:"payout_no" maxLength:"64"`
	Totals   bool     `query:"totals" doc:"Also return the count and sums of all matching rows"`
	query.During
},
) (*query.Result[types.Entries], error) {
	filter := wallet.EntryFilter{Merchant: c.Merchant, Kinds: in.Kind, Categories: in.Category, Payout: in.Payout}
	span, err := in.Span()
	if err != nil {
		return nil, err
	}
	filter.During(span)
	if filter.AsOf, err = s.ResolveAsOf(ctx, in.AsOf); err != nil {
		return nil, err
	}
	if err := s.Wait(ctx, in.Fresh, wallet.Name); err != nil {
		return nil, err
	}
	page, err := wallet.Entries(ctx, s.Views, filter, in.Page())
	if err != nil {
		return nil, err
	}
	out := &query.Result[types.Entries]{Position: int64(page.AsOf)}
	out.Body.Paging, out.Body.Entries = query.Paging(page), make([]types.Entry, len(page.Rows))
	for i, e := range page.Rows {
		out.Body.Entries[i] = types.Entry{
			Merchant: e.Merchant, Kind: e.Kind, Money: route.Money(e.Amount, e.Currency), Available: route.Money(e.Available, e.Currency), Held: route.Money(e.Held, e.Currency),
			PayoutNo: e.Payout, Reference: e.Reference, EffectiveAt: query.OptionalTime(e.EffectiveAt), RecordedAt: query.OptionalTime(e.RecordedAt),
			Position: e.Position, Revision: e.Revision, Owed: query.Owed(e.Owed, e.Currency),
			Day: e.Day, Category: e.Category, Rail: e.Rail, BankDate: e.BankDate,
		}
	}
	if in.Totals {
		out.Body.Totals, err = query.TotalsOf(func(limit int, each func(string, string, int64)) error {
			return wallet.Amounts(ctx, s.Views, filter, limit, each)
		})
	}
	return out, err
}

func (s *Handlers) walletPeriod(ctx context.Context, c *route.Call, in *struct {
	route.OfMerchant
	query.Fresh
	query.During
},
) (*query.Result[types.Period], error) {
	span, err := in.Span()
	if err != nil {
		return nil, err
	}
	if err := s.Wait(ctx, in.Fresh, wallet.Name); err != nil {
		return nil, err
	}
	p, asOf, err := wallet.During(ctx, s.Views, c.Merchant, span)
	if err != nil {
		return nil, err
	}
	if p.Currency == "" { // nothing has moved yet
		if err := s.View(ctx, c, func(m *domain.Merchant) { p.Currency = string(m.Profile.Currency) }); err != nil {
			return nil, err
		}
	}
	of := func(minor int64) types.Sum { return types.Sum(route.Money(minor, p.Currency)) }
	stand := func(at wallet.Stand) types.Stand {
		return types.Stand{Available: of(at.Available), Held: of(at.Held), Owed: of(at.Owed), Total: of(at.Total())}
	}
	return &query.Result[types.Period]{Position: int64(asOf), Body: types.Period{
		Opening: stand(p.Opening), Closing: stand(p.Closing), Credited: of(p.Credited), Debited: of(p.Debited), Returned: of(p.Returned), Paid: of(p.Paid), Position: int64(asOf),
		ToppedUp: of(p.ToppedUp), Reversed: of(p.Reversed), Withdrawn: of(p.Withdrawn), Recovered: of(p.Recovered), Net: of(p.Net()),
		Fees: of(p.Fees), Differences: of(p.Differences), Arrears: of(p.Arrears),
	}}, nil
}

func balances(rows []wallet.Balance) []types.Balance {
	out := make([]types.Balance, len(rows))
	for i := range rows {
		out[i] = query.BalanceOf(&rows[i])
	}
	return out
}

// balances is a page of wallets, of all merchants or of one.
func (s *Handlers) balances(ctx context.Context, merchant string, p query.Paged) (projections.Page[wallet.Balance], error) {
	if err := s.Wait(ctx, p.Fresh, wallet.Name); err != nil {
		return projections.Page[wallet.Balance]{}, err
	}
	return wallet.Balances(ctx, s.Views, merchant, p.Page())
}
