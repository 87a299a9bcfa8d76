package parts

import (
	"io"
	"mime"

	"github.com/amends-ledger/amends/internal/console/display"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/network/deadline"
)

// ExportsPath is the address of the list.
const ExportsPath = shell.Root + "/exports"

// ExportFormats are those for people. The workbook is first, because a spreadsheet rounds the long
// numbers of a CSV file.
var ExportFormats = []string{"xlsx", "csv"}

// SendFile makes the browser save a file. It never renders it, whatever the file contains.
func SendFile(v *shell.Visit, name, contentType string, content []byte) (any, error) {
	h := v.Writer.Header()
	h.Set("Content-Type", contentType)
	h.Set("Content-Disposition", mime.FormatMediaType("attachment", map[string]string{"filename": name}))
	h.Set("Content-Security-Policy", "default-src 'none'; sandbox")
	_, _ = LongResponse(v).Write(content) // the browser reports a broken download
	return shell.Answered{}, nil
}

// LongResponse is for a body that may take any time, as long as the browser keeps reading.
func LongResponse(v *shell.Visit) io.Writer {
	return deadline.Writer{ResponseWriter: v.Writer, Timeout: shell.LiveWrite}
}

// NewExportForm is nil for a user who may not export.
func NewExportForm(v *shell.Visit, what string, filter ...display.Hidden) *display.ExportForm {
	if !v.Can("create-export") {
		return nil
	}
	return &display.ExportForm{Form: v.NewForm(), What: what, Fields: filter, Formats: ExportFormats, List: InScope(v, ExportsPath)}
}
