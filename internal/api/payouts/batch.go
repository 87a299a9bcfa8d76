package payouts

import (
	"bytes"
	"context"
	"errors"
	"mime"
	"net/http"
	"slices"
	"strconv"
	"sync"

	"github.com/danielgtaylor/huma/v2"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/query"
	"github.com/amends-ledger/amends/internal/api/route"
	"github.com/amends-ledger/amends/internal/network/limit"
	"github.com/amends-ledger/amends/internal/payout"
	"github.com/amends-ledger/amends/internal/payout/batch"
	"github.com/amends-ledger/amends/internal/workflow"
	"github.com/amends-ledger/amends/ledger"
	"github.com/amends-ledger/amends/projections"
	"github.com/amends-ledger/amends/projections/records"
)

const (
	// maxBatchRows bounds a batch: a person can look through the answers, and one
	// request can't take a day's quota of a whole platform.
	maxBatchRows = 1_000
	// MaxBatchBytes leaves each row of a full batch four kilobytes.
	MaxBatchBytes = 4 << 20
)

// batchRoutes adds payouts:batch and its query. The first speaks NDJSON, so that it reads and writes
// its bodies itself.
func (s *Handlers) batchRoutes() {
	rowShape := s.router.Shape(types.BatchRequest{})
	route.Add(s.router, huma.Operation{
		OperationID: "batch-payouts", Method: http.MethodPost, Path: "/v1/merchants/{merchant}/payouts:batch",
		Summary: "Request up to 1,000 payouts", Tags: []string{"payouts"}, MaxBodyBytes: MaxBatchBytes,
		Description: "Send one request per line. The response has one result per line, in the same order; rows succeed or fail independently. " +
			"The status is 200 even if rows fail. Up to 200 payouts share one verification code.",
		RequestBody: &huma.RequestBody{Required: true, Content: map[string]*huma.MediaType{route.NDJSON: {Schema: s.router.Schema(types.BatchRequest{})}}},
		Responses: map[string]*huma.Response{"200": {
			Description: "One result per row", Content: map[string]*huma.MediaType{route.NDJSON: {Schema: s.router.Schema(types.BatchRow{})}},
		}},
	}, func(ctx context.Context, c *route.Call, in *batchInput) (*huma.StreamResponse, error) {
		if kind, _, err := mime.ParseMediaType(in.Type); err != nil || kind != route.NDJSON {
			return nil, route.NewProblem(http.StatusUnsupportedMediaType, "UNSUPPORTED_MEDIA_TYPE", "the body of a batch must be "+route.NDJSON, "send Content-Type: "+route.NDJSON)
		}
		b := batches.Get().(*batchMemory)
		if err := s.batchAnswer(ctx, c, in, rowShape, b); err != nil {
			return nil, err
		}
		return &huma.StreamResponse{Body: func(hc huma.Context) {
			hc.SetHeader("Content-Type", route.NDJSON)
			_, _ = hc.BodyWriter().Write(b.out) // who is gone asks again with the same keys
			b.recycle()
		}}, nil
	})
	route.Add(s.router, huma.Operation{
		OperationID: "get-batch", Method: http.MethodGet, Path: "/v1/merchants/{merchant}/batches/{batch}",
		Summary: "List the payouts of a batch in row order", Tags: []string{"payouts"},
		Description: "Only for batches whose rows have no idempotency keys of their own. Rows that were never processed have no record.",
	}, func(ctx context.Context, c *route.Call, in *batchRead) (*query.Result[types.Payouts], error) {
		if err := s.Wait(ctx, in.Fresh, records.Name); err != nil {
			return nil, err
		}
		out := &query.Result[types.Payouts]{Body: types.Payouts{Payouts: []types.Payout{}}}
		nos := make([]string, in.Rows)
		place := make(map[string]int, in.Rows)
		for i := range nos {
			nos[i] = ledger.PayoutOfKey(c.Merchant, batch.RowKey(in.Batch, i+1))
			place[nos[i]] = i
		}
		page, err := records.Find(ctx, s.Views, records.Filter{Merchant: c.Merchant, Payouts: nos}, projections.PageOptions{Limit: in.Rows})
		if err != nil {
			return nil, err
		}
		if len(page.Rows) == 0 {
			return nil, route.NotFound("batch " + in.Batch + " not found")
		}
		slices.SortFunc(page.Rows, func(a, b records.Record) int { return place[a.Payout] - place[b.Payout] })
		out.Position = int64(page.AsOf)
		out.Body.Position = out.Position
		out.Body.Payouts, err = s.Payouts(ctx, page.Rows)
		return out, err
	})
}

