package books

import (
	"cmp"
	"context"
	"errors"
	"net/http"
	"strings"
	"time"

	"github.com/danielgtaylor/huma/v2"
	"github.com/prometheus/client_golang/prometheus"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/route"
	"github.com/amends-ledger/amends/internal/privacy/vault"
	"github.com/amends-ledger/amends/internal/workflow"
	"github.com/amends-ledger/amends/ledger"
	"github.com/amends-ledger/amends/projections"
	"github.com/amends-ledger/amends/projections/records"
)

// recoveryRoutes are what amends recover uses. The ledger derives their idempotency keys.
func (s *Handlers) recoveryRoutes() {
	tags := []string{"operations"}
	route.Add(s.router, huma.Operation{
		OperationID: "get-recovery", Method: http.MethodGet, Path: "/v1/recovery", Summary: "Get the recovery state and the breaks without a merchant", Tags: tags,
	}, func(ctx context.Context, _ *route.Call, _ *struct{}) (*route.Body[types.Recovery], error) {
		return s.recovery(ctx)
	})
	route.Add(s.router, huma.Operation{
		OperationID: "resume-ledger", Method: http.MethodPost, Path: "/v1/recovery:resume", Summary: "End recovery mode", Tags: tags,
		Description: "Checks nothing: book the lost payouts first. Outside recovery mode, only statements_read and checked have an effect.",
	}, func(ctx context.Context, c *route.Call, in *struct{ Body types.Resumption }) (*route.Body[types.Recovery], error) {
		if err := s.resume(c.WithPerson(ctx), in.Body); err != nil {
			return nil, err
		}
		return s.recovery(ctx)
	})
	route.Add(s.router, huma.Operation{
		OperationID: "open-unassigned-break", Method: http.MethodPost, Path: "/v1/breaks", DefaultStatus: http.StatusCreated, Tags: tags, Errors: route.CommandErrors,
		Summary: "Open a break for a payment without a merchant", Description: "Each transaction opens one break, however often it is reported.",
	}, func(ctx context.Context, c *route.Call, in *struct{ Body types.UnassignedBreak }) (*route.Written[types.Changed], error) {
		lines, err := statementLines([]types.StatementLine{in.Body.Line})
		if err != nil {
			return nil, err
		}
		receipt, err := s.unknownPayment(ctx, c, in.Body.Rail, lines[0])
		return route.Respond(http.StatusCreated, receipt, route.Changed(receipt)), err
	})
	route.Add(s.router, huma.Operation{
		OperationID: "close-unassigned-break", Method: http.MethodPost, Path: "/v1/breaks/{break}:close", Tags: tags, Errors: route.CommandErrors,
		Summary: "Close a break without a merchant", Description: "Does not change any balance. A repeat returns the first closing.",
	}, func(ctx context.Context, c *route.Call, in *struct {
		Break string `path:"break" maxLength:"128"`
		Body  types.BreakClose
	},
	) (*route.Written[types.Changed], error) {
		receipt, err := s.Ledger.CloseUnassignedBreak(c.WithPerson(ctx), domain.CloseUnassignedBreak{Break: in.Break, Resolution: in.Body.Resolution, Note: in.Body.Note})
		if err == nil && len(receipt.Events) == 0 {
			return nil, route.NotFound("break " + in.Break + " not found")
		}
		return route.Respond(http.StatusOK, receipt, route.Changed(receipt)), err
	})
	route.Add(s.router, huma.Operation{
		OperationID: "book-lost-payout", Method: http.MethodPost, Path: "/v1/merchants/{merchant}/payouts/{payout}:book", Tags: tags, Errors: route.CommandErrors,
		Summary: "Book a payout that a restore lost",
		Description: "Records the payout as paid without checking any rule; the wallet owes what it lacks. A payout number is booked once, and a retry of " +
			"the lost request returns this booking. A later call can supply the order that the booking lacked. A payout that survived and was not yet submitted becomes paid. For a transfer to a corrected account, give its reference (ending in R2 or R3) as the payout.",
	}, func(ctx context.Context, c *route.Call, in *struct {
		route.OfPayout
		Body types.LostPayout
	},
	) (*route.Written[types.Changed], error) {
		b := &in.Body
		paid, err := route.ParseMoney("money", b.Money)
		if err != nil {
			return nil, err
		}
		requester := domain.ParseActor(cmp.Or(b.RequestedBy, string(domain.RolePlatform)))
		no, transfer := transferOf(strings.ToUpper(in.Payout))
		return s.bookLost(ctx, c, requester, domain.BookLostPayout{
			Payout: no, Transfer: transfer, Money: paid, Rail: b.Rail, RailID: b.RailID, Evidence: b.Evidence, Reason: b.Reason, OrderNo: b.OrderNo,
			Replaces: b.Replaces, AdditionalTo: b.AdditionalTo,
		})
	})
}

