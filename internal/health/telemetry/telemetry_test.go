package telemetry

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"github.com/google/uuid"
	"github.com/prometheus/client_golang/prometheus"
	sdk "go.opentelemetry.io/otel/sdk/trace"
	"go.opentelemetry.io/otel/sdk/trace/tracetest"
	"go.opentelemetry.io/otel/trace"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/eventlog/follow"
	"github.com/amends-ledger/amends/ledger"
	"github.com/amends-ledger/amends/projections"
	"github.com/amends-ledger/amends/rails"
)

// traceAll is a telemetry whose spans can be looked at.
func traceAll(t *testing.T, sample float64) (*Telemetry, *tracetest.InMemoryExporter) {
	t.Helper()
	spans := tracetest.NewInMemoryExporter()
	tel, err := New(t.Context(), Options{Spans: spans, Sample: sample})
	if err != nil {
		t.Fatal(err)
	}
	return tel, spans
}

func names(spans *tracetest.InMemoryExporter) string {
	var all []string
	for _, s := range spans.GetSpans() {
		all = append(all, s.Name)
	}
	return strings.Join(all, ", ")
}

func TestTableForgetsTheOldest(t *testing.T) {
	tab := newTable(3)
	span := func(n byte) trace.SpanContext {
		return trace.NewSpanContext(trace.SpanContextConfig{TraceID: trace.TraceID{1}, SpanID: trace.SpanID{n}})
	}
	for n := byte(1); n <= 5; n++ {
		tab.put(family{n}, span(n))
		tab.put(family{n}, span(99)) // a repeat changes nothing
	}
	for n := byte(1); n <= 5; n++ {
		s, known := tab.get(family{n})
		if known != (n > 2) || known && s.SpanID() != span(n).SpanID() {
			t.Errorf("%d: %v %v", n, known, s.SpanID())
		}
	}
	if len(tab.spans) != 3 {
		t.Errorf("%d are kept", len(tab.spans))
	}
}

// All events of a command are of its family, so that whoever handles one finds the
// command's span.
func TestEventsAreOfTheirCommandsFamily(t *testing.T) {
	m := domain.Meta{ID: uuid.NewSHA1(uuid.Nil, []byte("a command"))}
	for _, n := range []int{0, 1, 255, 256, 1 << 20} {
		if familyOf(m.EventID(n)) != familyOf(m.ID) {
			t.Errorf("event %d is of another family", n)
		}
	}
}

// What nobody remembers has its place from the id alone, and sampling goes by it too.
func TestDerived(t *testing.T) {
	sampled := 0
	for i := range 1000 {
		f := familyOf(uuid.NewSHA1(uuid.Nil, fmt.Append(nil, i)))
		a, b := derived(f, sdk.TraceIDRatioBased(0.25)), derived(f, sdk.TraceIDRatioBased(0.25))
		if !a.Equal(b) || !a.IsValid() || !a.IsRemote() {
			t.Fatalf("%v and %v", a, b)
		}
		if a.IsSampled() {
			sampled++
		}
	}
	if sampled < 150 || sampled > 350 {
		t.Errorf("%d of 1000 are sampled at a quarter", sampled)
	}
}

func TestOffCostsNothing(t *testing.T) {
	tel, err := New(t.Context(), Options{Exporter: None})
	if err != nil {
		t.Fatal(err)
	}
	next := http.NewServeMux()
	if tel.HTTP(next) != http.Handler(next) {
		t.Error("requests go through something")
	}
	ctx, end := tel.call(t.Context(), "x")
	end("y", false)
	if ctx != t.Context() || tel.spans != nil || tel.provider != nil {
		t.Error("something is traced")
	}
	if err := tel.Close(t.Context()); err != nil {
		t.Error(err)
	}
	if _, err := New(t.Context(), Options{Exporter: "nonsense"}); err == nil {
		t.Error("there is an exporter nonsense")
	}
}

// work that does what a dispatcher's would: a command below its event's span.
type acting struct {
	follow.Handler
	tel *Telemetry
	err error
}

func (h acting) Handle(ctx context.Context, _ follow.Work) (follow.Answer, error) {
	h.tel.Began(ctx, uuid.New(), "m1", domain.SubmitPayout{})(&ledger.Outcome{})
	return follow.Answer{Outcome: follow.Aside}, h.err
}

