package route

import (
	"context"
	"encoding/json"
	"errors"
	"log/slog"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/auth/access"
	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/clock/patience"
	"github.com/amends-ledger/amends/internal/payout"
	"github.com/amends-ledger/amends/internal/text/explain"
	"github.com/amends-ledger/amends/internal/text/texts"
	"github.com/amends-ledger/amends/internal/workflow"
	"github.com/amends-ledger/amends/ledger"
	"github.com/amends-ledger/amends/projections"
)

// Commands issues commands for calls, and turns errors and refusals into problems.
type Commands struct {
	Ledger *ledger.Ledger
	Clock  clock.Clock
	Log    *slog.Logger
	// DiskFull, unless nil, is called for each failure with the status 507, also of one row or tool call.
	DiskFull func()
}

// Written is the answer to a command.
type Written[B any] struct {
	Status   int    `json:"-"`
	Position int64  `header:"Ledger-Position" doc:"Position of the command's last event"`
	Replayed string `header:"Idempotency-Replayed" doc:"true if this is the stored response to an earlier request with the same idempotency key or payment reference"`
	Body     B
}

// Respond makes the answer of a receipt.
func Respond[B any](status int, receipt ledger.Receipt, body B) *Written[B] {
	out := &Written[B]{Status: status, Position: int64(receipt.Position), Body: body}
	if receipt.Repeated {
		out.Replayed = "true"
	}
	return out
}

// Request stamps a command.
func (c *Call) Request(key string, command domain.Command) ledger.Request {
	return ledger.Request{
		Merchant: c.Merchant, Key: key, Actor: c.Actor, Via: c.Via, Person: c.Principal.Person, Credential: c.Principal.Credential,
		Command: command, Said: c.Said, Again: c.Again,
	}
}

// DryRun decides a command and records nothing; a key that was used gets its stored answer.
func (s *Commands) DryRun(ctx context.Context, c *Call, key string, command domain.Command) (ledger.Receipt, error) {
	return workflow.DryRun(ctx, s.Ledger, c.Request(key, command))
}

// LookedUp notes what the next command has looked up: said is what its caller wrote in that
// place, and remake puts what was looked up then beside what the caller says now.
func LookedUp[E domain.Event](c *Call, said string, remake func(E) domain.Command) {
	c.Said = &said
	c.Again = ledger.RemakerFunc(func(answer []domain.Event) (domain.Command, bool) {
		for _, e := range answer {
			if e, ok := e.(E); ok {
				return remake(e), true
			}
		}
		return nil, false
	})
}

// Do issues a command. A refusal is a *workflow.Refused.
func (s *Commands) Do(ctx context.Context, c *Call, key string, command domain.Command) (ledger.Receipt, error) {
	r := c.Request(key, command)
	r.BindKey = !c.unkeyed
	return workflow.Do(ctx, s.Ledger, r)
}

// Commit is do with the usual response.
func (s *Commands) Commit(ctx context.Context, c *Call, status int, key string, command domain.Command) (*Written[types.Changed], error) {
	receipt, err := s.Do(ctx, c, key, command)
	if err != nil {
		return nil, err
	}
	return Respond(status, receipt, Changed(receipt)), nil
}

// Change is do for commands that move no money: without a key they get one, since a
// second time does no harm.
func (s *Commands) Change(ctx context.Context, c *Call, key string, command domain.Command) (*Written[types.Changed], error) {
	receipt, err := s.DoChange(ctx, c, key, command)
	if err != nil {
		return nil, err
	}
	return Respond(http.StatusOK, receipt, Changed(receipt)), nil
}

// DoChange is Change without the response.
func (s *Commands) DoChange(ctx context.Context, c *Call, key string, command domain.Command) (ledger.Receipt, error) {
	c.unkeyed = key == ""
	return s.Do(ctx, c, workflow.KeyOrNew(key), command)
}

// Changed is the body of most answers.
func Changed(receipt ledger.Receipt) types.Changed {
	return types.Changed{
		Merchant: receipt.Merchant, Position: int64(receipt.Position), Revision: receipt.Last,
		EffectiveAt: receipt.EffectiveAt, Events: Events(receipt),
	}
}

