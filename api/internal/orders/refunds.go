package orders

import (
	"context"
	"crypto/sha256"
	"fmt"
	"net/http"

	"github.com/danielgtaylor/huma/v2"

	"github.com/amends-ledger/amends/api/internal/route"
	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/ledger"
	"github.com/amends-ledger/amends/orders"
	"github.com/amends-ledger/amends/projections/exposure"
)

// refundRoutes report and correct the refunds of an order.
func (s *Handlers) refundRoutes(path string) {
	route.Add(s.router, huma.Operation{
		OperationID: "observe-refund", Method: http.MethodPost, Path: path, DefaultStatus: http.StatusCreated,
		Summary: "Record a refund on an order", Tags: []string{"orders"}, Errors: route.CommandErrors,
		Description: "Refunds are made outside the ledger and ignore payouts. The response warns if this refund and a payout may compensate for the same problem, " +
			"if the order is unknown, or if its refunds exceed its total.",
	}, func(ctx context.Context, c *route.Call, in *struct {
		OfOrder
		route.Keyed
		DryRun bool `query:"dry_run" doc:"Return warnings without recording anything. Use before issuing the refund"`
		Body   types.Refund
	},
	) (*route.Written[types.Changed], error) {
		m, err := route.ParseMoney("money", in.Body.Money)
		if err != nil {
			return nil, err
		}
		if in.Order, err = s.refundedOrder(ctx, c.Merchant, in.Order, in.Body.Reference); err != nil {
			return nil, err
		}
		decide := s.Do
		if in.DryRun {
			decide = s.DryRun
		}
		receipt, err := decide(ctx, c, in.Key, domain.ObserveRefund{OrderNo: in.Order, Money: m, Reference: in.Body.Reference})
		if err != nil {
			return nil, err
		}
		if !in.DryRun {
			s.logUnchecked(ctx, c, s.checkRefundedParts(ctx, c, in.Order))
		}
		var unrecorded int64
		if in.DryRun && !receipt.Repeated && len(receipt.Events) > 0 {
			unrecorded = m.Minor
		}
		return s.refundResponse(ctx, c, http.StatusCreated, receipt, in.Order, unrecorded)
	})
	route.Add(s.router, huma.Operation{
		OperationID: "correct-refund", Method: http.MethodPost, Path: path + ":correct",
		Summary: "Correct or reverse a recorded refund", Tags: []string{"orders"}, Errors: route.CommandErrors,
		Description: "Sets the amount of the refund with this reference; zero reverses it. The original report stays in the log.",
	}, func(ctx context.Context, c *route.Call, in *struct {
		OfOrder
		route.Keyed
		Body types.RefundCorrection
	},
	) (*route.Written[types.Changed], error) {
		m, err := route.ParseMoney("money", in.Body.Money)
		if err != nil {
			return nil, err
		}
		if in.Order, err = s.refundedOrder(ctx, c.Merchant, in.Order, in.Body.Reference); err != nil {
			return nil, err
		}
		receipt, err := s.Do(ctx, c, in.Key, domain.CorrectRefund{OrderNo: in.Order, Money: m, Reference: in.Body.Reference})
		if err != nil {
			return nil, err
		}
		return s.refundResponse(ctx, c, http.StatusOK, receipt, in.Order, 0)
	})
}

// refundResponse adds warnings that depend on the order's facts, which the ledger does not
// have. unrecorded is the amount of a dry run. After an error here, a retry is safe.
func (s *Handlers) refundResponse(ctx context.Context, c *route.Call, status int, receipt ledger.Receipt, order string, unrecorded int64) (*route.Written[types.Changed], error) {
	facts, err := s.finder().OfPayout(ctx, c.Merchant, order)
	if err != nil {
		return nil, err
	}
	var known domain.Order
	if err := s.Ledger.ViewOrder(ctx, c.Merchant, order, func(m *domain.Merchant) {
		if o := m.Orders[order]; o != nil {
			known = domain.Order{Total: o.Total, Refunded: o.Refunded}
		}
	}); err != nil {
		return nil, err
	}
	if facts != nil {
		known.Total = facts.Total.Minor
	}
	body := route.Changed(receipt)
	switch refunded := known.Refunded + unrecorded; {
	case refunded == 0:
	case facts == nil && known.Total == 0:
		body.Warnings = []string{types.WarningRefundOrderUnknown}
	case refunded > known.Total:
		body.Warnings = []string{types.WarningRefundExceedsTotal}
	}
	return route.Respond(status, receipt, body), nil
}