type batchInput struct {
	route.OfMerchant
	route.Keyed
	query.Fresh         // only a dry run and skip_doubtful wait for a view
	DryRun       bool   `query:"dry_run" doc:"Evaluate each row as if the earlier rows had been applied, without recording anything"`
	SkipDoubtful bool   `query:"skip_doubtful" doc:"Do not request a row that would have repeats_payout or bounced_payout in a dry run. Its status is SKIPPED, and nothing is recorded"`
	Type         string `header:"Content-Type" hidden:"true"`
	RawBody      []byte
}

// batchMemory is the memory of one batch: a megabyte, for the next when it is answered.
type batchMemory struct {
	rows     []batch.Row
	requests []ledger.Request
	out      []byte
}

var batches = sync.Pool{New: func() any { return new(batchMemory) }}

func (b *batchMemory) recycle() {
	clear(b.rows)
	clear(b.requests)
	*b = batchMemory{b.rows[:0], b.requests[:0], b.out[:0]}
	batches.Put(b)
}

// batchAnswer decides all rows of a batch and answers each, a line for a line.
func (s *Handlers) batchAnswer(ctx context.Context, c *route.Call, in *batchInput, rowShape *route.Shape, b *batchMemory) error {
	key, dry := in.Key, in.DryRun
	if dry && key == "" {
		key = workflow.DryKey
	}
	if key == "" || len(key) > ledger.MaxKeyBytes {
		return ledger.ErrKeyMissing
	}
	body := bytes.TrimRight(in.RawBody, "\r\n")
	n := 1 + bytes.Count(body, []byte("\n"))
	if n > maxBatchRows {
		return route.NewProblem(http.StatusRequestEntityTooLarge, "BATCH_TOO_LARGE", "the batch is too large: "+strconv.Itoa(n)+" rows",
			"send at most "+strconv.Itoa(maxBatchRows)+" rows per batch")
	}
	if p := s.router.Charge(c, "batch-payouts", limit.BatchCost(n)-1); p != nil { // one was taken before the body was read
		return p
	}
	b.rows = slices.Grow(b.rows, n)[:n]
	outcome, err := s.runBatch(ctx, c, in, rowShape, key, body, b)
	if err != nil {
		return err
	}
	b.requests = outcome.Requests
	results := outcome.Results
	var waiting map[string]codeOf
	if !dry && slices.ContainsFunc(results, batch.AwaitsCode) {
		waiting = s.codesOf(ctx, c, results, outcome.Codes)
	}
	b.out = slices.Grow(b.out, n*rowRoom)
	next := 0                   // of the results
	dryRows := map[string]int{} // by their payout numbers
	for i := range b.rows {
		answer := types.BatchRow{Row: i + 1, RepeatsPayout: b.rows[i].Doubt.Repeats, BouncedPayout: b.rows[i].Doubt.Bounced}
		if errors.Is(b.rows[i].Err, batch.ErrDoubtful) {
			answer.Status = types.RowSkipped
			b.out = append(appendJSON(b.out, answer), '\n')
			continue
		}
		if err := b.rows[i].Err; err != nil {
			if errors.Is(err, batch.ErrTypedOrder) {
				err = route.NewProblem(http.StatusForbidden, "ORDER_FACTS_NOT_ALLOWED", err.Error(), "request this payout alone")
			}
			p := s.Failed(ctx, c, err)
			b.out = append(appendJSON(b.out, types.BatchRow{Row: i + 1, Problem: &p.Problem}), '\n')
			continue
		}
		b.out = s.appendRow(ctx, b.out, c, answer, &b.requests[next], &results[next], waiting, outcome, dryRows, dry)
		if dry && results[next].Err == nil && results[next].Receipt.Refusal() == nil {
			dryRows[results[next].Receipt.Payout()] = i + 1
		}
		next++
	}
	return nil
}

// rowRoom is what the answer to a row that was taken needs.
const rowRoom = 112

// runBatch reads the lines into b, and decides them.
func (s *Handlers) runBatch(ctx context.Context, c *route.Call, in *batchInput, rowShape *route.Shape, key string, body []byte, b *batchMemory) (*batch.Outcome, error) {
	for i := range b.rows {
		line, rest, _ := bytes.Cut(body, []byte("\n"))
		body = rest
		if p := rowShape.Read(line, &b.rows[i].BatchRequest); p != nil {
			b.rows[i].Err = p
		}
	}
	return batch.Runner{Preparer: s.Preparer, Views: s.Views}.Run(ctx, &batch.Batch{
		Merchant: c.Merchant, Key: key, Dry: in.DryRun, SkipDoubtful: in.SkipDoubtful, Rows: b.rows, Buffer: b.requests,
		Read: func(ctx context.Context, q *types.PayoutRequest) (payout.Request, error) {
			return s.readRequest(ctx, c, q)
		},
		Prepare: func(ctx context.Context, key string, asked payout.Request) ledger.Request {
			return s.prepare(ctx, c, key, asked, in.DryRun)
		},
		AwaitRecords: func() error { return s.Wait(ctx, in.Fresh, records.Name) },
	})
}

