package api

import (
	"cmp"
	"context"
	"errors"
	"net/http"
	"strings"
	"time"

	"github.com/danielgtaylor/huma/v2"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/workflow"
	"github.com/amends-ledger/amends/ledger"
	"github.com/amends-ledger/amends/projections"
	"github.com/amends-ledger/amends/projections/records"
	"github.com/amends-ledger/amends/vault"
)

// recoveryRoutes are what amends recover uses. The ledger derives their idempotency keys.
func (s *Server) recoveryRoutes() {
	tags := []string{"operations"}
	register(s, huma.Operation{
		OperationID: "get-recovery", Method: http.MethodGet, Path: "/v1/recovery", Summary: "Get the recovery state and the breaks without a merchant", Tags: tags,
	}, func(ctx context.Context, _ *call, _ *struct{}) (*bodyOf[types.Recovery], error) {
		return s.recovery(ctx)
	})
	register(s, huma.Operation{
		OperationID: "resume-ledger", Method: http.MethodPost, Path: "/v1/recovery:resume", Summary: "End recovery mode", Tags: tags,
		Description: "Checks nothing: book the lost payouts first. Has no effect outside recovery mode.",
	}, func(ctx context.Context, _ *call, in *struct{ Body types.Resumption }) (*bodyOf[types.Recovery], error) {
		if err := s.o.Ledger.Resume(ctx, in.Body.Note); err != nil {
			return nil, err
		}
		return s.recovery(ctx)
	})
	register(s, huma.Operation{
		OperationID: "open-unassigned-break", Method: http.MethodPost, Path: "/v1/breaks", DefaultStatus: http.StatusCreated, Tags: tags, Errors: commandErrors,
		Summary: "Open a break for a payment without a merchant", Description: "Each transaction opens one break, however often it is reported.",
	}, func(ctx context.Context, c *call, in *struct{ Body types.UnassignedBreak }) (*written[types.Changed], error) {
		lines, err := statementLines([]types.StatementLine{in.Body.Line})
		if err != nil {
			return nil, err
		}
		receipt, err := s.unknownPayment(ctx, c, in.Body.Rail, lines[0])
		return answered(http.StatusCreated, receipt, changed(receipt)), err
	})
	register(s, huma.Operation{
		OperationID: "close-unassigned-break", Method: http.MethodPost, Path: "/v1/breaks/{break}:close", Tags: tags, Errors: commandErrors,
		Summary: "Close a break without a merchant", Description: "Does not change any balance. A repeat returns the first closing.",
	}, func(ctx context.Context, _ *call, in *struct {
		Break string `path:"break" maxLength:"128"`
		Body  types.BreakClose
	},
	) (*written[types.Changed], error) {
		receipt, err := s.o.Ledger.CloseUnassignedBreak(ctx, domain.CloseUnassignedBreak{Break: in.Break, Resolution: in.Body.Resolution, Note: in.Body.Note})
		if err == nil && len(receipt.Events) == 0 {
			return nil, notFound("break " + in.Break + " not found")
		}
		return answered(http.StatusOK, receipt, changed(receipt)), err
	})
	register(s, huma.Operation{
		OperationID: "book-lost-payout", Method: http.MethodPost, Path: "/v1/merchants/{merchant}/payouts/{payout}:book", Tags: tags, Errors: commandErrors,
		Summary: "Book a payout that a restore lost",
		Description: "Records the payout as paid without checking any rule; the wallet owes what it lacks. A payout number is booked once, and a retry of " +
			"the lost request returns this booking. A payout that survived and was not yet submitted becomes paid. For a transfer to a corrected account, give its reference (ending in R2 or R3) as the payout.",
	}, func(ctx context.Context, c *call, in *struct {
		OfPayout
		Body types.LostPayout
	},
	) (*written[types.Changed], error) {
		b := &in.Body
		paid, err := amount("money", b.Money)
		if err != nil {
			return nil, err
		}
		requester := domain.ParseActor(cmp.Or(b.RequestedBy, string(domain.RolePlatform)))
		no, transfer := transferOf(strings.ToUpper(in.Payout))
		return s.bookLost(ctx, c, requester, domain.BookLostPayout{
			Payout: no, Transfer: transfer, Money: paid, Rail: b.Rail, RailID: b.RailID, Evidence: b.Evidence, Reason: b.Reason, OrderNo: b.OrderNo,
		})
	})
}

func (s *Server) recovery(ctx context.Context) (*bodyOf[types.Recovery], error) {
	breaks, err := s.o.Ledger.UnassignedBreaks(ctx)
	if err != nil {
		return nil, err
	}
	state, err := s.o.Ledger.Recovery(ctx)
	out := types.Recovery{Active: state.Active, Since: moment(state.Since), StartedAt: moment(state.StartedAt), Breaks: []types.UnassignedBreakOpened{}}
	for _, b := range breaks {
		one := types.UnassignedBreakOpened{Break: b.Break, Rail: b.Rail, Reference: b.Reference, Outcome: b.Outcome}
		if b.Theirs.Currency != "" {
			one.Money = wireMoney(b.Theirs)
		}
		out.Breaks = append(out.Breaks, one)
	}
	return &bodyOf[types.Recovery]{out}, err
}

