package call

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strconv"
	"strings"

	"github.com/google/uuid"
	"github.com/spf13/cobra"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/cli/print"
	"github.com/amends-ledger/amends/internal/problem"
	"github.com/amends-ledger/amends/ledger"
)

// Action is a verb that gives the ledger a command.
type Action struct {
	Call    *Call
	role    domain.Role // whose verb it is
	As      string      // --as
	Key     string      // --idempotency-key
	session string      // --session
	Begins  bool        // it may be the first one of a ledger
	Check   bool        // --check: decide and record nothing
	Watch   bool        // --watch: then tell what happens to the payout until it rests
}

// Action adds the flags of verbs that act. Whoever can read and write the ledger's
// folder can act as anybody: the folder's permissions are the guard here.
func (c *Call) Action(cmd *cobra.Command, role domain.Role) *Action {
	d := &Action{Call: c, role: role}
	f := cmd.Flags()
	f.StringVar(&d.As, "as", "", "`actor` to run as: owner, agent/ID, platform or auditor (default "+string(role)+")")
	f.StringVar(&d.Key, "idempotency-key", "", "unique `key`; a retry with the same key returns the original result (default generated)")
	return d
}

// Watched adds --watch, for verbs about one payout.
func (d *Action) Watched(cmd *cobra.Command) *Action {
	cmd.Flags().BoolVar(&d.Watch, "watch", false, "follow the payout afterwards, like payouts watch")
	return d
}

// InSession adds --session, for commands on which the cover of an SMS code bears.
func (d *Action) InSession(cmd *cobra.Command) *Action {
	cmd.Flags().StringVar(&d.session, "session", "", "`name` of the requester's session, so that one SMS code can cover its next payouts")
	return d
}

// Actor is who acts.
func (d *Action) Actor() (domain.Actor, error) {
	if d.As == "" {
		return domain.Actor{Role: d.role}, nil
	}
	who := domain.ParseActor(d.As)
	switch {
	case who.Role == domain.RoleOwner, who.Role == domain.RolePlatform, who.Role == domain.RoleAuditor, who.Role == domain.RoleAgent && who.ID != "":
		return who, nil
	}
	return who, problem.Usage("invalid --as %s: use owner, agent/ID, platform or auditor", d.As)
}

// By says who acts: on a ledger of our own whoever is named, else by, who asked for the
// payout. At a server it is whom the token names; a platform's token may name an owner or an
// agent in its place.
func (d *Action) By(s *Session, by domain.Actor) (domain.Actor, []client.Option, error) {
	who, err := d.Actor()
	switch {
	case err != nil:
		return who, nil, err
	case s.Own && d.As == "" && by.Role == domain.RoleAgent:
		who = by
	case s.Own:
	case d.As == "" && d.session != "":
		return who, nil, problem.Usage("--session needs --as on a remote server: add --as owner or --as agent/ID, with a token that may act for them")
	case d.As == "":
		return who, nil, nil
	case who.Role != domain.RoleOwner && who.Role != domain.RoleAgent:
		return who, nil, &problem.Problem{
			Exit: problem.ExitUsage, Code: "USAGE", Message: "invalid --as " + d.As + ": a remote server accepts only owner or agent/ID",
			Why: "on a remote server, other roles come from the access token", Try: "use a context whose token has the role " + string(who.Role),
		}
	}
	return who, []client.Option{client.As(who.String()), client.InSession(d.session)}, nil
}

// drawKey generates an idempotency key unless one was given.
func (d *Action) drawKey() error {
	if len(d.Key) > ledger.MaxKeyBytes {
		return problem.Usage("--idempotency-key is longer than %d bytes", ledger.MaxKeyBytes)
	}
	if d.Key != "" {
		return nil
	}
	id, err := uuid.NewV7()
	if err != nil {
		return err
	}
	d.Key = id.String()
	return nil
}

