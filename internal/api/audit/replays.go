package audit

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"maps"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/danielgtaylor/huma/v2"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/audit/replay"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/api/query"
	"github.com/amends-ledger/amends/internal/api/route"
	"github.com/amends-ledger/amends/internal/derive/compensation"
	auditreport "github.com/amends-ledger/amends/internal/dispute/narrative"
	"github.com/amends-ledger/amends/internal/privacy/vault"
	"github.com/amends-ledger/amends/internal/text/redact"
	"github.com/amends-ledger/amends/ledger"
	"github.com/amends-ledger/amends/projections"
	"github.com/amends-ledger/amends/projections/records"
	"github.com/amends-ledger/amends/projections/wallet"
)

// replayRoutes tell again what the ledger knew and decided.
func (s *Handlers) replayRoutes() {
	route.Add(s.router, huma.Operation{
		OperationID: "replay-payout", Method: http.MethodGet, Path: "/v1/merchants/{merchant}/payouts/{payout}/replay",
		Summary: "Replay a payout's decisions step by step", Tags: []string{"audit"},
		Description: "Reconstructs a payout or refused request from the log: the conclusion, each rule with its limit and the used and requested amounts, and the state before and after each event.",
	}, s.ReplayPayout)
	route.Add(s.router, huma.Operation{
		OperationID: "get-past", Method: http.MethodGet, Path: "/v1/merchants/{merchant}/past",
		Summary: "Retrieve a merchant's state at a point in time", Tags: []string{"audit"},
		Description: "Returns the wallet, accounts, quotas and usage, policy and open payouts as they were at that time. With since, also returns the changes since then.",
	}, s.getPast)
	route.Add(s.router, huma.Operation{
		OperationID: "ask-what-if", Method: http.MethodPost, Path: "/v1/merchants/{merchant}/what-if",
		Summary: "Simulate decisions under a different policy", Tags: []string{"audit"}, Errors: []int{http.StatusConflict},
		Description: "Re-evaluates one request, or all or part of a merchant's history. Each request is decided on the state that the earlier simulated decisions would have left. Nothing is recorded.",
	}, s.askWhatIf)
}

// noPast is for a server that has no place for it.
func (s *Handlers) noPast() error {
	if s.Past != nil {
		return nil
	}
	return route.NewProblem(http.StatusConflict, "PAST_NOT_KEPT", "this server does not support historical queries", "send the request to the server that has the ledger's data directory")
}

// ReplayPayout is the handler of replay-payout.
func (s *Handlers) ReplayPayout(ctx context.Context, c *route.Call, in *query.PayoutInput) (*query.Result[types.PayoutReplay], error) {
	if err := s.Wait(ctx, in.Fresh, records.Name); err != nil {
		return nil, err
	}
	no := in.Payout
	if ofCase := domain.PayoutOfDispute(strings.ToUpper(no)); domain.IsPayoutNo(ofCase) {
		no = ofCase
	}
	told, at, err := s.story(ctx, c.Merchant, no)
	if err != nil {
		return nil, err
	}
	story := told.story
	if err := hideFrom(c, story, told.summary); err != nil {
		return nil, err
	}
	if story.Payee != nil {
		if story.Payee.Masked, _, err = s.Privacy.MaskedPayee(ctx, at.Merchant, at.Payee); err != nil {
			return nil, err
		}
	}
	if story.Statement, err = s.statementOf(ctx, at.Merchant, at.Payout); err != nil {
		return nil, err
	}
	if story.FormerOwners, err = s.formerOwners(ctx, at.Merchant); err != nil {
		return nil, err
	}
	if story.OrderEntered, err = s.enteredBy(ctx, story); err != nil {
		return nil, err
	}
	if err := s.dateQuotaChanges(ctx, story); err != nil {
		return nil, err
	}
	body := types.PayoutReplay{Story: redact.Fields(route.JSON(story)), Conclusion: redact.Fields(route.JSON(replay.Conclude(story))), Phones: map[string]string{}}
	for i := range story.Steps {
		code := story.Steps[i].After.Code
		if code == nil || body.Phones[code.Phone] != "" {
			continue
		}
		if body.Phones[code.Phone], err = s.Privacy.Masked(ctx, at.Merchant, vault.Phone, code.Phone); err != nil {
			return nil, err
		}
	}
	if body.Customer, err = s.Privacy.Masked(ctx, at.Merchant, vault.Customer, at.Customer); err != nil {
		return nil, err
	}
	body.Compensation = told.summary
	if body.Logins, err = s.loginsIn(ctx, c, at.Merchant, slices.Concat(body.Story, route.JSON(told.summary))); err != nil {
		return nil, err
	}
	view := auditreport.Of(story, auditreport.Options{Lang: c.Lang, Zone: s.Zone(ctx, at.Merchant), Customer: body.Customer, Logins: body.Logins, Compensation: told.summary})
	body.Summary = view.Lines()
	for _, check := range view.Checks {
		body.CheckNames = append(body.CheckNames, check.Title)
	}
	return &query.Result[types.PayoutReplay]{Position: int64(at.AsOf), Body: body}, nil
}

