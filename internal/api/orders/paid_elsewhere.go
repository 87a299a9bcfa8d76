package orders

import (
	"cmp"
	"context"
	"net/http"
	"slices"
	"strings"

	"github.com/danielgtaylor/huma/v2"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/route"
	"github.com/amends-ledger/amends/internal/orders/purchase"
	"github.com/amends-ledger/amends/internal/text/redact"
	"github.com/amends-ledger/amends/internal/workflow"
	"github.com/amends-ledger/amends/ledger"
)

// maxElsewhereBytes fits the longest rows of a full batch.
const maxElsewhereBytes = 1 << 20

// paidElsewhereRoutes record and withdraw compensations that the ledger did not pay.
func (s *Handlers) paidElsewhereRoutes(path string) {
	route.Add(s.router, huma.Operation{
		OperationID: "record-paid-elsewhere", Method: http.MethodPost, Path: path,
		Summary: "Record a compensation that was paid elsewhere", Tags: []string{"orders"}, Errors: route.CommandErrors,
		Description: "It counts toward the order's limits, and a further payout for its reason is a suspected duplicate. It moves no money, and is in no report. " +
			"The order must be known. Repeating an external number records nothing.",
	}, s.recordPaidElsewhere)
	route.Add(s.router, huma.Operation{
		OperationID: "withdraw-paid-elsewhere", Method: http.MethodPost, Path: path + ":withdraw",
		Summary: "Withdraw the record of a compensation that was paid elsewhere", Tags: []string{"orders"}, Errors: route.CommandErrors,
		Description: "An owner cannot withdraw what the platform has recorded. Withdrawing a record that the order does not have records nothing.",
	}, s.withdrawPaidElsewhere)
	route.Add(s.router, huma.Operation{
		OperationID: "batch-paid-elsewhere", Method: http.MethodPost, Path: "/v1/merchants/{merchant}/paid-elsewhere:batch", MaxBodyBytes: maxElsewhereBytes,
		Summary: "Record or withdraw multiple compensations that were paid elsewhere", Tags: []string{"orders"},
		Description: "Each row succeeds or fails on its own. Sending the rows again changes nothing.",
	}, s.batchPaidElsewhere)
}

type recordInput struct {
	OfOrder
	route.Keyed
	Body types.PaidElsewhereRequest
}

func (s *Handlers) recordPaidElsewhere(ctx context.Context, c *route.Call, in *recordInput) (*route.Written[types.Changed], error) {
	cost, facts, err := s.Purchases.CostOfRecord(ctx, c.Merchant, in.Order)
	if err != nil {
		return nil, err
	}
	command, err := recordOf(&cost, facts, &in.Body)
	if err != nil {
		return nil, err
	}
	command.Source = cmp.Or(command.Source, domain.SourceManual)
	out, err := s.Change(ctx, c, in.Key, command)
	if err == nil && cost.ExceedsTotal(command.Money.Minor) {
		out.Body.Warnings = append(out.Body.Warnings, types.WarningRecordExceedsTotal)
	}
	return out, err
}

func recordOf(cost *purchase.Cost, order *domain.OrderFacts, q *types.PaidElsewhereRequest) (c domain.RecordPaidElsewhere, err error) {
	c.OrderNo, c.Reason, c.External = cost.OrderOfRecord(domain.ElsewhereNo(q.External)), q.Reason, q.External
	c.Note, c.Source = redact.Personal(q.Note, c.OrderNo), q.Source
	if order != nil {
		c.OrderCustomer = order.Customer
	}
	if q.PaidAt != nil {
		c.PaidAt = q.PaidAt.UTC()
	}
	c.Money, err = route.ParseMoney("money", q.Money)
	return c, err
}

type withdrawalInput struct {
	OfOrder
	route.Keyed
	Body types.PaidElsewhereWithdrawal
}

func (s *Handlers) withdrawPaidElsewhere(ctx context.Context, c *route.Call, in *withdrawalInput) (*route.Written[types.Changed], error) {
	cost, _, err := s.Purchases.CostOfRecord(ctx, c.Merchant, in.Order)
	if err != nil {
		return nil, err
	}
	return s.Change(ctx, c, in.Key, withdrawalOf(&cost, strings.ToUpper(in.Body.Number)))
}

func withdrawalOf(cost *purchase.Cost, number string) domain.WithdrawPaidElsewhere {
	return domain.WithdrawPaidElsewhere{OrderNo: cost.OrderOfRecord(number), Number: number}
}

type elsewhereBatchInput struct {
	route.OfMerchant
	DryRun bool `query:"dry_run" doc:"Return the results without recording anything"`
	Body   types.PaidElsewhereBatch
}

