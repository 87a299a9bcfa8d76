package api

import (
	"context"
	"errors"
	"net/http"
	"strings"

	"github.com/danielgtaylor/huma/v2"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/format/redact"
	"github.com/amends-ledger/amends/projections"
	"github.com/amends-ledger/amends/projections/records"
)

// theOpenDispute in a path stands for the ID of a payout's open case.
const theOpenDispute = "-"

func (s *Server) disputeRoutes() {
	const ofPayout = "/v1/merchants/{merchant}/payouts/{payout}/disputes"
	tags := []string{"disputes"}
	register(s, huma.Operation{
		OperationID: "open-dispute", Method: http.MethodPost, Path: ofPayout,
		Summary: "Open a dispute on a payout that has ended, or on a refused request", Tags: tags, Errors: commandErrors,
		Description: "If the payout has an open dispute, the complaint joins it, and the event is DisputeJoined.",
		// The response is 200. Released documents list 201, so generated clients need both.
		DefaultStatus: http.StatusCreated, Responses: map[string]*huma.Response{"200": {
			Description: "OK", Content: map[string]*huma.MediaType{"application/json": {Schema: &huma.Schema{Ref: "#/components/schemas/Changed"}}},
		}},
	}, s.openDispute)
	register(s, huma.Operation{
		OperationID: "reply-to-dispute", Method: http.MethodPost, Path: ofPayout + "/{dispute}/replies",
		Summary: "Reply to an open dispute", Tags: tags, Errors: commandErrors,
		Description: "Each side can reply 20 times.",
	}, s.replyToDispute)
	register(s, huma.Operation{
		OperationID: "resolve-dispute", Method: http.MethodPost, Path: ofPayout + "/{dispute}:resolve",
		Summary: "Resolve a dispute, with a follow-up payout or an amount recovered", Tags: tags, Errors: commandErrors,
		Description: "The owner can resolve only a dispute in which nobody else has complained. Only the platform can report a recovery.",
	}, s.resolveDispute)
	register(s, huma.Operation{
		OperationID: "list-disputes", Method: http.MethodGet, Path: "/v1/merchants/{merchant}/disputes",
		Summary: "List disputes", Tags: tags,
		Description: "Open, overdue and unsettled disputes are ordered by deadline, the earliest first; other selections newest first.",
	}, s.listDisputes)
	register(s, huma.Operation{
		OperationID: "get-dispute", Method: http.MethodGet, Path: "/v1/merchants/{merchant}/disputes/{dispute}",
		Summary: "Get a dispute with its history", Tags: tags,
	}, s.getDispute)
	s.disputeDocumentRoute(tags)
}

func (s *Server) openDispute(ctx context.Context, c *call, in *struct {
	OfPayout
	Keyed
	Body *types.DisputeOpen
},
) (_ *written[types.Changed], err error) {
	open := domain.OpenDispute{Payout: strings.ToUpper(in.Payout)}
	if b := in.Body; b != nil {
		open.Why, open.Kind, open.Side = b.Why, b.Kind, b.Side
		if b.AnswerBy != nil {
			open.AnswerBy = *b.AnswerBy
		}
		if open.Claimed, err = optionalAmount("claimed", b.Claimed); err != nil {
			return nil, err
		}
	}
	if open.Refused, err = s.refusedRequest(ctx, c.merchant, open.Payout); err != nil {
		return nil, err
	}
	return s.change(ctx, c, in.Key, open)
}

// refusedRequest describes the merchant's refused request with a number; nil if there is none.
func (s *Server) refusedRequest(ctx context.Context, merchant, no string) (*domain.RefusedRequest, error) {
	isPayout := false
	err := s.o.Ledger.ViewPayouts(ctx, merchant, []string{no}, func(m *domain.Merchant) { isPayout = m.Payouts[no] != nil })
	if err != nil || isPayout { // so a dispute about a payout does not depend on the views
		return nil, err
	}
	r, err := s.currentRecord(ctx, merchant, no)
	if err != nil || r.Status != string(domain.Refused) {
		return nil, err
	}
	return &domain.RefusedRequest{OrderNo: r.OrderNo, Pseudonym: r.Customer, RequestedAt: r.RequestedAt.Time().UTC()}, nil
}

