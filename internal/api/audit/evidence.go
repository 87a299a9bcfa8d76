package audit

import (
	"context"
	"errors"
	"iter"
	"net/http"
	"slices"
	"strings"

	"github.com/danielgtaylor/huma/v2"
	"github.com/google/uuid"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/audit/replay"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/query"
	"github.com/amends-ledger/amends/internal/api/route"
	"github.com/amends-ledger/amends/internal/audit"
	"github.com/amends-ledger/amends/internal/dispute/attachment"
	"github.com/amends-ledger/amends/internal/dispute/evidence"
	"github.com/amends-ledger/amends/internal/dispute/evidence/bundle"
	"github.com/amends-ledger/amends/internal/privacy"
	"github.com/amends-ledger/amends/internal/privacy/vault"
	"github.com/amends-ledger/amends/internal/workflow"
	"github.com/amends-ledger/amends/projections/records"
)

// evidenceFile is a bundle as it is sent.
type evidenceFile struct {
	ContentType string `header:"Content-Type"`
	Disposition string `header:"Content-Disposition"`
	Body        []byte
}

// evidenceRoutes show payouts to people who trust neither us nor the merchant.
func (s *Handlers) evidenceRoutes() {
	const path = "/v1/merchants/{merchant}/payouts/{payout}/evidence"
	file := map[string]*huma.Response{"200": {
		Description: "The evidence file. Check it with amends verify or the page at /verify", Content: map[string]*huma.MediaType{"text/plain": {Schema: &huma.Schema{Type: huma.TypeString}}},
	}}
	route.Add(s.router, huma.Operation{
		OperationID: "get-evidence", Method: http.MethodGet, Path: path, Summary: "Download a payout's evidence file", Tags: []string{"audit"}, Responses: file, Errors: []int{http.StatusConflict, http.StatusUnprocessableEntity},
		Description: "Contains the conclusion, the events of the payout, its cases and the customer's other compensations on the order with inclusion proofs, the signed checkpoint with witness signatures, the policy and a list of the attachments. " +
			"It has nothing about other customers unless whole is set. People appear as pseudonyms and the payee account is masked.",
	}, func(ctx context.Context, c *route.Call, in *struct {
		route.OfPayout
		query.Fresh
		Whole       bool `query:"whole" doc:"Include all of the merchant's events from the first one, so that the decision can be recomputed. They describe other customers' payouts"`
		Attachments bool `query:"attachments" doc:"Include the attachments that the caller may read. This is recorded in the log"`
	},
	) (*evidenceFile, error) {
		if err := s.Wait(ctx, in.Fresh, records.Name); err != nil {
			return nil, err
		}
		if err := s.WaitForTail(ctx, records.Name); err != nil { // the signature vouches that the order has no other events
			return nil, err
		}
		e, err := s.evidenceOf(ctx, c.Merchant, in.Payout, in.Whole)
		if err == nil {
			err = e.attach(ctx, c, in.Attachments, "")
		}
		if err != nil {
			return nil, err
		}
		return e.seal()
	})
	route.Add(s.router, huma.Operation{
		OperationID: "reveal-evidence", Method: http.MethodPost, Path: path + ":reveal", Summary: "Download a payout's evidence file with personal data", Tags: []string{"audit"},
		Responses: file, Errors: route.CommandErrors,
		Description: "Adds the customer's accounts and the attachments. Records who requested them and why in the merchant's stream before returning it. A reused Idempotency-Key returns no data.",
	}, func(ctx context.Context, c *route.Call, in *struct {
		route.OfPayout
		route.Keyed
		Whole bool `query:"whole" doc:"Include all of the merchant's events, as in get-evidence"`
		Body  types.Reason
	},
	) (*evidenceFile, error) {
		if err := s.WaitForTail(ctx, records.Name); err != nil {
			return nil, err
		}
		e, err := s.evidenceOf(ctx, c.Merchant, in.Payout, in.Whole)
		if err == nil {
			err = e.reveal(ctx, c, in.Key, in.Body.Why)
		}
		if err == nil {
			err = e.attach(ctx, c, true, in.Body.Why)
		}
		if err != nil {
			return nil, err
		}
		return e.seal()
	})
	route.Add(s.router, huma.Operation{
		OperationID: "prove-consistency", Method: http.MethodGet, Path: "/v1/audit/consistency", Tags: []string{"audit"}, Errors: []int{http.StatusConflict},
		Summary:     "Retrieve a consistency proof from an earlier checkpoint",
		Description: "Proves to the holder of an earlier checkpoint or evidence file that no event it covers was changed or removed (RFC 6962, section 2.1.2).",
	}, s.proveConsistency)
}

// pack is a bundle in the making.
type pack struct {
	*bundle.Bundle
	s   *Handlers
	key *audit.Key
}

// signed is what can prove events.
func (s *Handlers) signed() (evidence.Signed, error) {
	if s.Checkpoints == nil || !s.Checkpoints.Key().CanSign() || s.Past == nil {
		return nil, route.NewProblem(http.StatusConflict, "NOT_SIGNED", "cannot produce a proof: this ledger does not sign checkpoints", "send the request to the server that has the ledger's signing key")
	}
	return s.Checkpoints, nil
}

