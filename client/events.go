package client

import (
	"bufio"
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"iter"
	"net/http"
	"strconv"
	"time"

	"github.com/amends-ledger/amends/api/types"
)

// EventFilter chooses events of a feed; the zero value is all there are now.
type EventFilter struct {
	After  int64    // only events behind this position
	Types  []string // only these, such as PayoutPaid
	Limit  int      // end after so many; 0 is no limit
	Follow bool     // go on with events as they come, until the context ends
	SSE    bool     // over Server-Sent Events, for proxies that let nothing else stream; these always follow
	// AfterEvent is the ID of the event at After. With it, a position from before the log was
	// moved to another engine is always translated.
	AfterEvent string
	// Epoch is the Ledger-Epoch header of the response that returned After, or "current" for a
	// position that was just read from the server. After a restore, a position needs this or
	// AfterEvent; one that was lost is a *Problem with the code POSITION_LOST.
	Epoch string
}

const (
	// feedSilence is longer than a server says nothing (20 s): then the connection is
	// dead, whatever the network thinks.
	feedSilence = time.Minute
	// minFeedLife is longer than a proxy takes to break a connection that it cannot serve.
	minFeedLife = time.Second
	// maxEvent bounds one event of a feed in bytes.
	maxEvent = 4 << 20
	// eventStream is the media type of Server-Sent Events.
	eventStream = "text/event-stream"
)

// Events are the events of all merchants and of the platform, in the log's order. They
// are for platforms and auditors. A connection that breaks is made again behind the last
// event: none is missed and none comes twice. The iterator ends with the first error that
// does not pass; a feed that follows ends with the context, and its error.
//
// To keep a sum or a table, use [Client.Subscribe], which also handles a restore and going live.
func (c *Client) Events(ctx context.Context, f EventFilter, opts ...Option) iter.Seq2[types.Event, error] {
	return c.feed(ctx, f, eventsCall(opts))
}

func eventsCall(opts []Option) func() *call {
	return func() *call { return newCall("follow events", http.MethodGet, "/v1/events", opts) }
}

func (m Merchant) eventsCall(opts []Option) func() *call {
	return func() *call { return m.call("follow events", http.MethodGet, opts, fixed("/events")) }
}

// Events are the events of the merchant, in order, like those of Client.Events.
func (m Merchant) Events(ctx context.Context, f EventFilter, opts ...Option) iter.Seq2[types.Event, error] {
	return m.c.feed(ctx, f, m.eventsCall(opts))
}

// Changes are the events of the merchant without what they say: the data name the payout,
// where one is meant, and that is all. They are for whoever may look at records.
func (m Merchant) Changes(ctx context.Context, f EventFilter, opts ...Option) iter.Seq2[types.Event, error] {
	return m.c.feed(ctx, f, func() *call { return m.call("follow changes", http.MethodGet, opts, fixed("/changes")) })
}

func (c *Client) feed(ctx context.Context, f EventFilter, newCall func() *call) iter.Seq2[types.Event, error] {
	return func(yield func(types.Event, error) bool) {
		if err := c.follow(ctx, &f, newCall, func(e types.Event) bool { return yield(e, nil) }); err != nil {
			yield(types.Event{}, err)
		}
	}
}

// follow yields events over as many connections as it takes. f always has the position of the latest.
func (c *Client) follow(ctx context.Context, f *EventFilter, newCall func() *call, yield func(types.Event) bool) error {
	f.Follow = f.Follow || f.SSE
	failed, since := 0, time.Now() // attempts of the current outage, and its start
	for {
		call := newCall()
		if call.err != nil {
			return fmt.Errorf("%s: %w", call.operation, call.err)
		}
		s := stream{c: c, filter: f, yield: yield}
		v := s.run(ctx, call)
		if s.stopped || v.err == nil && !f.Follow {
			return nil
		}
		if v.err == nil || s.hasWorked(v.err) {
			failed, since = 0, time.Now()
		}
		if v.err == nil { // the server ends connections that are old
			v = verdict{err: io.EOF, again: true}
		} else {
			failed++
		}
		wait := max(v.after, backOff(max(failed, 1)))
		switch {
		case ctx.Err() != nil:
			return fmt.Errorf("%s: %w", call.operation, ctx.Err())
		case !v.again:
			return fmt.Errorf("%s: %w", call.operation, v.err)
		case failed == c.o.Tries || time.Since(since)+wait > c.o.Patience:
			return &Unavailable{call.operation, "", failed, v.err}
		}
		if err := c.sleep(ctx, wait); err != nil {
			return fmt.Errorf("%s: %w", call.operation, err)
		}
	}
}

// stream is one connection of a feed. It moves the filter on with each event.
type stream struct {
	c       *Client
	filter  *EventFilter
	yield   func(types.Event) bool
	opened  time.Time // zero unless the server has accepted the request
	got     int
	stopped bool // the caller wants no more
}

