package bus

import (
	"bytes"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"net/url"
	"strconv"
	"strings"
	"time"

	"github.com/google/uuid"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/derive/promise"
)

// Subjects of events: those of a merchant have the merchant's id, percent-encoded as in
// the names of streams, and the event's type; those of nobody's in particular the type.
const (
	merchantSubjects = "amends.events."
	platformSubjects = "amends.platform."
)

// ContentType is what the header Content-Type of every message says: the whole
// CloudEvent is its body (the structured mode of the NATS binding).
const ContentType = "application/cloudevents+json"

// CloudEvent is an event as consumers get it. The attributes are those of CloudEvents
// 1.0 and of its extension for sequences; Revision, Actor, Via and RecordedAt are ours.
type CloudEvent struct {
	SpecVersion string `json:"specversion"` // 1.0
	ID          string `json:"id"`          // of the event in the log, the same for ever
	Source      string `json:"source"`      // /merchants/ID or /platform
	Type        string `json:"type"`        // such as io.amends.PayoutPaid.v1
	Subject     string `json:"subject,omitempty"`
	// Time is when it happened for the business: of imported history, the day of then.
	Time            time.Time `json:"time"`
	DataContentType string    `json:"datacontenttype"`
	DataSchema      string    `json:"dataschema"`
	// Sequence orders all events; it has 20 digits, so that text sorts like numbers. It
	// skips some: to see that none is missing, look at Revision.
	Sequence     string          `json:"sequence"`
	PartitionKey string          `json:"partitionkey"`
	Revision     int64           `json:"revision"` // in the merchant's stream: 0, 1, 2, … without a gap
	Actor        string          `json:"actor"`
	Via          string          `json:"via,omitempty"` // the platform account that acted on behalf of Actor
	RecordedAt   time.Time       `json:"recordedat"`
	Data         json.RawMessage `json:"data"`
	// Livemode is false for an event of the sandbox, where no money moves.
	Livemode bool `json:"livemode"`

	// Events about a payout also have these facts of its request, and their own booking day.
	OrderNo    string `json:"orderno,omitempty"`
	External   string `json:"external,omitempty"` // the requester's own reference
	Entry      string `json:"entry,omitempty"`    // where it was requested, such as after_sales_detail
	Amount     string `json:"amount,omitempty"`   // such as 12.30
	Currency   string `json:"currency,omitempty"`
	Reason     string `json:"reason,omitempty"`
	Requester  string `json:"requester,omitempty"`  // such as agent/amy
	BookingDay string `json:"bookingday,omitempty"` // the merchant's day of Time, such as 2026-03-02
	Replaces   string `json:"replaces,omitempty"`   // the payout that it replaces

	// NetAmount is by how much the event changes the net paid, such as 12.30 or -12.30. Most events have none.
	NetAmount string `json:"netamount,omitempty"`
	// Events that may change where their payout's promise stands have its number, and its standing after their command.
	Promise  string `json:"promise,omitempty"`
	Standing string `json:"standing,omitempty"`
	Merged   string `json:"merged,omitempty"` // a promise that has become part of this one
}

// common are texts that all events of a stream and type have: where they are published, and
// stretches of their members.
type common struct{ subject, source, schema, stream string }

func commonOf(rec *eventstore.Recorded) common {
	source, subject := "/platform", platformSubjects+rec.Type
	if merchant, ok := domain.MerchantOfStream(rec.Stream); ok {
		source, subject = "/merchants/"+url.PathEscape(merchant), SubjectOf(merchant, rec.Type)
	}
	return common{
		subject: subject,
		source:  string(member(member(nil, "source", source), "type", TypeOf(rec.Type, rec.Version))),
		schema:  string(member([]byte(`,"datacontenttype":"application/json"`), "dataschema", SchemaOf(rec.Type, rec.Version))),
		stream:  string(append(member(nil, "partitionkey", rec.Stream), `,"revision":`...)),
	}
}

// commons remembers the common texts of events by their kind.
type commons map[kind]common

type kind struct {
	stream, typ string
	version     int
}

// maxCommons bounds how many are remembered; each has some 500 bytes. More merchants than that
// are not busy at once.
const maxCommons = 8192

func (m commons) of(rec *eventstore.Recorded) common {
	c, ok := m[kind{rec.Stream, rec.Type, rec.Version}]
	if !ok {
		if len(m) >= maxCommons {
			clear(m)
		}
		c = commonOf(rec)
		m[kind{strings.Clone(rec.Stream), strings.Clone(rec.Type), rec.Version}] = c
	}
	return c
}