// evidenceOf gathers all but personal values and attachments.
func (s *Handlers) evidenceOf(ctx context.Context, merchant, payout string, whole bool) (*pack, error) {
	record, err := s.Story(ctx, merchant, payout)
	if err != nil {
		return nil, err
	}
	signed, err := s.signed()
	if err != nil {
		return nil, err
	}
	of := evidence.Payout{No: record.Payout, Stream: domain.UnroutedStream, Whole: whole, MadeAt: s.Clock.Now(), Release: release(s.Version)}
	if record.Merchant != "" {
		of.Stream = domain.MerchantStream(record.Merchant)
	}
	if of.Payee, _, err = s.Privacy.MaskedPayee(ctx, record.Merchant, record.Payee); err != nil {
		return nil, err
	}
	if of.Statement, err = s.statementOf(ctx, record.Merchant, record.Payout); err != nil {
		return nil, err
	}
	if of.Revisions, err = s.revisionsOf(ctx, &record); err != nil {
		return nil, err
	}
	order, err := s.orderOf(ctx, of.Stream, &record)
	if err != nil {
		return nil, err
	}
	of.Scope = &order.scope
	proved, err := order.scope.Withhold(order.events)
	if err != nil {
		return nil, err
	}
	if of.FormerOwners, err = s.formerOwners(ctx, record.Merchant); err != nil {
		return nil, err
	}
	for _, e := range proved {
		of.Promise = append(of.Promise, e.Revision)
		if replay.IsStep(&e, of.No) && e.Revision > slices.Max(of.Revisions) { // the payout has moved on since its record was read
			return s.evidenceOf(ctx, merchant, payout, whole)
		}
	}
	from := evidence.Source{Store: s.Store, Past: s.Past, Signed: signed, Countersigned: s.Countersigned, Witnesses: s.Witnesses, Log: s.Log}
	b, err := from.Bundle(ctx, of)
	if errors.Is(err, evidence.ErrTooMany) {
		return nil, route.NewProblem(http.StatusUnprocessableEntity, "TOO_MANY_EVENTS", err.Error(), "omit the whole parameter; totals from before the payout are then stated without proof")
	}
	return &pack{b, s, signed.Key()}, err
}

// release is a version as one word.
func release(version string) string {
	if version == "" || strings.ContainsAny(version, " \n\t") {
		return "development"
	}
	return version
}

// reveal adds the values behind the payout's customer and the account that they were paid to.
// Each is recorded before it is shown; one that was erased is left out.
func (e *pack) reveal(ctx context.Context, c *route.Call, key, why string) error {
	if c.Actor.Role == domain.RoleOwner { // the domain lets an owner reveal a customer, and the local CLI skips the access table
		return route.NewProblem(http.StatusUnprocessableEntity, string(domain.RuleRoleForbidden), "only an auditor can reveal personal data in evidence", "")
	}
	key = workflow.KeyOrNew(key)
	for _, pseudonym := range e.people() {
		value, salt, err := e.s.Vault.At(c.Merchant).Reveal(ctx, pseudonym)
		if errors.Is(err, vault.ErrErased) || errors.Is(err, vault.ErrUnknown) {
			continue
		}
		if err != nil {
			return err
		}
		each := uuid.NewSHA1(uuid.NameSpaceOID, []byte(key+" "+pseudonym)).String() // one command, one key
		receipt, err := e.s.Do(ctx, c, each, domain.RevealPersonalData{Pseudonym: pseudonym, Why: why})
		if err != nil {
			return err
		}
		if receipt.Repeated {
			return route.RevealedAlready()
		}
		e.Values = append(e.Values, bundle.Value{Kind: string(privacy.KindOf(pseudonym)), Pseudonym: pseudonym, Salt: salt, Value: value})
	}
	return nil
}

// people are the customer and the accounts that they were to be paid to, in order.
func (e *pack) people() (all []string) {
	for event := range e.events() {
		var terms domain.PayoutTerms
		switch event := event.(type) {
		case domain.PayoutRequested:
			terms = event.PayoutTerms
		case domain.PayoutRefused:
			terms = event.PayoutTerms
		case domain.PayoutClaimed:
			if event.Account != nil {
				all = append(all, event.Account.Pseudonym)
			}
		}
		if terms.Customer != nil {
			all = append(all, terms.Customer.Pseudonym)
		}
		if to := terms.PaidTo(); to != "" {
			all = append(all, to)
		}
	}
	slices.Sort(all)
	return slices.Compact(all)
}

func (e *pack) seal() (*evidenceFile, error) {
	file, err := e.Seal(e.key)
	if err != nil {
		return nil, err
	}
	return &evidenceFile{ContentType: "text/plain; charset=utf-8", Disposition: `attachment; filename="` + e.Payout + `.evidence.txt"`, Body: file}, nil
}

