package telemetry

import (
	"context"
	"errors"
	"log/slog"
	"time"

	"github.com/google/uuid"
	"go.opentelemetry.io/otel/attribute"
	"go.opentelemetry.io/otel/codes"
	"go.opentelemetry.io/otel/trace"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/ledger"
)

var _ ledger.Observer = (*Telemetry)(nil)

// Began implements ledger.Observer: a span of the command below ctx's, known to the
// table before any event of it can be seen.
func (t *Telemetry) Began(ctx context.Context, id uuid.UUID, merchant string, c domain.Command) func(*ledger.Outcome) {
	began, name := time.Now(), domain.CommandName(c)
	if t.tracer == nil {
		return func(o *ledger.Outcome) {
			t.count(c, began, o)
			t.tellBreaks(merchant, o)
		}
	}
	ctx, span := t.tracer.Start(ctx, "command "+name, trace.WithTimestamp(began), trace.WithAttributes(
		attribute.String("amends.command", name), attribute.String("amends.command_id", id.String()), attribute.String("amends.merchant", merchant)))
	t.spans.put(familyOf(id), span.SpanContext())
	return func(o *ledger.Outcome) {
		outcome := t.count(c, began, o)
		t.tellBreaks(merchant, o)
		if span.IsRecording() {
			t.part(ctx, "decide", o.DecideBegan, o.DecideEnded)
			t.part(ctx, "append", o.StoreBegan, o.StoreEnded, attribute.Int64("amends.position", int64(o.Receipt.Position)))
			span.SetAttributes(attribute.String("amends.outcome", outcome))
			if o.Err != nil {
				span.SetStatus(codes.Error, outcome) // the error's text stays in the log
			}
		}
		span.End()
	}
}

// part is a span of something that is over, if it was begun.
func (t *Telemetry) part(ctx context.Context, name string, began, ended time.Time, with ...attribute.KeyValue) {
	if began.IsZero() || ended.IsZero() {
		return
	}
	_, span := t.tracer.Start(ctx, name, trace.WithTimestamp(began), trace.WithAttributes(with...))
	span.End(trace.WithTimestamp(ended))
}

func (t *Telemetry) count(c domain.Command, began time.Time, o *ledger.Outcome) string {
	outcome := outcomeOf(o)
	t.outages.commandEnded(o, domain.RecordsOutcome(c))
	t.m.commands.WithLabelValues(domain.CommandName(c), outcome).Inc()
	t.m.commandSeconds.Observe(time.Since(began).Seconds())
	if outcome == refused {
		for _, f := range o.Receipt.Refusal().Failures {
			t.m.refusals.WithLabelValues(string(f.Rule)).Inc()
		}
	}
	return outcome
}

// tellBreaks counts differences between rails and our book, and logs each: money may
// be where nobody looks for it.
func (t *Telemetry) tellBreaks(merchant string, o *ledger.Outcome) {
	if o.Err != nil || o.Receipt.Repeated {
		return
	}
	for _, e := range o.Receipt.Events {
		if b, ok := e.(domain.BreakOpened); ok {
			t.m.breaks.WithLabelValues(b.Kind).Inc()
			slog.Warn("reconciliation: break opened", "merchant", merchant, "break", b.Break, "kind", b.Kind, "payout", b.Payout,
				"rail", b.Rail, "rail_says", b.Outcome, "we_said", string(b.State))
		}
	}
}

const refused = "refused"

// outcomeOf is the label of an outcome.
func outcomeOf(o *ledger.Outcome) string {
	var invalid *domain.Invalid
	switch err := o.Err; {
	case err == nil && o.Receipt.Repeated:
		return "repeated"
	case err == nil && o.Receipt.Refusal() != nil:
		return refused
	case err == nil && len(o.Receipt.Events) == 0:
		return "unchanged"
	case err == nil:
		return "accepted"
	case errors.Is(err, ledger.ErrKeyReused):
		return "key_reused"
	case errors.As(err, &invalid), errors.Is(err, ledger.ErrKeyMissing):
		return "invalid"
	case errors.Is(err, eventstore.ErrUnknownOutcome):
		return "unknown"
	case errors.Is(err, ledger.ErrBusy), errors.Is(err, ledger.ErrClosed), errors.Is(err, eventstore.ErrUnavailable):
		return "busy"
	}
	return "failed"
}

// Stored implements ledger.Observer.
func (t *Telemetry) Stored(commands, _ int, took time.Duration, all bool) {
	t.m.appendCommands.Observe(float64(commands))
	t.m.appendSeconds.Observe(took.Seconds())
	if !all {
		t.m.appendFailures.Inc()
	}
}
