package telemetry

import (
	"crypto/sha256"
	"sync"

	"github.com/google/uuid"
	sdk "go.opentelemetry.io/otel/sdk/trace"
	"go.opentelemetry.io/otel/trace"
)

// remembered is how many commands are kept with their span: what a busy service takes
// in some seconds, in some ten megabytes. Views and dispatchers are behind by less.
const remembered = 65_536

// family is what a command and all its events have in common: their ids differ in the
// last eight bytes at most (domain.Meta.EventID).
type family [8]byte

func familyOf(id uuid.UUID) family { return family(id[:8]) }

// table remembers the spans of the last commands, sampled or not. Its methods may be
// called concurrently.
type table struct {
	mu    sync.Mutex
	spans map[family]trace.SpanContext
	order []family // in a circle, the oldest at next
	next  int
}

func newTable(most int) *table {
	return &table{spans: make(map[family]trace.SpanContext), order: make([]family, 0, most)}
}

func (t *table) put(f family, s trace.SpanContext) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if _, known := t.spans[f]; known {
		return // a repeat of the command: what followed from it belongs to the first
	}
	t.spans[f] = s
	if len(t.order) < cap(t.order) {
		t.order = append(t.order, f)
		return
	}
	delete(t.spans, t.order[t.next])
	t.order[t.next] = f
	t.next = (t.next + 1) % len(t.order)
}

func (t *table) get(f family) (trace.SpanContext, bool) {
	t.mu.Lock()
	defer t.mu.Unlock()
	s, ok := t.spans[f]
	return s, ok
}

// derived is the place in a trace of what nobody remembers. It depends on the id
// alone, and so does whether it is sampled: every process comes to the same.
func derived(f family, sampler sdk.Sampler) trace.SpanContext {
	sum := sha256.Sum256(append([]byte("amends command "), f[:]...))
	c := trace.SpanContextConfig{TraceID: trace.TraceID(sum[:16]), SpanID: trace.SpanID(sum[16:24]), Remote: true}
	if sampler.ShouldSample(sdk.SamplingParameters{TraceID: c.TraceID}).Decision == sdk.RecordAndSample {
		c.TraceFlags = trace.FlagsSampled
	}
	return trace.NewSpanContext(c)
}
