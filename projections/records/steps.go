package records

import (
	"encoding/json"
	"fmt"
	"reflect"
	"strings"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/projections"
)

// usualStep is a step that nearly every payout takes, and whose time and details its record has
// too. Such a step is implied: the record's row notes its origin, and it has no row in the history
// table unless a later event overwrites those columns.
type usualStep struct {
	prefix, event string // of its private columns; the event's type
	status        domain.PayoutState
	at, details   string // as SQL over the record
	// members returns the fields of Details that the record has, in the order of facts.
	members func(*Details) [2]*string
}

var usualSteps = [...]usualStep{
	{
		"request", domain.TypeName(domain.PayoutRequested{}), domain.Requested,
		"requested_at", `'{"day":"' || requested_day || '","confirm":"' || confirm_method || '"}'`,
		func(d *Details) [2]*string { return [2]*string{&d.Day, &d.Confirm} },
	},
	{
		"authorization", domain.TypeName(domain.PayoutAuthorized{}), domain.Authorized,
		"confirmed_at", `'{"confirm":"' || confirm_method || '"}'`,
		func(d *Details) [2]*string { return [2]*string{&d.Confirm} },
	},
	{
		"submission", domain.TypeName(domain.PayoutSubmitted{}), domain.Submitted,
		"submitted_at", `'{"rail":"' || rail || '","reference":"' || rail_ref || '"}'`,
		func(d *Details) [2]*string { return [2]*string{&d.Rail, &d.Reference} },
	},
	{
		"payment", domain.TypeName(domain.PayoutPaid{}), domain.Paid,
		"paid_at", `'{"rail":"' || rail || '","rail_id":"' || rail_id || '"}'`,
		func(d *Details) [2]*string { return [2]*string{&d.Rail, &d.RailID} },
	},
}

// facts are the columns of a record from which a usual step is read.
type facts struct {
	at      projections.Instant
	members [2]string
}

func (r *Record) facts() [len(usualSteps)]facts {
	return [...]facts{
		{r.RequestedAt, [2]string{r.RequestedDay, r.ConfirmMethod}},
		{r.ConfirmedAt, [2]string{r.ConfirmMethod}},
		{r.SubmittedAt, [2]string{r.Rail, r.RailRef}},
		{r.PaidAt, [2]string{r.Rail, r.RailID}},
	}
}

// origin is the event of a step.
type origin struct {
	position   projections.Null // not valid if the step is not implied
	revision   int64
	recordedAt projections.Instant
	actor      string
}

// storedRecord is a record with its private columns.
type storedRecord struct {
	Record
	origins [len(usualSteps)]origin
}

func (r *storedRecord) fields() []any {
	fields := r.appendFields(make([]any, 0, len(payouts.Columns)+len(payouts.Private)))
	for i := range r.origins {
		o := &r.origins[i]
		fields = append(fields, &o.position, &o.revision, &o.recordedAt, &o.actor)
	}
	return fields
}

func originColumns() (columns []projections.Column) {
	for _, u := range usualSteps {
		columns = append(columns,
			projections.Column{Name: u.prefix + "_position", Type: projections.Integer, Nullable: true},
			projections.Column{Name: u.prefix + "_revision", Type: projections.Integer, Nullable: true},
			projections.Column{Name: u.prefix + "_recorded_at", Type: projections.Moment, Nullable: true},
			projections.Column{Name: u.prefix + "_actor", Type: projections.Text, Nullable: true})
	}
	return columns
}

func impliedSteps() (rows []string) {
	for _, u := range usualSteps {
		railID := "''"
		if u.status == domain.Paid {
			railID = "rail_id"
		}
		rows = append(rows, fmt.Sprintf("%s_position, requested_position, CAST('%s' AS TEXT), CAST('%s' AS TEXT), %[1]s_actor, "+
			"%[4]s, %[1]s_recorded_at, %[1]s_revision, CAST(%[5]s AS TEXT), CAST(%[6]s AS TEXT)", u.prefix, u.event, u.status, u.at, u.details, railID))
	}
	return rows
}

// step adds an event to the history of its record.
func (w *writer) step(e *projections.Event, r *storedRecord) error {
	o := origin{projections.Null{V: int64(e.Position), Valid: true}, e.Revision, projections.InstantOf(e.RecordedAt), e.Actor.String()}
	at, d := projections.InstantOf(e.EffectiveAt), DetailsOf(e.Body)
	for i, f := range r.facts() {
		if u := &usualSteps[i]; u.event == e.Type && !r.origins[i].position.Valid && f.at == at && w.implies(u, f, d) {
			r.origins[i] = o // a usual step changes its record, so the row will be written
			return nil
		}
	}
	return w.storeStep(r, o, e.Type, r.Status, at, d)
}

// implies reports whether the SQL of u makes exactly d of f.
func (w *writer) implies(u *usualStep, f facts, d Details) bool {
	w.rest = d
	for i, member := range u.members(&w.rest) {
		if member == nil {
			break
		}
		if *member != f.members[i] || *member == "" || strings.ContainsFunc(*member, mayBeEscaped) {
			return false
		}
		*member = ""
	}
	return reflect.ValueOf(&w.rest).Elem().IsZero()
}

// mayBeEscaped reports whether JSON may have another spelling for a character.
func mayBeEscaped(c rune) bool {
	return c < ' ' || c > '~' || c == '"' || c == '\\' || c == '<' || c == '>' || c == '&'
}

// keepSteps moves the implied steps whose facts an event has overwritten to the history table.
func (w *writer) keepSteps(r *storedRecord, before [len(usualSteps)]facts) error {
	for i, now := range r.facts() {
		if !r.origins[i].position.Valid || now == before[i] {
			continue
		}
		u, d := &usualSteps[i], Details{}
		for j, member := range u.members(&d) {
			if member != nil {
				*member = before[i].members[j]
			}
		}
		if err := w.storeStep(r, r.origins[i], u.event, string(u.status), before[i].at, d); err != nil {
			return err
		}
		r.origins[i] = origin{}
	}
	return nil
}

func (w *writer) storeStep(r *storedRecord, o origin, event, status string, at projections.Instant, d Details) error {
	details, err := json.Marshal(d)
	if err != nil {
		return fmt.Errorf("write the details of %s: %w", r.Payout, err)
	}
	w.history.Add(Step{
		RequestedPosition: r.RequestedPosition, Position: o.position.V, Type: event, Status: status, Actor: o.actor,
		EffectiveAt: at, RecordedAt: o.recordedAt, Revision: o.revision, Details: string(details), RailID: d.RailID,
	})
	return nil
}
