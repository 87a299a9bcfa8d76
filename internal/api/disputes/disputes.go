package disputes

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"net/http"
	"strings"

	"github.com/danielgtaylor/huma/v2"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/casefile"
	"github.com/amends-ledger/amends/internal/api/query"
	"github.com/amends-ledger/amends/internal/api/route"
	"github.com/amends-ledger/amends/internal/dispute/attachment"
	auditreport "github.com/amends-ledger/amends/internal/dispute/narrative"
	"github.com/amends-ledger/amends/internal/text/redact"
	"github.com/amends-ledger/amends/projections/records"
)

// theOpenDispute in a path stands for the ID of a payout's open case.
const theOpenDispute = "-"

func (s *Handlers) disputeRoutes() {
	const ofPayout = "/v1/merchants/{merchant}/payouts/{payout}/disputes"
	tags := []string{"disputes"}
	route.Add(s.router, huma.Operation{
		OperationID: "open-dispute", Method: http.MethodPost, Path: ofPayout,
		Summary: "Open a dispute on a payout that has ended, or on a refused request", Tags: tags, Errors: route.CommandErrors,
		Description: "If the payout has an open dispute, the complaint joins it, and the event is DisputeJoined. An agent can only open a not_received dispute about a paid payout.",
		// The response is 200. Released documents list 201, so generated clients need both.
		DefaultStatus: http.StatusCreated, Responses: map[string]*huma.Response{"200": {
			Description: "OK", Content: map[string]*huma.MediaType{"application/json": {Schema: &huma.Schema{Ref: "#/components/schemas/Changed"}}},
		}},
	}, s.openDispute)
	route.Add(s.router, huma.Operation{
		OperationID: "reply-to-dispute", Method: http.MethodPost, Path: ofPayout + "/{dispute}/replies",
		Summary: "Reply to an open dispute", Tags: tags, Errors: route.CommandErrors,
		Description: "Each side can reply 20 times.",
	}, s.replyToDispute)
	route.Add(s.router, huma.Operation{
		OperationID: "resolve-dispute", Method: http.MethodPost, Path: ofPayout + "/{dispute}:resolve",
		Summary: "Resolve a dispute, with a follow-up payout or an amount recovered", Tags: tags, Errors: route.CommandErrors,
		Description: "The owner can resolve only a dispute in which nobody else has complained. Only the platform can report a recovery.",
	}, s.resolveDispute)
	route.Add(s.router, huma.Operation{
		OperationID: "record-recovery", Method: http.MethodPost, Path: "/v1/merchants/{merchant}/payouts/{payout}/recoveries",
		Summary: "Record that money of a paid payout was paid back", Tags: tags, Errors: route.CommandErrors, DefaultStatus: http.StatusCreated,
		Description: "Credits the wallet, and records a dispute that is upheld at once. If a dispute is open, resolve that with the amount instead. " +
			"If the payout has an overpayment, the money is booked as its repayment.",
	}, s.recordRecovery)
	route.Add(s.router, huma.Operation{
		OperationID: "list-disputes", Method: http.MethodGet, Path: "/v1/merchants/{merchant}/disputes",
		Summary: "List disputes", Tags: tags,
		Description: "Open, overdue and unsettled disputes are ordered by deadline, the earliest first; other selections newest first.",
	}, s.listDisputes)
	route.Add(s.router, huma.Operation{
		OperationID: "get-dispute", Method: http.MethodGet, Path: "/v1/merchants/{merchant}/disputes/{dispute}",
		Summary: "Get a dispute with its history", Tags: tags,
	}, s.getDispute)
	s.disputeDocumentRoute(tags)
}

func (s *Handlers) openDispute(ctx context.Context, c *route.Call, in *route.PayoutChange[*types.DisputeOpen]) (_ *route.Written[types.Changed], err error) {
	open := domain.OpenDispute{Payout: strings.ToUpper(in.Payout)}
	if b := in.Body; b != nil {
		open.Why, open.Kind, open.Side = b.Why, b.Kind, b.Side
		if b.AnswerBy != nil {
			open.AnswerBy = *b.AnswerBy
		}
		if open.Claimed, err = route.ParseOptionalMoney("claimed", b.Claimed); err != nil {
			return nil, err
		}
	}
	if open.Refused, err = s.refusedRequest(ctx, c.Merchant, open.Payout); err != nil {
		return nil, err
	}
	return s.Change(ctx, c, in.Key, open)
}