// appendRow appends the answer to a row that the ledger was asked for.
func (s *Handlers) appendRow(ctx context.Context, b []byte, c *route.Call, answer types.BatchRow, r *ledger.Request, ans *ledger.Result, waiting map[string]codeOf, outcome *batch.Outcome, dryRows map[string]int, dry bool) []byte {
	if ans.Err != nil {
		answer.Problem = &s.Failed(ctx, c, ans.Err).Problem
		return append(appendJSON(b, answer), '\n')
	}
	receipt := &ans.Receipt
	if dry {
		var err error
		if answer.Payee, answer.PayeeOrigin, err = s.requestedPayee(ctx, c.Merchant, r.Command, receipt.Events); err != nil {
			answer.Problem = &s.Failed(ctx, c, err).Problem
			return append(appendJSON(b, answer), '\n')
		}
	} else {
		answer.PayoutNo, answer.Position, answer.Replayed = receipt.Payout(), int64(receipt.Position), receipt.Repeated
	}
	if receipt.Refusal() != nil {
		answer.Problem = &s.refusedRequest(ctx, c, *r, *receipt).Problem
		answer.Problem.PayoutNo = answer.PayoutNo
		answer.RepeatsRow = dryRows[suspectedOriginal(answer.Problem)]
		return append(appendJSON(b, answer), '\n')
	}
	live, err := s.livemode(ctx, c.Merchant, receipt)
	if err == nil { // the row is accepted either way
		answer.Livemode = &live
	}
	outcome.Describe(&answer, receipt.Events)
	answer.RefundOpen = s.refundOpen(ctx, c.Merchant, receipt.Events)
	if code, ok := waiting[answer.PayoutNo]; ok {
		answer.Challenge, answer.Unsent, answer.Warnings = code.challenge, code.unsent, domain.Several(unsentWarnings(code.unsent))
		answer.Position = max(answer.Position, int64(code.position))
		return append(appendJSON(b, answer), '\n')
	}
	if answer.Unpaid != nil || answer.OtherPayouts != nil {
		return append(appendJSON(b, answer), '\n')
	}
	return appendTaken(b, &answer)
}

// suspectedOriginal returns the payout that a request seems to repeat, if that decides its refusal.
func suspectedOriginal(p *types.Problem) string {
	if p.Deciding >= len(p.Failures) || p.Failures[p.Deciding].Rule != string(domain.RuleDuplicateSuspected) {
		return ""
	}
	return p.Failures[p.Deciding].Earlier
}

// appendTaken appends the line of a row that was taken.
func appendTaken(b []byte, row *types.BatchRow) []byte {
	b = strconv.AppendInt(append(b, `{"row":`...), int64(row.Row), 10)
	b = appendMember(b, `,"payout_no":`, row.PayoutNo)
	b = appendMember(b, `,"status":`, row.Status)
	if row.Position != 0 {
		b = strconv.AppendInt(append(b, `,"position":`...), row.Position, 10)
	}
	if row.Replayed {
		b = append(b, `,"replayed":true`...)
	}
	b = appendMember(b, `,"payee":`, row.Payee)
	b = appendMember(b, `,"payee_origin":`, row.PayeeOrigin)
	b = appendMember(b, `,"repeats_payout":`, row.RepeatsPayout)
	b = appendMember(b, `,"bounced_payout":`, row.BouncedPayout)
	if row.NeedsApproval {
		b = append(b, `,"needs_approval":true`...)
	}
	if row.RefundOpen {
		b = append(b, `,"refund_open":true`...)
	}
	if row.Livemode != nil {
		b = strconv.AppendBool(append(b, `,"livemode":`...), *row.Livemode)
	}
	return append(b, '}', '\n')
}

// batchRead asks what became of a batch.
type batchRead struct {
	route.OfMerchant
	Batch string `path:"batch" maxLength:"128" doc:"Idempotency-Key of the payouts:batch request" example:"019405d2-7c1e-7000-8000-0242ac120002"`
	Rows  int    `query:"rows" minimum:"1" maximum:"1000" default:"1000" doc:"Number of rows in the batch, if known"`
	query.Fresh
}
