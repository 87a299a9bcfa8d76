package api

import (
	"context"
	"errors"
	"net/http"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/danielgtaylor/huma/v2"
	"github.com/danielgtaylor/huma/v2/adapters/humago"

	"github.com/amends-ledger/amends/api/access"
	"github.com/amends-ledger/amends/api/identity"
	"github.com/amends-ledger/amends/api/limit"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/explain"
	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/storage/epochs"
	"github.com/amends-ledger/amends/internal/workflow"
	"github.com/amends-ledger/amends/ledger"
)

// call is one request on its way: who asks, as whom, about which merchant.
type call struct {
	principal identity.Principal
	actor     domain.Actor // who the ledger is told acts
	via       string       // the platform account that acts on behalf of actor; "" if none does
	merchant  string       // of the path; "" for the platform as a whole
	lang      explain.Lang
	requestID string
	gate      *limit.Gate // in which it has a place; nil: in none
	said      *string     // of what the next command has looked up: see ledger.Request.Said
	again     ledger.Remaker
	veto      error  // of the next command: see ledger.Request.Veto
	unkeyed   bool   // the caller sent no idempotency key, so cannot repeat the request
	epoch     string // of the positions that the caller sends; "" if it does not say
	owned     bool   // the caller has the ledger's folder
	remote    string // address of a caller without a token; "" for one on this machine
}

type callKey struct{}

// callOf is the call that the middleware put into a request's context.
func callOf(ctx context.Context) *call {
	c, ok := ctx.Value(callKey{}).(*call)
	if !ok {
		panic("api: handler called without the authentication middleware")
	}
	return c
}

// actorHeader names the account that a platform acts for: a marketplace has one token
// for its merchants' owners and agents, whom it has identified itself.
const actorHeader = "Amends-Actor"

// register adds a route. Who may use it stands in package access under its operation
// id; a route that has no entry there can't be made.
func register[I, O any](s *Server, op huma.Operation, handle func(context.Context, *call, *I) (*O, error)) {
	entry := access.Of(op.OperationID)
	op.Security = []map[string][]string{{"token": {}}}
	if entry.Scope == access.Open {
		op.Security = []map[string][]string{}
	}
	if op.MaxBodyBytes == 0 {
		op.MaxBodyBytes = maxBody
	}
	op.BodyReadTimeout = -1 // it is there by then, see holdBody
	op.Errors = append(op.Errors, http.StatusBadRequest, http.StatusUnauthorized, http.StatusForbidden, http.StatusNotFound,
		http.StatusTooManyRequests, http.StatusServiceUnavailable, http.StatusInsufficientStorage)
	lists := sync.OnceValue(func() []string { return listParameters(reflect.TypeFor[I]()) })
	op.Middlewares = append(op.Middlewares, func(hc huma.Context, next func(huma.Context)) {
		began := time.Now()
		defer func() {
			s.seconds.WithLabelValues(entry.Operation, strconv.Itoa(hc.Status())).Observe(time.Since(began).Seconds())
		}()
		r, w := humago.Unwrap(hc)
		joinRepeated(r.URL, lists())
		var hold func()
		if op.Method != http.MethodGet {
			hold = func() { s.holdBody(w, r, op.MaxBodyBytes) }
		}
		c, p := s.enter(r, entry, hc.Param("merchant"), !s.streams[op.Method+" "+op.Path], hold)
		if p != nil {
			p.headers(hc.SetHeader)
			_ = huma.WriteErr(s.api, hc, p.Status, "", p) // who is gone needs no answer
			return
		}
		defer c.leave()
		c.epoch = hc.Header(epochs.Header)
		next(huma.WithValue(hc, callKey{}, c))
	})
	s.route(op, func(api huma.API) {
		huma.Register(api, op, func(ctx context.Context, in *I) (*O, error) {
			c := callOf(ctx)
			ctx, cancel := s.bounded(ctx)
			defer cancel()
			out, err := handle(ctx, c, in)
			if err != nil {
				return nil, s.failed(ctx, c, err)
			}
			return out, nil
		})
	})
}

// overloaded is the answer when too much is being done already.
func overloaded() *problem {
	return newProblem(http.StatusServiceUnavailable, "OVERLOADED", limit.ErrOverload.Error(), "the request was not processed; retry with the same Idempotency-Key").
		retry(int((limit.RetryAfter() + time.Second - 1) / time.Second))
}