// hasWorked reports whether the connection was good before it broke, so that the break starts a new outage.
// A quiet ledger sends no event to prove that.
func (s *stream) hasWorked(broke error) bool {
	alive := time.Since(s.opened)
	if errors.Is(broke, errSilent) {
		alive -= feedSilence
	}
	return s.got > 0 || !s.opened.IsZero() && alive > minFeedLife
}

// run reads events until the connection ends. No error: it ended in order.
func (s *stream) run(ctx context.Context, call *call) verdict {
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	silent := time.AfterFunc(feedSilence, func() { cancel(errSilent) })
	defer silent.Stop()
	call.query.Set("after", strconv.FormatInt(s.filter.After, 10))
	setList(call.query, "type", s.filter.Types)
	if s.filter.Limit > 0 {
		call.query.Set("limit", strconv.Itoa(s.filter.Limit))
	}
	accept := ndjson
	if s.filter.SSE {
		accept = eventStream
	} else if s.filter.Follow {
		call.query.Set("follow", "true")
	}
	r, err := s.c.request(ctx, call)
	if err != nil {
		return verdict{err: err}
	}
	r.Header.Set("Accept", accept)
	if s.filter.AfterEvent != "" {
		r.Header.Set("Ledger-After-Event", s.filter.AfterEvent)
	}
	if s.filter.Epoch != "" {
		r.Header.Set("Ledger-Epoch", s.filter.Epoch)
	}
	if s.filter.SSE {
		r.Header.Set("Last-Event-ID", strconv.FormatInt(s.filter.After, 10))
	}
	response, err := s.c.http.Do(r)
	if err != nil {
		return verdict{err: cause(ctx, unwrapped(err)), again: errors.Is(context.Cause(ctx), errSilent) || passes(err)}
	}
	defer response.Body.Close()
	if response.StatusCode != http.StatusOK {
		return refusedFeed(response)
	}
	s.opened = time.Now()
	s.filter.Epoch = response.Header.Get("Ledger-Epoch")                                         // the server has accepted After as a position of it
	if after, err := strconv.ParseInt(response.Header.Get("Ledger-After"), 10, 64); err == nil { // the log was moved
		s.filter.After = after
	}
	if err := s.read(&heard{response.Body, silent}); err != nil {
		return verdict{err: cause(ctx, err), again: !errors.Is(err, errEvent) && !errors.Is(err, ErrTooLarge)}
	}
	return verdict{}
}

// errSilent ends a connection over which nothing comes.
var errSilent = fmt.Errorf("no data received for %v", feedSilence)

// errEvent says that what came is no event: the next try would meet it again.
var errEvent = errors.New("invalid event")

// cause is why a context ended, if it did.
func cause(ctx context.Context, err error) error {
	if why := context.Cause(ctx); why != nil {
		return why
	}
	return err
}

// refusedFeed is the answer to who may not have a feed, or not now.
func refusedFeed(response *http.Response) verdict {
	a := &answer{status: response.StatusCode, header: response.Header}
	a.body, _ = io.ReadAll(io.LimitReader(response.Body, maxEvent)) // what is cut off becomes a problem all the same
	if a.status >= 300 && a.status < 400 {
		return verdict{err: &Redirected{a.status, a.header.Get("Location")}}
	}
	return judge(a)
}

// read yields the events of a body.
func (s *stream) read(body io.Reader) error {
	lines := bufio.NewReaderSize(body, 64<<10)
	for {
		line, err := readLine(lines)
		if s.filter.SSE {
			var data bool
			if line, data = bytes.CutPrefix(line, []byte("data:")); !data {
				line = nil // ids are in the events; the rest is pings
			}
		}
		if line = bytes.TrimSpace(line); len(line) > 0 && err == nil {
			if err = s.event(line); s.stopped {
				return nil
			}
		}
		switch {
		case errors.Is(err, io.EOF):
			return nil
		case err != nil:
			return err
		}
	}
}

// event yields one event.
func (s *stream) event(line []byte) error {
	var e types.Event
	if err := json.Unmarshal(line, &e); err != nil || e.Position <= 0 {
		return fmt.Errorf("read the event after position %d: %w", s.filter.After, errors.Join(errEvent, err))
	}
	if e.Position <= s.filter.After {
		return nil // it was there before
	}
	s.filter.After, s.filter.AfterEvent = e.Position, e.ID
	s.got++
	s.stopped = !s.yield(e)
	if s.filter.Limit > 0 {
		s.filter.Limit--
		s.stopped = s.stopped || s.filter.Limit == 0
	}
	return nil
}

// readLine reads a line of bounded length. The end of the body in the middle of a line
// is io.ErrUnexpectedEOF: half an event is none.
func readLine(r *bufio.Reader) (line []byte, err error) {
	for {
		part, err := r.ReadSlice('\n')
		line = append(line, part...)
		switch {
		case len(line) > maxEvent:
			return nil, fmt.Errorf("read an event: %w", ErrTooLarge)
		case errors.Is(err, bufio.ErrBufferFull):
			continue
		case errors.Is(err, io.EOF) && len(bytes.TrimSpace(line)) > 0:
			return nil, io.ErrUnexpectedEOF
		}
		return line, err
	}
}
