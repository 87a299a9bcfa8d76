package api

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"reflect"
	"slices"
	"strings"
	"unicode/utf8"
)

// strictJSON reads one JSON value and nothing behind it. A doubled member is an
// error: two readers would take different ones for the request's meaning. Members
// that v does not have are an error too, since a limit that is misspelt is no limit.
func strictJSON(data []byte, v any) error {
	data, err := unmarked(data)
	if err != nil {
		return err
	}
	if err := readJSON(data, v); !errors.Is(err, io.EOF) && !errors.Is(err, io.ErrUnexpectedEOF) {
		return err
	}
	return errors.New("unexpected end of JSON input")
}

func readJSON(data []byte, v any) error {
	if _, untyped := v.(*any); untyped { // the first of two passes: its value is checked against the schema
		if err := uniqueMembers(data); err != nil {
			return err
		}
	}
	dec := json.NewDecoder(bytes.NewReader(data))
	dec.DisallowUnknownFields()
	if err := dec.Decode(v); err != nil {
		return err
	}
	if _, err := dec.Token(); !errors.Is(err, io.EOF) {
		return errors.New("unexpected data after the JSON value")
	}
	if first, untyped := v.(*any); untyped {
		leaveOutNulls(*first)
	} else {
		tidy(reflect.ValueOf(v))
	}
	return nil
}

// leaveOutNulls takes members that are null out of what is checked against the schema,
// so that one that is needed is missing: no list of permissions is not an empty one.
func leaveOutNulls(v any) {
	switch v := v.(type) {
	case map[string]any:
		for name, member := range v {
			if member == nil {
				delete(v, name)
			}
			leaveOutNulls(member)
		}
	case []any:
		for _, member := range v {
			leaveOutNulls(member)
		}
	}
}

// maxDepth bounds nesting: the deepest request has four levels.
const maxDepth = 32

// uniqueMembers checks that every object of a JSON text names each member once. It looks at
// strings and brackets only, and leaves other faults to the decoder, whose tokens would cost
// more than decoding the text does.
func uniqueMembers(data []byte) error {
	var names [][]byte // of the open objects, folded
	var open []int     // where each open object or array starts in names
	var last []byte    // the latest string, with its quotes
	for i := 0; i < len(data); i++ {
		switch data[i] {
		case '"':
			start := i
			for i++; i < len(data) && data[i] != '"'; i++ {
				if data[i] == '\\' {
					i++
				}
			}
			last = data[start:min(i+1, len(data))]
		case ':':
			if last != nil {
				names, last = append(names, foldedName(last)), nil
			}
		case '{', '[':
			if len(open) == maxDepth {
				return fmt.Errorf("the JSON is nested more than %d levels deep", maxDepth)
			}
			open = append(open, len(names))
		case '}', ']':
			if len(open) == 0 {
				return nil
			}
			start := open[len(open)-1]
			members := names[start:]
			slices.SortFunc(members, bytes.Compare)
			for j := 1; j < len(members); j++ {
				if bytes.Equal(members[j], members[j-1]) {
					return fmt.Errorf("duplicate field %q", members[j])
				}
			}
			names, open = names[:start], open[:len(open)-1]
		}
	}
	return nil
}

// foldedName is a quoted name without its quotes, escapes and capitals: encoding/json takes
// Money for money.
func foldedName(quoted []byte) []byte {
	plain := true
	for _, c := range quoted {
		plain = plain && c != '\\' && c < utf8.RuneSelf && (c < 'A' || c > 'Z')
	}
	if plain {
		return quoted[1 : len(quoted)-1]
	}
	var name string
	if json.Unmarshal(quoted, &name) != nil {
		return quoted // the decoder reports it
	}
	return []byte(strings.ToLower(name))
}