// Command is what a verb asks of the ledger.
type Command struct {
	Type   domain.Command // a zero value, such as domain.CreditWallet{}
	Payout string         // that it names
	By     domain.Actor   // who asked for that payout
	Send   func(context.Context, ...client.Option) (Result, error)
	Tells  bool                                                    // send has told what there is to tell
	Dry    func(context.Context, ...client.Option) (Result, error) // the same, and nothing is recorded; nil: only --check needs it
}

// Is reports whether a command has the type C.
func Is[C domain.Command](command domain.Command) bool {
	_, is := command.(C)
	return is
}

// Result is what a command came to.
type Result struct {
	payout   string
	phone    string // masked, where the code goes
	position int64
	at       string // when it took effect
	repeated bool
	events   []domain.Event
	refund   bool // a refund of the order is in progress

	Also     string   // what else there is to say: the verb's own
	Warnings []string // besides those that its events give
	livemode *bool    // nil unless it is about a payout
}

// PayoutReceipt reads the answer to a command about a payout.
func PayoutReceipt(a client.Answer[types.PayoutReceipt], err error) (Result, error) {
	v := a.Value
	var hints []string
	for _, earlier := range v.EarlierPayouts {
		hints = append(hints, earlier.Hint)
	}
	return Result{v.PayoutNo, v.Phone, v.Position, print.Moment(v.EffectiveAt), a.Replayed, EventsOf(v.Events), v.RefundOpen, "", hints, v.Livemode}, err
}

// Receipt reads the answer to any other command.
func Receipt(a client.Answer[types.Changed], err error) (Result, error) {
	v := a.Value
	notes := slices.Clone(v.Notes)
	if slices.Contains(v.Warnings, types.WarningStopLifted) && len(notes) > 0 {
		notes[0] = types.WarningStopLifted + "  " + notes[0]
	}
	return Result{"", "", v.Position, print.Moment(v.EffectiveAt), a.Replayed, EventsOf(v.Events), false, "", slices.Concat(v.Loosened, notes), nil}, err
}

// DryRun reads the answer to a dry run.
func DryRun[V types.Changed | types.PayoutReceipt](v V, err error) (Result, error) {
	switch v := any(v).(type) {
	case types.PayoutReceipt:
		return PayoutReceipt(client.Answer[types.PayoutReceipt]{Value: v}, err)
	default:
		return Receipt(client.Answer[types.Changed]{Value: v.(types.Changed)}, err)
	}
}

// Making makes the command of a verb, when there is a ledger to talk to.
type Making func(context.Context, *Session) (Command, error)

// OfMerchant is for a verb about a merchant as a whole.
func OfMerchant(make Making) Making {
	return func(ctx context.Context, s *Session) (Command, error) {
		if err := s.AtNamed(ctx); err != nil {
			return Command{}, err
		}
		return make(ctx, s)
	}
}

// Changes is a command that changes a merchant, and needs nothing of the ledger first.
func Changes(command domain.Command, send func(context.Context, client.Merchant, ...client.Option) (client.Answer[types.Changed], error)) Making {
	return OfMerchant(func(_ context.Context, s *Session) (Command, error) {
		return Command{Type: command, Send: func(ctx context.Context, o ...client.Option) (Result, error) {
			return Receipt(send(ctx, s.ThisMerchant, o...))
		}}, nil
	})
}

// OfPayout is for a verb about one payout.
func OfPayout(command domain.Command, no string, send func(ctx context.Context, m client.Merchant, no string, o ...client.Option) (Result, error)) Making {
	return func(ctx context.Context, s *Session) (Command, error) {
		no, by, err := s.AtPayout(ctx, no)
		return Command{Type: command, Payout: no, By: by, Send: func(ctx context.Context, o ...client.Option) (Result, error) {
			return send(ctx, s.ThisMerchant, no, o...)
		}}, err
	}
}

