package api

import (
	"bytes"
	"errors"
	"reflect"
	"strings"
	"unicode/utf8"

	"github.com/danielgtaylor/huma/v2"

	"github.com/amends-ledger/amends/internal/format/sheet/cell"
)

// errNotUTF8 is a body in another encoding, whose names would become other names.
var errNotUTF8 = errors.New("the request body must be valid UTF-8")

// unmarked is a body without the byte-order mark that some programs begin a text with.
func unmarked(body []byte) ([]byte, error) {
	body = bytes.TrimPrefix(body, []byte("\xef\xbb\xbf"))
	if !utf8.Valid(body) {
		return nil, errNotUTF8
	}
	return body, nil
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
	amountWanted   = `must be a decimal string such as "12.30", without a sign, separators or currency`
	currencyWanted = "must be an uppercase ISO 4217 currency code, such as CNY"
	timeWanted     = "must be an RFC 3339 time with a UTC offset, such as 2026-11-01T09:30:12+08:00 or 2026-11-01T01:30:12Z"
	monthWanted    = "must be a month, such as 2026-12"
	dayWanted      = "must be a date, such as 2026-12-19"
)

// wanted says what a member should be, of which huma says that it is not that.
func wanted(d *huma.ErrorDetail) string {
	switch {
	case strings.Contains(d.Message, "pattern ^[A-Z]{3}$"):
		return currencyWanted
	case strings.Contains(d.Message, "pattern ^-?[0-9]{1,") || strings.Contains(d.Message, "pattern ^[0-9]{1,"):
		return amountWanted
	case strings.Contains(d.Message, "pattern ^[0-9]{4}-[0-9]{2}$"):
		return monthWanted
	case strings.Contains(d.Message, "pattern ^[0-9]{4}-[0-9]{2}-[0-9]{2}$"):
		return dayWanted
	case strings.Contains(d.Message, "date-time"), strings.Contains(d.Message, "date/time"):
		return timeWanted
	}
	return d.Message
}