// refusedRequest describes the merchant's refused request with a number; nil if there is none.
func (s *Handlers) refusedRequest(ctx context.Context, merchant, no string) (*domain.RefusedRequest, error) {
	isPayout := false
	err := s.Ledger.ViewPayouts(ctx, merchant, []string{no}, func(m *domain.Merchant) { isPayout = m.Payouts[no] != nil })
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
func (s *Handlers) currentRecord(ctx context.Context, merchant, no string) (records.Record, error) {
	if err := s.WaitForTail(ctx, records.Name); err != nil {
		return records.Record{}, err
	}
	story, err := records.Show(ctx, s.Views, merchant, no)
	if errors.Is(err, records.ErrNotFound) {
		err = nil
	}
	return story.Record, err
}

func (s *Handlers) replyToDispute(ctx context.Context, c *route.Call, in *struct {
	route.OfPayout
	route.Keyed
	Dispute string `path:"dispute" maxLength:"128" doc:"Dispute number, or - for the open dispute"`
	Body    types.DisputeReply
},
) (*route.Written[types.Changed], error) {
	reply := domain.ReplyToDispute{
		Dispute: strings.ToUpper(in.Dispute), Payout: strings.ToUpper(in.Payout), Side: in.Body.Side, Text: in.Body.Text, Internal: in.Body.Internal,
	}
	if in.Dispute == theOpenDispute {
		r, err := s.currentRecord(ctx, c.Merchant, reply.Payout)
		if err != nil {
			return nil, err
		}
		reply.Dispute = r.Dispute
		c.Said = new("") // by the next try, another case may be open or none
	}
	return s.Change(ctx, c, in.Key, reply)
}

func (s *Handlers) resolveDispute(ctx context.Context, c *route.Call, in *struct {
	route.OfPayout
	route.Keyed
	Dispute string `path:"dispute" maxLength:"128" doc:"Dispute number, or - for the open dispute"`
	Body    types.DisputeResolve
},
) (*route.Written[types.Changed], error) {
	recovered, err := route.ParseOptionalMoney("recovered", in.Body.Recovered)
	if err != nil {
		return nil, err
	}
	resolve := domain.ResolveDispute{
		Dispute: in.Dispute, Payout: strings.ToUpper(in.Payout), Outcome: in.Body.Outcome, Recovered: recovered,
		Why: in.Body.Why, Reason: in.Body.Reason, FollowUp: strings.ToUpper(strings.TrimSpace(in.Body.FollowUp)),
		RepaidBy: in.Body.RepaidBy, BankReference: strings.TrimSpace(in.Body.BankReference),
	}
	if in.Dispute == theOpenDispute {
		r, err := s.currentRecord(ctx, c.Merchant, resolve.Payout)
		if err != nil {
			return nil, err
		}
		resolve.Dispute = r.Dispute
		route.LookedUp(c, "", func(e domain.DisputeResolved) domain.Command { // by the next try, none is open
			resolve.Dispute = e.Dispute
			return resolve
		})
	}
	return s.Commit(ctx, c, http.StatusOK, in.Key, resolve)
}

func (s *Handlers) recordRecovery(ctx context.Context, c *route.Call, in *route.PayoutChange[types.Recovered]) (*route.Written[types.Changed], error) {
	b := in.Body
	money, err := route.ParseMoney("money", b.Money)
	if err != nil {
		return nil, err
	}
	return s.Commit(ctx, c, http.StatusCreated, in.Key, domain.RecordRecovery{
		Payout: strings.ToUpper(in.Payout), Money: money, RepaidBy: b.RepaidBy, BankReference: strings.TrimSpace(b.BankReference), Why: b.Why,
	})
}

func (s *Handlers) listDisputes(ctx context.Context, c *route.Call, in *struct {
	route.OfMerchant
	query.Paged
	State   string `query:"state" enum:"open,resolved,unsettled" doc:"unsettled: resolved, but the follow-up payout came back, or the rest of an underpayment is still owed"`
	Kind    string `query:"kind" enum:"not_received,underpaid,wrong_payee,other"`
	Overdue bool   `query:"overdue" doc:"Return only open disputes that are past their deadline"`
	Payout  string `query:"payout" maxLength:"64" doc:"Payout number"`
},
) (*query.Result[types.Disputes], error) {
	if err := s.Wait(ctx, in.Fresh, records.Name); err != nil {
		return nil, err
	}
	f := records.DisputeFilter{Merchant: c.Merchant, Payout: strings.ToUpper(in.Payout), State: in.State, Kind: in.Kind}
	if in.Overdue {
		f.OverdueAt = s.Clock.Now()
	}
	page, err := records.FindDisputes(ctx, s.Views, f, in.Page())
	if err != nil {
		return nil, err
	}
	rows, err := s.describeDisputes(ctx, c.Actor, page.Rows)
	return &query.Result[types.Disputes]{Position: int64(page.AsOf), Body: types.Disputes{Disputes: rows, Paging: query.Paging(page)}}, err
}

// OfDispute names a case.
type OfDispute struct {
	route.OfMerchant
	query.Fresh
	Dispute string `path:"dispute" maxLength:"128" doc:"Dispute number"`
}

func (s *Handlers) getDispute(ctx context.Context, c *route.Call, in *OfDispute) (*query.Result[types.DisputeCase], error) {
	if err := s.Wait(ctx, in.Fresh, records.Name); err != nil {
		return nil, err
	}
	found, err := records.ShowDispute(ctx, s.Views, c.Merchant, strings.ToUpper(in.Dispute))
	if errors.Is(err, records.ErrNoDispute) {
		return nil, route.NotFound("dispute " + in.Dispute + " not found")
	}
	if err != nil {
		return nil, err
	}
	rows, err := s.describeDisputes(ctx, c.Actor, []records.Dispute{found.Dispute})
	if err != nil {
		return nil, err
	}
	out := types.DisputeCase{Dispute: rows[0], Position: int64(found.AsOf)}
	for _, e := range found.Entries {
		out.History = append(out.History, types.DisputeEntry{
			Type: e.Type, At: e.At.Time().UTC(), By: e.Actor, Side: e.Side, Text: redact.Evident(e.Text), Internal: e.Internal != 0,
			Kind: e.Kind, Money: query.OptionalMoney(e.Amount, e.Currency), Position: e.Position,
		})
	}
	return &query.Result[types.DisputeCase]{Position: out.Position, Body: out}, nil
}

// describeDisputes converts cases for a caller, and adds their payouts' statuses and merchants' names.
func (s *Handlers) describeDisputes(ctx context.Context, caller domain.Actor, rows []records.Dispute) ([]types.Dispute, error) {
	out, now := []types.Dispute{}, s.Clock.Now()
	if len(rows) == 0 {
		return out, nil
	}
	var payouts []string
	names, statuses := map[string]string{}, map[string]string{}
	for _, d := range rows {
		payouts = append(payouts, d.Payout)
		if _, known := names[d.Merchant]; !known {
			if err := s.Ledger.View(ctx, d.Merchant, func(m *domain.Merchant) { names[d.Merchant] = m.Profile.Name }); err != nil {
				return nil, err
			}
		}
	}
	if _, err := records.EachBrief(ctx, s.Views, records.Filter{Payouts: payouts}, func(r records.Record) error {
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
			PayoutStatus: statuses[d.Payout], Money: route.Money(d.Amount, d.Currency), State: d.State,
			Kind: d.Kind, Claimed: query.OptionalMoney(d.Claimed, d.Currency), Why: redact.Evident(d.Why, d.OrderNo), Side: d.Side,
			OpenedBy: d.OpenedBy, OpenedAt: d.OpenedAt.Time().UTC(), AnswerBy: d.AnswerBy.Time().UTC(), Overdue: open && d.AnswerBy.Time().Before(now),
			RemindedAt: query.OptionalTime(d.RemindedAt), CustomerIsParty: d.CustomerIsParty != 0, MayResolve: open && mayResolve,
			Outcome: d.Outcome, Reason: d.Reason, Note: redact.Evident(d.Note, d.OrderNo), ResolvedBy: d.ResolvedBy, ResolvedAt: query.OptionalTime(d.ResolvedAt),
			Recovered: query.OptionalMoney(d.Recovered, d.Currency), FollowUp: d.FollowUp, FollowUpMoney: query.OptionalMoney(d.FollowUpAmount, d.Currency),
			RestOwed: d.RestOwed == 1,
		})
	}
	return out, nil
}

