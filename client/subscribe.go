package client

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/amends-ledger/amends/api/types"
)

// EventBatch is the next part of a subscription. Apply it and store its cursor in one transaction.
type EventBatch struct {
	// Reset says that Events begin with the first event of history, so everything that was built from
	// earlier batches must be deleted first. It is set on the first run, for a rebuild, after a restore
	// that lost events which you had read, and after the ledger has gone live.
	Reset bool
	// Events are 1 to 500 events, in the order of the log.
	Events []types.Event
	// Cursor resumes the subscription after Events. It is opaque.
	Cursor string
}

const maxBatchEvents = 500

// UntilCaughtUp makes Subscribe return nil instead of waiting for new events, as a nightly job needs. By then,
// it has handled every event that the ledger had when it was called.
func UntilCaughtUp() Option { return func(c *call) { c.untilCaughtUp = true } }

// Subscribe passes every event of the ledger to handle, once and in order, and then waits for new ones. It
// needs a platform, auditor or finance token. cursor is that of the last batch that was stored. Pass "" on
// the first run, or to rebuild.
//
// It reconnects by itself. Without [UntilCaughtUp], it always returns an error: that of ctx or handle, a refusal, or
// *Unavailable after an outage longer than Options.Patience. Calling it again with the stored cursor is always
// safe. Run only one subscription per cursor. Resuming a restored ledger revokes tokens, so the consumer
// then needs a new one.
func (c *Client) Subscribe(ctx context.Context, cursor string, handle func(EventBatch) error, opts ...Option) error {
	return c.subscribe(ctx, cursor, eventsCall(opts), handle)
}

// Subscribe is [Client.Subscribe] for the events of one merchant. The owner's token suffices.
func (m Merchant) Subscribe(ctx context.Context, cursor string, handle func(EventBatch) error, opts ...Option) error {
	return m.c.subscribe(ctx, cursor, m.eventsCall(opts), handle)
}

// subscribed is an event that was read ahead.
type subscribed struct {
	event   types.Event
	isFirst bool // of history
	cursor  string
}

// subscribe reads ahead while the handler works, so a slow handler gets large batches and an idle one waits
// for none.
func (c *Client) subscribe(ctx context.Context, cursor string, newCall func() *call, handle func(EventBatch) error) error {
	filter, err := parseCursor(cursor)
	if err != nil {
		return err
	}
	filter.Follow = !newCall().untilCaughtUp
	ctx, stop := context.WithCancel(ctx)
	ahead := make(chan subscribed, maxBatchEvents)
	var readErr error
	go func() {
		defer close(ahead)
		readErr = c.readAhead(ctx, filter, newCall, ahead)
	}()
	defer func() {
		stop()
		for range ahead { //nolint:revive // it waits for the reader to end
		}
	}()
	for next := range ahead {
		var batch EventBatch
		batch.add(next)
		for len(ahead) > 0 && len(batch.Events) < maxBatchEvents {
			batch.add(<-ahead)
		}
		if err := ctx.Err(); err != nil {
			return err
		}
		if err := handle(batch); err != nil {
			return err
		}
	}
	return readErr
}

func (b *EventBatch) add(next subscribed) {
	if next.isFirst { // the events before it belong to a history that is gone
		*b = EventBatch{Reset: true}
	}
	b.Events = append(b.Events, next.event)
	b.Cursor = next.cursor
}

// readAhead starts over whenever the ledger does not have the position.
func (c *Client) readAhead(ctx context.Context, f EventFilter, newCall func() *call, ahead chan<- subscribed) error {
	for {
		isFirst := f.After == 0
		err := c.follow(ctx, &f, newCall, func(e types.Event) bool {
			ahead <- subscribed{e, isFirst, fmt.Sprintf("%d %s %s", e.Position, e.ID, f.Epoch)}
			isFirst = false
			return ctx.Err() == nil
		})
		if err == nil {
			return ctx.Err()
		}
		if isFirst || !isPositionGone(err) {
			return err
		}
		f = EventFilter{Follow: f.Follow}
	}
}

func isPositionGone(err error) bool {
	p, ok := errors.AsType[*Problem](err)
	return ok && slices.Contains([]string{"POSITION_LOST", "POSITION_AHEAD", "POSITION_UNKNOWN"}, p.Code)
}

// parseCursor reads a position, an event's ID and an epoch, which may be empty.
func parseCursor(cursor string) (EventFilter, error) {
	var f EventFilter
	if cursor == "" {
		return f, nil
	}
	position, rest, _ := strings.Cut(cursor, " ")
	f.AfterEvent, f.Epoch, _ = strings.Cut(rest, " ")
	f.After, _ = strconv.ParseInt(position, 10, 64) // 0 if it is no number
	if f.After <= 0 || f.AfterEvent == "" {
		return f, fmt.Errorf("subscribe: %q is not the cursor of a batch; pass an empty one to rebuild", cursor)
	}
	return f, nil
}
