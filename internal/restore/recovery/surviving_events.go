package recovery

import (
	"bufio"
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"maps"
	"os"
	"regexp"
	"slices"
	"strconv"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/eventstore/segment"
	"github.com/amends-ledger/amends/internal/backup/continuous"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/storage/vfs/overlay"
	"github.com/amends-ledger/amends/rails/sandbox"
)

// maxEventLine limits a line of an events file; the largest event is far smaller.
const maxEventLine = 4 << 20

// survivor is an event that exists outside the ledger.
type survivor struct {
	id, merchant string
	revision     int64
	event        domain.Event
	actor, key   string // of its command; the key is "" if the source does not reveal it
}

// commandKey is the idempotency key of a command, which only its first event stores.
type commandKey struct {
	key  string
	next int64 // the revision of the command's next event
}

// exportedEvent has the fields of amends events ls, amends export events, the HTTP feed and CloudEvents.
type exportedEvent struct {
	ID           string          `json:"id"`
	EventID      string          `json:"event_id"`
	Stream       string          `json:"stream"`
	PartitionKey string          `json:"partitionkey"`
	Revision     int64           `json:"revision"`
	Type         string          `json:"type"`
	Version      int             `json:"version"`
	Actor        string          `json:"actor"`
	RecordedAt   time.Time       `json:"recorded_at"`
	CloudTime    time.Time       `json:"recordedat"`
	Data         json.RawMessage `json:"data"`
	Meta         json.RawMessage `json:"meta"` // only from a log and from amends events ls
}

var cloudEventType = regexp.MustCompile(`^io\.amends\.(\w+)\.v(\d{1,4})$`)

// readEvents reads --events, and keeps the events that the log lacks.
func (r *run) readEvents(ctx context.Context) error {
	if len(r.request.Events) == 0 {
		return nil
	}
	archive, err := r.o.Ledger.Sandbox(ctx)
	if err != nil {
		return err
	}
	r.wentLive = archive.ReplacedAt
	for _, name := range r.request.Events {
		info, err := os.Stat(name)
		r.keys = map[string]commandKey{}
		switch {
		case continuous.IsAt(ctx, name):
			return inputError("--events cannot read a continuous backup: restore it into a new directory with amends restore ADDRESS --home DIR, then pass --events DIR")
		case err != nil:
			return inputError("read %s: %v", name, errors.Unwrap(err))
		case info.IsDir():
			err = r.readLog(ctx, datadir.Home(name))
		default:
			err = r.readEventLines(ctx, name)
		}
		if err != nil {
			return err
		}
	}
	names, seen, keys := map[string]bool{}, map[string]bool{}, map[string]string{}
	for _, e := range r.lost {
		names[domain.TypeName(e.event)], keys[e.id] = true, cmp.Or(keys[e.id], e.key)
	}
	for i, e := range r.lost { // any source may reveal the key
		r.lost[i].key = keys[e.id]
	}
	if len(names) == 0 {
		return nil
	}
	err = r.eachEvent(ctx, func(_ string, _ domain.Event, of *types.Event) { seen[of.ID] = true }, slices.Sorted(maps.Keys(names))...)
	r.lost = slices.DeleteFunc(r.lost, func(e survivor) bool {
		known := seen[e.id]
		seen[e.id] = true // sources may overlap
		return known
	})
	slices.SortStableFunc(r.lost, func(a, b survivor) int {
		return cmp.Or(cmp.Compare(a.merchant, b.merchant), cmp.Compare(a.revision, b.revision))
	})
	return err
}

// fromSandbox recognizes the events that a consumer kept from before going live.
func (r *run) fromSandbox(recorded time.Time) bool {
	return !recorded.IsZero() && recorded.Before(r.wentLive)
}

// readLog reads the log of a data directory or a backup without changing it.
func (r *run) readLog(ctx context.Context, h datadir.Home) (err error) {
	store, err := segment.Open(ctx, segment.Options{Dir: h.Log(), FS: overlay.New(), MustExist: true, SealAfter: -1, Uncompressed: true})
	if err != nil {
		return inputError("--events %s: cannot open its log: %v", h, err)
	}
	defer func() { err = errors.Join(err, store.Close()) }()
	first := true
	for rec, err := range store.ReadAll(ctx, 0, eventstore.Filter{}, 0) {
		if err == nil && first {
			if err := r.checkFirstEvent(ctx, string(h), exportedEvent{ID: rec.ID.String(), RecordedAt: rec.RecordedAt}); err != nil {
				return err
			}
			first = false
		}
		var meta domain.Meta
		if err == nil && (!r.afterBackup(rec.RecordedAt) || r.fromSandbox(rec.RecordedAt)) {
			continue
		}
		if err == nil {
			meta, _, err = domain.DecodeMeta(rec.Meta)
		}
		if err == nil {
			err = r.survived(exportedEvent{
				ID: rec.ID.String(), Stream: rec.Stream, Revision: rec.Revision, Type: rec.Type, Version: rec.Version, Actor: meta.Actor.String(), Data: rec.Data, Meta: rec.Meta,
			})
		}
		if err != nil { // a damaged log is why one recovers: what precedes the damage is still of use
			r.check(r.say("recover.partial", "folder", h, "why", err))
			break
		}
	}
	return ctx.Err()
}

