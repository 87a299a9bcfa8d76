package importer

import (
	"bytes"
	"encoding/csv"
	"strings"
)

// Canonical encodes a table for hashing.
func Canonical(rows [][]string) []byte {
	var b bytes.Buffer
	out := csv.NewWriter(&b)
	_ = out.WriteAll(rows) // b takes all
	return b.Bytes()
}

// ShortAmount is an amount as spreadsheets save it: 3 for 3.00.
func ShortAmount(s string) string {
	if strings.Contains(s, ".") {
		s = strings.TrimRight(strings.TrimRight(s, "0"), ".")
	}
	return s
}