// AtPayout is At with the merchant of a payout; it tells the payout's number as the ledger
// writes it, and who asked for it. With --merchant the ledger itself says, and for ever, also
// that the merchant has no such payout.
func (s *Session) AtPayout(ctx context.Context, no string) (string, domain.Actor, error) {
	no = strings.ToUpper(strings.TrimSpace(no)) // as it was pasted
	if s.Call.Merchant == "" && s.Own {
		p, err := s.Importer().FindPayout(ctx, cmp.Or(domain.PayoutOfDispute(no), no))
		if p == nil {
			return "", domain.Actor{}, cmp.Or(err, noPayout(no))
		}
		return no, DefaultActor(p), s.At(ctx, p.Merchant)
	}
	if err := s.AtNamed(ctx); err != nil || !s.Own {
		return no, domain.Actor{}, err
	}
	p, err := s.ThisMerchant.Payout(ctx, no, s.Fresh)
	if client.IsNotFound(err) {
		return no, domain.Actor{}, nil
	}
	return no, DefaultActor(&p), err
}

// DefaultActor is the payout's requester, unless that is a program, which can do nothing further.
func DefaultActor(p *types.Payout) domain.Actor {
	if p.Entry == domain.EntryAutomated {
		return domain.Actor{Role: domain.RoleOwner}
	}
	return domain.ParseActor(p.RequestedBy)
}

func noPayout(no string) error {
	return problem.NotFound("payout "+strconv.Quote(no)+" not found", "amends payouts ls")
}

// Give hands one command to the ledger and tells the answer: a refusal as an
// error, an acceptance when what it started has come to rest.
func (d *Action) Give(ctx context.Context, make Making) error {
	if _, err := d.Actor(); err != nil {
		return err
	}
	if d.Check && d.Watch {
		return problem.Usage("--check cannot be combined with --watch: a dry run creates no payout")
	}
	generated := d.Key == ""
	if err := d.drawKey(); err != nil {
		return err
	}
	return d.Call.Dial(ctx, Needs{Acts: true, Begins: d.Begins}, func(ctx context.Context, s *Session) error {
		c, err := make(ctx, s)
		if err != nil {
			return err
		}
		actor, o, err := d.By(s, c.By)
		if err != nil {
			return err
		}
		if d.Check {
			out, err := c.Dry(ctx, o...)
			if err != nil {
				return s.noteUnknownAgent(ctx, actor, s.noteAllowedReasons(ctx, d.untried(s, c, err)))
			}
			return s.checked(c, actor, out).show(d.Call)
		}
		held, err := s.held(ctx, c.Type)
		if err != nil {
			return err
		}
		if generated && d.Call.Format == print.AsTable { // before sending, so that an interrupted command can be retried
			d.Call.Note("%s", d.Call.Words.Say("key.drawn", "key", d.Key))
		}
		out, err := c.Send(ctx, append(o, client.WithKey(d.Key))...)
		if err != nil {
			return s.noteUnknownAgent(ctx, actor, s.noteAllowedReasons(ctx, d.Failed(s, c, err)))
		}
		if c.Tells {
			return nil
		}
		told := d.tell(ctx, s, c, actor, out, held)
		if !d.Watch || !wasTaken(told) {
			return told
		}
		return cmp.Or(s.Watch(ctx, cmp.Or(c.Payout, out.payout)), told)
	})
}

// Failed is the error of a command that got no receipt.
func (d *Action) Failed(s *Session, c Command, err error) error {
	var said *client.Problem
	if errors.As(err, &said) && len(said.Failures) > 0 && (s.Own || !errors.As(err, new(*client.OutcomeUnknown))) {
		return s.Refused(c, d.Key, said)
	}
	if s.Own {
		err = problem.Here(err)
	}
	return d.faulty(err)
}

