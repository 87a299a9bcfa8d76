package export

import (
	"bytes"
	"context"
	"io"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/clock/localday"
	"github.com/amends-ledger/amends/internal/eventlog/logindex"
	"github.com/amends-ledger/amends/internal/text/redact"
	"github.com/amends-ledger/amends/projections"
)

// EventFilter chooses events; an empty field chooses all.
type EventFilter struct {
	Merchant string              `json:"merchant,omitempty"`
	Types    []string            `json:"types,omitempty"`
	After    eventstore.Position `json:"after,omitempty"` // only events behind it
}

// eventRow is an event with its metadata decoded.
type eventRow struct {
	eventstore.Recorded
	actor string
	meta  domain.Meta
	day   string // the merchant's; "" if the metadata cannot be decoded
}

var eventTable = table[eventRow]{
	name: "events", status: "type",
	fields: Fields[eventRow]{
		{"position", Integer, func(e *eventRow) Cell { return integer(int64(e.Position)) }},
		{"stream", ID, func(e *eventRow) Cell { return text(e.Stream) }},
		{"merchant", ID, func(e *eventRow) Cell { return merchantOf(e.Stream) }},
		{"revision", Integer, func(e *eventRow) Cell { return integer(e.Revision) }},
		{"event_id", ID, func(e *eventRow) Cell { return text(e.ID.String()) }},
		{"type", Text, func(e *eventRow) Cell { return text(e.Type) }},
		{"version", Integer, func(e *eventRow) Cell { return integer(int64(e.Version)) }},
		{"effective_at", Time, func(e *eventRow) Cell { return instant(projections.InstantOf(e.meta.EffectiveAt)) }},
		{"recorded_at", Time, func(e *eventRow) Cell { return instant(projections.InstantOf(e.RecordedAt)) }},
		{"actor", ID, func(e *eventRow) Cell { return Cell{Text: e.actor, None: e.day == ""} }},
		{"data", Text, func(e *eventRow) Cell { return text(string(redact.Fields(e.Data))) }},
		{"day", ID, func(e *eventRow) Cell { return text(e.day) }},
		{"via", ID, func(e *eventRow) Cell { return Cell{Text: e.meta.Via, None: e.meta.Via == ""} }},
	},
}

func merchantOf(stream string) Cell {
	merchant, known := domain.MerchantOfStream(stream)
	return Cell{Text: merchant, None: !known}
}

// Events writes the events of the log to w, in order, with their data as the JSON that is stored,
// but with the free text of earlier releases masked. It ends with the log's last event as of the call; the manifest's
// position is the Filter.After of the next export.
func Events(ctx context.Context, store eventstore.Store, w io.Writer, f EventFilter, o Options) (Manifest, error) {
	stream := ""
	if f.Merchant != "" {
		stream = domain.MerchantStream(f.Merchant)
	}
	return eventTable.write(w, func(each func(eventRow) error) (eventstore.Position, error) {
		tail, err := store.Tail(ctx)
		if err != nil {
			return 0, err
		}
		changes, err := zoneChanges(ctx, store, stream)
		if err != nil {
			return 0, err
		}
		var calendar localday.Calendar
		for e, err := range logindex.Read(ctx, store, stream, f.After, f.Types) {
			switch {
			case err != nil:
				return 0, err
			case e.Position > tail:
				return tail, nil
			}
			e.Data, e.Meta = bytes.Clone(e.Data), bytes.Clone(e.Meta) // they outlive the iteration's step
			for ; len(changes) > 0 && changes[0].position <= e.Position; changes = changes[1:] {
				calendar.SetZone(changes[0].merchant, changes[0].zone, changes[0].at)
			}
			row := eventRow{Recorded: e}
			if meta, _, err := domain.DecodeMeta(e.Meta); err == nil {
				merchant, _ := domain.MerchantOfStream(e.Stream)
				row.meta, row.day = meta, calendar.Day(merchant, meta.EffectiveAt)
				row.actor = o.actorName(merchant, meta.Actor.String())
			}
			if err := each(row); err != nil {
				return 0, err
			}
		}
		return max(tail, f.After), nil
	}, f, o)
}

type zoneChange struct {
	position       eventstore.Position
	merchant, zone string
	at             time.Time
}

// zoneChanges reads from the start of the log, since the filter of an export may exclude them.
// An event that cannot be decoded is skipped: it must not prevent exporting a damaged log.
func zoneChanges(ctx context.Context, store eventstore.Store, stream string) (all []zoneChange, err error) {
	for r, err := range logindex.Read(ctx, store, stream, 0, projections.CalendarTypes) {
		if err != nil {
			return nil, err
		}
		e, _ := projections.Decode(r)
		switch b := e.Body.(type) {
		case domain.MerchantRegistered:
			all = append(all, zoneChange{e.Position, e.Merchant, b.Zone, e.EffectiveAt})
		case domain.MerchantProfileChanged:
			all = append(all, zoneChange{e.Position, e.Merchant, b.Zone, e.EffectiveAt})
		}
	}
	return all, nil
}