// Refused is the problem of a stored "no".
func (s *Commands) Refused(ctx context.Context, caller *Call, r ledger.Request, receipt ledger.Receipt) *Problem {
	c, no := new(*caller), receipt.Refusal()
	c.Merchant = r.Merchant // a call about all merchants is refused by one of them
	status, ok := refusedWith[no.Outcome()]
	if !ok {
		status = http.StatusUnprocessableEntity
	}
	p := NewProblem(status, string(no.Outcome()), "", "")
	p.Position, p.replayed, p.RequestID = int64(receipt.Position), receipt.Repeated, c.RequestID
	p.At = receipt.EffectiveAt
	about := explain.Context{
		Merchant: c.Merchant, Command: domain.CommandName(r.Command), Payout: payoutIn(r.Command), Zone: s.Zone(ctx, c.Merchant),
		HTTP: c.FromProgram(),
	}
	if c.Actor.Role == domain.RoleAgent {
		about.Agent = c.Actor.ID
	}
	failures, readsRecords := s.visibleFailures(ctx, c, no.Failures)
	if of := receipt.RefusedFor(); of != "" && readsRecords {
		about.Payout, about.Order = of, s.Ledger.OrderOf(ctx, c.Merchant, of)
	}
	p.PayoutNo = about.Payout
	if asked, ok := r.Command.(domain.RequestPayout); ok {
		p.PayoutNo, about.Order = receipt.Payout(), asked.OrderNo
		if _, unnumbered := receipt.Events[len(receipt.Events)-1].(domain.CommandRefused); unnumbered { // a correction
			p.PayoutNo = ""
		}
	}
	for _, f := range failures {
		p.Failures = append(p.Failures, Failure(c.Lang, f, about))
	}
	if len(failures) == len(no.Failures) { // a remedy tells of every failure
		addRemedy(p, no)
	}
	p.Detail = p.Failures[0].What // of the rule that code names
	p.Hint = p.Failures[0].Try
	if p.Deciding > 0 { // fixing the first rule would not help
		f := p.Failures[p.Deciding]
		p.Hint = texts.In(string(c.Lang)).Say("hint.deciding", "rule", f.Rule, "what", f.What, "try", f.Try)
	}
	if _, approves := r.Command.(domain.ApprovePayout); approves && AsksApprovalAgain(receipt) {
		p.Hint = texts.In(string(c.Lang)).Say("payment.approval.again")
	}
	if approval, ok := r.Command.(domain.ApprovePayout); ok && no.Outcome() == domain.RulePermissionMissing {
		s.adviseTakeOver(ctx, c, approval.Payout, p)
	}
	return p
}

// adviseTakeOver replaces the advice to ask the owner, who cannot approve a removed agent's request either.
func (s *Commands) adviseTakeOver(ctx context.Context, c *Call, no string, p *Problem) {
	_ = s.Ledger.View(ctx, c.Merchant, func(m *domain.Merchant) { // the refusal stands without it
		if waiting := m.Payouts[no]; waiting != nil && payout.RequesterRemoved(m, waiting) {
			p.Hint = texts.In(string(c.Lang)).Say("payment.removed", "who", waiting.By.ID)
			p.Failures[0].Try = p.Hint
		}
	})
}

func addRemedy(p *Problem, no *domain.Refusal) {
	if no.Remedy == nil || len(no.Remedy.LiftedBy) != len(p.Failures) {
		return
	}
	for i, who := range no.Remedy.LiftedBy {
		p.Failures[i].LiftedBy = who
	}
	p.Deciding = no.Deciding()
	if largest := no.Remedy.Largest; largest != nil {
		p.Largest = WireMoney(*largest)
	}
}

// AsksApprovalAgain reports whether a refused approval found a larger excess, which another attempt accepts.
func AsksApprovalAgain(receipt ledger.Receipt) bool {
	return slices.ContainsFunc(receipt.Events, func(e domain.Event) bool {
		_, again := e.(domain.ApprovalRequested)
		return again
	})
}

// Failure explains a failed rule.
func Failure(lang explain.Lang, f domain.Failure, about explain.Context) types.Failure {
	words := explain.Failure(lang, f, about)
	out := types.Failure{
		Rule: string(f.Rule), Name: f.Name, Limit: f.Limit, Used: f.Used, Asked: f.Asked, Unit: f.Unit,
		Earlier: f.Earlier, What: words.What, Why: words.Why, Try: words.Try,
	}
	out.ResetsAt = OptionalTime(f.ResetsAt)
	return out
}

// Zone is where a merchant's days are counted; UTC if it has none.
func (s *Commands) Zone(ctx context.Context, merchant string) *time.Location {
	name := ""
	if merchant != "" {
		// It waits for a load, because days in UTC would pass for the merchant's.
		if err := s.Ledger.View(patience.Full(ctx), merchant, func(m *domain.Merchant) { name = m.Profile.Zone }); err != nil {
			return time.UTC // the words lose their local times, the answer keeps its figures
		}
	}
	zone, err := time.LoadLocation(name)
	if err != nil {
		return time.UTC
	}
	return zone
}

