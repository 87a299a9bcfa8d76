package telemetry

import (
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net/url"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"go.opentelemetry.io/otel"
	"go.opentelemetry.io/otel/attribute"
	"go.opentelemetry.io/otel/exporters/otlp/otlptrace/otlptracehttp"
	"go.opentelemetry.io/otel/exporters/stdout/stdouttrace"
	"go.opentelemetry.io/otel/propagation"
	"go.opentelemetry.io/otel/sdk/resource"
	sdk "go.opentelemetry.io/otel/sdk/trace"
	"go.opentelemetry.io/otel/trace"
)

// Where spans go.
const (
	None   = "none"   // nowhere: nothing is traced, and tracing costs nothing
	OTLP   = "otlp"   // to a collector, over HTTP
	Stdout = "stdout" // as JSON to Options.Out
)

// Exporters are the names of all that can be asked for.
func Exporters() []string { return []string{None, OTLP, Stdout} }

// Options of a Telemetry. The zero value has metrics of its own and no traces.
type Options struct {
	Registry prometheus.Registerer // default one of its own
	Exporter string                // default None
	// Endpoint is the collector's address, such as http://127.0.0.1:4318; default what
	// OTEL_EXPORTER_OTLP_ENDPOINT says, else the collector on this machine.
	Endpoint string
	Sample   float64   // share of the requests that are traced, 0 to 1, where a caller does not say it
	Out      io.Writer // of Stdout
	Version  string    // of the program
	// Spans gets the spans instead of an exporter, at once; for tests.
	Spans sdk.SpanExporter
}

// Telemetry observes a machine. Its methods may be called concurrently.
type Telemetry struct {
	m        metrics
	provider *sdk.TracerProvider // nil: nothing is traced
	tracer   trace.Tracer        // nil with it
	sampler  sdk.Sampler
	spans    *table
	outages  Outages
}

// New makes a telemetry. It sends nothing before there is something to send; a
// collector that is not there is no error, and costs the spans alone.
func New(ctx context.Context, o Options) (*Telemetry, error) {
	if o.Registry == nil {
		o.Registry = prometheus.NewRegistry()
	}
	t := &Telemetry{m: newMetrics(o.Registry)}
	processor, err := o.processor(ctx)
	if err != nil || processor == nil {
		return t, err
	}
	t.sampler = sdk.TraceIDRatioBased(o.Sample)
	t.provider = sdk.NewTracerProvider(
		sdk.WithSpanProcessor(processor), sdk.WithSampler(sdk.ParentBased(t.sampler)),
		sdk.WithResource(resource.NewSchemaless(attribute.String("service.name", "amends"), attribute.String("service.version", o.Version))),
	)
	t.tracer = t.provider.Tracer("github.com/amends-ledger/amends")
	t.spans = newTable(remembered)
	return t, nil
}

// LogErrors logs the spans that are dropped. OpenTelemetry has one error handler for the whole
// process, so an embedded ledger leaves it alone.
func LogErrors() {
	otel.SetErrorHandler(otel.ErrorHandlerFunc(func(err error) { slog.Warn("tracing: spans dropped", "error", err) }))
}

// exportTimeout bounds one delivery to a collector.
const exportTimeout = 10 * time.Second

func (o *Options) processor(ctx context.Context) (sdk.SpanProcessor, error) {
	if o.Spans != nil {
		return sdk.NewSimpleSpanProcessor(o.Spans), nil
	}
	var exporter sdk.SpanExporter
	var err error
	switch o.Exporter {
	case "", None:
		return nil, nil
	case OTLP:
		options := []otlptracehttp.Option{otlptracehttp.WithTimeout(exportTimeout)}
		if o.Endpoint != "" {
			address, err := collector(o.Endpoint)
			if err != nil {
				return nil, err
			}
			options = append(options, otlptracehttp.WithEndpointURL(address))
		}
		exporter, err = otlptracehttp.New(ctx, options...)
	case Stdout:
		exporter, err = stdouttrace.New(stdouttrace.WithWriter(o.Out))
	default:
		err = fmt.Errorf("unknown trace exporter %q", o.Exporter)
	}
	if err != nil {
		return nil, fmt.Errorf("export traces: %w", err)
	}
	return sdk.NewBatchSpanProcessor(exporter), nil // bounded: what does not fit is dropped
}

// collector is the address that spans are posted to: of a collector that is named
// without a path, the one that the protocol has for them.
func collector(endpoint string) (string, error) {
	u, err := url.Parse(endpoint)
	if err != nil {
		return "", errors.New("export traces: invalid collector URL")
	}
	if u.Path == "" || u.Path == "/" {
		u.Path = "/v1/traces"
	}
	return u.String(), nil
}

// Close sends the spans that are left, until ctx ends.
func (t *Telemetry) Close(ctx context.Context) error {
	if t == nil || t.provider == nil {
		return nil
	}
	if err := t.provider.Shutdown(ctx); err != nil {
		return fmt.Errorf("flush traces: %w", err)
	}
	return nil
}

// propagator reads W3C traceparent headers. Baggage is left out: it would carry
// whatever a caller puts into it.
var propagator = propagation.TraceContext{}
