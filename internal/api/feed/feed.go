package feed

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"strconv"
	"strings"
	"time"

	"github.com/danielgtaylor/huma/v2"
	"github.com/danielgtaylor/huma/v2/adapters/humago"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/api/query"
	"github.com/amends-ledger/amends/internal/api/route"
	"github.com/amends-ledger/amends/internal/auth/access"
	"github.com/amends-ledger/amends/internal/derive/eventtypes"
	"github.com/amends-ledger/amends/internal/eventlog/epochs"
	"github.com/amends-ledger/amends/internal/eventlog/logindex"
)

const (
	// maxFeed bounds how long one feed lives: the client then comes back with the
	// last position it has, with a token that is still good.
	maxFeed = 15 * time.Minute
	// feedPing is how often a silent connection says that it lives: proxies cut
	// those that are silent for a minute.
	feedPing = 20 * time.Second
)

// EventsInput chooses events and their format.
type EventsInput struct {
	query.FeedFilter
	Format string `query:"format" enum:"cloudevents" doc:"cloudevents returns each event exactly as NATS and webhooks deliver it: see the schema WebhookEvent"`
}

// feedRoutes are the events, as they are stored.
func (s *Handlers) feedRoutes() {
	description := "Returns NDJSON, or Server-Sent Events with Accept: text/event-stream. SSE IDs are log positions: " +
		"a client that reconnects with Last-Event-ID resumes without gaps or duplicates. " +
		"An idle feed sends keep-alives: a comment in SSE, or in NDJSON a space that becomes part of the next event's line. " +
		"If the position predates an event store migration, the Ledger-After response header gives the same event's current position. " +
		"If a restore has lost its event, or it is from the sandbox, the response is 409 POSITION_LOST with last_common_position."
	route.Add(s.router, s.feedOperation("list-events", "/v1/events", "Stream all merchant and platform events in log order", description),
		func(ctx context.Context, c *route.Call, in *EventsInput) (*huma.StreamResponse, error) {
			return s.feed(ctx, c, in, "", "list-events")
		})
	route.Add(s.router, s.feedOperation("list-merchant-events", "/v1/merchants/{merchant}/events", "Stream a merchant's events", description),
		func(ctx context.Context, c *route.Call, in *struct {
			route.OfMerchant
			EventsInput
		},
		) (*huma.StreamResponse, error) {
			return s.feed(ctx, c, &in.EventsInput, domain.MerchantStream(c.Merchant), "list-merchant-events")
		})
	route.Add(s.router, s.feedOperation("list-changes", "/v1/merchants/{merchant}/changes", "Stream a merchant's change notifications",
		"The merchant's event feed with only the payout number as data, for callers that may view payouts but not read events. Use it to decide what to refresh. "+description),
		func(ctx context.Context, c *route.Call, in *struct {
			route.OfMerchant
			query.FeedFilter
		},
		) (*huma.StreamResponse, error) {
			return s.feed(ctx, c, &EventsInput{FeedFilter: in.FeedFilter}, domain.MerchantStream(c.Merchant), "list-changes")
		})
	route.Add(s.router, huma.Operation{
		OperationID: "list-payout-events", Method: http.MethodGet, Path: "/v1/merchants/{merchant}/payouts/{payout}/events",
		Summary: "List a payout's events in order", Tags: []string{"events"},
	}, s.payoutEvents)
}

func (s *Handlers) feedOperation(id, path, summary, description string) huma.Operation {
	s.router.Stream(path)
	event := s.router.Schema(types.Event{})
	return huma.Operation{
		OperationID: id, Method: http.MethodGet, Path: path, Summary: summary, Description: description, Tags: []string{"events"},
		Responses: map[string]*huma.Response{"200": {
			Description: "One event per line or SSE message", Content: map[string]*huma.MediaType{
				route.NDJSON: {Schema: event}, EventStream: {Schema: &huma.Schema{Type: huma.TypeString}},
			},
		}},
	}
}

// EventStream is the media type of Server-Sent Events.
const EventStream = "text/event-stream"

