package audit

import (
	"context"
	"net/http"
	"slices"
	"time"

	"github.com/danielgtaylor/huma/v2"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/query"
	"github.com/amends-ledger/amends/internal/api/route"
	"github.com/amends-ledger/amends/internal/audit"
	"github.com/amends-ledger/amends/internal/audit/fraud"
	"github.com/amends-ledger/amends/internal/derive/promise"
	"github.com/amends-ledger/amends/internal/eventlog/logindex"
	"github.com/amends-ledger/amends/projections"
	"github.com/amends-ledger/amends/projections/records"
)

// sampleRoutes draw payouts to look at, and tell of those that stand out.
func (s *Handlers) sampleRoutes() {
	route.Add(s.router, huma.Operation{
		OperationID: "draw-sample", Method: http.MethodGet, Path: "/v1/audit/sample",
		Summary: "Select a verifiable random sample of payouts", Tags: []string{"audit"}, Errors: []int{http.StatusConflict},
		Description: "Samples the payouts accepted in a month. The selection depends only on the seed and the log's tree head, so anyone can reproduce it.",
	}, s.drawSample)
	route.Add(s.router, huma.Operation{
		OperationID: "list-detections", Method: http.MethodGet, Path: "/v1/merchants/{merchant}/detections",
		Summary: "List suspicious payout patterns", Tags: []string{"audit"},
		Description: "Detects patterns such as amounts just below a limit and split payouts. Reads all of the merchant's events.",
	}, s.listDetections)
}

// maxSample bounds a sample.
const maxSample = 1000

func (s *Handlers) drawSample(ctx context.Context, _ *route.Call, in *struct {
	Month string `query:"month" required:"true" pattern:"^[0-9]{4}-[0-9]{2}$" maxLength:"7" doc:"Month, in each merchant's time zone" example:"2026-12"`
	N     int    `query:"n" minimum:"1" maximum:"1000" default:"50" doc:"Sample size"`
	Seed  string `query:"seed" required:"true" minLength:"1" maxLength:"200" doc:"Random seed, chosen by someone other than the operator after the checkpoint was signed"`
	Size  int64  `query:"size" minimum:"0" doc:"Size of an earlier tree head, to reproduce a sample. Defaults to the latest checkpoint"`
},
) (*route.Body[types.Sample], error) {
	if s.Checkpoints == nil {
		return nil, route.NewProblem(http.StatusConflict, "NOT_SIGNED", "cannot select a sample: this server does not sign checkpoints", "send the request to the server that runs the ledger")
	}
	head, there := s.Checkpoints.Latest()
	if signer, err := s.signed(); err == nil && s.Clustered && in.Size > head.Size { // another node may have signed that many
		if head, err = signer.Sign(ctx); err != nil {
			return nil, err
		}
		there = true
	}
	if !there {
		return nil, route.NewProblem(http.StatusConflict, "NOT_SIGNED", "no checkpoint has been signed yet", "retry in 10 seconds")
	}
	if in.Size > head.Size {
		return nil, route.BadRequest("query.size", "exceeds the size of the latest checkpoint")
	}
	if in.Size > 0 && in.Size < head.Size {
		root, err := s.Checkpoints.Tree().Root(ctx, in.Size)
		if err != nil {
			return nil, err
		}
		head = audit.Checkpoint{Origin: head.Origin, Size: in.Size, Root: root}
	}
	_, last, err := s.Checkpoints.Tree().Leaf(ctx, head.Size-1)
	if err != nil {
		return nil, err
	}
	if err := s.WaitForTail(ctx, records.Name); err != nil {
		return nil, err
	}
	span, err := projections.SpanText{Month: in.Month}.Read()
	if err != nil {
		return nil, route.BadRequest("query.month", err.Error())
	}
	filter := records.Filter{AsOf: last}
	filter.During(span)
	draw := audit.Draw{Head: head, Month: in.Month, Seed: in.Seed, N: min(in.N, maxSample)}
	body := types.Sample{
		Month: in.Month, Seed: in.Seed, Payouts: []types.SampledItem{},
		Head: types.SampleHead{Origin: head.Origin, Size: head.Size, Root: head.Root.String(), Note: string(head.Signed)},
	}
	if _, err := records.EachBrief(ctx, s.Views, filter, func(r records.Record) error {
		if r.Status != string(domain.Refused) && r.Voided == 0 {
			body.Population++
			draw.Add(r.Payout)
		}
		return nil
	}); err != nil {
		return nil, err
	}
	drawn := draw.Drawn()
	if len(drawn) == 0 {
		return route.OK(body), nil
	}
	found := map[string]types.SampledItem{}
	if _, err := records.EachBrief(ctx, s.Views, records.Filter{Payouts: drawn}, func(r records.Record) error {
		found[r.Payout] = types.SampledItem{PayoutNo: r.Payout, Merchant: r.Merchant, Money: route.Money(r.Amount, r.Currency), Status: r.Status, RequestedAt: query.OptionalTime(r.RequestedAt)}
		return nil
	}); err != nil {
		return nil, err
	}
	for _, no := range drawn {
		body.Payouts = append(body.Payouts, found[no])
	}
	return route.OK(body), nil
}

// maxDetections bounds an answer.
const maxDetections = 10_000

var voidedType = domain.TypeName(domain.PayoutVoided{})

func (s *Handlers) listDetections(ctx context.Context, c *route.Call, in *struct {
	route.OfMerchant
	Since time.Time `query:"since" doc:"Return only patterns completed at or after this time"`
},
) (*route.Body[types.Detections], error) {
	watch := fraud.New(fraud.Defaults(), nil)
	body := types.Detections{Hits: []types.Detection{}}
	stream := ""
	if c.Merchant != "" {
		stream = domain.MerchantStream(c.Merchant)
	}
	tail, err := s.Store.Tail(ctx)
	if err != nil {
		return nil, err
	}
	body.Position = int64(tail)
	for e, err := range logindex.Read(ctx, s.Store, stream, 0, fraud.Types()) {
		if err != nil {
			return nil, err
		}
		hits, err := watch.See(&e)
		if err != nil {
			return nil, err
		}
		if e.Type == voidedType { // a pattern that a test completed is no pattern
			test := promise.PayoutOf(&e)
			body.Hits = slices.DeleteFunc(body.Hits, func(h types.Detection) bool { return h.Payouts[len(h.Payouts)-1] == test })
		}
		for _, h := range hits {
			switch {
			case h.At.Before(in.Since):
			case len(body.Hits) == maxDetections:
				body.More = true
			default:
				body.Hits = append(body.Hits, types.Detection{Detector: h.Detector, Merchant: h.Merchant, Finding: h.Finding(), Payouts: h.Payouts, Why: h.Why, At: h.At})
			}
		}
	}
	return route.OK(body), nil
}