func (r *run) readEventLines(ctx context.Context, name string) (err error) {
	f, err := os.Open(name)
	if err != nil {
		return inputError("read %s: %v", name, errors.Unwrap(err))
	}
	defer func() { err = errors.Join(err, f.Close()) }()
	lines, earliest := bufio.NewScanner(f), earliestEvents{}
	lines.Buffer(nil, maxEventLine)
	for n := 1; lines.Scan(); n++ {
		if len(bytes.TrimSpace(lines.Bytes())) == 0 {
			continue
		}
		var e exportedEvent
		err := json.Unmarshal(lines.Bytes(), &e)
		if err == nil {
			e.ID, e.Stream, e.RecordedAt = cmp.Or(e.ID, e.EventID), cmp.Or(e.Stream, e.PartitionKey), cmp.Or(e.RecordedAt, e.CloudTime)
			if r.fromSandbox(e.RecordedAt) {
				continue
			}
			earliest.add(e)
			err = r.survived(e)
		}
		if err != nil {
			return inputError("%s:%d: invalid event: %v", name, n, err)
		}
	}
	if err := lines.Err(); err != nil {
		return inputError("read %s: %v", name, err)
	}
	return r.checkOverlap(ctx, name, earliest)
}

// keyOf returns the idempotency key of an event's command; "" if the source does not reveal it.
func (r *run) keyOf(e exportedEvent) string {
	meta, events, err := domain.DecodeMeta(e.Meta)
	if err != nil { // there is no metadata
		return ""
	}
	if before := r.keys[e.Stream]; events == 0 && before.next == e.Revision {
		meta.Key = cmp.Or(meta.Key, before.key)
	}
	r.keys[e.Stream] = commandKey{meta.Key, e.Revision + 1}
	return meta.Key
}

// survived takes one event. A request names the owner of its payout; a payout's other events, but for its
// end without payment, add nothing to the rail's records.
func (r *run) survived(e exportedEvent) error {
	if m := cloudEventType.FindStringSubmatch(e.Type); m != nil {
		e.Type = m[1]
		e.Version, _ = strconv.Atoi(m[2]) // digits
	}
	if text := ""; json.Unmarshal(e.Data, &text) == nil { // an export has the data as a string
		e.Data = []byte(text)
	}
	event, err := domain.Decode(e.Type, cmp.Or(e.Version, 1), e.Data)
	if err != nil {
		return err
	}
	if e.ID == "" || e.Stream == "" {
		return errors.New("the event has no ID or no stream")
	}
	merchant, ok := domain.MerchantOfStream(e.Stream)
	if !ok && e.Stream != domain.PlatformStream || !r.afterBackup(e.RecordedAt) {
		return nil
	}
	lost := survivor{e.ID, merchant, e.Revision, event, e.Actor, r.keyOf(e)}
	switch event := event.(type) {
	case domain.PayoutRequested:
		have, o := r.owners[event.Payout], owner{merchant: merchant, orderNo: event.OrderNo, reason: event.Reason, requestedBy: e.Actor}
		// An earlier recovery's booking has placeholders for what it did not know.
		if event.Confirm == domain.ConfirmRecovered {
			if o.requestedBy == string(domain.RolePlatform) {
				o.requestedBy = ""
			}
			if have.orderNo != "" || o.orderNo == "" {
				have, o = o, have
			}
		}
		if event.Replaces == "" {
			o.additionalTo = event.AdditionalTo
		}
		r.owners[event.Payout] = o.or(have)
		r.noteMaybeSent(event.Payout, merchant)
		if event.Replaces != "" {
			r.replaces[event.Payout] = event.Replaces
		}
		return nil
	case domain.PayoutSubmitted:
		if event.Rail != sandbox.Name {
			r.noteRail(event.Rail, merchant) // it may have been connected after the backup
		}
		r.noteMaybeSent(event.Payout, merchant)
		return nil
	case domain.PayoutReturned:
		r.noteEnd(event.Payout, event.Money, e.Revision)
	case domain.PayoutRejected: // for the restored payout, a cancellation has the same effect
		unpaid := event.LeavesUnpaid()
		r.noteCancellation(lost, domain.PayoutCancelled{Payout: event.Payout, Money: event.Money, Why: event.Why, StillUnpaid: unpaid})
		return nil
	case domain.PayoutCancelled:
		r.noteCancellation(lost, event)
		return nil
	case domain.DisputeResolved:
		if event.Recovered != nil {
			r.repaid[caseID{merchant, event.Dispute}] = *event.Recovered
		}
		if event.StillUnpaid {
			r.noteListed(event.Payout, e.Revision)
		}
	case domain.DeliveryChanged:
		if event.LeavesUnpaid() {
			r.noteListed(event.Payout, e.Revision)
		}
		return nil
	case domain.DisputeOpened, domain.DisputeJoined, domain.DisputeReplied:
	case domain.CommandRefused, domain.NothingChanged, domain.PolicyAdopted, domain.StatementSealed, domain.TimeCorrected:
		return nil
	case domain.ReturnReversed: // listed, because the payout counts as returned again
	case domain.DisputeSettled: // listed, because the rest may count as owed again
	case domain.FileAttached: // listed, so that somebody attaches the file again
	case domain.UnpaidClosed: // only a person's decision needs repeating
		followsOthers := event.Instead != "" || event.Kept
		if followsOthers && !event.Arrived {
			return nil
		}
	default:
		effect := domain.EffectOf(event)
		if effect.Is(domain.EffectStop) {
			delete(r.maybeSent, effect.Payout)
		}
		if effect.Is(domain.EffectUnpaid) {
			r.noteEnd(effect.Payout, effect.Released, e.Revision)
		}
		if no, err := domain.PayoutOf(e.Data); err == nil && no != "" {
			return nil
		}
	}
	r.lost = append(r.lost, lost)
	return nil
}

func (r *run) noteCancellation(lost survivor, cancelled domain.PayoutCancelled) {
	delete(r.maybeSent, cancelled.Payout)
	if cancelled.LeavesUnpaid() {
		r.noteEnd(cancelled.Payout, cancelled.Money, lost.revision)
	}
	lost.event = cancelled
	r.lost = append(r.lost, lost)
}