// loginsIn names the logins that a story refers to, as far as the caller may list them. The log has
// only their IDs.
func (s *Handlers) loginsIn(ctx context.Context, c *route.Call, merchant string, story []byte) (map[string]string, error) {
	if merchant == "" || !c.May("list-members") || !bytes.Contains(story, []byte(domain.PersonLogin)) {
		return nil, nil
	}
	names, err := s.LoginNames(ctx, c.Principal.Merchant) // a caller for all merchants may also list the platform's staff
	maps.DeleteFunc(names, func(person, _ string) bool { return !bytes.Contains(story, []byte(person)) })
	return names, err
}

// hideFrom takes out of a story what the caller may not read.
func hideFrom(c *route.Call, story *replay.Story, summary *types.Compensation) error {
	if !c.May("list-merchant-events") { // as in VisibleData
		compensation.HideCaseTexts(summary)
	}
	var errs []error
	visible := func(eventType string, data json.RawMessage) json.RawMessage {
		data, err := c.VisibleData(eventType, data)
		errs = append(errs, err)
		return redact.Fields(data) // the summary quotes complaints, which earlier releases stored unmasked
	}
	for i, step := range story.Steps {
		story.Steps[i].Said = visible(step.Type, step.Said)
	}
	hideIn := func(p *replay.Promise) {
		for i, e := range p.Events {
			p.Events[i].Said = visible(e.Type, e.Said)
		}
		if !c.May("list-breaks") {
			p.Breaks = nil
		}
	}
	hideIn(cmp.Or(story.Promise, &replay.Promise{}))
	for i := range story.FollowUps {
		hideIn(&story.FollowUps[i])
	}
	if !c.May("list-breaks") {
		story.Breaks = nil
		compensation.HideBreaks(summary)
	}
	return errors.Join(errs...)
}

// statementOf is the ID of the statement that shows a payout's payment; "" if none does.
func (s *Handlers) statementOf(ctx context.Context, merchant, payout string) (statement string, err error) {
	if merchant == "" { // the request named an unknown merchant
		return "", nil
	}
	err = s.Ledger.ViewPayouts(ctx, merchant, []string{payout}, func(m *domain.Merchant) {
		if p := m.Payouts[payout]; p != nil && p.Statement != "recovery" { // the placeholder of a payout booked after a restore
			statement = p.Statement
		}
	})
	return statement, err
}

// story tells a payout of a merchant; "" is any merchant's.
func (s *Handlers) story(ctx context.Context, merchant, payout string) (*told, records.Story, error) {
	if err := s.noPast(); err != nil {
		return nil, records.Story{}, err
	}
	record, err := s.Story(ctx, merchant, payout)
	if err != nil {
		return nil, record, err
	}
	stream := domain.UnroutedStream
	if record.Merchant != "" {
		stream = domain.MerchantStream(record.Merchant)
	}
	revisions, err := s.revisionsOf(ctx, &record)
	if err != nil {
		return nil, record, err
	}
	teller := replay.NewTeller(record.Payout, replay.Options{})
	if err := s.Past.Visit(ctx, stream, revisions, teller.Fold); err != nil {
		return nil, record, err
	}
	story, err := teller.Story()
	if err != nil {
		return nil, record, err
	}
	order, err := s.orderOf(ctx, stream, &record)
	if err == nil {
		err = story.AddPromise(order.events)
	}
	if err != nil {
		return nil, record, err
	}
	return &told{story, order.summary}, record, story.AddFollowUps(order.events)
}

// told is a payout's story with the summary of its order.
type told struct {
	story   *replay.Story
	summary *types.Compensation
}

// revisionsOf lists the events of a payout and of its breaks, ascending.
func (s *Handlers) revisionsOf(ctx context.Context, record *records.Story) ([]int64, error) {
	if err := s.WaitFor(ctx, record.AsOf, wallet.Name); err != nil { // or a break would be missing from a later history
		return nil, err
	}
	revisions, err := wallet.BreakRevisions(ctx, s.Views, record.Merchant, record.Payout)
	for i := range record.Steps {
		revisions = append(revisions, record.Steps[i].Revision)
	}
	slices.Sort(revisions)
	return revisions, err
}

func (s *Handlers) getPast(ctx context.Context, c *route.Call, in *struct {
	route.OfMerchant
	At    string `query:"at" doc:"Point in time; defaults to now. A date, or a time without an offset, is in the merchant's time zone" example:"2026-12-19T12:00"`
	Since string `query:"since" doc:"Also return the changes since this time, in the same format as at"`
},
) (*route.Body[types.MerchantPast], error) {
	if err := s.noPast(); err != nil {
		return nil, err
	}
	zone := s.Zone(ctx, c.Merchant)
	at, err := s.moment(ctx, c, "at", in.At, zone)
	if err != nil {
		return nil, err
	}
	body := types.MerchantPast{Moment: route.JSON(at)}
	if in.Since == "" {
		return route.OK(body), nil
	}
	since, err := s.moment(ctx, c, "since", in.Since, zone)
	if err != nil {
		return nil, err
	}
	body.Since = route.OptionalTime(since.At)
	changes, err := replay.Changes(since, at)
	body.Changes = make([]types.PastChange, len(changes))
	for i, change := range changes {
		body.Changes[i] = types.PastChange(change)
	}
	return route.OK(body), err
}

