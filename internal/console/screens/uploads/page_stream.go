package uploads

import (
	"bytes"
	"fmt"
	"html/template"
	"io"
	"net/http"
	"strings"

	"github.com/amends-ledger/amends/internal/console/parts"
	"github.com/amends-ledger/amends/internal/console/shell"
)

// progressList is where a streamed page is interrupted. The style sheet shows only its last child.
const progressList = `<div id="progress" role="status">`

// pageStream sends a page in pieces: its top, progress bars, and at the end the rest.
type pageStream struct {
	v *shell.Visit
}

// pageBuffer collects a rendered page.
type pageBuffer struct {
	http.ResponseWriter // for the headers
	body                bytes.Buffer
}

func (*pageBuffer) WriteHeader(int) {}

func (b *pageBuffer) Write(p []byte) (int, error) { return b.body.Write(p) }

// halves renders the page, and splits it behind progressList.
func halves(v *shell.Visit, view any) (top, rest string) {
	page, buffer := *v, &pageBuffer{ResponseWriter: v.Writer}
	page.Writer = buffer
	page.Show(http.StatusOK, v.Page.Name, view, nil)
	top, rest, _ = strings.Cut(buffer.body.String(), progressList)
	return top + progressList, rest
}

func startStream(v *shell.Visit, view any) *pageStream {
	s := &pageStream{v}
	top, _ := halves(v, view)
	v.Writer.Header().Set("X-Accel-Buffering", "no") // nginx would hold the page back until its end
	s.send(top)
	return s
}

func (s *pageStream) progress(done, of int) {
	text := template.HTMLEscapeString(s.v.Say("upload.progress", "n", done, "of", of))
	s.send(fmt.Sprintf(`<label class="card">%s<progress value="%d" max="%d"></progress></label>`, text, done, of))
}

func (s *pageStream) finish(view any) {
	_, rest := halves(s.v, view)
	s.send("<span></span>" + rest) // hides the last bar
}

// send ignores errors: a browser that is gone cancels the request, and that stops the work.
func (s *pageStream) send(html string) {
	_, _ = io.WriteString(parts.LongResponse(s.v), html)
	_ = http.NewResponseController(s.v.Writer).Flush()
}