// feed answers with events for as long as the caller wants and may.
func (s *Handlers) feed(ctx context.Context, c *route.Call, in *EventsInput, stream, operation string) (*huma.StreamResponse, error) {
	wanted, unknown := eventtypes.Parse(in.Type)
	if len(unknown) > 0 { // it would silently select nothing
		return nil, route.BadRequest("query.type", "unknown event type "+strconv.Quote(unknown[0])+"; use types such as PayoutPaid, or "+eventtypes.Ended)
	}
	who := query.ResumerOf(c, operation)
	after, given, err := s.FeedStart(ctx, who, &in.FeedFilter, operation == "list-changes")
	if err != nil {
		return nil, err
	}
	all, err := s.Restores.List(ctx)
	if err != nil {
		return nil, err
	}
	f := feed{
		server: s, call: c, entry: access.Of(operation), filter: eventstore.Filter{StreamPrefix: stream, Types: wanted}, stream: stream, after: after, tail: given.Tail,
		limit: in.Limit, cloudEvents: in.Format != "", bare: operation == "list-changes", sse: strings.Contains(in.Accept, EventStream),
	}
	if f.epochs = all; len(all) > 0 && who.Epoch == "" && !given.Identified {
		f.reader = who.Name
		s.Restores.Record(f.reader)
	}
	f.follow = in.Follow || f.sse
	leave, no := s.Feeds.enter(&c.Principal)
	if no != nil {
		return nil, no
	}
	return &huma.StreamResponse{Body: func(hc huma.Context) {
		defer leave()
		defer s.SaveReader(f.reader)
		hc.SetHeader(epochs.Header, query.EpochHeader(all))
		if after != given.Position {
			hc.SetHeader("Ledger-After", strconv.FormatInt(int64(after), 10))
		}
		f.run(hc)
	}}, nil
}

// feed is one feed on its way.
type feed struct {
	server *Handlers
	call   *route.Call
	entry  access.Entry
	filter eventstore.Filter
	stream string // only this one; a prefix alone would take m10 for m1
	after  eventstore.Position
	tail   eventstore.Position // as of the request
	limit  int
	follow bool
	sse    bool
	bare   bool // events tell the payout that they are about, and no more

	cloudEvents bool
	epochs      epochs.List
	reader      string // whose record notes the positions that are sent; "" if the caller needs none

	request *http.Request

	out     io.Writer
	ctl     *http.ResponseController
	pending []byte // events that are not written yet
	sent    int
}

func (f *feed) run(hc huma.Context) {
	r, w := humago.Unwrap(hc)
	f.out, f.ctl = w, http.NewResponseController(w)
	contentType := route.NDJSON
	if f.sse {
		contentType = EventStream
	}
	hc.SetHeader("Content-Type", contentType)
	hc.SetHeader("X-Accel-Buffering", "no")
	ctx, cancel := context.WithTimeout(r.Context(), maxFeed)
	defer cancel()
	ctx, end := f.server.Feeds.during(ctx)
	defer end()
	f.request = r
	err := f.send(ctx)
	if failed := f.writePending(); failed != nil {
		err = failed
	}
	interrupted := err != nil && ctx.Err() != nil // by maxFeed, or because the server stops
	incomplete := interrupted || errors.Is(err, errFeedRevoked)
	if incomplete && !f.follow {
		panic(http.ErrAbortHandler) // a part must not look like the whole
	}
	if err != nil && ctx.Err() == nil && !errors.Is(err, errFeedEnds) {
		// The status is long gone: the connection breaks, and the client comes back
		// with the last position it has.
		f.server.Log.ErrorContext(ctx, "api: event feed failed", "request_id", f.call.RequestID, "error", route.SafeDetail(err.Error()))
		panic(http.ErrAbortHandler)
	}
}

// errFeedEnds ends a subscription that has sent what was asked for.
var errFeedEnds = errors.New("feed ends")

// errFeedRevoked ends a feed whose token was revoked.
var errFeedRevoked = fmt.Errorf("%w: the token was revoked", errFeedEnds)

