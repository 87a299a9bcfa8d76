package bundle

import (
	"encoding/base64"
	"encoding/json"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/google/uuid"
	"golang.org/x/mod/sumdb/tlog"

	"github.com/amends-ledger/amends/internal/audit"
)

// parse reads what text writes, and refuses what it would have written in another way.
func parse(text string) (*Bundle, error) {
	r := &reader{rest: text}
	b := r.bundle()
	if r.err != nil {
		return nil, fmt.Errorf("%w: line %d: %w", ErrForm, r.n, r.err)
	}
	again, err := b.text()
	if err != nil || again != text {
		return nil, fmt.Errorf("%w: the encoding is not canonical", ErrForm)
	}
	return b, nil
}

// reader takes lines from a text. After the first error there are none.
type reader struct {
	rest string
	n    int // of the line that was taken last
	err  error
}

func (r *reader) fail(format string, args ...any) {
	if r.err == nil {
		r.err, r.rest = fmt.Errorf(format, args...), ""
	}
}

func (r *reader) take() string {
	line, rest, ok := strings.Cut(r.rest, "\n")
	if !ok {
		r.fail("the file is truncated")
		return ""
	}
	r.rest, r.n = rest, r.n+1
	return line
}

// at tells whether the next line begins with a keyword.
func (r *reader) at(keyword string) bool { return strings.HasPrefix(r.rest, keyword+" ") }

// after is the rest of a line that begins with a keyword.
func (r *reader) after(keyword string) string {
	line := r.take()
	value, ok := strings.CutPrefix(line, keyword+" ")
	if !ok {
		r.fail("%q is missing", keyword)
	}
	return value
}

// words are those of a line that begins with a keyword.
func (r *reader) words(keyword string, n int) []string {
	words := strings.Split(r.after(keyword), " ")
	if len(words) != n {
		r.fail("%q has %d words, not %d", keyword, len(words), n)
		return make([]string, n)
	}
	return words
}

func (r *reader) blank() {
	if r.take() != "" {
		r.fail("a blank line is missing")
	}
}

func (r *reader) number(text string) int64 {
	n, err := strconv.ParseInt(text, 10, 64)
	if err != nil || n < 0 {
		r.fail("%q is not a number", text)
	}
	return n
}

func (r *reader) json(keyword string) json.RawMessage {
	text := r.after(keyword)
	if r.err == nil && !json.Valid([]byte(text)) {
		r.fail("%s is not valid JSON", keyword)
	}
	return json.RawMessage(text)
}

func (r *reader) bundle() *Bundle {
	b := &Bundle{}
	if first := r.take(); first != version1 && first != version2 {
		r.fail("%q is missing: the file may be from a newer release", version2)
	}
	b.Ledger = r.words("ledger", 1)[0]
	b.Stream = r.words("merchant", 1)[0]
	b.Payout = r.words("payout", 1)[0]
	made := r.words("made", 3)
	var err error
	if b.MadeAt, err = parseStamp(whole, made[0]); err != nil || made[1] != "by" {
		r.fail("%q is not a timestamp and a release", strings.Join(made, " "))
	}
	b.Release = made[2]
	r.blank()
	b.Summary = section(r, "summary", r.summary)
	if r.take() != "checkpoint" {
		r.fail("the checkpoint is missing")
	}
	b.Checkpoint = audit.Checkpoint{Signed: r.note()}
	r.blank()
	for r.at("stream") {
		b.Parts = append(b.Parts, r.part())
		r.blank()
	}
	b.Values = section(r, "value", r.value)
	b.Withheld = section(r, "withheld", r.withheld)
	b.Story = r.json("story")
	if strings.HasPrefix(r.rest, "\nattachment ") {
		r.blank()
		for r.at("attachment") {
			b.Attachments = append(b.Attachments, r.attachment())
		}
	}
	if r.err == nil && r.rest != "" {
		r.fail("unexpected data after the payout history")
	}
	return b
}

// section takes the entries that start with a keyword, and the blank line after them if there are any.
func section[T any](r *reader, keyword string, entry func() T) (all []T) {
	for r.at(keyword) {
		all = append(all, entry())
	}
	if len(all) > 0 {
		r.blank()
	}
	return all
}

func (r *reader) summary() Line {
	lang, text, ok := strings.Cut(r.after("summary"), " ")
	if !ok {
		r.fail("invalid summary line")
	}
	return Line{lang, text}
}

func (r *reader) withheld() Withheld {
	words := r.words("withheld", 2)
	return Withheld{r.number(words[0]), words[1]}
}

func (r *reader) attachment() (a Attachment) {
	words := r.words("attachment", 2)
	if a.SHA256, a.Status = words[0], words[1]; !slices.Contains(attachmentStatuses, a.Status) {
		r.fail("%q is not a status of an attachment", a.Status)
	}
	if a.Status == AttachmentIncluded {
		var err error
		if a.Content, err = base64.StdEncoding.DecodeString(r.after("content")); err != nil {
			r.fail("the content of attachment %s is not valid base64", a.SHA256)
		}
	}
	return a
}

// note takes a checkpoint: lines up to a blank one, and signatures.
func (r *reader) note() []byte {
	var b strings.Builder
	for line := r.take(); r.err == nil; line = r.take() {
		b.WriteString(line + "\n")
		if line == "" {
			break
		}
	}
	for strings.HasPrefix(r.rest, "— ") {
		b.WriteString(r.take() + "\n")
	}
	return []byte(b.String())
}

func (r *reader) part() (p Part) {
	p.Stream = r.words("stream", 1)[0]
	if r.at("opening") {
		p.Opening = r.json("opening")
	}
	for r.at("event") {
		p.Events = append(p.Events, r.event(p.Stream))
	}
	return p
}

func (r *reader) event(stream string) (e Event) {
	words := r.words("event", 6)
	e.Stream, e.Index, e.Revision, e.Type, e.Version = stream, r.number(words[0]), r.number(words[1]), words[3], int(r.number(words[4]))
	var err error
	if e.ID, err = uuid.Parse(words[2]); err != nil && r.err == nil {
		r.fail("%q is not a valid ID", words[2])
	}
	if e.RecordedAt, err = parseStamp(stamp, words[5]); err != nil {
		r.fail("%w", err)
	}
	e.Data, e.Meta = r.json("data"), r.json("meta")
	line := r.take()
	if line != "proof" { // the only event of a ledger has no hash beside it
		hashes, ok := strings.CutPrefix(line, "proof ")
		if !ok || strings.Count(hashes, " ") >= maxHashes {
			r.fail("invalid proof line")
		}
		for text := range strings.SplitSeq(hashes, " ") {
			h, err := tlog.ParseHash(text)
			if err != nil {
				r.fail("%q is not a valid hash", text)
			}
			e.Proof = append(e.Proof, h)
		}
	}
	if r.err == nil && !fits(&e.Recorded) {
		r.fail("invalid event")
	}
	return e
}

func (r *reader) value() (v Value) {
	words := strings.SplitN(r.after("value"), " ", 4)
	if len(words) != 4 {
		r.fail("invalid personal value line")
		return v
	}
	v.Kind, v.Pseudonym = words[0], words[1]
	var err error
	if v.Salt, err = base64.StdEncoding.DecodeString(words[2]); err != nil {
		r.fail("%q is not a valid salt", words[2])
	}
	if err := json.Unmarshal([]byte(words[3]), &v.Value); err != nil {
		r.fail("invalid string")
	}
	return v
}
