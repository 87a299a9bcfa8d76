package api

import (
	"context"
	"net/http"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/explain"
	"github.com/amends-ledger/amends/internal/workflow"
	"github.com/amends-ledger/amends/ledger"
)

// Keyed is the part of every request that writes.
type Keyed struct {
	Key string `header:"Idempotency-Key" maxLength:"128" doc:"A unique string, such as a UUID. A retry with the same key returns the original response; keys never expire. Required for requests that move money"`
}

// written is the answer to a command.
type written[B any] struct {
	Status   int    `json:"-"`
	Position int64  `header:"Ledger-Position" doc:"Position of the command's last event. Pass it as min_position to read your own write"`
	Replayed string `header:"Idempotency-Replayed" doc:"true if this is the stored response to an earlier request with the same idempotency key or payment reference"`
	Body     B
}

// answered makes the answer of a receipt.
func answered[B any](status int, receipt ledger.Receipt, body B) *written[B] {
	out := &written[B]{Status: status, Position: int64(receipt.Position), Body: body}
	if receipt.Repeated {
		out.Replayed = "true"
	}
	return out
}

// request stamps a command.
func (c *call) request(key string, command domain.Command) ledger.Request {
	return ledger.Request{Merchant: c.merchant, Key: key, Actor: c.actor, Via: c.via, Command: command, Said: c.said, Again: c.again, Veto: c.veto}
}

// dry decides a command and records nothing; a key that was used gets its stored answer.
func (s *Server) dry(ctx context.Context, c *call, key string, command domain.Command) (ledger.Receipt, error) {
	return workflow.DryRun(ctx, s.o.Ledger, c.request(key, command))
}

// looked notes what the next command has looked up: said is what its caller wrote in that
// place, and remake puts what was looked up then beside what the caller says now.
func looked[E domain.Event](c *call, said string, remake func(E) domain.Command) {
	c.said = &said
	c.again = ledger.RemakerFunc(func(answer []domain.Event) (domain.Command, bool) {
		for _, e := range answer {
			if e, ok := e.(E); ok {
				return remake(e), true
			}
		}
		return nil, false
	})
}

// do issues a command. A refusal is a *workflow.Refused.
func (s *Server) do(ctx context.Context, c *call, key string, command domain.Command) (ledger.Receipt, error) {
	r := c.request(key, command)
	r.BindKey = !c.unkeyed
	return workflow.Do(ctx, s.o.Ledger, r)
}

// commit is do with the usual response.
func (s *Server) commit(ctx context.Context, c *call, status int, key string, command domain.Command) (*written[types.Changed], error) {
	receipt, err := s.do(ctx, c, key, command)
	if err != nil {
		return nil, err
	}
	return answered(status, receipt, changed(receipt)), nil
}

// change is do for commands that move no money: without a key they get one, since a
// second time does no harm.
func (s *Server) change(ctx context.Context, c *call, key string, command domain.Command) (*written[types.Changed], error) {
	c.unkeyed = key == ""
	return s.commit(ctx, c, http.StatusOK, workflow.KeyOrNew(key), command)
}

// changed is the body of most answers.
func changed(receipt ledger.Receipt) types.Changed {
	return types.Changed{
		Merchant: receipt.Merchant, Position: int64(receipt.Position), Revision: receipt.Last,
		EffectiveAt: receipt.EffectiveAt, Events: events(receipt),
	}
}

// refused is the problem of a stored "no".
func (s *Server) refused(ctx context.Context, caller *call, r ledger.Request, receipt ledger.Receipt) *problem {
	c, no := new(*caller), receipt.Refusal()
	c.merchant = r.Merchant // a call about all merchants is refused by one of them
	status, ok := refusedWith[no.Outcome()]
	if !ok {
		status = http.StatusUnprocessableEntity
	}
	p := newProblem(status, string(no.Outcome()), "", "")
	p.Position, p.replayed, p.RequestID = int64(receipt.Position), receipt.Repeated, c.requestID
	p.At = receipt.EffectiveAt
	about := explain.Context{
		Merchant: c.merchant, Command: domain.CommandName(r.Command), Payout: payoutIn(r.Command), Zone: s.zone(ctx, c.merchant),
	}
	if c.actor.Role == domain.RoleAgent {
		about.Agent = c.actor.ID
	}
	failures, readsRecords := s.visibleFailures(ctx, c, no.Failures)
	if of := receipt.RefusedFor(); of != "" && readsRecords {
		about.Payout, about.Order = of, s.o.Ledger.OrderOf(ctx, c.merchant, of)
	}
	p.PayoutNo = about.Payout
	if asked, ok := r.Command.(domain.RequestPayout); ok {
		p.PayoutNo, about.Order = receipt.Payout(), asked.OrderNo
	}
	for _, f := range failures {
		p.Failures = append(p.Failures, failing(c.lang, f, about))
	}
	p.Detail = p.Failures[0].What
	p.Hint = p.Failures[0].Try
	return p
}

func failing(lang explain.Lang, f domain.Failure, about explain.Context) types.Failure {
	words := explain.Failure(lang, f, about)
	out := types.Failure{
		Rule: string(f.Rule), Name: f.Name, Limit: f.Limit, Used: f.Used, Asked: f.Asked, Unit: f.Unit,
		Earlier: f.Earlier, What: words.What, Why: words.Why, Try: words.Try,
	}
	out.ResetsAt = moment(f.ResetsAt)
	return out
}

// moment is a time that may not be there.
func moment(t time.Time) *time.Time {
	if t.IsZero() {
		return nil
	}
	t = t.UTC()
	return &t
}

// zone is where a merchant's days are counted; UTC if it has none.
func (s *Server) zone(ctx context.Context, merchant string) *time.Location {
	name := ""
	if merchant != "" {
		if err := s.o.Ledger.View(ctx, merchant, func(m *domain.Merchant) { name = m.Profile.Zone }); err != nil {
			return time.UTC // the words lose their local times, the answer keeps its figures
		}
	}
	zone, err := time.LoadLocation(name)
	if err != nil {
		return time.UTC
	}
	return zone
}