func (f *feed) send(ctx context.Context) error {
	if !f.follow {
		return f.sendPast(ctx)
	}
	if err := f.connected(); err != nil {
		return err
	}
	events := make(chan eventstore.Recorded, feedBuffer)
	ended := make(chan error, 1)
	ctx, stop := context.WithCancel(ctx)
	defer stop()
	go func() {
		ended <- f.server.Store.Subscribe(ctx, f.after, f.filter, func(ctx context.Context, n eventstore.Notice) error {
			if n.Kind != eventstore.EventNotice {
				return nil
			}
			select {
			case events <- cloned(n.Event):
				return nil
			case <-ctx.Done():
				return ctx.Err()
			}
		})
	}()
	ping := time.NewTicker(f.server.Feeds.Ping)
	defer ping.Stop()
	for {
		select {
		case rec := <-events:
			if err := f.event(&rec); err != nil {
				return err
			}
			if len(events) > 0 {
				continue
			}
			if err := cmp.Or(f.writePending(), f.ctl.Flush()); err != nil {
				return err
			}
		case <-ping.C:
			if !f.still(ctx) {
				return errFeedEnds
			}
			if err := f.ping(); err != nil {
				return err
			}
		case err := <-ended:
			return err
		case <-ctx.Done():
			return nil
		}
	}
}

// sendPast sends what the log held when the request came.
func (f *feed) sendPast(ctx context.Context) error {
	for rec, err := range logindex.Read(ctx, f.server.Store, f.stream, f.after, f.filter.Types) {
		if err != nil {
			return err
		}
		if rec.Position > f.tail {
			return nil
		}
		if err := f.event(&rec); err != nil {
			return err
		}
	}
	return nil
}

// feedBuffer is how many events wait for a slow reader; the subscription then waits
// with it and goes on from the files.
const feedBuffer = 256

// connected lets the client see at once that it is connected. Compression holds the
// headers back until there is something to compress.
func (f *feed) connected() error {
	if f.request.Header.Get("Accept-Encoding") != "" {
		return f.ping()
	}
	return f.ctl.Flush()
}

// ping says that the connection lives. In NDJSON it is a blank before the next event,
// which belongs to that line: an empty line is none that a strict reader takes.
func (f *feed) ping() error {
	text := " "
	if f.sse {
		text = ":\n\n"
	}
	if err := f.write([]byte(text)); err != nil {
		return err
	}
	return f.ctl.Flush()
}

// event writes one event.
func (f *feed) event(rec *eventstore.Recorded) error {
	if f.stream != "" && rec.Stream != f.stream {
		return nil
	}
	line, err := f.encode(rec)
	if err != nil {
		return err
	}
	if f.sse {
		id, err := f.server.EventID(f.request.Context(), f.epochs, rec)
		if err != nil {
			return err
		}
		line = append([]byte("id: "+id+"\nevent: "+rec.Type+"\ndata: "), line...)
		line = append(line, '\n')
	}
	f.server.Restores.Returned(f.epochs, f.reader, rec.Position, rec.Position)
	f.pending = append(append(f.pending, line...), '\n')
	if f.sent++; f.limit > 0 && f.sent >= f.limit {
		return errFeedEnds
	}
	if len(f.pending) < feedChunk {
		return nil
	}
	return f.writePending()
}

// feedChunk is how many bytes share a check of the token, a deadline and a system call.
const feedChunk = 64 << 10

func (f *feed) writePending() error {
	chunk := f.pending
	f.pending = f.pending[:0]
	switch {
	case len(chunk) == 0:
		return nil
	case f.revoked():
		return errFeedRevoked
	}
	return f.write(chunk)
}

// write sends bytes, with a deadline for a reader that takes none.
func (f *feed) write(b []byte) error {
	if err := f.ctl.SetWriteDeadline(time.Now().Add(route.WriteTimeout)); err != nil && !errors.Is(err, http.ErrNotSupported) {
		return err
	}
	_, err := f.out.Write(b)
	return err
}

// cloned is an event that outlives the store's buffers.
func cloned(rec eventstore.Recorded) eventstore.Recorded {
	rec.Data, rec.Meta = bytes.Clone(rec.Data), bytes.Clone(rec.Meta)
	return rec
}