func (s *Handlers) moment(ctx context.Context, c *route.Call, name, text string, zone *time.Location) (*replay.Moment, error) {
	at := s.Clock.Now()
	if text = query.RestorePlus(text); text != "" {
		span, err := projections.SpanText{From: text}.Read()
		if err != nil {
			return nil, route.BadRequest("query."+name, err.Error())
		}
		at, _ = span.In(zone)
	}
	m, err := s.Past.At(ctx, domain.MerchantStream(c.Merchant), at)
	if err != nil {
		return nil, err
	}
	if err := s.adoptPolicyAt(ctx, m, at); err != nil {
		return nil, err
	}
	moment := replay.MomentOf(m, at, zone)
	if !c.May("list-findings") {
		moment.Findings = nil
	}
	return &moment, nil
}

// adoptPolicyAt gives a past state the policy that would have decided a request at that time. A merchant's
// stream learns of a new version only with its next command.
func (s *Handlers) adoptPolicyAt(ctx context.Context, m *domain.Merchant, at time.Time) error {
	for rec, err := range s.Store.ReadStream(ctx, domain.PlatformStream, 0, eventstore.ReadOptions{}) {
		if err != nil {
			return err
		}
		e, err := projections.Decode(rec)
		if err != nil {
			return err
		}
		if p, is := e.Body.(domain.PolicyPublished); is && p.Name == m.Profile.Policy && !e.EffectiveAt.After(at) {
			m.Adopted = domain.PolicyAdopted(p)
		}
	}
	return nil
}

func (s *Handlers) askWhatIf(ctx context.Context, c *route.Call, in *struct {
	route.OfMerchant
	query.During
	Body types.WhatIf
},
) (*route.Body[types.WhatIfAnswer], error) {
	if err := s.noPast(); err != nil {
		return nil, err
	}
	document, err := route.PolicyDocument("body.policy", "what-if", in.Body.Policy)
	if err != nil {
		return nil, err
	}
	_, policy, err := route.ParsePolicy("body.policy", document) // as it would be published
	if err != nil {
		return nil, err
	}
	if in.Body.Payout != "" {
		one, err := s.whatIfPayout(ctx, c.Merchant, in.Body.Payout, policy)
		return route.OK(types.WhatIfAnswer{Payout: one}), err
	}
	span, err := in.Span()
	if err != nil {
		return nil, err
	}
	merchants, err := s.Merchants(ctx, c.Merchant)
	if err != nil {
		return nil, err
	}
	body := types.WhatIfAnswer{Merchants: []json.RawMessage{}}
	for _, merchant := range merchants {
		from, to := span.In(s.Zone(ctx, merchant))
		result, err := s.whatIf(ctx, merchant, policy, from, to)
		if err != nil {
			return nil, err
		}
		body.Merchants = append(body.Merchants, route.JSON(result))
	}
	return route.OK(body), nil
}

// whatIf decides a merchant's history again. It takes as long as folding it.
func (s *Handlers) whatIf(ctx context.Context, merchant string, policy domain.Policy, from, to time.Time) (out replay.Comparison, err error) {
	stream := domain.MerchantStream(merchant)
	return out, s.Past.Draft(ctx, stream, func(d *ledger.Draft) error {
		w := replay.NewWhatIf(policy, from, to, d, nil)
		for e, err := range s.Store.ReadStream(ctx, stream, 0, eventstore.ReadOptions{}) {
			if err == nil {
				err = w.Fold(&e)
			}
			if errors.Is(err, replay.ErrOver) {
				break
			}
			if err != nil {
				return err
			}
		}
		out = w.Result()
		return nil
	})
}

// whatIfPayout decides one payout again, as things stood then.
func (s *Handlers) whatIfPayout(ctx context.Context, merchant, payout string, policy domain.Policy) (*types.WhatIfPayout, error) {
	record, err := s.Story(ctx, merchant, payout)
	if err != nil {
		return nil, err
	}
	var turn *replay.Under
	var revisions []int64
	for _, step := range record.Steps {
		revisions = append(revisions, step.Revision)
	}
	err = s.Past.Visit(ctx, domain.MerchantStream(record.Merchant), revisions, func(m *domain.Merchant, _ int64, e *eventstore.Recorded) (err error) {
		if e.Revision == revisions[0] {
			turn, err = replay.DecideUnder(m, e, policy, nil)
		} else if slices.Contains(revisions, e.Revision) {
			err = turn.Follow(m, e)
		}
		if err != nil {
			return err
		}
		return replay.Fold(m, e)
	})
	if err != nil {
		return nil, err
	}
	return &types.WhatIfPayout{
		PayoutNo: record.Payout, Money: route.Money(record.Amount, record.Currency), At: turn.At, Before: turn.Before, After: turn.After, Checks: route.JSON(turn.Checks),
	}, nil
}
