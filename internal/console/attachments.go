package console

import (
	"io"
	"net/http"
	"net/url"
	"slices"
	"strconv"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
)

// attachmentHandler downloads a file that is attached to a payout or to one of its cases.
var attachmentHandler = handler{
	of: &attachmentPage,
	get: func(v *visit) (any, error) {
		file, err := v.merchant.DownloadAttachment(v.Context(), v.PathValue("payout"), v.PathValue("attachment"))
		if err != nil {
			return nil, err
		}
		return sendFile(v, file.Name, file.MediaType, file.Content)
	},
}

// attachmentsView is the dot of the template "attachments".
type attachmentsView struct {
	Form          *form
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
	At             *moment
}

// Pictures are the uploaded images that the user may see.
func (a *attachmentsView) Pictures() (all []attachmentRow) {
	for _, f := range a.Files {
		if f.Href != "" && f.Kind == string(domain.AttachmentUpload) && slices.Contains(photoTypes, f.MediaType) {
			all = append(all, f)
		}
	}
	return all
}

// attachments lists a payout's files. For a case it leaves out those of the payout's other cases.
func attachments(v *visit, no, dispute string, upload bool) (*attachmentsView, error) {
	list, err := v.merchant.Attachments(v.Context(), no)
	if err != nil {
		return nil, err
	}
	view := &attachmentsView{
		Form: v.newForm(), Receipt: list.Receipt, Line: list.StatementLine,
		Fetch:  v.can("fetch-receipt") && (list.Receipt.SHA256 == "" || list.StatementLine.SHA256 == ""),
		Upload: upload && v.can("attach-file"), To: v.URL.Path + "?merchant=" + url.QueryEscape(v.merchant.ID()),
		MaxBytes: domain.MaxAttachmentBytes, Limits: v.say("attachment.limits", "size", megabytes(domain.MaxAttachmentBytes)),
	}
	for _, a := range list.Attachments {
		if dispute != "" && a.Dispute != "" && a.Dispute != dispute {
			continue
		}
		row := attachmentRow{Attachment: a, By: who(v, a.AttachedBy), Size: strconv.FormatInt((a.Bytes+1023)/1024, 10) + " KB", At: v.at(&a.AttachedAt)}
		if a.Readable && !a.Erased {
			row.Href = Root + "/records/" + escape(no) + "/attachments/" + a.SHA256
		}
		view.Files = append(view.Files, row)
	}
	return view, nil
}

// actOnAttachments handles the actions "attach" and "receipt".
func actOnAttachments(v *visit, no, dispute string) (any, error) {
	if v.action() == "receipt" {
		if _, err := v.merchant.FetchReceipt(v.Context(), no, v.key("receipt")); err != nil {
			return nil, err
		}
		return v.goOn(v.URL.Path + "#attachments")
	}
	file, header, err := v.FormFile("file")
	if err != nil {
		return nil, v.wrongField("file", "upload.missing")
	}
	defer file.Close()
	upload := types.AttachmentUpload{Name: header.Filename, Dispute: dispute, CustomerVisible: v.text("customer_visible") != ""}
	if upload.Content, err = io.ReadAll(file); err != nil { // maxForm limits it
		return nil, err
	}
	if _, err := v.merchant.Attach(v.Context(), no, upload, v.key("attach")); err != nil {
		return nil, err
	}
	return v.goTo(v.URL.Path)
}

// picturesOfReplaced returns the photos of the payouts that a payout replaces, as far as the user may
// see them. Nobody attaches those again.
func picturesOfReplaced(v *visit, p *types.Payout) (all []attachmentRow, _ error) {
	for _, member := range domain.Each(p.Chain) {
		if member.PayoutNo == p.PayoutNo {
			break
		}
		files, err := attachments(v, member.PayoutNo, "", false)
		if status := statusOf(err); status == http.StatusForbidden || status == http.StatusNotFound {
			continue
		}
		if err != nil {
			return nil, err
		}
		all = append(all, files.Pictures()...)
	}
	return all, nil
}
