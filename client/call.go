package client

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"net/url"
	"strconv"
	"strings"
	"time"

	"github.com/google/uuid"
)

// Option changes one call.
type Option func(*call)

// WithKey gives a command its Idempotency-Key: a text of at most 128 bytes that names
// this one intent, such as one stored beside it. Without it one is drawn.
func WithKey(key string) Option { return func(c *call) { c.key = key } }

// As lets a platform act for somebody whom it has identified itself: "owner",
// "owner/ID" or "agent/ID".
func As(actor string) Option { return func(c *call) { c.as = actor } }

// InSession names your own login session of the person in As. One SMS code can then cover further
// payouts of that session, if the policy and the owner allow it.
func InSession(id string) Option { return func(c *call) { c.session = id } }

// MinPosition makes a query wait only for the events up to a position, such as that of a command's
// Answer. With 0 it does not wait, and may be stale. Without this option, a query includes every
// write that was acknowledged before it.
func MinPosition(position int64) Option {
	return func(c *call) { c.minPosition = new(max(position, 0)) }
}

// AsOf keeps a list that is paged through for long the same list: only rows that the log had
// at a position, such as that of the first page.
func AsOf(position int64) Option { return func(c *call) { c.asOf = position } }

// NewKey draws an Idempotency-Key. Keys sort by the time they were drawn at.
func NewKey() string {
	id, err := uuid.NewV7()
	if err != nil {
		panic("client: crypto/rand failed: " + err.Error())
	}
	return id.String()
}

// maxKey is how long a key may be, in bytes.
const maxKey = 128

// Answer is what a command came to.
type Answer[T any] struct {
	Value    T
	Key      string // the command's Idempotency-Key
	Position int64  // of its last event, for MinPosition
	Replayed bool   // it is the stored answer to an earlier use of the key
	Tries    int    // more than one: connections broke, or the server was busy
}

// effect is what sending a request twice may do.
type effect uint8

const (
	question effect = iota // nothing
	command                // nothing, with the same key
	once                   // harm: it has no key, and counts each time
)

// call is one request, sent once or more often.
type call struct {
	operation  string // for errors: verb and object
	method     string
	path       string // escaped
	query      url.Values
	body       []byte
	media      string        // of the body
	fileName   string        // of the body, percent-encoded
	uploadTime time.Duration // added to the timeouts for a large body
	effect     effect
	maxAnswer  int64 // replaces DefaultMaxAnswer for a response that may be larger

	key           string
	as, session   string
	minPosition   *int64
	skipDoubtful  bool
	asOf          int64
	untilCaughtUp bool
	err           error // what is wrong with the arguments
}

// newCall makes a call; parts of the path are escaped with segment.
func newCall(operation, method, path string, opts []Option) *call {
	c := &call{operation: operation, method: method, path: path, query: url.Values{}}
	for _, o := range opts {
		if o != nil {
			o(c)
		}
	}
	return c
}

// segment is a part of a path. Only its own text counts, whatever it looks like.
func segment(what, text string) (string, error) {
	if text == "" || text == "." || text == ".." {
		return "", fmt.Errorf("%w: %s cannot be %q", ErrInvalid, what, text)
	}
	return strings.ReplaceAll(url.PathEscape(text), ":", "%3A"), nil
}

// json sets the body.
func (c *call) json(v any) *call {
	var b bytes.Buffer
	enc := json.NewEncoder(&b)
	enc.SetEscapeHTML(false)
	if err := enc.Encode(v); err != nil {
		c.err = fmt.Errorf("%w: %w", ErrInvalid, err)
	}
	c.body, c.media = b.Bytes(), "application/json"
	return c
}

// asCommand gives the call its key.
func (c *call) asCommand() *call {
	c.effect = command
	if c.key == "" {
		c.key = NewKey()
	}
	if len(c.key) > maxKey {
		c.err = fmt.Errorf("%w: the Idempotency-Key is longer than %d bytes", ErrInvalid, maxKey)
	}
	return c
}

// atMostOnce keeps the call from being sent again once it may have been taken.
func (c *call) atMostOnce() *call {
	c.effect = once
	return c
}

// set adds a parameter that is not empty.
func (c *call) set(name, value string) {
	if value != "" {
		c.query.Set(name, value)
	}
}

// request makes what is sent at a try.
func (c *Client) request(ctx context.Context, call *call) (*http.Request, error) {
	// Opaque parts of the path stay as they are escaped.
	address := c.base.String() + call.path
	if call.minPosition != nil {
		call.query.Set("min_position", strconv.FormatInt(*call.minPosition, 10))
	}
	if call.asOf > 0 {
		call.query.Set("as_of_position", strconv.FormatInt(call.asOf, 10))
	}
	if len(call.query) > 0 {
		address += "?" + call.query.Encode()
	}
	r, err := http.NewRequestWithContext(ctx, call.method, address, nil)
	if err != nil {
		return nil, fmt.Errorf("%w: %w", ErrInvalid, err)
	}
	if call.body != nil {
		r, err = http.NewRequestWithContext(ctx, call.method, address, bytes.NewReader(call.body))
		if err != nil {
			return nil, fmt.Errorf("%w: %w", ErrInvalid, err)
		}
		r.Header.Set("Content-Type", call.media)
	}
	if c.o.Tokens != nil {
		token, err := c.o.Tokens.Token(ctx)
		if err != nil {
			return nil, fmt.Errorf("get a token: %w", err)
		}
		r.Header.Set("Authorization", "Bearer "+strings.TrimSpace(token))
	}
	for name, value := range map[string]string{
		"Idempotency-Key": call.key, "Amends-Actor": call.as, "Accept-Language": c.o.Language, "User-Agent": c.o.UserAgent,
		"Amends-File-Name": call.fileName, "Amends-Session": call.session,
	} {
		if value != "" {
			r.Header.Set(name, value)
		}
	}
	return r, nil
}

// decode reads a JSON answer. Members that this release does not know are ignored:
// new ones may come.
func decode[T any](a *answer) (v T, err error) {
	if err = json.Unmarshal(a.body, &v); err != nil {
		err = fmt.Errorf("read the response: %w", err)
	}
	return v, err
}

// ask sends a question and reads its answer.
func ask[T any](ctx context.Context, c *Client, call *call) (v T, err error) {
	_, err = c.send(ctx, call, decodeInto(&v))
	return v, err
}

// give sends a command and reads its answer.
func give[T any](ctx context.Context, c *Client, call *call) (out Answer[T], err error) {
	a, err := c.send(ctx, call.asCommand(), decodeInto(&out.Value))
	out.Key = call.key
	if err != nil {
		return out, err
	}
	out.Position, out.Replayed, out.Tries = a.position(), a.header.Get("Idempotency-Replayed") == "true", a.tries
	return out, err
}

// decodeInto sets v from a response that is a T. Any other was cut off, or is a proxy's page.
func decodeInto[T any](v *T) func(*answer) error {
	return func(a *answer) error {
		decoded, err := decode[T](a)
		if err == nil {
			*v = decoded
		}
		return err
	}
}
