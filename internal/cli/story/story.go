// Package story tells payouts: the record of each, and its events in words.
package story

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"io"

	"github.com/jedib0t/go-pretty/v6/text"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/cli/call"
	"github.com/amends-ledger/amends/internal/cli/print"
	"github.com/amends-ledger/amends/internal/problem"
	"github.com/amends-ledger/amends/internal/text/explain"
	"github.com/amends-ledger/amends/internal/text/railtext"
	"github.com/amends-ledger/amends/projections/records"
)

// Story is one payout with every event of it.
type Story struct {
	Record
	Failures []domain.Failure `json:"failures,omitempty"` // of a refused request, all of them
	Figures  string           `json:"figures,omitempty"`  // of a payout that awaits approval, for approve --figures
	Article  string           `json:"article,omitempty"`
	Events   []step           `json:"events"`

	unsent   *types.Unsent   // for people: why no code counts
	heldBack []types.Failure // and why it is not paid though it is confirmed
	payee    []string        // and what to know about an account that is not the order's
	owners   owners
}

// step is one event of a story.
type step struct {
	Position    int64           `json:"position" col:"position,right"`
	Revision    int64           `json:"revision" col:"revision,right,wide"`
	Type        string          `json:"type" col:"event"`
	Status      string          `json:"status" col:"status,wide"` // of the payout after it
	Actor       string          `json:"actor" col:"by"`
	EffectiveAt string          `json:"effective_at" col:"effective,after=revision"`
	RecordedAt  string          `json:"recorded_at" col:"recorded,after=effective_at"`
	Words       string          `json:"words" col:"description"`
	Details     json.RawMessage `json:"details" col:"details,wide"`

	failures []domain.Failure // for people: one line each
	payout   string           // for CSV, which has the steps of several in one table
}

// Show tells payouts one after the other. Scripts get one as an object, and in CSV the
// steps of all in one table.
func Show(c *call.Call, all []Story) error {
	switch c.Format {
	case print.AsJSON, print.AsJSONL:
		if len(all) == 1 {
			return c.Object(all[0])
		}
		return print.Listing[Story]{Rows: print.Each(all)}.Show(&c.Printer)
	case print.AsCSV:
		var steps []step
		for _, one := range all {
			for _, e := range one.Events {
				e.payout = one.Payout
				steps = append(steps, e)
			}
		}
		return print.Listing[step]{
			Rows: print.Each(steps),
			Columns: []print.Column[step]{
				{Key: "payout_no", Title: "payout no.", Wide: true, Value: func(s step) string { return s.payout }},
			},
		}.Show(&c.Printer)
	}
	for i, one := range all {
		if i > 0 {
			fmt.Fprintln(c.Out)
		}
		if err := Tell(c, c.Out, one); err != nil {
			return err
		}
	}
	return nil
}

// Of tells a payout with its events.
func Of(ctx context.Context, s *call.Session, r *types.Payout) (Story, error) {
	events, err := s.Merchant(r.Merchant).PayoutEvents(ctx, r.PayoutNo)
	if err != nil {
		return Story{}, err
	}
	out := Story{Record: RecordOf(s.Call, r), Article: r.Article}
	if r.Status == string(domain.AwaitingApproval) && (s.Call.Format == print.AsJSON || s.Call.Format == print.AsJSONL) {
		now, err := s.Merchant(r.Merchant).Payout(ctx, r.PayoutNo)
		if err != nil {
			return Story{}, err
		}
		if now.Waiting != nil {
			out.Figures = now.Waiting.Figures
		}
	}
	waits := r.Status == string(domain.AwaitingSMS) || r.Status == string(domain.Authorized)
	if s.Call.Format == print.AsTable && (waits || domain.PayeeOrigin(r.PayeeOrigin).NotOnOrder()) {
		now, err := s.Merchant(r.Merchant).Payout(ctx, r.PayoutNo)
		if err != nil {
			return Story{}, err
		}
		if out.heldBack = domain.Each(now.HeldBack); now.Waiting != nil {
			out.unsent = now.Waiting.Unsent
		}
		out.payee = payeeNotes(s.Call, &now)
	}
	if out.owners, err = ownersOf(ctx, s, r.Merchant, events.Events); err != nil {
		return Story{}, err
	}
	for _, e := range events.Events {
		one, err := stepOf(s.Call, r, &e, out.owners.actor(e.Actor))
		if err != nil {
			return Story{}, err
		}
		if e.Type == domain.TypeName(domain.PayoutRefused{}) {
			out.Failures = one.failures
		}
		out.Events = append(out.Events, one)
	}
	return out, nil
}

// payeeNotes compare a payout's account with its order's.
func payeeNotes(c *call.Call, p *types.Payout) (notes []string) {
	if p.OrderPayee != "" {
		notes = append(notes, c.Words.Say("payee.of_order", "account", explain.Payee(c.Lang(), p.OrderPayee, domain.PayeeOfOrder)))
	}
	if p.OrderPayee == p.Payee && p.Payee != types.PayeeErased && p.Payee != "" {
		notes = append(notes, c.Words.Say("payee.lookalike"))
	}
	if w := p.Waiting; w != nil && w.OtherCustomers > 0 {
		notes = append(notes, c.Words.Say("payee.others", "n", w.OtherCustomers))
	}
	return notes
}

