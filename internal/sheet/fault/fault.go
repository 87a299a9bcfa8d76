// Package fault says why a file or one of its cells can't be taken, and what to do
// about it, in each language that the product speaks. Readers of files return these;
// who talks to people chooses the language.
package fault

import (
	"errors"

	"github.com/amends-ledger/amends/internal/text/texts"
)

// Fault is one reason, by its code, with what it is about.
type Fault struct {
	Code  string
	pairs []string // name and value, in turn
}

// New makes a fault of a code: fault.CODE is its text. pairs are names of places in its text and
// what they are filled with, in turn.
func New(code string, pairs ...string) *Fault { return &Fault{code, pairs} }

// Error is the text in English.
func (f *Fault) Error() string { return f.In("en") }

// In is the text in a language: "en", "zh-Hans" or "zh-Hant"; English for any other.
func (f *Fault) In(lang string) string { return texts.In(lang).Say("fault."+f.Code, f.Values()...) }

// Values are the placeholder names and values in turn, for a caller with a message of its own.
func (f *Fault) Values() []any {
	pairs := make([]any, len(f.pairs))
	for i, p := range f.pairs {
		pairs[i] = p
	}
	return pairs
}

// Is makes errors.Is find a fault by its code.
func (f *Fault) Is(other error) bool {
	o, ok := other.(*Fault)
	return ok && o.Code == f.Code
}

// In is err in a language, where it is a fault or wraps one; else as it is.
func In(lang string, err error) string {
	var f *Fault
	if errors.As(err, &f) {
		return f.In(lang)
	}
	return err.Error()
}