// htmlDocument is an HTML page that can load and run nothing.
type htmlDocument struct {
	ContentType string `header:"Content-Type"`
	Policy      string `header:"Content-Security-Policy"`
	Body        []byte
}

func (s *Handlers) disputeDocumentRoute(tags []string) {
	route.Add(s.router, huma.Operation{
		OperationID: "get-dispute-document", Method: http.MethodGet, Path: "/v1/merchants/{merchant}/disputes/{dispute}/document",
		Summary: "Get a dispute's printable case file, or the customer's copy", Tags: tags, Errors: []int{http.StatusConflict},
		Description: "The language follows Accept-Language. Attached pictures that the caller may read are embedded. The customer's copy has no staff, internal notes or replies, limits, balances or recoveries.",
		Responses: map[string]*huma.Response{"200": {
			Description: "A self-contained HTML page", Content: map[string]*huma.MediaType{"text/html": {Schema: &huma.Schema{Type: huma.TypeString}}},
		}},
	}, s.getDisputeDocument)
}

// getDisputeDocument reads through the other operations, so that it shows a role no more than they do.
func (s *Handlers) getDisputeDocument(ctx context.Context, c *route.Call, in *struct {
	OfDispute
	ForCustomer bool `query:"for_customer" doc:"Return the customer's copy"`
},
) (*htmlDocument, error) {
	dispute, err := s.getDispute(ctx, c, &in.OfDispute)
	if err != nil {
		return nil, err
	}
	file, no := casefile.Case{DisputeCase: dispute.Body, MadeAt: s.Clock.Now()}, dispute.Body.PayoutNo
	replayed, err := s.ReplayPayout(ctx, c, &query.PayoutInput{OfPayout: route.OfPayout{Payout: no}})
	if err != nil {
		return nil, err
	}
	if err := json.Unmarshal(replayed.Body.Story, &file.Story); err != nil {
		return nil, err
	}
	if s.Attachments != nil {
		attached, err := s.listAttachments(ctx, c, no)
		if err != nil {
			return nil, err
		}
		file.Files = attached.Body
		file.Read = func(sha256 string) ([]byte, error) {
			stored, err := s.Attachments.Get(ctx, c.Merchant, no, sha256)
			if errors.Is(err, attachment.ErrErased) || errors.Is(err, attachment.ErrNotFound) || errors.Is(err, attachment.ErrCorrupt) {
				return nil, nil // one damaged file must not block the document
			}
			return stored.Content, err
		}
	}
	name := ""
	if in.ForCustomer { // the case file is evidence, and has the IDs
		if err := s.Ledger.View(ctx, file.Merchant, func(m *domain.Merchant) { name = m.Profile.Name }); err != nil {
			return nil, err
		}
	}
	var page bytes.Buffer
	err = casefile.Write(&page, &file, auditreport.Options{
		Lang: c.Lang, Zone: s.Zone(ctx, file.Merchant), Customer: replayed.Body.Customer, Phones: replayed.Body.Phones, Logins: replayed.Body.Logins,
		ForCustomer: in.ForCustomer, Names: in.ForCustomer, Merchant: name, Compensation: replayed.Body.Compensation,
	})
	return &htmlDocument{"text/html; charset=utf-8", "default-src 'none'; style-src 'unsafe-inline'; img-src data:", page.Bytes()}, err
}
