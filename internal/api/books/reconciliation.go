package books

import (
	"context"
	"errors"
	"maps"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/amends-ledger/amends/internal/workflow"

	"github.com/danielgtaylor/huma/v2"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/route"
	"github.com/amends-ledger/amends/internal/auth/access"
	"github.com/amends-ledger/amends/internal/books/reconcile"
	"github.com/amends-ledger/amends/ledger"
	"github.com/amends-ledger/amends/projections"
	"github.com/amends-ledger/amends/projections/records"
	"github.com/amends-ledger/amends/projections/wallet"
)

const (
	closedDaysListed = 62 // two months
	monthsListed     = 24
)

// reconciliationRoutes show the state of a merchant's books, and close them.
func (s *Handlers) reconciliationRoutes() {
	tags := []string{"statements"}
	route.Add(s.router, huma.Operation{
		OperationID: "get-reconciliation", Method: http.MethodGet, Path: "/v1/merchants/{merchant}/reconciliation",
		Summary: "Retrieve open breaks with both sides, and closed days and months", Tags: tags,
	}, s.getReconciliation)
	route.Add(s.router, huma.Operation{
		OperationID: "close-day", Method: http.MethodPost, Path: "/v1/merchants/{merchant}/days:close",
		Summary: "Close a day, or a month by its last day", Tags: tags, Errors: route.CommandErrors,
		Description: "Closes the books through the day, and ties them to the Merkle root of the whole log. Does nothing if that day or a later one is closed. " +
			"For all merchants, the response has the events of the first 1,000. If one refuses, the others are still closed.",
	}, s.closeDay)
	route.Add(s.router, huma.Operation{
		OperationID: "get-bank-reconciliation", Method: http.MethodGet, Path: "/v1/bank-reconciliation",
		Summary: "Compare the statements' balances with the wallets at the end of a day", Tags: tags,
	}, func(ctx context.Context, c *route.Call, in *struct {
		Day      string `query:"day" required:"true" minLength:"10" maxLength:"10" example:"2026-03-31" doc:"Last day of the period"`
		Currency string `query:"currency" required:"true" maxLength:"3" example:"CNY" doc:"Currency of the wallets"`
		Open     string `query:"open" maxLength:"128" doc:"ID of a difference whose items to list, or of a break whose difference that is"`
		Skip     int    `query:"skip" minimum:"0" maximum:"10000000" doc:"Number of those items to leave out"`
	},
	) (*route.Body[types.BankReconciliation], error) {
		q, err := s.bankQuery(ctx, c, in.Day, in.Currency)
		if err != nil {
			return nil, err
		}
		q.Open, q.Skip = in.Open, in.Skip
		out, err := s.Books.ReconcileBank(ctx, s.Originals, q)
		if err != nil {
			return nil, err
		}
		return route.OK(out), s.namePayees(ctx, out.Differences)
	})
	route.Add(s.router, huma.Operation{
		OperationID: "decide-reconciliation", Method: http.MethodPost, Path: "/v1/bank-reconciliation/decisions",
		Summary: "Accept steps, pair or explain items of the bank reconciliation, undo that, or withdraw statement files", Tags: tags, Errors: route.CommandErrors,
		Description: "Pairing a payout with its row closes its break. Undoing a decision reverses the entry or the return that it booked. Withdrawing a file reverses the returns that only it proved, and closes the breaks that only it opened. " +
			"The file stays stored, and the payments that it booked remain.",
	}, func(ctx context.Context, c *route.Call, in *struct {
		route.Keyed
		Body types.BankDecision
	},
	) (*route.Written[types.Changed], error) {
		receipt, err := s.decide(ctx, c, c.Request(workflow.KeyOrNew(in.Key), nil), in.Body)
		return route.Respond(http.StatusOK, receipt, route.Changed(receipt)), itemProblem(err)
	})
	s.sandboxStatementRoute()
	route.Add(s.router, huma.Operation{
		OperationID: "seal-statements", Method: http.MethodPost, Path: "/v1/merchants/{merchant}/seals",
		Summary: "Seal the last completed day", Tags: []string{"statements"},
		Description: "Records the current balances, tied to the Merkle root of the whole log. Does nothing if the day is already sealed or had no activity.",
	}, func(ctx context.Context, c *route.Call, _ *route.OfMerchant) (*route.Body[types.Seals], error) {
		receipts, err := s.Books.CloseDue(ctx, c.Merchant)
		all := []types.Event{}
		for _, receipt := range receipts {
			for _, e := range route.Events(receipt) {
				e.Stream, e.EffectiveAt = domain.MerchantStream(receipt.Merchant), route.OptionalTime(receipt.EffectiveAt)
				all = append(all, e)
			}
		}
		return route.OK(types.Seals{Seals: all}), err
	})
}