// noteUnknownAgent explains a refusal that results from a mistyped --as agent/ID.
func (s *Session) noteUnknownAgent(ctx context.Context, actor domain.Actor, err error) error {
	p := *problem.Of(err)
	if !s.Own || s.Profile == nil || actor.Role != domain.RoleAgent || p.Exit != problem.ExitRefused && p.Exit != problem.ExitNotAllowed {
		return err
	}
	all, listErr := s.ThisMerchant.Agents(ctx)
	if listErr != nil || slices.ContainsFunc(all.Agents, func(a types.Agent) bool { return a.ID == actor.ID }) {
		return err
	}
	p.Why, p.Try = "merchant "+s.ThisMerchant.ID()+" has no agent "+problem.Quoted(actor.ID), s.Call.Hint("agent ls")
	return &p
}

// untried is the error of a dry run: the same refusal, and nothing was recorded.
func (d *Action) untried(s *Session, c Command, err error) error {
	p := *problem.Of(d.Failed(s, c, err))
	if p.Key = ""; p.Exit == problem.ExitRefused {
		p.DryRun, p.Message = true, s.Call.Words.Say("check.refused")
	}
	return &p
}

// faulty says with which key to ask again. After a time-out nobody knows whether
// the command was taken, and only its key makes asking again safe.
func (d *Action) faulty(err error) error {
	p := *problem.Of(err)
	p.Key = d.Key
	again := "rerun the command with --idempotency-key " + d.Key
	switch {
	case p.Code == "CLOCK_JUMPED": // something has to be done before
		p.Try += ", then " + again
	case p.Code == "REPLACED":
		p.Try = again + " on the server that took over"
	case p.Code == "BACKUP_PENDING":
		p.Try = "start the service and make its backup available, then " + again
	case p.Code == "RECOVERING":
		p.Try = "finish the recovery with amends recover, then " + again
	case p.Exit == problem.ExitUnavailable, p.Exit == problem.ExitUnknown:
		p.Try = again
	}
	return &p
}

// Refused is the error of a command that the ledger refused: a stored answer.
func (s *Session) Refused(c Command, key string, said *client.Problem) *problem.Problem {
	p := problem.ProblemSaid(said)
	p.Key, p.Why, p.Try = key, "", ""
	p.Refused = problem.Refused{
		Command: domain.CommandName(c.Type), Merchant: s.ThisMerchant.ID(), Payout: said.PayoutNo, Position: eventstore.Position(said.Position), Repeated: said.Replayed,
	}
	p.Message = s.Call.Words.Say("refused", "command", domain.CommandName(c.Type), "position", print.Number(said.Position))
	if said.Replayed && !said.At.IsZero() {
		p.Message = s.Call.Words.Say("key.repeated", "time", s.Local(said.At))
	}
	for _, f := range said.Failures {
		p.Failures = append(p.Failures, s.Failing(f))
	}
	p.EarlierPayouts = said.EarlierPayouts
	if said.Deciding < 0 || said.Deciding >= len(p.Failures) {
		return p
	}
	deciding := &p.Failures[said.Deciding]
	deciding.Deciding = len(p.Failures) > 1 && deciding.LiftedBy != ""
	if said.Largest != nil {
		deciding.Largest = said.Largest.Amount
	}
	if said.Largest != nil && !slices.ContainsFunc(said.EarlierPayouts, types.EarlierPayout.MayBeMeant) {
		*deciding = deciding.Line(s.Call.Words.Say("refused.largest", "amount", said.Largest.Amount+" "+said.Largest.Currency))
	}
	return p
}

// Failing is a rule that failed, as problems tell it.
func (s *Session) Failing(f types.Failure) problem.Failure {
	out := problem.Failure{
		Rule: f.Rule, Name: f.Name, Limit: f.Limit, Used: f.Used, Asked: f.Asked, Unit: f.Unit, Earlier: f.Earlier,
		What: f.What, Why: f.Why, Try: f.Try, LiftedBy: f.LiftedBy,
	}
	if f.ResetsAt != nil {
		out.ResetsAt = s.Local(*f.ResetsAt)
	}
	return out.Line(s.Call.Words.Say("why", "text", f.Why)).Line(s.Call.Words.Say("try", "text", f.Try))
}