// failed makes the answer of an error, and logs what is a fault of ours.
func (s *Server) failed(ctx context.Context, c *call, err error) *problem {
	if no, ok := errors.AsType[*workflow.Refused](err); ok {
		return s.refused(ctx, c, no.Request, no.Receipt)
	}
	p := problemOf(err)
	if p.RequestID = c.requestID; c.owned {
		frankly(p, err)
	}
	if p.Status >= http.StatusInternalServerError && !slices.Contains(passing, p.Code) {
		s.o.Log.ErrorContext(ctx, "api: request failed", "request_id", c.requestID, "status", p.Status, "error", safeDetail(err.Error()))
	}
	return p
}

// passing are codes of faults that mend themselves and may come in numbers: metrics
// count them.
var passing = []string{"BUSY", "CLOSING", "OVERLOADED", "TIMEOUT", "VIEW_BEHIND", "NOT_CONFIGURED"}

// asking are the operations that make more payouts.
var asking = []string{"request-payout", "batch-payouts"}

// enter admits a request and takes a place in the gate, for what is not a stream. A
// call that it returns must leave. hold waits for the body, nil where it is there: only
// of somebody who may send it, and without a place.
func (s *Server) enter(r *http.Request, entry access.Entry, merchant string, gated bool, hold func()) (c *call, p *problem) {
	nameSpan(r, entry.Operation)
	defer func() {
		if p != nil {
			p.RequestID = r.Header.Get(requestHeader)
		}
	}()
	own := owned(r.Context())
	if !own && s.o.Behind != nil && slices.Contains(asking, entry.Operation) && s.o.Behind() {
		p := overloaded()
		p.Detail = "the payout backlog is full; new payouts are accepted once pending ones are paid"
		return nil, p
	}
	late := hold != nil && r.ContentLength != 0
	if late {
		if c, p = s.admit(r, entry, merchant); p != nil {
			return nil, p
		}
		hold()
	}
	gated = gated && s.o.Gate != nil && !own && entry.Scope != access.Open // logins have their own queue, and must not crowd out payouts
	if gated && s.o.Gate.Enter(r.Context()) != nil {
		return nil, overloaded()
	}
	if !late { // under too much work the gate comes before all that costs
		if c, p = s.admit(r, entry, merchant); p != nil {
			if gated {
				s.o.Gate.Leave()
			}
			return nil, p
		}
	}
	if gated {
		c.gate = s.o.Gate
	}
	return c, nil
}

// leave gives the call's place in the gate to the next.
func (c *call) leave() {
	if c.gate != nil {
		c.gate.Leave()
	}
}

// admit tells who calls and whether they may, before anything of the body is read.
func (s *Server) admit(r *http.Request, entry access.Entry, merchant string) (*call, *problem) {
	if entry.Scope == access.Open {
		return s.admitAnonymous(r)
	}
	if owned(r.Context()) {
		return s.admitOwner(r, entry, merchant)
	}
	from := stranger(r)
	if wait := s.mistrusts(from); wait > 0 {
		return nil, tooOften(wait)
	}
	principal, err := s.identify(r.Context(), r.Header)
	if err != nil {
		s.countRefused(from, err)
		return nil, s.unidentified(r, err)
	}
	if p := readable(r); p != nil {
		return nil, p
	}
	c := &call{
		principal: principal, actor: principal.Actor(), merchant: merchant,
		lang: language(r.Header.Get("Accept-Language")), requestID: r.Header.Get(requestHeader),
	}
	var as domain.Actor
	if text := r.Header.Get(actorHeader); text != "" {
		var p *problem
		if as, p = actorIn(text); p != nil {
			return nil, p
		}
		c.actor, c.via = as, principal.Actor().String()
	}
	if denial := entry.Decide(principal, as, c.merchant); denial != nil {
		p := denied(denial)
		if p.Status == http.StatusForbidden && principal.Role == domain.RolePlatform && as == (domain.Actor{}) && entry.Scope == access.Merchant {
			p.Hint = "to act on behalf of an owner or agent that the platform has authenticated, send " + actorHeader + ": agent/ID"
		}
		return nil, p
	}
	if p := s.charge(c, entry.Operation, 1); p != nil {
		return nil, p
	}
	if err := s.standing(r.Context(), entry, c); err != nil {
		return nil, s.failed(r.Context(), c, err)
	}
	return c, nil
}