func (s *Handlers) batchPaidElsewhere(ctx context.Context, c *route.Call, in *elsewhereBatchInput) (_ *route.Body[types.PaidElsewhereResults], err error) {
	if err := s.View(ctx, c, func(*domain.Merchant) {}); err != nil {
		return nil, err
	}
	results := make([]types.PaidElsewhereResult, len(in.Body.Rows))
	requests, of := s.requestsOf(ctx, c, &in.Body, results)
	var answers []ledger.Result
	if in.DryRun {
		answers, err = s.Ledger.CheckBatch(ctx, c.Merchant, requests)
	} else {
		answers = s.Ledger.DoBatch(ctx, requests)
	}
	for i, answer := range answers {
		switch {
		case answer.Err != nil:
			of[i].Problem = &s.Failed(ctx, c, answer.Err).Problem
		case answer.Receipt.Refusal() != nil:
			of[i].Problem = &s.Refused(ctx, c, requests[i], answer.Receipt).Problem
		default:
			of[i].Changed = slices.ContainsFunc(answer.Receipt.Events, changesRecord)
			of[i].SourceChanged = slices.ContainsFunc(answer.Receipt.Events, changesSource)
		}
	}
	return route.OK(types.PaidElsewhereResults{Rows: results}), err
}

// requestsOf returns a request for each row whose order is found, and the result that belongs to it.
func (s *Handlers) requestsOf(ctx context.Context, c *route.Call, batch *types.PaidElsewhereBatch, results []types.PaidElsewhereResult) (requests []ledger.Request, of []*types.PaidElsewhereResult) {
	if s.Purchases.HasSource(c.Merchant) {
		var numbers []string
		for i := range batch.Rows {
			numbers = append(numbers, batch.Rows[i].OrderNo)
		}
		ctx = s.Purchases.Prefetch(ctx, c.Merchant, numbers)
	}
	listed := map[[2]string]bool{} // or equal rows would multiply the response
	for i := range batch.Rows {
		command, err := s.commandOf(ctx, c.Merchant, &batch.Rows[i], batch, &results[i])
		if err != nil {
			results[i].Problem = &s.Failed(ctx, c, err).Problem
			continue
		}
		if results[i].Skipped {
			key := [2]string{results[i].OrderNo, batch.Rows[i].Money.Amount}
			if listed[key] {
				results[i].Alike = nil
			}
			listed[key] = true
			continue
		}
		requests, of = append(requests, c.Request(workflow.KeyOrNew(""), command)), append(of, &results[i])
	}
	return requests, of
}

// commandOf also notes in the result what it finds out about the row's order. A skipped row has no command.
func (s *Handlers) commandOf(ctx context.Context, merchant string, row *types.PaidElsewhereRow, batch *types.PaidElsewhereBatch, result *types.PaidElsewhereResult) (domain.Command, error) {
	cost, facts, err := s.Purchases.CostOfRecord(ctx, merchant, row.OrderNo)
	if err != nil {
		return nil, err
	}
	result.OrderNo = cost.Numbers[0]
	if cost.Paid > 0 {
		result.OrderTotal = workflow.WireMoney(domain.Money{Minor: cost.Paid, Currency: cost.Currency})
	}
	money, err := route.ParseMoney("money", row.Money)
	if err != nil {
		return nil, err
	}
	if result.PayoutNo, err = s.Purchases.ReceivedPayout(ctx, merchant, &cost, money.Minor); err != nil {
		return nil, err
	}
	if batch.SkipAlike && len(cost.Elsewhere) > 0 {
		amount := *workflow.WireMoney(money)
		alike := slices.DeleteFunc(cost.PaidElsewhere(), func(e types.PaidElsewhere) bool { return e.Money != amount })
		if len(alike) > 0 {
			result.Skipped, result.Alike = true, &alike
			return nil, nil
		}
	}
	if batch.Withdraw {
		withdrawal := withdrawalOf(&cost, domain.ElsewhereNo(row.External))
		withdrawal.Source = row.Source
		return withdrawal, nil
	}
	command, err := recordOf(&cost, facts, &row.PaidElsewhereRequest)
	result.Similar = cost.Resembles(command.Money.Minor, command.PaidAt)
	result.AboveTotal = cost.ExceedsTotal(command.Money.Minor)
	result.BeforeOrder = purchase.PaidBeforeOrder(command.PaidAt, facts)
	return command, err
}

// changesRecord is false for the adoption of a policy, which may come first.
func changesRecord(e domain.Event) bool {
	switch e.(type) {
	case domain.PaidElsewhereRecorded, domain.PaidElsewhereWithdrawn:
		return true
	}
	return false
}

func changesSource(e domain.Event) bool {
	_, ok := e.(domain.PaidElsewhereSourceChanged)
	return ok
}
