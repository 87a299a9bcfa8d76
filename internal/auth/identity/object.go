package identity

import (
	"bytes"
	"encoding/json/jsontext"
	"encoding/json/v2"
	"errors"
	"fmt"
	"strconv"
	"strings"
	"time"
	"unicode/utf8"
)

// members are the fields of a JSON object, by their exact names. Claims are not read into a
// jwt.Token: it accepts a date that is a string, is negative or has an exponent, and it rejects halfEmoji.
type members map[string]jsontext.Value

// halfEmoji allows an unpaired surrogate: a provider may cut a person's name in the middle of an escaped emoji.
var halfEmoji = jsontext.AllowInvalidUTF8(true)

const (
	maxDepth   = 8    // of nested objects and arrays; tokens have three or four
	maxMembers = 1024 // of all objects together
)

// object reads one JSON object of valid UTF-8, with nothing after it. A token must have one
// reading, so a duplicate name is refused at any depth: some readers take the first, and others the last.
func object(b []byte) (members, error) {
	var m members
	if !utf8.Valid(b) || json.Unmarshal(b, &m, halfEmoji) != nil || m == nil {
		return nil, errors.New("not a JSON object in UTF-8 with unique names")
	}
	dec := jsontext.NewDecoder(bytes.NewBuffer(b), halfEmoji)
	for fields := 0; fields <= maxMembers && dec.StackDepth() <= maxDepth; {
		if _, err := dec.ReadToken(); err != nil { // the end, since b is valid
			return m, nil
		}
		if in, read := dec.StackIndex(dec.StackDepth()); in == '{' && read%2 == 1 { // a name
			fields++
		}
	}
	return nil, fmt.Errorf("more than %d levels or %d fields", maxDepth, maxMembers)
}

// text returns a string field, or "" if it is absent.
func (m members) text(name string) (string, error) {
	if m[name] == nil {
		return "", nil
	}
	return unquote(name, m[name])
}

// texts returns a field that may be one string or an array of them (RFC 7519, 2).
func (m members) texts(name string) (all []string, err error) {
	var list []jsontext.Value
	if v := m[name]; v.Kind() == '[' {
		err = json.Unmarshal(v, &list, halfEmoji)
	} else if v != nil {
		list = append(list, v)
	}
	all = make([]string, len(list))
	for i := 0; i < len(list) && err == nil; i++ {
		all[i], err = unquote(name, list[i])
	}
	return all, err
}

// unquote rejects null, which json.Unmarshal would read as "".
func unquote(name string, v jsontext.Value) (s string, err error) {
	if v.Kind() != '"' || json.Unmarshal(v, &s, halfEmoji) != nil {
		return "", fmt.Errorf("%s must be a string", name)
	}
	return s, nil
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
	whole, fraction, _ := strings.Cut(string(v), ".")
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
		var below members
		if m[name] != nil && json.Unmarshal(m[name], &below, halfEmoji) != nil {
			return nil, "", fmt.Errorf("%s must be an object", name)
		}
		m = below
	}
	return m, path[last], nil
}