func (s *Handlers) proveConsistency(ctx context.Context, _ *route.Call, in *struct {
	Old int64 `query:"old" required:"true" minimum:"1" doc:"Number of events that the earlier checkpoint covers"`
},
) (*route.Body[types.Consistency], error) {
	p, err := s.signed()
	if err != nil {
		return nil, err
	}
	c, ok := p.Latest()
	if !ok || c.Size < in.Old {
		if c, err = p.Sign(ctx); err != nil {
			return nil, err
		}
	}
	body := types.Consistency{Note: string(c.Signed), Proof: []string{}}
	if c.Size < in.Old {
		return route.OK(body), nil // who has the earlier one sees what that means
	}
	proof, err := p.Tree().ProveTree(ctx, c.Size, in.Old)
	for _, h := range proof {
		body.Proof = append(body.Proof, h.String())
	}
	return route.OK(body), err
}

// evidenceAttachment is a file of the payout, and whether the caller may read it.
type evidenceAttachment struct {
	domain.FileAttached
	readable bool
	by       domain.Actor
}

// files are the payout's distinct attachments. The provider's and the customer's come first, so that others
// cannot crowd them out of a full bundle.
func (e *pack) files(reader attachment.Reader) (all []evidenceAttachment) {
	var requester domain.Actor
	for event, actor := range e.events() {
		switch event := event.(type) {
		case domain.PayoutRequested, domain.PayoutRefused:
			requester = actor
		case domain.FileAttached:
			readable := attachment.MayRead(reader, event, actor, requester)
			if at := slices.IndexFunc(all, func(f evidenceAttachment) bool { return f.SHA256 == event.SHA256 }); at >= 0 {
				all[at].readable = all[at].readable || readable
			} else {
				all = append(all, evidenceAttachment{event, readable, actor})
			}
		}
	}
	isUpload := func(f evidenceAttachment) bool {
		return f.Kind == domain.AttachmentUpload && f.by.Role != domain.RoleCustomer
	}
	uploads := slices.DeleteFunc(slices.Clone(all), func(f evidenceAttachment) bool { return !isUpload(f) })
	return append(slices.DeleteFunc(all, isUpload), uploads...)
}

// events yields the payout's own events with their actors.
func (e *pack) events() iter.Seq2[domain.Event, domain.Actor] {
	return func(yield func(domain.Event, domain.Actor) bool) {
		for i := range e.Parts {
			for j := range e.Parts[i].Events {
				rec := &e.Parts[i].Events[j].Recorded
				if !replay.IsStep(rec, e.Payout) {
					continue
				}
				// Both were decoded when the payout's history was derived.
				event, _ := domain.Decode(rec.Type, rec.Version, rec.Data)
				meta, _, _ := domain.DecodeMeta(rec.Meta)
				if !yield(event, meta.Actor) {
					return
				}
			}
		}
	}
}

// attach lists the payout's attachments. With include, it adds the content of those that the
// caller may read and that fit, and records the disclosure.
func (e *pack) attach(ctx context.Context, c *route.Call, include bool, why string) error {
	files := e.files(attachment.Reader{Actor: c.Actor, AllMerchants: c.Principal.Merchant == ""})
	if len(files) == 0 {
		return nil
	}
	var stored map[string]attachment.Info
	if store := e.s.Attachments; store != nil {
		var err error
		if stored, err = store.Describe(ctx, e.Merchant(), e.Payout); err != nil {
			return err
		}
	}
	for _, f := range files {
		status := bundle.AttachmentWithheld
		if info, ok := stored[f.SHA256]; !ok {
			status = bundle.AttachmentMissing
		} else if info.Erased {
			status = bundle.AttachmentErased
		}
		e.Attachments = append(e.Attachments, bundle.Attachment{SHA256: f.SHA256, Status: status})
	}
	if !include {
		return nil
	}
	included, err := e.include(ctx, files)
	if err != nil || included == 0 {
		return err
	}
	return e.s.RecordExport(ctx, c, domain.RecordExport{What: "attachments", Format: "evidence", Rows: included, Why: why})
}

// include adds the content of the listed files, and returns how many it added.
func (e *pack) include(ctx context.Context, files []evidenceAttachment) (included int64, err error) {
	room, err := e.Room()
	if err != nil {
		return 0, err
	}
	for i, f := range files {
		a := &e.Attachments[i]
		if a.Status != bundle.AttachmentWithheld || !f.readable {
			continue
		}
		size := (int(f.Bytes) + 2) / 3 * 3 // base64 pads
		if size > room {
			a.Status = bundle.AttachmentOmitted
			continue
		}
		file, err := e.s.Attachments.Get(ctx, e.Merchant(), e.Payout, f.SHA256)
		switch {
		case errors.Is(err, attachment.ErrErased):
			a.Status = bundle.AttachmentErased
		case errors.Is(err, attachment.ErrCorrupt): // one damaged file must not block the evidence
			e.s.Log.WarnContext(ctx, "evidence: attachment left out", "error", err)
			a.Status = bundle.AttachmentMissing
		case err != nil:
			return 0, err
		default:
			a.Status, a.Content = bundle.AttachmentIncluded, file.Content
			room, included = room-size, included+1
		}
	}
	return included, nil
}