// unknownPayment opens the break for money that a rail moved for no payout of that rail.
func (s *Server) unknownPayment(ctx context.Context, c *call, rail string, line domain.StatementLine) (ledger.Receipt, error) {
	by := c.actor
	if by.Role != domain.RoleProcessor { // a refusal would use up the break's key
		by = domain.Actor{Role: domain.RolePlatform}
	}
	receipt, err := s.o.Ledger.OpenUnassignedBreak(ctx, by, domain.OpenUnassignedBreak{Rail: rail, Line: line})
	if !receipt.Repeated { // also if the break could not be stored
		s.unknown.Inc()
		s.o.Log.ErrorContext(ctx, "api: rail reported an unknown payment as paid", "request_id", c.requestID, "rail", rail, "reference", line.Reference, "amount", line.Money.String())
	}
	return receipt, err
}

// countUnknown raises the alert for the payments of a merchant's statement that match no payout.
func (s *Server) countUnknown(receipt ledger.Receipt) {
	for _, e := range receipt.Events {
		if b, ok := e.(domain.BreakOpened); ok && !receipt.Repeated && b.Kind == domain.BreakMissingHere && b.Outcome != domain.LineFailed {
			s.unknown.Inc()
		}
	}
}

// bookLost books a lost payout for the call's merchant, with the facts and the customer of its order.
func (s *Server) bookLost(ctx context.Context, c *call, requester domain.Actor, lost domain.BookLostPayout) (*written[types.Changed], error) {
	known, err := s.recordOf(ctx, lost.Payout)
	switch {
	case err != nil:
		return nil, err
	case known != nil && (known.Merchant != c.merchant || known.Amount != lost.Money.Minor):
		return nil, newProblem(http.StatusConflict, "PAYOUT_EXISTS", "payout "+lost.Payout+" exists with another merchant or amount", "")
	}
	if lost.OrderNo != "" {
		facts, err := s.o.Orders.Order(ctx, c.merchant, lost.OrderNo)
		if err != nil {
			return nil, err
		}
		if facts != nil && facts.Total.Currency == lost.Money.Currency {
			lost.Order = facts
		}
	}
	if lost.Order != nil && lost.Order.Customer != "" {
		switch customer, err := s.o.Vault.At(c.merchant).SubjectOf(ctx, lost.Order.Customer); {
		case err == nil:
			lost.Customer = &customer
		case errors.Is(err, vault.ErrErased): // the payment still counts towards their limits
			lost.Customer = &domain.Subject{Pseudonym: lost.Order.Customer}
		case !errors.Is(err, vault.ErrUnknown):
			return nil, err
		}
	}
	receipt, err := s.o.Ledger.BookLostPayout(ctx, c.merchant, requester, lost)
	if err != nil {
		return nil, err
	}
	if receipt.Refusal() != nil {
		return nil, s.refused(ctx, c, c.request("", lost), receipt)
	}
	return answered(http.StatusOK, receipt, changed(receipt)), nil
}

// recordOf returns the record of a payout number of any merchant, even a refused one; nil if there is none.
func (s *Server) recordOf(ctx context.Context, no string) (*records.Record, error) {
	if err := s.reader.WaitForTail(ctx, records.Name); err != nil {
		return nil, err
	}
	page, err := records.Find(ctx, s.o.Views, records.Filter{Payout: no}, projections.PageOptions{Limit: 1})
	if err != nil || len(page.Rows) == 0 {
		return nil, err
	}
	return &page.Rows[0], nil
}

// bookFromBreak books the payment of an open MISSING_HERE break as a lost payout. It returns nil if no
// such break has the number, or if the payout exists.
func (s *Server) bookFromBreak(ctx context.Context, c *call, no, evidence string) (*written[types.Changed], error) {
	breaks, err := s.o.Ledger.UnassignedBreaks(ctx)
	if err != nil {
		return nil, err
	}
	own := map[string]bool{}
	if err := s.o.Ledger.View(ctx, c.merchant, func(m *domain.Merchant) {
		for id, b := range m.Breaks {
			if strings.HasPrefix(b.Said, no+" ") {
				own[id] = true
			}
		}
	}); err != nil {
		return nil, err
	}
	if len(own) > 0 {
		if err := workflow.EachEvent(ctx, s.o.Store, c.merchant, func(b domain.BreakOpened, _ int64, _ time.Time) {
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
		return s.bookLost(ctx, c, c.actor, domain.BookLostPayout{Payout: no, Money: b.Theirs, Rail: b.Rail, RailID: b.RailID, Evidence: evidence})
	}
	return nil, nil
}
