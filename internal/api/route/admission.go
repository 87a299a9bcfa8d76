package route

import (
	"context"
	"net/http"
	"slices"
	"strings"
	"time"

	"go.opentelemetry.io/otel/attribute"
	"go.opentelemetry.io/otel/trace"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/auth/access"
	"github.com/amends-ledger/amends/internal/auth/identity"
	"github.com/amends-ledger/amends/internal/auth/panel"
	"github.com/amends-ledger/amends/internal/auth/users"
	"github.com/amends-ledger/amends/internal/network/inprocess"
	"github.com/amends-ledger/amends/internal/network/limit"
	"github.com/amends-ledger/amends/internal/text/explain"
	"github.com/amends-ledger/amends/internal/workflow"
	"github.com/amends-ledger/amends/ledger"
)

// Call is one request on its way: who asks, as whom, about which merchant.
type Call struct {
	Principal identity.Principal
	Actor     domain.Actor // who the ledger is told acts
	Via       string       // the platform account that acts on behalf of actor; "" if none does
	Merchant  string       // of the path; "" for the platform as a whole
	Lang      explain.Lang
	RequestID string
	Interface string      // console, api or cli
	gate      *limit.Gate // in which it has a place; nil: in none
	Said      *string     // of what the next command has looked up: see ledger.Request.Said
	Again     ledger.Remaker
	unkeyed   bool   // the caller sent no idempotency key, so cannot repeat the request
	allBooks  bool   // Principal has lost its merchant: see KeepsAllBooks
	Epoch     string // of the positions that the caller sends; "" if it does not say
	Owned     bool   // the caller has the ledger's folder
	Remote    string // address of a caller without a token; "" for one on this machine

	// NamedSession stands for the session that a backend has named for the actor; "" if it named none.
	NamedSession string
	// StatesOrder is set if the call is one payout request with a copy of its order.
	StatesOrder bool

	maySkipWait bool // min_position=0 is open to the caller, and was not passed
}

type callKey struct{}

// CallOf is the call that the middleware put into a request's context.
func CallOf(ctx context.Context) *Call {
	c, ok := ctx.Value(callKey{}).(*Call)
	if !ok {
		panic("api: handler called without the authentication middleware")
	}
	return c
}

// ActorHeader names the account that a platform acts for: a marketplace has one token
// for its merchants' owners and agents, whom it has identified itself.
const ActorHeader = "Amends-Actor"

// Overloaded is the answer when too much is being done already.
func Overloaded() *Problem {
	return NewProblem(http.StatusServiceUnavailable, "OVERLOADED", limit.ErrOverload.Error(), "the request was not processed; retry with the same Idempotency-Key").
		Retry(int((limit.RetryAfter() + time.Second - 1) / time.Second))
}

// asking are the operations that make more payouts.
var asking = []string{"request-payout", "batch-payouts"}

// Enter admits a request and takes a place in the gate, for what is not a stream. A
// call that it returns must leave. hold waits for the body, nil where it is there: only
// of somebody who may send it, and without a place.
func (s *Router) Enter(r *http.Request, entry access.Entry, merchant string, gated bool, hold func()) (c *Call, p *Problem) {
	NameSpan(r, entry.Operation)
	defer func() {
		if p != nil {
			p.RequestID = r.Header.Get(RequestHeader)
		}
	}()
	own := owned(r.Context())
	if !own && s.Behind != nil && slices.Contains(asking, entry.Operation) && s.Behind() {
		p := Overloaded()
		p.Detail = "the payout backlog is full; new payouts are accepted once pending ones are paid"
		return nil, p
	}
	late := hold != nil && r.ContentLength != 0
	if late {
		if c, p = s.admit(r, entry, merchant, false); p != nil {
			return nil, p
		}
		hold()
	}
	gated = gated && s.Gate != nil && !own && entry.Scope != access.Open // logins have their own queue, and must not crowd out payouts
	if gated && s.Gate.Enter(r.Context()) != nil {
		return nil, Overloaded()
	}
	if !late { // under too much work the gate comes before all that costs
		if c, p = s.admit(r, entry, merchant, gated); p != nil {
			if gated {
				s.Gate.Leave()
			}
			return nil, p
		}
	}
	if gated {
		c.gate = s.Gate
	}
	return c, nil
}

// Leave gives the call's place in the gate to the next.
func (c *Call) Leave() {
	if c.gate != nil {
		c.gate.Leave()
	}
}