// tooOften is the answer to who asks too often.
func tooOften(wait time.Duration) *problem {
	p := newProblem(http.StatusTooManyRequests, "RATE_LIMITED", "rate limit exceeded", "the request had no effect; retry with the same Idempotency-Key")
	return p.retry(int((wait + time.Second - 1) / time.Second))
}

// mistrusts is how long no token of an address is looked at, for too many that were
// none.
func (s *Server) mistrusts(address string) time.Duration {
	if s.o.Limits == nil || address == "" {
		return 0
	}
	return s.o.Limits.Refused(address, s.o.Clock.Now())
}

// countRefused counts a token that was refused, and not one that could not be looked
// at.
func (s *Server) countRefused(address string, err error) {
	if s.o.Limits != nil && address != "" && identity.KindOf(err) != identity.Unavailable && !errors.Is(err, clock.ErrJumped) {
		s.o.Limits.CountRefused(address, s.o.Clock.Now())
	}
}

// denied is the answer to who may not.
func denied(d *access.Denial) *problem {
	if d.Status == http.StatusNotFound {
		return noMerchant()
	}
	return newProblem(d.Status, d.Code, d.Why, "")
}

// noMerchant is the answer about a merchant that does not exist, or that is none of
// the caller's business: nobody can tell one from the other.
func noMerchant() *problem { return problemOf(workflow.ErrNoMerchant) }

// standing asks the merchant's stream whether there is one to read about, whether an owner or
// agent may still read, and the owner's second factor where one is due. Commands are decided in
// the stream anyway, and their refusals are recorded.
func (s *Server) standing(ctx context.Context, entry access.Entry, c *call) error {
	if entry.SecondFactorDue(c.principal, s.o.Clock.Now()) && s.o.SecondFactors != nil {
		has, err := s.o.SecondFactors.Enrolled(ctx, c.merchant, c.principal.Subject)
		if err != nil {
			return err
		}
		if has {
			if err := s.o.Jumped(); err != nil { // it may have been proved a minute ago
				return err
			}
			p := denied(access.SecondFactorNeeded())
			p.Hint = "send a code from your authenticator app to second-factor:step-up and use the returned token"
			return p
		}
	}
	if entry.Command != "" || entry.Scope != access.Merchant {
		return nil
	}
	var denial *access.Denial
	known := false
	if err := s.o.Ledger.View(ctx, c.merchant, func(m *domain.Merchant) { denial, known = entry.Standing(m, c.actor), m.Registered }); err != nil {
		return err
	}
	switch {
	case !known && listsAll(entry, c.merchant) && c.principal.Merchant == "" && c.actor == c.principal.Actor():
		c.merchant = ""
	case denial != nil:
		return denied(denial)
	case !known: // an empty list would say that there is one
		return noMerchant()
	}
	return nil
}

// language is what the words of an answer are in.
func language(accept string) explain.Lang {
	if accept == "" {
		return unasked
	}
	var preferred []string
	for _, part := range strings.Split(accept, ",") {
		tag, _, _ := strings.Cut(part, ";")
		preferred = append(preferred, strings.TrimSpace(tag))
		if len(preferred) == maxLanguages {
			break
		}
	}
	return explain.Match(preferred...)
}

// unasked is the language for who asks for none.
var unasked = explain.Match("")

// maxLanguages bounds how much of a header is looked at.
const maxLanguages = 8

// charge takes so many requests' worth from the caller's limits. The answer to who
// asked too often is a problem.
func (s *Server) charge(c *call, operation string, cost int) *problem {
	if s.o.Limits == nil || cost <= 0 || c.owned {
		return nil
	}
	p := &c.principal
	wait, _ := s.o.Limits.Allow(limit.Request{
		Actor: string(p.Role) + "/" + p.Merchant + "/" + p.Subject, System: p.Role != domain.RoleOwner && p.Role != domain.RoleAgent,
		Merchant: c.merchant, Operation: operation, Cost: cost,
	}, s.o.Clock.Now())
	if wait <= 0 {
		return nil
	}
	return tooOften(wait)
}
