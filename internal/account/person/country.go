package person

import (
	_ "embed"
	"strings"
)

// Home is the country that a mobile without country code is of where the merchant's own
// has no such number.
const Home = "CN"

// zones has a line for each country: its code and its time zones.
//
//go:generate go run generate.go
//go:embed zones.txt
var zones string

// Country is the ISO 3166 code of the country that an IANA time zone is in, "" for a
// zone of none, such as UTC.
func Country(zone string) string {
	if zone == "Asia/Shanghai" {
		return Home
	}
	at := strings.Index(zones, " "+zone+" ")
	if zone == "" || at < 0 {
		return ""
	}
	line := strings.LastIndexByte(zones[:at], '\n') + 1
	return zones[line : line+2]
}