// Some routes that agents may use are built from events or state that hold more than they may read.

// May reports whether the caller's role and abilities are admitted to an operation.
func (c *Call) May(operation string) bool {
	entry := access.Of(operation)
	return c.Owned || slices.Contains(entry.Roles, c.Actor.Role) && entry.CheckAbilities(c.Principal) == nil
}

// Automated reports whether the caller has the key of an automated agent.
func (c *Call) Automated() bool { return c.Principal.Abilities == access.AutomatedAgent }

// caseTexts are the fields of a case's events that people wrote.
var caseTexts = []string{"why", "text", "reason", "repaid_by", "bank_reference"}

// VisibleData returns the data of a payout's event. An agent, whom a case may be about, sees that the
// event happened but not what was said.
func (c *Call) VisibleData(eventType string, data json.RawMessage) (json.RawMessage, error) {
	if !strings.HasPrefix(eventType, "Dispute") || c.May("list-merchant-events") {
		return data, nil
	}
	var fields map[string]json.RawMessage
	if err := json.Unmarshal(data, &fields); err != nil {
		return nil, err
	}
	for _, name := range caseTexts {
		if fields[name] != nil {
			fields[name] = json.RawMessage(`""`) // the event's schema may require it
		}
	}
	return json.Marshal(fields)
}

// visibleFailures returns the failed rules that a refusal tells its caller. The rules after the
// permission check name the balance, the order's total and earlier payouts, so an agent who may not
// read those is told no more than that. The log has them all.
func (s *Commands) visibleFailures(ctx context.Context, c *Call, all []domain.Failure) (visible []domain.Failure, readsRecords bool) {
	if c.Automated() { // it learns nothing about an order that is not its customer's
		for _, f := range all {
			if f.Rule == domain.RuleOrderMissing || f.Rule == domain.RuleOrderCustomerMismatch {
				return []domain.Failure{f}, false
			}
		}
	}
	last := slices.IndexFunc(all, func(f domain.Failure) bool { return f.Rule == domain.RulePermissionMissing })
	if last < 0 || c.Owned {
		return all, true
	}
	err := s.Ledger.View(ctx, c.Merchant, func(m *domain.Merchant) { readsRecords = access.Of("list-payouts").Standing(m, c.Actor) == nil })
	if err == nil && readsRecords {
		return all, true
	}
	return all[:last+1], false
}

// Failed makes the answer of an error, and logs what is a fault of ours.
func (s *Commands) Failed(ctx context.Context, c *Call, err error) *Problem {
	if no, ok := errors.AsType[*workflow.Refused](err); ok {
		return s.Refused(ctx, c, no.Request, no.Receipt)
	}
	err = withCause(ctx, err)
	p := problemOf(err)
	if _, waited := errors.AsType[*projections.Lag](err); waited && c.maySkipWait {
		p.Hint += noWaitHint
	}
	if p.RequestID = c.RequestID; c.Owned {
		frankly(p, err)
	}
	if p.Status == http.StatusInsufficientStorage && s.DiskFull != nil {
		s.DiskFull()
	}
	if p.Status >= http.StatusInternalServerError && !slices.Contains(passing, p.Code) {
		s.Log.ErrorContext(ctx, "api: request failed", "request_id", c.RequestID, "status", p.Status, "error", SafeDetail(err.Error()))
	}
	return p
}

// passing are codes of faults that mend themselves and may come in numbers: metrics
// count them.
var passing = []string{"BUSY", "CLOSING", "MERCHANT_LOADING", "OVERLOADED", "TIMEOUT", "VIEW_BEHIND", "NOT_CONFIGURED", "ORDER_SOURCE_UNAVAILABLE"}

// RecordExport stores who receives personal data in bulk. Call it before sending the data, and send
// nothing if it fails. A call about no merchant is recorded as covering all of them.
func (s *Commands) RecordExport(ctx context.Context, c *Call, export domain.RecordExport) error {
	export.AllMerchants = c.Merchant == ""
	return s.RecordDisclosure(ctx, c, export)
}

// RecordDisclosure uses a new key, so that a retry, which discloses again, is recorded again.
func (s *Commands) RecordDisclosure(ctx context.Context, c *Call, command domain.Command) error {
	_, err := s.Do(ctx, c, workflow.KeyOrNew(""), command)
	return err
}

// View calls look with the state of the call's merchant, between two decisions.
func (s *Commands) View(ctx context.Context, c *Call, look func(*domain.Merchant)) error {
	return workflow.View(ctx, s.Ledger, c.Merchant, look)
}