func (s *Handlers) bankQuery(ctx context.Context, c *route.Call, day, currency string) (reconcile.BankQuery, error) {
	q := reconcile.BankQuery{Day: day, Currency: domain.Currency(currency), SameAccount: s.SameAccount, Role: c.Actor.Role, Merchants: map[string][]string{}}
	if s.Rails == nil {
		return q, nil
	}
	configured, err := s.Rails(ctx, false)
	for _, r := range configured {
		if !r.Closed {
			q.Merchants[r.Rail] = r.Merchants
		}
	}
	return q, err
}

// namePayees lets a person compare the candidates with the name on the bank's statement.
func (s *Handlers) namePayees(ctx context.Context, list []types.Difference) error {
	for _, d := range list {
		for i, c := range d.Candidates {
			page, err := records.Find(ctx, s.Views, records.Filter{Merchant: c.Merchant, Payouts: []string{c.PayoutNo}}, projections.PageOptions{Limit: 1})
			if err == nil && len(page.Rows) > 0 {
				d.Candidates[i].Payee, _, err = s.Privacy.MaskedPayee(ctx, c.Merchant, page.Rows[0].Payee)
			}
			if err != nil {
				return err
			}
		}
	}
	return nil
}

// HasOpenReturn reports whether a bank's return that may be the merchant's waits to be assigned.
func (s *Handlers) HasOpenReturn(ctx context.Context, c *route.Call, currency string) (bool, error) {
	return s.Books.HasOpenReturn(ctx, s.Originals, c.Merchant, domain.Currency(currency), func() (reconcile.BankQuery, error) {
		return s.bankQuery(ctx, c, "", currency)
	})
}

func (s *Handlers) decide(ctx context.Context, c *route.Call, r ledger.Request, d types.BankDecision) (ledger.Receipt, error) {
	q, err := s.bankQuery(ctx, c, d.Day, d.Currency)
	if err != nil {
		return ledger.Receipt{}, err
	}
	why := strings.TrimSpace(d.Why)
	if d.Action == "accept" {
		return s.Books.Accept(ctx, s.Originals, q, r, reconcile.Acceptance{IDs: d.Items, Why: why, Payout: strings.ToUpper(d.PayoutNo), Merchant: d.Wallet})
	}
	return s.Books.Decide(ctx, s.Originals, q, r, domain.DecideReconciliation{Action: d.Action, Items: d.Items, Why: why})
}

// itemProblem gives a rejected decision its code.
func itemProblem(err error) error {
	for code, reason := range map[string]error{
		"ITEM_NOT_OPEN": reconcile.ErrNotOpen, "ITEMS_UNBALANCED": reconcile.ErrUnbalanced, "ITEM_KIND_WRONG": reconcile.ErrWrongKind, "ITEM_MAYBE_BOOKED": reconcile.ErrMaybeBooked,
		"ITEM_OTHER_MERCHANT": reconcile.ErrOtherShop, "ITEM_HAS_NO_STEP": reconcile.ErrNoStep, "ITEM_PAYOUT_WRONG": reconcile.ErrNotItsPayout,
	} {
		if errors.Is(err, reason) {
			return route.NewProblem(http.StatusConflict, code, err.Error(), "")
		}
	}
	return err
}

