package identity

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"strings"
	"time"
	"unicode/utf8"
)

// members are those of a JSON object, by their exact names. encoding/json matches
// the names of a struct's fields in any case and takes the last of two that are the
// same, where other readers take the first: a token must have one reading.
type members map[string]json.RawMessage

const (
	maxDepth   = 8    // of nested objects and arrays; tokens have three or four
	maxMembers = 1024 // of all objects together
)

var errNotObject = errors.New("not a single JSON object")

// object reads one JSON object of valid UTF-8, with nothing after it and no name
// twice at any depth.
func object(b []byte) (members, error) {
	if !utf8.Valid(b) {
		return nil, errors.New("not UTF-8")
	}
	w := walker{dec: json.NewDecoder(bytes.NewReader(b)), left: maxMembers}
	w.dec.UseNumber() // a number too large for a float is an error of its reader, if it has one
	first, err := w.dec.Token()
	if err != nil || first != json.Delim('{') {
		return nil, errNotObject
	}
	if err := w.object(1); err != nil {
		return nil, err
	}
	if _, err := w.dec.Token(); err != io.EOF {
		return nil, errNotObject
	}
	var m members
	if err := json.Unmarshal(b, &m); err != nil {
		return nil, errNotObject
	}
	return m, nil
}

type walker struct {
	dec  *json.Decoder
	left int
}

// object walks to the end of an object whose brace was read.
func (w *walker) object(depth int) error {
	seen := map[string]bool{}
	for w.dec.More() {
		name, err := w.dec.Token()
		if err != nil {
			return errNotObject
		}
		key, ok := name.(string)
		if !ok {
			return errNotObject
		}
		if seen[key] {
			return fmt.Errorf("duplicate field %s", shown(key))
		}
		seen[key] = true
		if w.left--; w.left < 0 {
			return fmt.Errorf("more than %d fields", maxMembers)
		}
		if err := w.value(depth); err != nil {
			return err
		}
	}
	return w.end()
}

func (w *walker) value(depth int) error {
	t, err := w.dec.Token()
	if err != nil {
		return errNotObject
	}
	if depth >= maxDepth {
		if _, nested := t.(json.Delim); nested {
			return fmt.Errorf("nested deeper than %d", maxDepth)
		}
	}
	switch t {
	case json.Delim('{'):
		return w.object(depth + 1)
	case json.Delim('['):
		for w.dec.More() {
			if err := w.value(depth + 1); err != nil {
				return err
			}
		}
		return w.end()
	}
	return nil
}

func (w *walker) end() error {
	if _, err := w.dec.Token(); err != nil {
		return errNotObject
	}
	return nil
}

// text is the member as a string; not there is "".
func (m members) text(name string) (string, error) {
	raw, ok := m[name]
	if !ok {
		return "", nil
	}
	var s *string
	if err := json.Unmarshal(raw, &s); err != nil || s == nil {
		return "", fmt.Errorf("%s must be a string", name)
	}
	return *s, nil
}

// texts is a member that may be one string or an array of them (RFC 7519, 2).
func (m members) texts(name string) ([]string, error) {
	raw, ok := m[name]
	if !ok {
		return nil, nil
	}
	if len(raw) > 0 && raw[0] != '[' {
		one, err := m.text(name)
		return []string{one}, err
	}
	var all []*string
	if err := json.Unmarshal(raw, &all); err != nil {
		return nil, fmt.Errorf("%s must be a string or a list of strings", name)
	}
	out := make([]string, len(all))
	for i, s := range all {
		if s == nil {
			return nil, fmt.Errorf("%s must be a list of strings", name)
		}
		out[i] = *s
	}
	return out, nil
}

// maxInstant is the year 9999: what is later is no time but an overflow.
const maxInstant = 253402300799

// instant is a member that is a NumericDate (RFC 7519, 2), to the second. Digits
// after a point are cut off; an exponent is none that anybody writes.
func (m members) instant(name string) (t time.Time, there bool, err error) {
	raw, ok := m[name]
	if !ok {
		return time.Time{}, false, nil
	}
	whole, fraction, _ := strings.Cut(string(raw), ".")
	var seconds int64
	for _, digits := range []string{whole, fraction} {
		if strings.Trim(digits, "0123456789") != "" {
			return time.Time{}, false, fmt.Errorf("%s must be a timestamp", name)
		}
	}
	if len(whole) > 12 || json.Unmarshal([]byte(whole), &seconds) != nil || seconds > maxInstant {
		return time.Time{}, false, fmt.Errorf("%s must be a timestamp", name)
	}
	return time.Unix(seconds, 0).UTC(), true, nil
}

// at is the value at the end of a path of names. Not there is nil.
func (m members) at(path []string) (members, string, error) {
	for len(path) > 1 {
		raw, ok := m[path[0]]
		if !ok {
			return nil, path[len(path)-1], nil
		}
		var below members
		if err := json.Unmarshal(raw, &below); err != nil {
			return nil, "", fmt.Errorf("%s must be an object", path[0])
		}
		m, path = below, path[1:]
	}
	return m, path[0], nil
}