// currentRecord is a payout's record as of now; the zero value if the merchant has none.
func (s *Server) currentRecord(ctx context.Context, merchant, no string) (records.Record, error) {
	if err := s.reader.WaitForTail(ctx, records.Name); err != nil {
		return records.Record{}, err
	}
	story, err := records.Show(ctx, s.o.Views, merchant, no)
	if errors.Is(err, records.ErrNotFound) {
		err = nil
	}
	return story.Record, err
}

func (s *Server) replyToDispute(ctx context.Context, c *call, in *struct {
	OfPayout
	Keyed
	Dispute string `path:"dispute" maxLength:"128" doc:"Dispute number, or - for the open dispute"`
	Body    types.DisputeReply
},
) (*written[types.Changed], error) {
	reply := domain.ReplyToDispute{
		Dispute: strings.ToUpper(in.Dispute), Payout: strings.ToUpper(in.Payout), Side: in.Body.Side, Text: in.Body.Text, Internal: in.Body.Internal,
	}
	if in.Dispute == theOpenDispute {
		r, err := s.currentRecord(ctx, c.merchant, reply.Payout)
		if err != nil {
			return nil, err
		}
		reply.Dispute = r.Dispute
		c.said = new("") // by the next try, another case may be open or none
	}
	return s.change(ctx, c, in.Key, reply)
}

func (s *Server) resolveDispute(ctx context.Context, c *call, in *struct {
	OfPayout
	Keyed
	Dispute string `path:"dispute" maxLength:"128" doc:"Dispute number, or - for the open dispute"`
	Body    types.DisputeResolve
},
) (*written[types.Changed], error) {
	recovered, err := optionalAmount("recovered", in.Body.Recovered)
	if err != nil {
		return nil, err
	}
	resolve := domain.ResolveDispute{
		Dispute: in.Dispute, Payout: strings.ToUpper(in.Payout), Outcome: in.Body.Outcome, Recovered: recovered,
		Why: in.Body.Why, Reason: in.Body.Reason, FollowUp: strings.ToUpper(strings.TrimSpace(in.Body.FollowUp)),
	}
	if in.Dispute == theOpenDispute {
		r, err := s.currentRecord(ctx, c.merchant, resolve.Payout)
		if err != nil {
			return nil, err
		}
		resolve.Dispute = r.Dispute
		looked(c, "", func(e domain.DisputeResolved) domain.Command { // by the next try, none is open
			resolve.Dispute = e.Dispute
			return resolve
		})
	}
	return s.commit(ctx, c, http.StatusOK, in.Key, resolve)
}

func (s *Server) listDisputes(ctx context.Context, c *call, in *struct {
	OfMerchant
	Paged
	State   string `query:"state" enum:"open,resolved,unsettled" doc:"unsettled: resolved, but the follow-up payout came back"`
	Kind    string `query:"kind" enum:"not_received,underpaid,wrong_payee,other"`
	Overdue bool   `query:"overdue" doc:"Return only open disputes that are past their deadline"`
	Payout  string `query:"payout" maxLength:"64" doc:"Payout number"`
},
) (*read[types.Disputes], error) {
	if err := s.wait(ctx, in.Fresh, records.Name); err != nil {
		return nil, err
	}
	f := records.DisputeFilter{Merchant: c.merchant, Payout: strings.ToUpper(in.Payout), State: in.State, Kind: in.Kind}
	if in.Overdue {
		f.OverdueAt = s.o.Clock.Now()
	}
	page, err := records.FindDisputes(ctx, s.o.Views, f, in.page())
	if err != nil {
		return nil, err
	}
	rows, err := s.describeDisputes(ctx, c.actor, page.Rows)
	return &read[types.Disputes]{Position: int64(page.AsOf), Body: types.Disputes{Disputes: rows, Paging: paging(page)}}, err
}

// OfDispute names a case.
type OfDispute struct {
	OfMerchant
	Fresh
	Dispute string `path:"dispute" maxLength:"128" doc:"Dispute number"`
}

func (s *Server) getDispute(ctx context.Context, c *call, in *OfDispute) (*read[types.DisputeCase], error) {
	if err := s.wait(ctx, in.Fresh, records.Name); err != nil {
		return nil, err
	}
	found, err := records.ShowDispute(ctx, s.o.Views, c.merchant, strings.ToUpper(in.Dispute))
	if errors.Is(err, records.ErrNoDispute) {
		return nil, notFound("dispute " + in.Dispute + " not found")
	}
	if err != nil {
		return nil, err
	}
	rows, err := s.describeDisputes(ctx, c.actor, []records.Dispute{found.Dispute})
	if err != nil {
		return nil, err
	}
	out := types.DisputeCase{Dispute: rows[0], Position: int64(found.AsOf)}
	for _, e := range found.Entries {
		out.History = append(out.History, types.DisputeEntry{
			Type: e.Type, At: e.At.Time().UTC(), By: e.Actor, Side: e.Side, Text: redact.Evident(e.Text), Internal: e.Internal != 0,
			Kind: e.Kind, Money: optionalMoney(e.Amount, e.Currency), Position: e.Position,
		})
	}
	return &read[types.DisputeCase]{Position: out.Position, Body: out}, nil
}

