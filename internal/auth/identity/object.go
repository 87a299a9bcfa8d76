package identity

import (
	"bytes"
	"encoding/json"
	"encoding/json/jsontext"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode/utf8"
)

// members are those of a JSON object, by their exact names.
type members map[string]any

const (
	maxDepth   = 8    // of nested objects and arrays; tokens have three or four
	maxMembers = 1024 // of all objects together
)

// object reads one JSON object of valid UTF-8, with nothing after it. A token must have one
// reading, so a duplicate name is refused at any depth: some readers take the first, and others the last.
func object(b []byte) (members, error) {
	// A provider may cut a person's name in the middle of an escaped emoji, so half of one is allowed.
	if !utf8.Valid(b) || !jsontext.Value(b).IsValid(jsontext.AllowInvalidUTF8(true)) {
		return nil, errors.New("not JSON in UTF-8 with unique names")
	}
	dec := json.NewDecoder(bytes.NewReader(b))
	dec.UseNumber()
	var v any
	if err := dec.Decode(&v); err != nil {
		return nil, errors.New(shown(err.Error())) // it quotes the sender's text
	}
	m, ok := v.(map[string]any)
	if !ok {
		return nil, errors.New("not a JSON object")
	}
	if depth, fields := measure(m); depth > maxDepth || fields > maxMembers {
		return nil, fmt.Errorf("%d levels and %d fields; the maximum is %d and %d", depth, fields, maxDepth, maxMembers)
	}
	return m, nil
}

// measure returns how deep a decoded value is nested, and how many fields its objects have.
func measure(v any) (depth, fields int) {
	var children []any
	switch v := v.(type) {
	case map[string]any:
		children, fields = slices.Collect(maps.Values(v)), len(v)
	case []any:
		children = v
	default:
		return 0, 0
	}
	for _, child := range children {
		d, f := measure(child)
		depth, fields = max(depth, d), fields+f
	}
	return depth + 1, fields
}

// text is the member as a string; not there is "".
func (m members) text(name string) (string, error) {
	v, there := m[name]
	s, ok := v.(string)
	if there && !ok {
		return "", fmt.Errorf("%s must be a string", name)
	}
	return s, nil
}

// texts is a member that may be one string or an array of them (RFC 7519, 2).
func (m members) texts(name string) ([]string, error) {
	v, there := m[name]
	list, ok := v.([]any)
	if there && !ok {
		list = []any{v}
	}
	all := make([]string, len(list))
	for i, item := range list {
		if all[i], ok = item.(string); !ok {
			return nil, fmt.Errorf("%s must be a string or a list of strings", name)
		}
	}
	return all, nil
}

// maxInstant is the year 9999: what is later is no time but an overflow.
const maxInstant = 253402300799

// instant is a member that is a NumericDate (RFC 7519, 2), to the second. Digits
// after a point are cut off; an exponent is none that anybody writes.
func (m members) instant(name string) (t time.Time, there bool, err error) {
	v, there := m[name]
	if !there {
		return time.Time{}, false, nil
	}
	number, _ := v.(json.Number)
	whole, fraction, _ := strings.Cut(string(number), ".")
	seconds, err := strconv.ParseUint(whole, 10, 64)
	if err != nil || seconds > maxInstant || strings.ContainsAny(fraction, "eE") {
		return time.Time{}, false, fmt.Errorf("%s must be a timestamp", name)
	}
	return time.Unix(int64(seconds), 0).UTC(), true, nil
}

// at is the object that holds the last name of a path, and that name. Not there is nil.
func (m members) at(path []string) (members, string, error) {
	last := len(path) - 1
	for _, name := range path[:last] {
		below, ok := m[name].(map[string]any)
		if !ok && m[name] != nil {
			return nil, "", fmt.Errorf("%s must be an object", name)
		}
		m = below
	}
	return m, path[last], nil
}