// stepOf puts one event into words.
func stepOf(c *call.Call, r *types.Payout, e *types.Event, actor domain.Actor) (step, error) {
	var d records.Details
	facts := explain.Facts{Type: e.Type, Actor: actor} // all there are of an event that only a later release knows
	for _, decoded := range call.EventsOf([]types.Event{*e}) {
		d, facts = records.DetailsOf(decoded), explain.FactsOf(decoded, actor)
	}
	details, err := json.Marshal(d)
	if err != nil {
		return step{}, err
	}
	facts.Phone, facts.Order = e.Phone, r.OrderNo
	if facts.Money.Currency == "" {
		facts.Money, _ = domain.ParseMoney(r.Money.Amount, domain.Currency(r.Money.Currency)) // the ledger wrote it
	}
	words := explain.Step(c.Lang(), facts, c.Zones.Of(r.Merchant))
	if _, ok := c.Words.Text("short.step." + e.Type); ok && d.Payouts == 0 && d.First == "" { // a code for several has more to say
		words = c.Words.Say("short.step."+e.Type,
			"who", explain.Actor(c.Lang(), actor), "phone", e.Phone, "expires", c.Time(r.Merchant, print.Moment(d.ExpiresAt)),
			"send", print.Count(d.Send), "provider", d.Provider, "attempt", print.Count(d.Attempt), "tries", print.Count(d.Tries),
			"rail", railtext.Name(string(c.Lang()), d.Rail), "code", d.Code, "why", d.Why, "command", d.Command, "evidence", d.Evidence,
		)
	}
	return step{
		Position: e.Position, Revision: e.Revision, Type: e.Type, Status: e.Status, Actor: e.Actor,
		EffectiveAt: print.MomentAt(e.EffectiveAt), RecordedAt: print.MomentAt(e.RecordedAt),
		Words: words, Details: details, failures: d.Failures,
	}, nil
}

// Tell writes a story for people.
func Tell(c *call.Call, w io.Writer, s Story) error {
	paint := c.Painter(w)
	status := cmp.Or(s.simulated, c.Label(explain.State, s.Status))
	if s.Status == string(domain.Paid) && s.simulated == "" {
		status = paint.Good(status)
	} else {
		status = paint.Bad(status)
	}
	fmt.Fprintf(w, "%s  %s %s  %s\n", paint.Bold(s.Payout), s.Currency, s.Amount, status)
	for _, line := range []print.Column[Story]{
		{Key: "merchant", Title: "merchant", Value: func(s Story) string { return s.Merchant }},
		{Key: "requested_by", Title: "requested by", Value: func(s Story) string { return s.who(c, s.RequestedBy) }},
		{Key: "reason", Title: "reason", Kind: explain.Reason, Value: func(s Story) string { return cmp.Or(s.ownLabel, s.Reason) }},
		{Key: "order_no", Title: "order no.", Value: func(s Story) string { return s.OrderNo }},
		{Key: "order_total", Title: "order total", Value: func(s Story) string { return s.OrderTotal }},
		{Key: "customer_account", Title: "customer", Value: func(s Story) string { return s.Customer }},
		{Key: "payee", Title: "payee", Value: func(s Story) string { return explain.Payee(c.Lang(), s.Payee, domain.PayeeOrigin(s.PayeeOrigin)) }},
		{Key: "external", Title: "external ref", Value: func(s Story) string { return s.External }},
		{Key: "entry", Title: "entry", Kind: explain.Entry, Value: func(s Story) string { return s.Entry }},
		{Key: "article", Title: "article", Value: func(s Story) string { return s.Article }},
		{Key: "buyer_note", Title: "buyer note", Value: func(s Story) string { return s.BuyerNote }},
		{Key: "rail_note", Title: "rail note", Value: func(s Story) string { return s.RailNote }},
		{Key: "internal_note", Title: "internal note", Value: func(s Story) string { return s.InternalNote }},
	} {
		if line.Value(s) != "" {
			fmt.Fprintf(w, "  %s %s\n", text.Pad(line.Heading(&c.Printer, "payouts"), 13, ' '), line.Cell(&c.Printer, s.Merchant, s))
		}
	}
	for _, note := range s.payee {
		fmt.Fprintf(w, "  %s\n", problem.OneLine(note))
	}
	fmt.Fprintln(w)
	for _, e := range s.Events {
		fmt.Fprintf(w, "  %s  %-18s  %s\n", c.Time(s.Merchant, e.EffectiveAt), e.Type, problem.OneLine(e.Words))
		fmt.Fprintf(w, "  %42s%s\n", "", paint.Quiet(c.Words.Say("event.note", "position", print.Number(e.Position), "who", problem.OneLine(s.who(c, e.Actor)), "at", c.Time(s.Merchant, e.RecordedAt))))
		for _, f := range e.failures {
			fmt.Fprintf(w, "  %42s✗ %s\n", "", problem.OneLine(failureLine(c, s.Merchant, f)))
		}
	}
	if s.unsent != nil {
		next := c.Hint("resend", s.Payout)
		if s.unsent.RetryAt != nil { // not yet
			next = s.unsent.Hint
		}
		fmt.Fprintf(w, "\n  %s\n  %s\n", problem.OneLine(s.unsent.Detail), problem.OneLine(next))
	}
	for _, f := range s.heldBack {
		fmt.Fprintf(w, "\n  %s\n  %s\n", problem.OneLine(f.What), problem.OneLine(f.Try))
	}
	return nil
}

// who is an actor for people: in English by the name that --as takes.
func (s Story) who(c *call.Call, by string) string {
	actor := s.owners.actor(by)
	if c.Lang() == explain.English && actor.Role != explain.FormerOwner {
		return by
	}
	return explain.Actor(c.Lang(), actor)
}

// failureLine is one failing rule with its figures.
func failureLine(c *call.Call, merchant string, f domain.Failure) string {
	return c.Words.Say("failure", "rule", string(f.Rule), "name", f.Name, "limit", f.Limit, "used", f.Used,
		"asked", f.Asked, "unit", f.Unit, "resets", c.Time(merchant, print.Moment(f.ResetsAt)), "earlier", f.Earlier)
}
