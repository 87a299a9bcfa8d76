package parts

import (
	"io"
	"mime"
	"net/http"
	"net/url"
	"slices"
	"strconv"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/console/display"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/network/deadline"
)

// AttachmentsView is the dot of the template "attachments".
type AttachmentsView struct {
	Form          *display.Form
	Files         []attachmentRow
	Receipt, Line types.ReceiptStatus
	Fetch, Upload bool   // what the person may do
	To            string // address of the upload, which names the merchant in case the body is too large to read
	MaxBytes      int
	Limits        string
}

type attachmentRow struct {
	types.Attachment
	Href, By, Size string
	At             *shell.Moment
}

// Pictures are the uploaded images that the user may see.
func (a *AttachmentsView) Pictures() (all []attachmentRow) {
	for _, f := range a.Files {
		if f.Href != "" && f.Kind == string(domain.AttachmentUpload) && slices.Contains(PhotoTypes, f.MediaType) {
			all = append(all, f)
		}
	}
	return all
}

// Attachments lists a payout's files. For a case it leaves out those of the payout's other cases.
func Attachments(v *shell.Visit, no, dispute string, upload bool) (*AttachmentsView, error) {
	list, err := v.Merchant.Attachments(v.Context(), no)
	if err != nil {
		return nil, err
	}
	view := &AttachmentsView{
		Form: v.NewForm(), Receipt: list.Receipt, Line: list.StatementLine,
		Fetch:  v.Can("fetch-receipt") && (list.Receipt.SHA256 == "" || list.StatementLine.SHA256 == ""),
		Upload: upload && v.Can("attach-file"), To: v.URL.Path + "?merchant=" + url.QueryEscape(v.Merchant.ID()),
		MaxBytes: domain.MaxAttachmentBytes, Limits: v.Say("attachment.limits", "size", display.Megabytes(domain.MaxAttachmentBytes)),
	}
	for _, a := range list.Attachments {
		if dispute != "" && a.Dispute != "" && a.Dispute != dispute {
			continue
		}
		row := attachmentRow{Attachment: a, By: Who(v, a.AttachedBy), Size: strconv.FormatInt((a.Bytes+1023)/1024, 10) + " KB", At: v.At(&a.AttachedAt)}
		if a.Readable && !a.Erased {
			row.Href = shell.Root + "/records/" + display.Escape(no) + "/attachments/" + a.SHA256
		}
		view.Files = append(view.Files, row)
	}
	return view, nil
}

// ActOnAttachments handles the actions "attach" and "receipt".
func ActOnAttachments(v *shell.Visit, no, dispute string) (any, error) {
	if v.Action() == "receipt" {
		if _, err := v.Merchant.FetchReceipt(v.Context(), no, v.Key("receipt")); err != nil {
			return nil, err
		}
		return v.GoOn(v.URL.Path + "#attachments")
	}
	file, header, err := v.FormFile("file")
	if err != nil {
		return nil, v.WrongField("file", "upload.missing")
	}
	defer file.Close()
	upload := types.AttachmentUpload{Name: header.Filename, Dispute: dispute, CustomerVisible: v.Text("customer_visible") != ""}
	if upload.Content, err = io.ReadAll(file); err != nil { // MaxForm limits it
		return nil, err
	}
	if _, err := v.Merchant.Attach(v.Context(), no, upload, v.Key("attach")); err != nil {
		return nil, err
	}
	return v.GoTo(v.URL.Path)
}

// PicturesOfReplaced returns the photos of the payouts that a payout replaces, as far as the user may
// see them. Nobody attaches those again.
func PicturesOfReplaced(v *shell.Visit, p *types.Payout) (all []attachmentRow, _ error) {
	for _, member := range domain.Each(p.Chain) {
		if member.PayoutNo == p.PayoutNo {
			break
		}
		files, err := Attachments(v, member.PayoutNo, "", false)
		if status := shell.StatusOf(err); status == http.StatusForbidden || status == http.StatusNotFound {
			continue
		}
		if err != nil {
			return nil, err
		}
		all = append(all, files.Pictures()...)
	}
	return all, nil
}

var PhotoTypes = []string{"image/jpeg", "image/png", "image/gif", "image/webp"} // The media types that a page can show.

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
