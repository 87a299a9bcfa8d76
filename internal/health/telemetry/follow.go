package telemetry

import (
	"context"
	"errors"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"go.opentelemetry.io/otel/attribute"
	"go.opentelemetry.io/otel/codes"
	"go.opentelemetry.io/otel/trace"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/eventlog/follow"
	"github.com/amends-ledger/amends/projections"
	"github.com/amends-ledger/amends/rails"
	"github.com/amends-ledger/amends/sms"
)

// Applied is for projections.RunnerOptions: the views show these events.
func (t *Telemetry) Applied(events []projections.Event, began time.Time) {
	ended := time.Now()
	t.m.viewEvents.Observe(float64(len(events)))
	t.m.viewSeconds.Observe(ended.Sub(began).Seconds())
	if t.tracer == nil {
		return
	}
	for i := range events {
		f := familyOf(events[i].ID)
		if i > 0 && f == familyOf(events[i-1].ID) { // one span for a command
			continue
		}
		parent, known := t.spans.get(f)
		if !known || !parent.IsSampled() { // history that is caught up with is no part of a request
			continue
		}
		t.part(trace.ContextWithSpanContext(context.Background(), parent), "project", began, ended,
			attribute.Int64("amends.position", int64(events[i].Position)), attribute.Int("amends.batch_events", len(events)))
	}
}

// after is the place in a trace of what follows from an event.
func (t *Telemetry) after(ctx context.Context, e *eventstore.Recorded) context.Context {
	f := familyOf(e.ID)
	parent, known := t.spans.get(f)
	if !known {
		parent = derived(f, t.sampler)
	}
	return trace.ContextWithRemoteSpanContext(ctx, parent)
}

// Work is for the options of dispatchers: it observes the work of one of that name.
func (t *Telemetry) Work(dispatcher string) func(follow.Handler) follow.Handler {
	ended := func(outcome string) prometheus.Counter { return t.m.work.WithLabelValues(dispatcher, outcome) }
	return func(h follow.Handler) follow.Handler {
		w := &work{
			Handler: h, t: t, dispatcher: dispatcher, seconds: t.m.workSeconds.WithLabelValues(dispatcher), failed: ended("failed"),
			ended: [...]prometheus.Counter{follow.Done: ended("done"), follow.Again: ended("again"), follow.Aside: ended("aside")},
		}
		if b, ok := h.(follow.Beginner); ok {
			return &begun{w, b}
		}
		return w
	}
}

// work is a handler that is observed.
type work struct {
	follow.Handler
	t          *Telemetry
	dispatcher string
	seconds    prometheus.Observer
	ended      [follow.Aside + 1]prometheus.Counter // by outcome
	failed     prometheus.Counter
}

func (w *work) Handle(ctx context.Context, piece follow.Work) (follow.Answer, error) {
	ctx, end := w.begin(ctx, &piece)
	answer, err := w.Handler.Handle(ctx, piece)
	end(answer, err)
	return answer, err
}

// begun is a follow.Beginner that is observed.
type begun struct {
	*work
	of follow.Beginner
}

func (w *begun) Begin(ctx context.Context, piece follow.Work, answer func(follow.Answer, error)) {
	ctx, end := w.begin(ctx, &piece)
	w.of.Begin(ctx, piece, func(a follow.Answer, err error) {
		end(a, err)
		answer(a, err)
	})
}

// begin is told of a piece of work, and end of its answer.
func (w *work) begin(ctx context.Context, piece *follow.Work) (_ context.Context, end func(follow.Answer, error)) {
	began := time.Now()
	count := func(answer follow.Answer, err error) {
		if err == nil {
			w.ended[answer.Outcome].Inc()
		} else {
			w.failed.Inc()
		}
		w.seconds.Observe(time.Since(began).Seconds())
	}
	if w.t.tracer == nil {
		return ctx, count
	}
	ctx, span := w.t.tracer.Start(w.t.after(ctx, &piece.Event), w.dispatcher+" "+piece.Event.Type, trace.WithSpanKind(trace.SpanKindConsumer),
		trace.WithAttributes(attribute.String("amends.event_id", piece.Event.ID.String()), attribute.Int64("amends.position", int64(piece.Event.Position)),
			attribute.String("amends.payout_no", piece.Key), attribute.Int("amends.attempt", piece.Attempt)))
	return ctx, func(answer follow.Answer, err error) {
		count(answer, err)
		if err != nil {
			span.SetStatus(codes.Error, "will be retried")
		}
		span.End()
	}
}

