package route

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"reflect"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/danielgtaylor/huma/v2"

	"github.com/amends-ledger/amends/internal/sheet/cell"
)

// byteOrderMark is what some programs begin a text with.
var byteOrderMark = []byte("\xef\xbb\xbf")

// decodeChecked decodes a text that a Shape has accepted.
func decodeChecked(text []byte, v any) error {
	text = bytes.TrimPrefix(text, byteOrderMark)
	if len(text) > maxBody {
		growLists(text, reflect.ValueOf(v).Elem())
	}
	err := json.Unmarshal(text, v)
	tidy(reflect.ValueOf(v))
	return err
}

func writeJSON(w io.Writer, v any) error {
	enc := json.NewEncoder(w)
	enc.SetEscapeHTML(false)
	return enc.Encode(v)
}

// maxDepth bounds nesting: the deepest request has four levels.
const maxDepth = 32

// UniqueMembers checks that every object of a JSON text names each member once: two readers could
// take different ones for the request's meaning. It looks at strings and brackets only.
func UniqueMembers(data []byte) error {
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

// tidy makes each text of a request what the same text is in a file: without blanks around
// it, and with its letters composed. An order is one order, however its number was copied.
func tidy(v reflect.Value) {
	switch v.Kind() {
	case reflect.Pointer, reflect.Interface:
		if !v.IsNil() {
			tidy(v.Elem())
		}
	case reflect.Struct:
		for i := range v.NumField() {
			if field := v.Field(i); field.CanInterface() { // exported
				tidy(field)
			}
		}
	case reflect.Slice:
		if v.Type().Elem().Kind() != reflect.Uint8 {
			for i := range v.Len() {
				tidy(v.Index(i))
			}
		}
	case reflect.String:
		if v.CanSet() {
			v.SetString(cell.Tidy(v.String()))
		}
	}
}

// What is wanted where huma names a regular expression or a standard alone.
var (
	AmountWanted   = `must be a decimal string such as "12.30", without a sign, separators or currency`
	CurrencyWanted = "must be an uppercase ISO 4217 currency code, such as CNY"
	TimeWanted     = "must be an RFC 3339 time with a UTC offset, such as 2026-11-01T09:30:12+08:00 or 2026-11-01T01:30:12Z"
	MonthWanted    = "must be a month, such as 2026-12"
	DayWanted      = "must be a date, such as 2026-12-19"
)

// wanted says what a member should be, of which huma says that it is not that.
func wanted(d *huma.ErrorDetail) string {
	switch {
	case strings.Contains(d.Message, "pattern ^[A-Z]{3}$"):
		return CurrencyWanted
	case strings.Contains(d.Message, "pattern ^-?[0-9]{1,") || strings.Contains(d.Message, "pattern ^[0-9]{1,"):
		return AmountWanted
	case strings.Contains(d.Message, "pattern ^[0-9]{4}-[0-9]{2}$"):
		return MonthWanted
	case strings.Contains(d.Message, "pattern ^[0-9]{4}-[0-9]{2}-[0-9]{2}$"):
		return DayWanted
	case strings.Contains(d.Message, "date-time"), strings.Contains(d.Message, "date/time"):
		return TimeWanted
	}
	return d.Message
}
