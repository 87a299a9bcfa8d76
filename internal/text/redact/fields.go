package redact

import (
	"bytes"
	"encoding/json"
	"strings"
)

// FreeText reports whether the JSON field of this name has prose, and not an identifier.
func FreeText(field string) bool {
	switch field {
	case "why", "note", "text", "evidence", "about":
		return true
	}
	return strings.HasSuffix(field, "_note")
}

// Fields applies Evident to the free-text fields of compact JSON, at any depth, and keeps the
// order number that precedes them. It returns data itself if there is nothing to mask.
func Fields(data []byte) []byte {
	var out, order []byte
	written := 0
	for at := 0; ; {
		i := bytes.Index(data[at:], []byte(`":"`))
		if i < 0 {
			break
		}
		name := data[bytes.LastIndexByte(data[:at+i], '"')+1 : at+i]
		from := at + i + len(`":`)
		at = stringEnd(data, from)
		if string(name) == "order_no" {
			order = bytes.Trim(data[from:at], `"`)
		}
		var text string
		if !FreeText(string(name)) || !Suspect(string(data[from:at])) || json.Unmarshal(data[from:at], &text) != nil {
			continue
		}
		if masked := Evident(text, string(order)); masked != text {
			quoted, _ := json.Marshal(masked) // a string always encodes
			out, written = append(append(out, data[written:from]...), quoted...), at
		}
	}
	if out == nil {
		return data
	}
	return append(out, data[written:]...)
}

// stringEnd is the offset behind the JSON string that starts at from.
func stringEnd(data []byte, from int) int {
	for i := from + 1; i < len(data); i++ {
		switch data[i] {
		case '\\':
			i++
		case '"':
			return i + 1
		}
	}
	return len(data)
}
