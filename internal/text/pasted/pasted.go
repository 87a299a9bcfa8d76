// Package pasted reads secrets, keys and numbers as people paste them.
package pasted

import (
	"regexp"
	"strings"
	"unicode"
)

// Text is a value without what copying adds at its ends: blanks, and the byte order mark of some
// editors.
func Text(s string) string {
	return strings.TrimFunc(s, func(c rune) bool { return unicode.IsSpace(c) || c == '\ufeff' })
}

// block is a part of a PEM file, whatever became of its line breaks.
var block = regexp.MustCompile(`-----BEGIN ([A-Z0-9 ]{1,40})-----([^-]*)-----END `)

// PEM is a file of keys or certificates as it was before somebody pasted it: indented, in one
// line, with notes between its parts, or with \n for the ends of lines, as files of environment
// variables have it. kind is what its first part says it is; "" where there is none: text is the
// base64 alone then, as some consoles show it.
func PEM(s string) (text, kind string) {
	s = strings.NewReplacer(`\r`, "", `\n`, "\n").Replace(s)
	blocks := block.FindAllStringSubmatch(s, -1)
	if blocks == nil {
		return bare(s), ""
	}
	var all strings.Builder
	for _, b := range blocks {
		all.WriteString("-----BEGIN " + b[1] + "-----\n" + bare(b[2]) + "\n-----END " + b[1] + "-----\n")
	}
	return all.String(), blocks[0][1]
}

// bare leaves out what is no part of base64 and does not show.
func bare(s string) string {
	return strings.Map(func(c rune) rune {
		if unicode.IsSpace(c) || unicode.Is(unicode.Cf, c) {
			return -1
		}
		return c
	}, s)
}