func (s *Handlers) resume(ctx context.Context, r types.Resumption) error {
	state, err := s.Ledger.Recovery(ctx)
	if err == nil && state.Active && r.VoidAccess {
		err = s.LockLogins(ctx)
	}
	if err != nil {
		return err
	}
	if err := s.Ledger.EndRecovery(ctx, domain.EndRecovery{Note: r.Note, VoidAccess: r.VoidAccess, Complete: r.Complete}); err != nil {
		return err
	}
	if !r.StatementsRead && !r.Checked {
		return nil
	}
	return s.Ledger.CheckGap(ctx, domain.CheckGap{Since: state.Since, Manual: r.Checked})
}

func (s *Handlers) recovery(ctx context.Context) (*route.Body[types.Recovery], error) {
	breaks, err := s.Ledger.UnassignedBreaks(ctx)
	if err != nil {
		return nil, err
	}
	state, err := s.Ledger.Recovery(ctx)
	out := types.Recovery{
		Active: state.Active, Complete: state.Complete, Since: route.OptionalTime(state.Since), StartedAt: route.OptionalTime(state.StartedAt),
		Breaks: []types.UnassignedBreakOpened{},
	}
	for _, b := range breaks {
		one := types.UnassignedBreakOpened{Break: b.Break, Rail: b.Rail, Reference: b.Reference, Outcome: b.Outcome}
		if b.Theirs.Currency != "" {
			one.Money = route.WireMoney(b.Theirs)
		}
		out.Breaks = append(out.Breaks, one)
	}
	return route.OK(out), err
}

// unknownPayment opens the break for money that a rail moved for no payout of that rail.
func (s *Handlers) unknownPayment(ctx context.Context, c *route.Call, rail string, line domain.StatementLine) (ledger.Receipt, error) {
	by := c.Actor
	if by.Role != domain.RoleProcessor { // a refusal would use up the break's key
		by = domain.Actor{Role: domain.RolePlatform}
	}
	receipt, err := s.Ledger.OpenUnassignedBreak(c.WithPerson(ctx), by, domain.OpenUnassignedBreak{Rail: rail, Line: line})
	if !receipt.Repeated { // also if the break could not be stored
		s.unknown.Inc()
		s.Log.ErrorContext(ctx, "api: rail reported an unknown payment as paid", "request_id", c.RequestID, "rail", rail, "reference", line.Reference, "amount", line.Money.String())
	}
	return receipt, err
}

// countUnknown raises the alert for the payments of a merchant's statement that match no payout.
func (s *Handlers) countUnknown(receipt ledger.Receipt) {
	for _, e := range receipt.Events {
		if b, ok := e.(domain.BreakOpened); ok && !receipt.Repeated && b.Kind == domain.BreakMissingHere && b.Outcome != domain.LineFailed {
			s.unknown.Inc()
		}
	}
}