// call is a span of a call of somebody else's service below ctx's, until end.
func (t *Telemetry) call(ctx context.Context, name string, with ...attribute.KeyValue) (_ context.Context, end func(result string, failed bool)) {
	if t.tracer == nil {
		return ctx, func(string, bool) {}
	}
	ctx, span := t.tracer.Start(ctx, name, trace.WithSpanKind(trace.SpanKindClient), trace.WithAttributes(with...))
	return ctx, func(result string, failed bool) {
		span.SetAttributes(attribute.String("amends.result", result))
		if failed {
			span.SetStatus(codes.Error, result)
		}
		span.End()
	}
}

// Rail observes a rail. Each of its answers is counted from 0 on: a counter that appears
// with its first 1 has not risen, and wakes nobody.
func (t *Telemetry) Rail(r rails.Rail) rails.Rail {
	if _, observed := r.(*rail); observed { // or each call would count twice
		return r
	}
	calls := func(call string) railCalls {
		c := railCalls{call, t.m.railSeconds.WithLabelValues(r.Name(), call), map[string]prometheus.Counter{}}
		for _, result := range []string{"paid", "pending", "failed", "not_found", unknown} {
			c.results[result] = t.m.railResults.WithLabelValues(r.Name(), call, result)
		}
		return c
	}
	t.outages.change(r.Name(), func(s *railState) { s.rail = r })
	return &rail{r, t, calls("pay"), calls("query")}
}

type rail struct {
	rails.Rail
	t          *Telemetry
	pay, query railCalls
}

// railCalls is what is counted of one kind of calls.
type railCalls struct {
	name    string
	seconds prometheus.Observer
	results map[string]prometheus.Counter
}

// Unwrap is the rail itself: see rails.As.
func (r *rail) Unwrap() rails.Rail { return r.Rail }

func (r *rail) Pay(ctx context.Context, p rails.Payment) (rails.Result, error) {
	return r.observe(ctx, &r.pay, p.Reference, func(ctx context.Context) (rails.Result, error) { return r.Rail.Pay(ctx, p) })
}

func (r *rail) Query(ctx context.Context, reference string) (rails.Result, error) {
	return r.observe(ctx, &r.query, reference, func(ctx context.Context) (rails.Result, error) { return r.Rail.Query(ctx, reference) })
}

func (r *rail) observe(ctx context.Context, of *railCalls, reference string, do func(context.Context) (rails.Result, error)) (result rails.Result, err error) {
	began := time.Now()
	ctx, end := r.t.call(ctx, "rail "+of.name, attribute.String("amends.rail", r.Name()), attribute.String("amends.payout_no", reference))
	text := unknown // also if the rail panics
	defer func() {
		end(text, text == unknown)
		of.results[text].Inc()
		of.seconds.Observe(time.Since(began).Seconds())
	}()
	result, err = do(ctx)
	r.t.outages.railCalled(r.Name(), reference, of == &r.pay, result, err)
	if err != nil {
		return result, err
	}
	switch result.State {
	case rails.Paid:
		text = "paid"
	case rails.Pending:
		text = "pending"
	case rails.Failed:
		text = "failed"
	case rails.NotFound:
		text = "not_found"
	}
	return result, err
}

const unknown = "unknown"

// Sender observes a sender, and counts from 0 on too.
func (t *Telemetry) Sender(s sms.Sender) sms.Sender {
	for _, outcome := range []string{"taken", "rejected", "failed"} {
		t.m.sends.WithLabelValues(s.Name(), outcome)
	}
	return &sender{s, t}
}

type sender struct {
	sms.Sender
	t *Telemetry
}

func (s *sender) Send(ctx context.Context, m sms.Message) (id string, err error) {
	began := time.Now()
	ctx, end := s.t.call(ctx, "sms send", attribute.String("amends.provider", s.Name()), attribute.String("amends.payout_no", m.Payout), attribute.Int("amends.send", m.Send))
	outcome := "failed" // also if the sender panics
	defer func() {
		end(outcome, outcome != "taken")
		s.t.m.sends.WithLabelValues(s.Name(), outcome).Inc()
		s.t.m.sendSeconds.WithLabelValues(s.Name()).Observe(time.Since(began).Seconds())
	}()
	id, err = s.Sender.Send(ctx, m)
	s.t.outages.smsCalled(&m, err)
	switch {
	case err == nil:
		outcome = "taken"
	case errors.Is(err, sms.ErrRejected):
		outcome = "rejected"
	}
	return id, err
}
