package bundle

import (
	"bytes"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"strconv"
	"strings"
	"time"
	"unicode/utf8"

	"github.com/amends-ledger/amends/eventstore"
)

const (
	version1 = "amends evidence 1"
	version2 = "amends evidence 2"
	// stamp is how moments are written: all nine digits, so that there is one way.
	stamp = "2006-01-02T15:04:05.000000000Z"
	whole = "2006-01-02T15:04:05Z"
)

// writer writes lines. The first thing that can't be written is its error.
type writer struct {
	strings.Builder
	err error
}

// line writes words that have no blank.
func (w *writer) line(words ...string) {
	for i, word := range words {
		if word == "" || strings.ContainsFunc(word, func(r rune) bool { return r <= ' ' || r == utf8.RuneError }) {
			w.fail("%q is not one word", word)
		}
		if i > 0 {
			w.WriteByte(' ')
		}
		w.WriteString(word)
	}
	w.WriteByte('\n')
}

// json writes a line with a value as it is: one line of text.
func (w *writer) json(keyword string, b []byte) {
	if !utf8.Valid(b) || bytes.ContainsFunc(b, func(r rune) bool { return r < ' ' }) {
		w.fail("%s is not a single line of text", keyword)
	}
	w.WriteString(keyword)
	w.WriteByte(' ')
	w.Write(b)
	w.WriteByte('\n')
}

func (w *writer) fail(format string, args ...any) {
	if w.err == nil {
		w.err = fmt.Errorf(format, args...)
	}
}

// text is everything but the seal.
func (b *Bundle) text() (string, error) {
	w := &writer{}
	if len(b.Summary)+len(b.Withheld)+len(b.Attachments) == 0 {
		w.WriteString(version1 + "\n")
	} else {
		w.WriteString(version2 + "\n")
	}
	w.line("ledger", b.Ledger)
	w.line("merchant", b.Stream)
	w.line("payout", b.Payout)
	w.line("made", b.MadeAt.UTC().Format(whole), "by", b.Release)
	w.section(len(b.Summary))
	for _, l := range b.Summary {
		w.json("summary "+l.Lang, []byte(l.Text))
	}
	w.WriteString("\ncheckpoint\n")
	w.Write(b.Checkpoint.Signed)
	for i := range b.Parts {
		w.part(&b.Parts[i])
	}
	w.section(len(b.Values))
	for _, v := range b.Values {
		text, err := encode(v.Value)
		if err != nil {
			w.fail("the value of %s: %w", v.Pseudonym, err)
		}
		w.json(strings.Join([]string{"value", v.Kind, v.Pseudonym, base64.StdEncoding.EncodeToString(v.Salt)}, " "), text)
	}
	w.section(len(b.Withheld))
	for _, e := range b.Withheld {
		w.line("withheld", strconv.FormatInt(e.Revision, 10), e.Type)
	}
	w.WriteByte('\n')
	w.json("story", b.Story)
	w.section(len(b.Attachments))
	for _, a := range b.Attachments {
		if w.line("attachment", a.SHA256, a.Status); a.Status == AttachmentIncluded {
			w.WriteString("content " + base64.StdEncoding.EncodeToString(a.Content) + "\n")
		}
	}
	return w.String(), w.err
}

// section starts a section that has n entries, unless it is empty.
func (w *writer) section(n int) {
	if n > 0 {
		w.WriteByte('\n')
	}
}

func (w *writer) part(p *Part) {
	w.WriteByte('\n')
	w.line("stream", p.Stream)
	if p.Opening != nil {
		w.json("opening", p.Opening)
	}
	for i := range p.Events {
		e := &p.Events[i]
		w.line("event", strconv.FormatInt(e.Index, 10), strconv.FormatInt(e.Revision, 10), e.ID.String(), e.Type, strconv.Itoa(e.Version), e.RecordedAt.UTC().Format(stamp))
		w.json("data", e.Data)
		w.json("meta", e.Meta)
		w.WriteString("proof")
		for _, h := range e.Proof {
			w.WriteByte(' ')
			w.WriteString(h.String())
		}
		w.WriteByte('\n')
	}
}

// encode writes a text as JSON in one way, which JSON.stringify has too.
func encode(text string) ([]byte, error) {
	var b bytes.Buffer
	e := json.NewEncoder(&b)
	e.SetEscapeHTML(false)
	if err := e.Encode(text); err != nil {
		return nil, err
	}
	return bytes.TrimSuffix(b.Bytes(), []byte{'\n'}), nil
}

// canonical64 tells whether a text is what base64 makes of its bytes.
func canonical64(text string) bool {
	b, err := base64.StdEncoding.DecodeString(text)
	return err == nil && base64.StdEncoding.EncodeToString(b) == text
}

// parseStamp reads a moment that was written in the one way.
func parseStamp(layout, text string) (time.Time, error) {
	t, err := time.Parse(layout, text)
	if err != nil || t.Format(layout) != text {
		return t, fmt.Errorf("%q is not a valid timestamp", text)
	}
	return t, nil
}

// fits tells whether an envelope can be made of an event, so that its hash exists.
func fits(e *eventstore.Recorded) bool {
	return len(e.Stream) <= eventstore.MaxStreamName && len(e.Type) <= eventstore.MaxTypeName && len(e.Data)+len(e.Meta) <= eventstore.MaxEventBytes &&
		e.Version >= 1 && e.Version <= eventstore.MaxVersion && e.Revision >= 0
}
