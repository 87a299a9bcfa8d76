package pack

import (
	"encoding/xml"
	"errors"
	"io"
)

// XML reads a document of any length, of which the reader holds one part at a time: it
// grants each so many bytes. A part that has more, or one that is nested without end, is
// an error before it has filled the memory.
type XML struct {
	d     *xml.Decoder
	in    io.Reader
	left  int
	depth int
}

// maxDepth is more than any document of ours has.
const maxDepth = 64

// ErrPart is a document with a part that is too large.
var ErrPart = errors.New("an XML element is too large")

// NewXML reads UTF-8, whatever the document says of itself.
func NewXML(r io.Reader) *XML {
	x := &XML{in: r}
	x.d = xml.NewDecoder(granted{x})
	x.d.CharsetReader = func(_ string, in io.Reader) (io.Reader, error) { return in, nil }
	return x
}

// Grant lets the next part have so many bytes.
func (x *XML) Grant(bytes int) { x.left = bytes }

// Token is the next token as xml.Decoder's RawToken gives it.
func (x *XML) Token() (xml.Token, error) {
	token, err := x.d.RawToken()
	switch token.(type) {
	case xml.StartElement:
		if x.depth++; x.depth > maxDepth {
			return nil, ErrPart
		}
	case xml.EndElement:
		x.depth--
	}
	return token, err
}

// At is the line and the column that were read last.
func (x *XML) At() (line, col int) { return x.d.InputPos() }

type granted struct{ x *XML }

func (g granted) Read(p []byte) (int, error) {
	if g.x.left <= 0 {
		return 0, ErrPart
	}
	n, err := g.x.in.Read(p[:min(len(p), g.x.left)])
	g.x.left -= n
	return n, err
}
