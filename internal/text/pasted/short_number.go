package pasted

import (
	"slices"
	"strings"
)

// PaddedDigits is the longest order number that a shop fills up with leading zeros.
const PaddedDigits = 12

// ShortNumbers returns what people and spreadsheets make of an order number: it loses its #, and then its leading zeros.
func ShortNumbers(number string) (all []string) {
	bare := strings.TrimPrefix(number, "#")
	for _, short := range [...]string{bare, strings.TrimLeft(bare, "0")} {
		if short != number && short != "" && !slices.Contains(all, short) {
			all = append(all, short)
		}
	}
	return all
}

// LongNumbers returns the order numbers that ShortNumbers makes this one of.
func LongNumbers(short string) []string {
	if strings.HasPrefix(short, "#") {
		return nil
	}
	all := []string{"#" + short}
	if strings.HasPrefix(short, "0") {
		return all
	}
	for padded := "0" + short; len(padded) <= PaddedDigits; padded = "0" + padded {
		all = append(all, padded, "#"+padded)
	}
	return all
}
