package codepage

import (
	"bufio"
	"errors"
	"io"
	"unicode/utf8"
)

// tally is what a text has beyond ASCII, if it is read as UTF-8.
type tally struct {
	wide   int // characters
	broken int // bytes that are not UTF-8

	proven   bool // a character is no accident
	doubtful bool // a character may be one
}

// mayBeDoubleByte reports whether a text may be valid UTF-8 only by accident, as 郑伟 is in GBK.
func (t tally) mayBeDoubleByte() bool { return t.doubtful && !t.proven }

// count reads all of a text.
func count(in *bufio.Reader) (t tally, _ error) {
	for {
		piece, err := in.Peek(in.Size())
		isLast := errors.Is(err, io.EOF)
		if err != nil && !isLast {
			return t, err
		}
		at := 0
		for at < len(piece) && (isLast || utf8.FullRune(piece[at:])) {
			c, size := utf8.DecodeRune(piece[at:])
			if size > 1 {
				t.addWide(piece, at, size)
			} else if c == utf8.RuneError {
				t.broken++
			}
			at += size
		}
		if _, err := in.Discard(at); err != nil || isLast {
			return t, err
		}
	}
}

// addWide counts the character at an offset. An everyday character of a double-byte code page has two bytes from
// 0xA1 up, and is no part of a Latin word, as é is of José.
func (t *tally) addWide(text []byte, at, size int) {
	const leastTrail, leadOfSigns = 0xa1, 0xc2
	t.wide++
	switch {
	case size > 2, text[at+1] < leastTrail, isLetterAt(text, at-1), isLetterAt(text, at+size):
		t.proven = true
	case text[at] != leadOfSigns: // ¥ and £ stand alone in UTF-8 too
		t.doubtful = true
	}
}

func isLetterAt(text []byte, at int) bool {
	const lowerCase = 0x20
	return at >= 0 && at < len(text) && 'a' <= text[at]|lowerCase && text[at]|lowerCase <= 'z'
}