// describeDisputes converts cases for a caller, and adds their payouts' statuses and merchants' names.
func (s *Server) describeDisputes(ctx context.Context, caller domain.Actor, rows []records.Dispute) ([]types.Dispute, error) {
	out, now := []types.Dispute{}, s.o.Clock.Now()
	if len(rows) == 0 {
		return out, nil
	}
	var payouts []string
	names, statuses := map[string]string{}, map[string]string{}
	for _, d := range rows {
		payouts = append(payouts, d.Payout)
		if _, known := names[d.Merchant]; !known {
			if err := s.o.Ledger.View(ctx, d.Merchant, func(m *domain.Merchant) { names[d.Merchant] = m.Profile.Name }); err != nil {
				return nil, err
			}
		}
	}
	if _, err := records.EachBrief(ctx, s.o.Views, records.Filter{Payouts: payouts}, func(r records.Record) error {
		statuses[r.Payout] = r.Status
		return nil
	}); err != nil {
		return nil, err
	}
	for _, d := range rows {
		open := d.State == records.DisputeOpen
		mayResolve := domain.SideOf(caller) == domain.SidePlatform || caller.Role == domain.RoleOwner && d.Side == domain.SideMerchant
		out = append(out, types.Dispute{
			Dispute: d.ID, Merchant: d.Merchant, MerchantName: names[d.Merchant], PayoutNo: d.Payout, OrderNo: d.OrderNo,
			PayoutStatus: statuses[d.Payout], Money: money(d.Amount, d.Currency), State: d.State,
			Kind: d.Kind, Claimed: optionalMoney(d.Claimed, d.Currency), Why: redact.Evident(d.Why, d.OrderNo), Side: d.Side,
			OpenedBy: d.OpenedBy, OpenedAt: d.OpenedAt.Time().UTC(), AnswerBy: d.AnswerBy.Time().UTC(), Overdue: open && d.AnswerBy.Time().Before(now),
			RemindedAt: instant(d.RemindedAt), CustomerIsParty: d.CustomerIsParty != 0, MayResolve: open && mayResolve,
			Outcome: d.Outcome, Reason: d.Reason, Note: redact.Evident(d.Note, d.OrderNo), ResolvedBy: d.ResolvedBy, ResolvedAt: instant(d.ResolvedAt),
			Recovered: optionalMoney(d.Recovered, d.Currency), FollowUp: d.FollowUp, FollowUpMoney: optionalMoney(d.FollowUpAmount, d.Currency),
		})
	}
	return out, nil
}

// describeDisputeTask completes the task of a payout's open dispute.
func (s *Server) describeDisputeTask(ctx context.Context, caller *tasks, r *records.Record, task *types.Task) error {
	d, err := records.ShowDispute(ctx, s.o.Views, r.Merchant, r.Dispute)
	task.ID, task.Until, task.OpenedBy, task.Yours = d.ID, instant(d.AnswerBy), d.OpenedBy, caller.may("reply-to-dispute")
	return err
}

// tasksOfUnsettled adds the cases whose follow-up payout came back: the customer is owed again.
func (s *Server) tasksOfUnsettled(ctx context.Context, merchant string, t *tasks) error {
	page, err := records.FindDisputes(ctx, s.o.Views, records.DisputeFilter{Merchant: merchant, State: records.DisputeUnsettled}, projections.PageOptions{Limit: tasksShown})
	for _, d := range page.Rows {
		t.all = append(t.all, types.Task{
			Kind: "dispute", ID: d.ID, Detail: records.DisputeUnsettled, Yours: t.may("open-dispute"), PayoutNo: d.Payout, OrderNo: d.OrderNo,
			Money: optionalMoney(d.FollowUpAmount, d.Currency), OpenedBy: d.OpenedBy, Since: instant(d.ResolvedAt),
		})
	}
	return err
}