func TestWorkGoesOnBelowItsCommand(t *testing.T) {
	tel, spans := traceAll(t, 1)
	id := uuid.New()
	now := time.Now()
	done := tel.Began(t.Context(), id, "m1", domain.RequestPayout{})
	tel.Applied([]projections.Event{{ID: id}, {ID: domain.Meta{ID: id}.EventID(1)}, {ID: uuid.New()}}, now) // before the answer
	for _, err := range []error{nil, errors.New("no")} {
		if _, got := tel.Work("rails")(acting{tel: tel, err: err}).Handle(t.Context(), follow.Work{Event: eventstore.Recorded{Event: eventstore.Event{ID: domain.Meta{ID: id}.EventID(1), Type: "PayoutAuthorized"}}}); !errors.Is(got, err) {
			t.Error(got)
		}
	}
	done(&ledger.Outcome{Times: ledger.Times{DecideBegan: now, DecideEnded: now.Add(time.Millisecond)}})
	const want = "project, command SubmitPayout, rails PayoutAuthorized, command SubmitPayout, rails PayoutAuthorized, decide, command RequestPayout"
	if got := names(spans); got != want {
		t.Errorf("spans are %s", got)
	}
	all := spans.GetSpans()
	root := all[len(all)-1]
	for _, s := range all {
		if s.SpanContext.TraceID() != root.SpanContext.TraceID() {
			t.Errorf("%s is of another trace", s.Name)
		}
	}
	// After a restart nobody remembers: every process comes to the same trace.
	var traces []trace.TraceID
	for range 2 {
		other, later := traceAll(t, 1)
		if _, err := other.Work("rails")(acting{tel: other}).Handle(t.Context(), follow.Work{Event: eventstore.Recorded{Event: eventstore.Event{ID: id, Type: "PayoutSubmitted"}}}); err != nil {
			t.Fatal(err)
		}
		traces = append(traces, later.GetSpans()[0].SpanContext.TraceID())
	}
	if traces[0] != traces[1] {
		t.Errorf("two processes make %v", traces)
	}
}

func TestNotSampled(t *testing.T) {
	tel, spans := traceAll(t, 0)
	id := uuid.New()
	tel.Began(t.Context(), id, "m1", domain.RequestPayout{})(&ledger.Outcome{})
	tel.Applied([]projections.Event{{ID: id}}, time.Now())
	if _, err := tel.Work("sms")(acting{tel: tel}).Handle(t.Context(), follow.Work{Event: eventstore.Recorded{Event: eventstore.Event{ID: id}}}); err != nil {
		t.Fatal(err)
	}
	if got := names(spans); got != "" {
		t.Errorf("spans are %s", got)
	}
}

// fakeRail answers as it is told.
type fakeRail struct {
	result rails.Result
	err    error
}

func (fakeRail) Name() string                                               { return "fake" }
func (r fakeRail) Pay(context.Context, rails.Payment) (rails.Result, error) { return r.result, r.err }

func (r fakeRail) Query(context.Context, string) (rails.Result, error) { panic("a rail's own bug") }

func TestRailResults(t *testing.T) {
	reg := prometheus.NewRegistry()
	tel, err := New(t.Context(), Options{Registry: reg})
	if err != nil {
		t.Fatal(err)
	}
	for _, r := range []fakeRail{
		{result: rails.Result{State: rails.Paid}},
		{result: rails.Result{State: rails.Pending}},
		{result: rails.Result{State: rails.Failed}},
		{result: rails.Result{State: rails.NotFound}},
		{err: errors.New("lost")},
		{result: rails.Result{State: rails.Paid}},
	} {
		got, err := tel.Rail(r).Pay(t.Context(), rails.Payment{})
		if got != r.result || !errors.Is(err, r.err) {
			t.Errorf("%v, %v", got, err)
		}
	}
	func() {
		defer func() {
			if recover() == nil {
				t.Error("a panic is lost")
			}
		}()
		_, _ = tel.Rail(fakeRail{}).Query(t.Context(), "x")
	}()
	for result, want := range map[string]float64{"paid": 2, "pending": 1, "failed": 1, "not_found": 1, "unknown": 1} {
		if got := valueOf(t, reg, "amends_rail_results_total", "pay", result); got != want {
			t.Errorf("%s: %v", result, got)
		}
	}
	if got := valueOf(t, reg, "amends_rail_results_total", "query", "unknown"); got != 1 {
		t.Errorf("a panic counts %v", got)
	}
}

