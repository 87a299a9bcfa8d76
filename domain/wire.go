package domain

import (
	"bytes"
	"encoding/json"
	"fmt"
	"strconv"
	"time"
)

//go:generate go run ../internal/dev/wiregen

// Stored is an event as a store keeps it: two JSON objects and a type.
type Stored struct {
	Type       string
	Version    int
	Data, Meta []byte
}

// Encode writes event n of the of events that one command made. The first event
// of a command also carries its key, fingerprint and the number of events, so
// that the stored answer to the command can be read back from it.
func Encode(e Event, meta Meta, n, of int) (Stored, error) {
	b, err := AppendData(make([]byte, 0, storedRoom), e)
	if err != nil {
		return Stored{}, err
	}
	data := len(b)
	if b, err = AppendMeta(b, &meta, n, of); err != nil {
		return Stored{}, err
	}
	name, version := EventName(e)
	return Stored{Type: name, Version: version, Data: b[:data:data], Meta: b[data:]}, nil
}

// storedRoom is what most events take with their metadata.
const storedRoom = 768

// AppendData appends the data that Encode stores of e. It allocates nothing where
// nothing needs escaping. On an error the buffer is as long as before.
func AppendData(b []byte, e Event) ([]byte, error) {
	odd := false
	if out := appendEvent(b, e, &odd); !odd {
		return out, nil
	}
	data, err := json.Marshal(e)
	if err != nil {
		return b, fmt.Errorf("encode %s: %w", TypeName(e), err)
	}
	return append(b, data...), nil
}

// AppendMeta appends the metadata that Encode stores; see there.
func AppendMeta(b []byte, meta *Meta, n, of int) ([]byte, error) {
	odd, at := false, meta.EffectiveAt.UTC()
	out := appendTime(append(b, `{"effective_at":`...), at, &odd)
	out = appendActor(append(out, `,"actor":`...), meta.Actor)
	if meta.Via != "" {
		out = appendString(append(out, `,"via":`...), meta.Via)
	}
	if meta.Person != "" {
		out = appendString(append(out, `,"person":`...), meta.Person)
	}
	if meta.Credential != "" {
		out = appendString(append(out, `,"credential":`...), meta.Credential)
	}
	if n == 0 {
		if meta.Key != "" {
			out = appendString(append(out, `,"key":`...), meta.Key)
		}
		if meta.Fingerprint != "" {
			out = appendString(append(out, `,"fingerprint":`...), meta.Fingerprint)
		}
		if of != 0 {
			out = strconv.AppendInt(append(out, `,"events":`...), int64(of), 10)
		}
	}
	if odd {
		_, err := at.MarshalJSON() // what can be wrong with the time
		return b, fmt.Errorf("encode event metadata: effective time: %w", err)
	}
	return append(out, '}'), nil
}

func appendActor(b []byte, a Actor) []byte {
	if !isPlain(string(a.Role)) || !isPlain(a.ID) {
		return appendString(b, a.String())
	}
	b = append(append(b, '"'), a.Role...)
	if a.ID != "" {
		b = append(append(b, '/'), a.ID...)
	}
	return append(b, '"')
}

// Decode reads an event of any version that was ever stored.
func Decode(typ string, version int, data []byte) (Event, error) {
	return decode(&wireReader{data: data}, typ, version)
}

func decode(r *wireReader, typ string, version int) (Event, error) {
	if e, ok := readEvent(r, typ, version); ok {
		return e, nil
	}
	decode, ok := eventTypes[typ+"/"+strconv.Itoa(version)]
	if !ok {
		return nil, fmt.Errorf("decode event: type %s version %d is not known to this release", typ, version)
	}
	e, err := decode(r.data)
	if err != nil {
		return nil, fmt.Errorf("decode %s: %w", typ, err)
	}
	return e, nil
}

// DecodeMeta reads what Encode wrote as metadata. Of is the number of events of
// the command on its first event, 0 on the others. ID, RecordedAt and Zone are
// not in it: they belong to the stored event and to the merchant.
func DecodeMeta(meta []byte) (m Meta, of int, err error) {
	return decodeMeta(&wireReader{data: meta})
}

func decodeMeta(r *wireReader) (m Meta, of int, err error) {
	var wm wireMeta
	if !r.readWireMeta(&wm) || !r.end() {
		wm = wireMeta{}
		if err := json.Unmarshal(r.data, &wm); err != nil {
			return Meta{}, 0, fmt.Errorf("decode event metadata: %w", err)
		}
	}
	return Meta{
		Key: wm.Key, Fingerprint: wm.Fingerprint,
		Actor: ParseActor(wm.Actor), Via: wm.Via, Person: wm.Person, Credential: wm.Credential, EffectiveAt: wm.EffectiveAt,
	}, wm.Events, nil
}

type wireMeta struct {
	EffectiveAt time.Time `json:"effective_at"`
	Actor       string    `json:"actor"`
	Via         string    `json:"via,omitempty"`
	Person      string    `json:"person,omitempty"`
	Credential  string    `json:"credential,omitempty"`
	Key         string    `json:"key,omitempty"`
	Fingerprint string    `json:"fingerprint,omitempty"`
	Events      int       `json:"events,omitempty"`
}

// FirstOfCommand tells from an event's metadata alone, without decoding it,
// whether it is the first event of a command. Quotes inside a JSON string are
// escaped, so the member's name can't be part of a value.
func FirstOfCommand(meta []byte) bool { return bytes.Contains(meta, []byte(`"events":`)) }