// appendEvent appends the CloudEvent of an event. By hand: with encoding/json it is most of
// what the feed costs.
func appendEvent(b []byte, rec *eventstore.Recorded, c common) ([]byte, error) {
	b = appendID(append(b, `{"specversion":"1.0","id":"`...), rec.ID)
	b = append(append(b, '"'), c.source...)
	if payout := promise.PayoutOf(rec); payout != "" {
		b = member(b, "subject", "payouts/"+payout)
	}
	at, actor, via, ok := plainMeta(rec.Meta)
	if ok {
		b = append(append(append(b, `,"time":"`...), at...), '"')
	} else {
		meta, _, err := domain.DecodeMeta(rec.Meta)
		if err != nil {
			return nil, fmt.Errorf("event %d: %w", rec.Position, err)
		}
		b, actor, via = moment(b, "time", meta.EffectiveAt), []byte(meta.Actor.String()), []byte(meta.Via)
	}
	b = append(append(b, c.schema...), `,"sequence":"`...)
	b = append(appendSequence(b, rec.Position), '"')
	b = strconv.AppendInt(append(b, c.stream...), rec.Revision, 10)
	if ok {
		b = append(append(append(b, `,"actor":"`...), actor...), '"')
	} else {
		b = member(b, "actor", string(actor))
	}
	if len(via) > 0 {
		b = member(b, "via", string(via))
	}
	b = moment(b, "recordedat", rec.RecordedAt)
	return append(append(append(b, `,"data":`...), rec.Data...), '}'), nil
}

// plainMeta are the time, the actor and via in an event's metadata, as they stand there, if that is
// how a CloudEvent has them: nearly always. Reading them to write them again takes a third of
// the time for an event.
func plainMeta(meta []byte) (at, actor, via []byte, ok bool) {
	rest, ok := bytes.CutPrefix(meta, []byte(`{"effective_at":"`))
	if !ok {
		return nil, nil, nil, false
	}
	at, rest, ok = bytes.Cut(rest, []byte(`","actor":"`))
	if !ok || !plainMoment(at) {
		return nil, nil, nil, false
	}
	actor, ok = plainActor(rest)
	if rest, has := bytes.CutPrefix(rest[len(actor):], []byte(`","via":"`)); ok && has {
		via, ok = plainActor(rest)
	}
	return at, actor, via, ok
}

// plainActor returns the text up to the closing quote, unless it needs decoding.
func plainActor(text []byte) ([]byte, bool) {
	end := bytes.IndexByte(text, '"')
	if end < 1 || text[end-1] == '/' {
		return nil, false
	}
	for _, c := range text[:end] {
		if !plain(c) {
			return nil, false
		}
	}
	return text[:end], true
}

// plainMoment says whether a text is a time in UTC in the form that time.RFC3339Nano gives it.
func plainMoment(text []byte) bool {
	const form = "0000-00-00T00:00:00"
	last := len(text) - 1
	if last < len(form) || last > len(form)+len(".999999999") || text[last] != 'Z' {
		return false
	}
	for i, c := range text[:last] {
		switch {
		case i < len(form) && form[i] != '0':
			if c != form[i] {
				return false
			}
		case i == len(form):
			if c != '.' {
				return false
			}
		case c < '0' || c > '9':
			return false
		}
	}
	return last == len(form) || text[last-1] >= '1' && text[last-1] <= '9'
}

// member appends a member whose value is a text.
func member(b []byte, name, value string) []byte {
	b = append(append(append(b, ',', '"'), name...), '"', ':')
	for i := range len(value) {
		if !plain(value[i]) {
			text, err := json.Marshal(value)
			if err != nil {
				panic("bus: cannot encode string as JSON: " + err.Error())
			}
			return append(b, text...)
		}
	}
	return append(append(append(b, '"'), value...), '"')
}

// plain says whether a byte of a text stands for itself in JSON.
func plain(c byte) bool { return c >= ' ' && c <= '~' && c != '"' && c != '\\' }

func moment(b []byte, name string, at time.Time) []byte {
	b = append(append(append(b, ',', '"'), name...), '"', ':', '"')
	return append(at.UTC().AppendFormat(b, time.RFC3339Nano), '"')
}

// TypeOf is the CloudEvents type of an event, such as io.amends.PayoutPaid.v1.
func TypeOf(name string, version int) string {
	return "io.amends." + name + ".v" + strconv.Itoa(version)
}

// SchemaOf names the JSON Schema of an event's data: it is the $id of the file that
// docs/reference/schemas/events has for it.
func SchemaOf(name string, version int) string {
	return "urn:amends:event:" + name + ":v" + strconv.Itoa(version)
}

// SubjectOf is where the events of a type of a merchant are published. With "*" for
// either it is the subject to subscribe to for all of them.
func SubjectOf(merchant, typ string) string {
	if merchant != "*" {
		_, merchant, _ = strings.Cut(domain.MerchantStream(merchant), "-")
	}
	return merchantSubjects + merchant + "." + typ
}

func appendSequence(b []byte, p eventstore.Position) []byte {
	const digits = "00000000000000000000"
	b = append(b, digits...)
	for i := len(b) - 1; p > 0; i-- {
		b[i] = byte('0' + p%10)
		p /= 10
	}
	return b
}

// appendID appends the text of an id.
func appendID(b []byte, id uuid.UUID) []byte {
	for i, part := range [][]byte{id[:4], id[4:6], id[6:8], id[8:10], id[10:]} {
		if i > 0 {
			b = append(b, '-')
		}
		b = hex.AppendEncode(b, part)
	}
	return b
}