// valueOf is a counter's value whose labels have all of these values.
func valueOf(t *testing.T, reg *prometheus.Registry, name string, values ...string) float64 {
	t.Helper()
	all, err := reg.Gather()
	if err != nil {
		t.Fatal(err)
	}
	for _, f := range all {
		for _, m := range f.GetMetric() {
			found := 0
			for _, l := range m.GetLabel() {
				for _, v := range values {
					if l.GetValue() == v {
						found++
					}
				}
			}
			if f.GetName() == name && found == len(values) {
				return m.GetCounter().GetValue()
			}
		}
	}
	return 0
}

func TestOutcomes(t *testing.T) {
	reg := prometheus.NewRegistry()
	tel, err := New(t.Context(), Options{Registry: reg})
	if err != nil {
		t.Fatal(err)
	}
	no := []domain.Event{domain.PayoutRefused{Failures: []domain.Failure{{Rule: domain.RuleQuotaExceeded}, {Rule: domain.RuleMerchantMissing}}}}
	for want, r := range map[string]ledger.Result{
		"accepted":   {Receipt: ledger.Receipt{Events: []domain.Event{domain.PayoutRequested{}}}},
		"refused":    {Receipt: ledger.Receipt{Events: no}},
		"repeated":   {Receipt: ledger.Receipt{Events: no, Repeated: true}},
		"unchanged":  {},
		"key_reused": {Err: fmt.Errorf("x: %w", ledger.ErrKeyReused)},
		"invalid":    {Err: &domain.Invalid{Field: "x"}},
		"unknown":    {Err: fmt.Errorf("x: %w: %w", eventstore.ErrUnknownOutcome, context.Canceled)},
		"busy":       {Err: ledger.ErrBusy},
		"failed":     {Err: errors.New("disk")},
	} {
		tel.Began(t.Context(), uuid.New(), "m", domain.RequestPayout{})(&ledger.Outcome{Result: r})
		if got := valueOf(t, reg, "amends_commands_total", "RequestPayout", want); got != 1 {
			t.Errorf("%s counts %v", want, got)
		}
	}
	for _, rule := range []domain.Rule{domain.RuleQuotaExceeded, domain.RuleMerchantMissing} {
		if got := valueOf(t, reg, "amends_refusals_total", string(rule)); got != 1 {
			t.Errorf("rule %s counts %v: a repeat must not count", rule, got)
		}
	}
}

func TestLogsNameTheTrace(t *testing.T) {
	var b bytes.Buffer
	log := slog.New(Logs(slog.NewTextHandler(&b, nil))).With("a", 1)
	ctx := trace.ContextWithSpanContext(t.Context(), trace.NewSpanContext(trace.SpanContextConfig{TraceID: trace.TraceID{0xab}, SpanID: trace.SpanID{1}}))
	log.InfoContext(t.Context(), "without")
	log.InfoContext(ctx, "with")
	lines := strings.Split(b.String(), "\n")
	if strings.Contains(lines[0], "trace_id") || !strings.Contains(lines[1], "trace_id=ab0000") {
		t.Errorf("lines are %q", lines)
	}
}

// Spans reach a collector at the address that is named, and a collector that is not
// there costs the spans alone.
func TestOTLP(t *testing.T) {
	got := make(chan string, 10)
	collector := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		body, err := io.ReadAll(r.Body)
		if err != nil {
			t.Error(err)
		}
		got <- fmt.Sprintf("%s %s %v", r.URL.Path, r.Header.Get("Content-Type"), bytes.Contains(body, []byte("command RequestPayout")))
	}))
	defer collector.Close()
	tel, err := New(t.Context(), Options{Exporter: OTLP, Endpoint: collector.URL, Sample: 1, Version: "test"})
	if err != nil {
		t.Fatal(err)
	}
	tel.Began(t.Context(), uuid.New(), "m1", domain.RequestPayout{})(&ledger.Outcome{})
	if err := tel.Close(t.Context()); err != nil {
		t.Fatal(err)
	}
	if text := <-got; text != "/v1/traces application/x-protobuf true" {
		t.Errorf("the collector got %s", text)
	}
	collector.Close()
	if tel, err = New(t.Context(), Options{Exporter: OTLP, Endpoint: collector.URL, Sample: 1}); err != nil {
		t.Fatal(err)
	}
	tel.Began(t.Context(), uuid.New(), "m1", domain.RequestPayout{})(&ledger.Outcome{})
	soon, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	_ = tel.Close(soon) // the log says that spans are lost
	if soon.Err() != nil {
		t.Error("a collector that is not there holds up the end")
	}
}
