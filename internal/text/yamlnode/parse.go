package yamlnode

import (
	"bytes"
	"errors"
	"io"
	"unicode/utf8"

	"go.yaml.in/yaml/v4"
)

// Reader reads one document of a file and notes every mistake in it.
type Reader struct {
	File     string // what mistakes call the file
	Whole    string // what they call the document, e.g. "the plan"
	Mistakes *Mistakes
}

// byteOrderMark is what some editors write before UTF-8.
const byteOrderMark = "\ufeff"

// Parse returns the root of the one document in data, or notes why not and
// returns nil. The caller bounds the length of data.
func (r *Reader) Parse(data []byte) *yaml.Node {
	data = bytes.TrimPrefix(data, []byte(byteOrderMark))
	if at, broken := firstBroken(data); broken {
		before := data[:at]
		start := bytes.LastIndexByte(before, '\n') + 1
		r.Mistakes.Add(Place{File: r.File, Line: bytes.Count(before, []byte{'\n'}) + 1, Col: utf8.RuneCount(before[start:]) + 1}, "not UTF-8: save the file as UTF-8")
		return nil
	}
	if bytes.IndexByte(data, '\n') < 0 { // lines of old Macs end with returns alone, and the parser takes all of them for a comment's
		data = bytes.ReplaceAll(data, []byte{'\r'}, []byte{'\n'})
	}
	dec := yaml.NewDecoder(bytes.NewReader(data))
	var doc, second yaml.Node
	err := dec.Decode(&doc)
	if errors.Is(err, io.EOF) {
		r.Mistakes.Add(Place{File: r.File, Line: 1, Col: 1}, "%s is empty", r.Whole)
		return nil
	}
	if err == nil {
		if err = dec.Decode(&second); err == nil {
			r.Mistakes.Add(Place{File: r.File, Line: second.Line, Col: second.Column}, "unexpected second YAML document; %s must be a single document", r.Whole)
			return nil
		}
	}
	if !errors.Is(err, io.EOF) {
		r.notYAML(err)
		return nil
	}
	return doc.Content[0]
}

func (r *Reader) notYAML(err error) {
	at, what := Place{File: r.File, Line: 1, Col: 1}, err.Error()
	if e, ok := errors.AsType[*yaml.LoadError](err); ok {
		mark := e.Mark
		if e.Stage == yaml.ScannerStage && e.ContextMark.Line > 0 { // a missing colon or quote shows only on a later line
			mark = e.ContextMark
		}
		at.Line, at.Col, what = max(mark.Line, 1), max(mark.Column, 1), e.Message
	}
	r.Mistakes.Add(at, "invalid YAML: %s", what)
}

// firstBroken is where data stops being UTF-8.
func firstBroken(data []byte) (at int, broken bool) {
	for at < len(data) {
		c, size := utf8.DecodeRune(data[at:])
		if c == utf8.RuneError && size == 1 {
			return at, true
		}
		at += size
	}
	return 0, false
}

// Place is where a node stands.
func (r *Reader) Place(n *yaml.Node) Place { return Place{File: r.File, Line: n.Line, Col: n.Column} }

// Wrong notes a mistake at a node.
func (r *Reader) Wrong(n *yaml.Node, format string, args ...any) {
	r.Mistakes.Add(r.Place(n), format, args...)
}