func (s *Handlers) getReconciliation(ctx context.Context, c *route.Call, _ *route.OfMerchant) (*route.Body[types.Reconciliation], error) {
	out := types.Reconciliation{ClosedDays: []types.ClosedDay{}}
	zone := s.Zone(ctx, c.Merchant)
	now := s.Clock.Now().In(zone)
	var sealed domain.Seal
	if err := s.View(ctx, c, func(m *domain.Merchant) {
		sealed = m.Sealed
		if day, due := m.SealDue(now, zone); due {
			out.DueDay = day
		}
	}); err != nil {
		return nil, err
	}
	if err := s.WaitForTail(ctx, wallet.Name); err != nil {
		return nil, err
	}
	books, err := wallet.BooksOf(ctx, s.Views, c.Merchant, closedDaysListed)
	if err != nil {
		return nil, err
	}
	if out.Breaks, err = s.Books.OpenBreaks(ctx, c.Merchant, books.OpenBreaks, c.Actor.Role); err != nil {
		return nil, err
	}
	for _, b := range books.Seals {
		day, err := s.closedDay(ctx, c.Merchant, b)
		if err != nil {
			return nil, err
		}
		out.ClosedDays = append(out.ClosedDays, day)
	}
	registered := now
	if books.RegisteredAt != 0 {
		registered = books.RegisteredAt.Time().In(zone)
	}
	out.Today, out.Months = now.Format(time.DateOnly), bookMonths(registered, now, sealed)
	out.TodayClosed = sealed.Day >= out.Today
	out.Rails, err = s.statementRails(ctx, c, books.Rails)
	return route.OK(out), err
}

// closedDay has the balances at the day's end. Those in the event are of the moment of closing.
func (s *Handlers) closedDay(ctx context.Context, merchant string, b wallet.Booked[domain.StatementSealed]) (types.ClosedDay, error) {
	e, currency := &b.Event, string(b.Event.Available.Currency)
	day, err := projections.SpanText{Day: e.Day}.Read()
	if err != nil {
		return types.ClosedDay{}, err
	}
	p, _, err := wallet.During(ctx, s.Views, merchant, day)
	return types.ClosedDay{
		Day: e.Day, Early: e.Early, Available: route.Money(p.Closing.Available, currency), Held: route.Money(p.Closing.Held, currency),
		ClosedAt: b.EffectiveAt.Time(), ClosedBy: b.Actor,
	}, err
}

// bookMonths lists the months from now back to first. Both are in the merchant's time zone.
func bookMonths(first, now time.Time, sealed domain.Seal) (all []types.BookMonth) {
	const layout = "2006-01"
	for back := range monthsListed {
		end := time.Date(now.Year(), now.Month()+1-time.Month(back), 0, 0, 0, 0, 0, time.UTC)
		m := types.BookMonth{Month: end.Format(layout), LastDay: end.Format(time.DateOnly), State: "closed"}
		switch {
		case back == 0:
			m.State = "running"
		case m.Month < first.Format(layout):
			return all
		case m.LastDay > sealed.Day:
			m.State = "due"
		}
		all = append(all, m)
	}
	return all
}

// statementRails adds the configured rails to those that were used, for a caller who may list them.
func (s *Handlers) statementRails(ctx context.Context, c *route.Call, used []string) ([]types.StatementRail, error) {
	names := map[string]bool{}
	for _, name := range used {
		names[name] = true
	}
	platformWide := access.Of("list-rails").Decide(c.Principal, domain.Actor{}, "") == nil || slices.Contains(s.router.ClosingOperations(ctx, c.Principal), "list-rails")
	if platformWide && s.Rails != nil {
		configured, err := s.Rails(ctx, false)
		if err != nil {
			return nil, err
		}
		for _, r := range configured {
			names[r.Rail] = names[r.Rail] || !r.Closed
		}
	}
	all := []types.StatementRail{}
	for _, name := range slices.Sorted(maps.Keys(names)) {
		r := types.StatementRail{Rail: name}
		if platformWide && s.SameAccount != nil {
			r.SameAccount = s.SameAccount(name)
		}
		if names[name] {
			all = append(all, r)
		}
	}
	return all, nil
}