// warnOfRefunds raises a warning for each order that was just stored with a refund that its payouts
// did not know of. The orders are stored whatever happens here, so a failure is only logged;
// storing them again repeats the check.
func (s *Handlers) warnOfRefunds(ctx context.Context, c *route.Call, stored []orders.Patch) {
	policy, err := s.OrderPolicy(ctx, c)
	s.logUnchecked(ctx, c, err)
	var refunded []string
	ended := map[string]bool{} // by state: an import has thousands of orders and few states
	for i := range stored {
		p := &stored[i]
		if _, read := ended[p.Facts.State]; !read {
			ended[p.Facts.State] = mayBeRefunded(p.Facts.State, policy)
		}
		if p.Facts.Refunded.Minor > 0 || len(p.Refunds) > 0 || ended[p.Facts.State] {
			refunded = append(refunded, p.Facts.ID)
		}
	}
	if len(refunded) > 0 {
		s.logUnchecked(ctx, c, s.checkRefunded(ctx, c, refunded))
	}
}

// mayBeRefunded includes a closed order, which is stored as refunded if it was shipped. policy may be nil.
func mayBeRefunded(said string, policy *domain.Policy) bool {
	state := domain.OrderState(said)
	if policy != nil {
		state, _ = policy.ReadOrderState(said)
	}
	return state == domain.OrderRefunded || state == domain.OrderCancelled
}

// checkRefundedParts warns of the payouts under a purchase's other numbers: ObserveRefund sees only its own.
func (s *Handlers) checkRefundedParts(ctx context.Context, c *route.Call, orderNo string) error {
	facts, err := s.finder().OfPayout(ctx, c.Merchant, orderNo)
	if err != nil || len(partsOf(facts)) == 0 {
		return err
	}
	return s.checkRefunded(ctx, c, partsOf(facts))
}

func (s *Handlers) logUnchecked(ctx context.Context, c *route.Call, err error) {
	if err != nil {
		s.Log.WarnContext(ctx, "api: cannot check stored orders for refunds after payouts", "request_id", c.RequestID, "error", route.SafeDetail(err.Error()))
	}
}

func (s *Handlers) checkRefunded(ctx context.Context, c *route.Call, numbers []string) error {
	if err := s.WaitForTail(ctx, exposure.Name); err != nil {
		return err
	}
	numbers, err := s.finder().WithParts(ctx, c.Merchant, numbers)
	if err != nil {
		return err
	}
	payouts, err := exposure.PayoutsOn(ctx, s.Views, c.Merchant, numbers)
	if err != nil {
		return err
	}
	checked := map[[2]string]bool{}
	for _, p := range payouts {
		if order := [2]string{p.Merchant, p.OrderNo}; !checked[order] {
			checked[order] = true
			if err := s.checkRefundedOrder(ctx, c, p.Merchant, p.OrderNo); err != nil {
				return fmt.Errorf("order %s: %w", p.OrderNo, err)
			}
		}
	}
	return nil
}

func (s *Handlers) checkRefundedOrder(ctx context.Context, c *route.Call, merchant, no string) error {
	facts, err := s.finder().OfPayout(ctx, merchant, no)
	if err != nil || facts == nil {
		return err
	}
	story, err := exposure.Show(ctx, s.Views, merchant, no)
	if err != nil {
		return err
	}
	policy, err := s.OrderPolicy(ctx, &route.Call{Merchant: merchant})
	if err != nil {
		return err
	}
	facts.Refunded = domain.Money{Minor: orders.RefundOf(facts, policy).Minor, Currency: facts.Total.Currency}
	if facts.Parts != nil {
		whole, _, err := s.story(ctx, merchant, no, facts)
		if err != nil {
			return err
		}
		facts.Refunded.Minor = max(facts.Refunded.Minor, whole.Observed)
	}
	// What has left the total was refunded or split off. It matters once the rest is less than the payouts.
	lost := story.Paid - facts.Total.Minor
	if lost > 0 && story.Compensated-story.Allowance > facts.Total.Minor-facts.Refunded.Minor {
		facts.Total.Minor += lost
		facts.Refunded.Minor += lost
	}
	known := story.Refunded()
	for _, w := range story.Warnings {
		known = max(known, w.Refunded)
	}
	if facts.Refunded.Minor <= known || string(facts.Total.Currency) != story.Currency {
		return nil
	}
	command := domain.CheckRefunded{OrderNo: no, Total: facts.Total, Refunded: facts.Refunded}
	key := fmt.Sprintf("refunded:%x", sha256.Sum256(fmt.Append(nil, c.Actor, command))) // two uploads at once warn once
	_, err = s.Ledger.Do(ctx, ledger.Request{Merchant: merchant, Key: key, Actor: c.Actor, Via: c.Via, Person: c.Principal.Person, Credential: c.Principal.Credential, Command: command})
	return err
}