// bookLost books a lost payout for the call's merchant, with the facts and the customer of its order.
func (s *Handlers) bookLost(ctx context.Context, c *route.Call, requester domain.Actor, lost domain.BookLostPayout) (*route.Written[types.Changed], error) {
	known, err := s.recordOf(ctx, lost.Payout)
	switch {
	case err != nil:
		return nil, err
	case known != nil && (known.Merchant != c.Merchant || known.Amount != lost.Money.Minor):
		return nil, route.NewProblem(http.StatusConflict, "PAYOUT_EXISTS", "payout "+lost.Payout+" exists with another merchant or amount", "")
	}
	if lost.OrderNo != "" {
		facts, err := s.Orders.Order(ctx, c.Merchant, lost.OrderNo)
		if err != nil {
			return nil, err
		}
		if facts != nil && facts.Total.Currency == lost.Money.Currency {
			lost.Order = facts
		}
	}
	if lost.Order != nil && lost.Order.Customer != "" {
		switch customer, err := s.Vault.At(c.Merchant).SubjectOf(ctx, lost.Order.Customer); {
		case err == nil:
			lost.Customer = &customer
		case errors.Is(err, vault.ErrErased): // the payment still counts towards their limits
			lost.Customer = &domain.Subject{Pseudonym: lost.Order.Customer}
		case !errors.Is(err, vault.ErrUnknown):
			return nil, err
		}
	}
	receipt, err := s.Ledger.BookLostPayout(c.WithPerson(ctx), c.Merchant, requester, lost)
	if err != nil {
		return nil, err
	}
	if receipt.Refusal() != nil {
		return nil, s.Refused(ctx, c, c.Request("", lost), receipt)
	}
	return route.Respond(http.StatusOK, receipt, route.Changed(receipt)), nil
}

// recordOf returns the record of a payout number of any merchant, even a refused one; nil if there is none.
func (s *Handlers) recordOf(ctx context.Context, no string) (*records.Record, error) {
	if err := s.WaitForTail(ctx, records.Name); err != nil {
		return nil, err
	}
	page, err := records.Find(ctx, s.Views, records.Filter{Payout: no}, projections.PageOptions{Limit: 1})
	if err != nil || len(page.Rows) == 0 {
		return nil, err
	}
	return &page.Rows[0], nil
}

// bookFromBreak books the payment of an open MISSING_HERE break as a lost payout. It returns nil if no
// such break has the number, or if the payout exists.
func (s *Handlers) bookFromBreak(ctx context.Context, c *route.Call, no, evidence string) (*route.Written[types.Changed], error) {
	breaks, err := s.Ledger.UnassignedBreaks(ctx)
	if err != nil {
		return nil, err
	}
	own := map[string]bool{}
	if err := s.Ledger.View(ctx, c.Merchant, func(m *domain.Merchant) {
		for id, b := range m.Breaks {
			if strings.HasPrefix(b.Said, no+" ") {
				own[id] = true
			}
		}
	}); err != nil {
		return nil, err
	}
	if len(own) > 0 {
		if err := workflow.EachEvent(ctx, s.Store, c.Merchant, func(b domain.BreakOpened, _ int64, _ time.Time) {
			if own[b.Break] {
				breaks = append(breaks, b)
			}
		}); err != nil {
			return nil, err
		}
	}
	for _, b := range breaks {
		if b.Reference != no || b.Outcome != domain.LinePaid || b.Theirs == (domain.Money{}) {
			continue
		}
		if known, err := s.recordOf(ctx, no); err != nil || known != nil && known.Status != string(domain.Refused) {
			return nil, err
		}
		return s.bookLost(ctx, c, c.Actor, domain.BookLostPayout{Payout: no, Money: b.Theirs, Rail: b.Rail, RailID: b.RailID, Evidence: evidence})
	}
	return nil, nil
}

// unknownPayments are those that rails say they made, and that are of no payout here.
func unknownPayments(r prometheus.Registerer) prometheus.Counter {
	c := prometheus.NewCounter(prometheus.CounterOpts{
		Name: "amends_unknown_payments_total", Help: "Payments in rail callbacks and statements whose reference matches no payout submitted to that rail.",
	})
	r.MustRegister(c)
	return c
}