// admit tells who calls and whether they may, before anything of the body is read. inGate says that
// the request has a place there.
func (s *Router) admit(r *http.Request, entry access.Entry, merchant string, inGate bool) (*Call, *Problem) {
	if entry.Scope == access.Open {
		return s.admitAnonymous(r)
	}
	if owned(r.Context()) {
		return s.admitOwner(r, entry, merchant)
	}
	inprocess.Authorize(r, entry.Operation)
	principal, err := s.awaitIdentity(r, entry.Operation, inGate)
	if err != nil {
		return nil, s.unidentified(r, err)
	}
	if p := readable(r); p != nil {
		return nil, p
	}
	c := &Call{
		Principal: principal, Actor: principal.Actor(), Merchant: merchant, Interface: interfaceOf(r),
		Lang: language(r.Header.Get("Accept-Language")), RequestID: r.Header.Get(RequestHeader),
	}
	if k := panel.CredentialOf(r.Context()); k != nil {
		c.Via, c.NamedSession = k.Link.Via, k.Link.Session
	}
	var as domain.Actor
	if text := r.Header.Get(ActorHeader); text != "" {
		var p *Problem
		if as, p = actorIn(text); p != nil {
			return nil, p
		}
		c.Actor, c.Via = as, principal.Actor().String()
		if c.NamedSession, p = namedSession(r, &principal); p != nil {
			return nil, p
		}
		// Outside a session, a provider's token that acts for others is a marketplace's program, not one human.
		if id, ok := strings.CutPrefix(principal.Person, domain.PersonProvider); ok && !users.IsSession(principal) {
			c.Principal.Person = domain.PersonToken + id
		}
	}
	denial := entry.Decide(principal, as, c.Merchant)
	if denial != nil && entry.Scope != access.Shared && s.KeepsAllBooks(r.Context(), principal) {
		c.Principal.Merchant, c.allBooks = "", true
		denial = entry.Decide(c.Principal, as, c.Merchant)
	}
	if denial != nil && denial.Code == string(domain.RuleRoleForbidden) && slices.Contains(s.ClosingOperations(r.Context(), principal), entry.Operation) {
		denial = nil
	}
	if denial != nil {
		p := Denied(denial)
		if as == (domain.Actor{}) && principal.Role == domain.RolePlatform {
			p.Hint = actorHint(entry, principal, merchant)
		}
		return nil, p
	}
	if p := s.Charge(c, entry.Operation, 1); p != nil {
		return nil, p
	}
	if err := s.Standing(r.Context(), entry, c); err != nil {
		return nil, s.Failed(r.Context(), c, err)
	}
	return c, nil
}

// actorHint tells a platform that was denied in its own name for whom it could act, if that would help.
func actorHint(entry access.Entry, p identity.Principal, merchant string) string {
	var actors []string
	for _, as := range []domain.Actor{{Role: domain.RoleAgent, ID: "ID"}, {Role: domain.RoleOwner}} {
		if entry.Decide(p, as, merchant) == nil {
			actors = append(actors, ActorHeader+": "+as.String())
		}
	}
	if actors == nil {
		return ""
	}
	return "to act on behalf of someone whom the platform has authenticated, send " + strings.Join(actors, " or ")
}

// Denied is the answer to who may not.
func Denied(d *access.Denial) *Problem {
	if d.Status == http.StatusNotFound {
		return NoMerchant()
	}
	return NewProblem(d.Status, d.Code, d.Why, "")
}

// NoMerchant is the answer about a merchant that does not exist, or that is none of
// the caller's business: nobody can tell one from the other.
func NoMerchant() *Problem { return problemOf(workflow.ErrNoMerchant) }

// Standing asks the merchant's stream whether there is one to read about, whether an owner or
// agent may still read, and the owner's second factor where one is due. Commands are decided in
// the stream anyway, and their refusals are recorded.
func (s *Router) Standing(ctx context.Context, entry access.Entry, c *Call) error {
	if entry.SecondFactorDue(c.Principal, s.Clock.Now()) && s.SecondFactors != nil {
		who, err := s.FactorAccount(ctx, c.Principal)
		if err != nil {
			return err
		}
		has, err := s.SecondFactors.Enrolled(ctx, who.Merchant, who.Owner)
		if err != nil {
			return err
		}
		if has {
			if err := s.Jumped(); err != nil { // it may have been proved a minute ago
				return err
			}
			p := Denied(access.SecondFactorNeeded())
			p.Hint = "send a code from your authenticator app to second-factor:step-up and use the returned token"
			return p
		}
	}
	supervisor := entry.Permission != "" && c.Actor.Role == domain.RoleAgent
	if entry.Command != "" && !supervisor || entry.Scope != access.Merchant {
		return nil
	}
	// Backends poll payouts, and a View holds up the merchant's commands. The platform may read
	// any merchant that is registered, and the cached zone shows that.
	if entry.Operation == "get-payout" && c.Actor.Role == domain.RolePlatform {
		if zone, err := s.Ledger.Zone(ctx, c.Merchant); err != nil || zone != "" {
			return err
		}
	}
	var denial *access.Denial
	known := false
	if err := s.Ledger.View(ctx, c.Merchant, func(m *domain.Merchant) { denial, known = entry.Standing(m, c.Actor), m.Registered }); err != nil {
		return err
	}
	switch {
	case !known && listsAll(entry, c.Merchant) && c.Principal.Merchant == "" && c.Actor == c.Principal.Actor():
		c.Merchant = ""
	case denial != nil:
		return Denied(denial)
	case !known: // an empty list would say that there is one
		return NoMerchant()
	}
	return nil
}

// language is what the words of an answer are in.
func language(accept string) explain.Lang {
	if accept == "" {
		return DefaultLanguage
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

// DefaultLanguage is the language for who asks for none.
var DefaultLanguage = explain.Match("")

// maxLanguages bounds how much of a header is looked at.
const maxLanguages = 8

// NameSpan names the span of a request, where it is traced, by its operation, and ties
// it to the log by the request's id. Whoever serves begins and ends the span.
func NameSpan(r *http.Request, operation string) {
	if span := trace.SpanFromContext(r.Context()); span.IsRecording() {
		span.SetName(operation)
		span.SetAttributes(attribute.String("amends.operation", operation), attribute.String("amends.request_id", r.Header.Get(RequestHeader)))
	}
}

// admitAnonymous is admit for the operations by which a caller gets a token.
func (s *Router) admitAnonymous(r *http.Request) (*Call, *Problem) {
	c := &Call{Lang: language(r.Header.Get("Accept-Language")), RequestID: r.Header.Get(RequestHeader), Remote: stranger(r), Interface: interfaceOf(r)}
	if wait := s.mistrusts(c.Remote); wait > 0 {
		return nil, tooOften(wait)
	}
	return c, readable(r)
}
