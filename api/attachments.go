package api

import (
	"cmp"
	"context"
	"errors"
	"mime"
	"net/http"
	"slices"
	"strings"

	"github.com/danielgtaylor/huma/v2"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/explain"
	"github.com/amends-ledger/amends/internal/workflow/attachment"
	"github.com/amends-ledger/amends/projections/records"
)

const attachmentsPath = "/v1/merchants/{merchant}/payouts/{payout}/attachments"

// attachmentErrors are the responses to errors of package attachment.
var attachmentErrors = []errorResponse{
	{attachment.ErrType, http.StatusUnsupportedMediaType, "ATTACHMENT_TYPE", "attach a screenshot, or print the document to PDF"},
	{attachment.ErrHEIC, http.StatusUnsupportedMediaType, "ATTACHMENT_HEIC", "export it as JPEG, or attach a screenshot of it"},
	{attachment.ErrLimit, http.StatusConflict, "ATTACHMENT_LIMIT", ""},
	{attachment.ErrErased, http.StatusGone, "ATTACHMENT_ERASED", "the log still has its SHA-256"},
	{attachment.ErrNotFound, http.StatusConflict, "ATTACHMENT_DAMAGED", "ask the operator to run amends fsck"},
	{attachment.ErrCorrupt, http.StatusConflict, "ATTACHMENT_DAMAGED", "ask the operator to run amends fsck"},
}

// attachmentRoutes store and return the files of payouts and disputes.
func (s *Server) attachmentRoutes() {
	tags := []string{"payouts"}
	s.uploadRoute(tags)
	register(s, huma.Operation{
		OperationID: "list-attachments", Method: http.MethodGet, Path: attachmentsPath, Tags: tags,
		Summary:     "List the attachments of a payout and its disputes",
		Description: "Also reports whether the provider's receipt and the statement line are attached, or why not. An agent can list only those of its own payouts.",
	}, func(ctx context.Context, c *call, in *struct {
		OfPayout
		Fresh
	},
	) (*read[types.Attachments], error) {
		if err := s.wait(ctx, in.Fresh, records.Name); err != nil {
			return nil, err
		}
		return s.listAttachments(ctx, c, in.Payout)
	})
	register(s, huma.Operation{
		OperationID: "get-attachment", Method: http.MethodGet, Path: attachmentsPath + "/{attachment}", Tags: tags, Errors: []int{http.StatusConflict, http.StatusGone},
		Summary: "Download an attachment",
		Description: "Owners, the platform and auditors can download all files, and finance only statement lines. An agent can download the uploads of its own payouts, " +
			"except those that others attached to a dispute. Returns 410 for a file that was erased.",
		Responses: map[string]*huma.Response{"200": {Description: "The file", Content: binaryContent(append(attachment.UploadTypes(), attachment.JSON))}},
	}, s.getAttachment)
	register(s, huma.Operation{
		OperationID: "fetch-receipt", Method: http.MethodPost, Path: "/v1/merchants/{merchant}/payouts/{payout}:fetch-receipt", Tags: tags, Errors: commandErrors,
		Summary: "Fetch and attach a payout's electronic receipt and statement line",
		Description: "Asks the provider once, and returns the current attachments. While the receipt is pending, the server keeps asking. " +
			"Opening a dispute has the same effect. A retry attaches nothing twice.",
	}, s.fetchReceipt)
}

func binaryContent(mediaTypes []string) map[string]*huma.MediaType {
	content := map[string]*huma.MediaType{}
	for _, t := range mediaTypes {
		content[t] = &huma.MediaType{Schema: &huma.Schema{Type: huma.TypeString, Format: "binary"}}
	}
	return content
}

// attachmentHistory is up to date, so that a file can be read on any node once its upload has returned.
func (s *Server) attachmentHistory(ctx context.Context, c *call, payout string) (*attachment.History, error) {
	if s.o.Attachments == nil {
		return nil, notFound("this server does not store attachments")
	}
	if err := s.reader.WaitForTail(ctx, records.Name); err != nil {
		return nil, err
	}
	h, err := attachment.ReadHistory(ctx, s.o.Views, s.o.Store, c.merchant, strings.ToUpper(payout))
	switch {
	case errors.Is(err, records.ErrNotFound):
		return nil, notFound("payout " + payout + " not found")
	case err == nil && c.actor.Role == domain.RoleAgent && c.actor.String() != h.Record.RequestedBy:
		return nil, newProblem(http.StatusForbidden, string(domain.RuleRoleForbidden), "an agent can access only the attachments of its own payouts", "")
	}
	return h, err
}

func (s *Server) listAttachments(ctx context.Context, c *call, payout string) (*read[types.Attachments], error) {
	h, err := s.attachmentHistory(ctx, c, payout)
	if err != nil {
		return nil, err
	}
	stored, err := s.o.Attachments.Describe(ctx, c.merchant, h.Record.Payout)
	if err != nil {
		return nil, err
	}
	body := types.Attachments{
		Attachments: []types.Attachment{},
		Receipt:     receiptStatus(c.lang, h, stored, domain.AttachmentReceipt), StatementLine: receiptStatus(c.lang, h, stored, domain.AttachmentStatementLine),
	}
	for _, f := range h.Listed() {
		a := attachmentOf(f)
		a.Erased = stored[f.SHA256].Erased
		if a.Readable = !a.Erased && h.MayRead(c.actor, f.SHA256); a.Readable {
			a.Name = stored[f.SHA256].Name
		}
		body.Attachments = append(body.Attachments, a)
	}
	return &read[types.Attachments]{Position: int64(h.AsOf), Body: body}, nil
}

func attachmentOf(f attachment.Attached) types.Attachment {
	return types.Attachment{
		SHA256: f.SHA256, PayoutNo: f.Payout, Dispute: f.Dispute, Kind: f.Kind, MediaType: f.MediaType, Bytes: f.Bytes,
		CustomerVisible: f.CustomerVisible, AttachedBy: f.By.String(), AttachedAt: f.At.UTC(),
	}
}

func receiptStatus(lang explain.Lang, h *attachment.History, stored map[string]attachment.Info, kind string) types.ReceiptStatus {
	missing := h.Missing[kind]
	switch f := h.Last(kind); {
	case f != nil && !stored[f.SHA256].Erased:
		return types.ReceiptStatus{Status: types.ReceiptAttached, SHA256: f.SHA256}
	case f != nil:
		missing = domain.ReceiptUnavailable{Reason: domain.NoReceiptErased}
	case h.Pending(kind):
		return types.ReceiptStatus{Status: types.ReceiptPending}
	case missing.Reason == "":
		return types.ReceiptStatus{Status: types.ReceiptNotRequested}
	}
	return types.ReceiptStatus{Status: types.ReceiptUnavailable, Reason: missing.Reason, Code: missing.Code, Why: explain.Label(lang, explain.NoReceipt, missing.Reason)}
}

// attachmentFile is served so that no browser runs it as a page. All responses have nosniff.
type attachmentFile struct {
	ContentType  string `header:"Content-Type"`
	Disposition  string `header:"Content-Disposition"`
	Policy       string `header:"Content-Security-Policy"`
	CacheControl string `header:"Cache-Control"`
	Body         []byte
}

func (s *Server) getAttachment(ctx context.Context, c *call, in *struct {
	OfPayout
	Fresh
	SHA256 string `path:"attachment" maxLength:"64" doc:"SHA-256 of the file"`
},
) (*attachmentFile, error) {
	if err := s.wait(ctx, in.Fresh, records.Name); err != nil {
		return nil, err
	}
	h, err := s.attachmentHistory(ctx, c, in.Payout)
	if err != nil {
		return nil, err
	}
	same := slices.DeleteFunc(h.Listed(), func(f attachment.Attached) bool { return !strings.EqualFold(f.SHA256, in.SHA256) })
	if len(same) == 0 {
		return nil, notFound("attachment " + in.SHA256 + " not found")
	}
	if !h.MayRead(c.actor, same[0].SHA256) {
		return nil, newProblem(http.StatusForbidden, string(domain.RuleRoleForbidden), "this attachment may contain personal data that your role cannot read", "ask the merchant's owner or an auditor")
	}
	file, err := s.o.Attachments.Get(ctx, c.merchant, h.Record.Payout, same[0].SHA256)
	if err != nil {
		return nil, problemFor(err, attachmentErrors)
	}
	return &attachmentFile{
		ContentType: same[0].MediaType, Disposition: cmp.Or(mime.FormatMediaType("attachment", map[string]string{"filename": file.Name}), "attachment"),
		Policy: "default-src 'none'; sandbox", CacheControl: secretCaching, Body: file.Content,
	}, nil
}

func (s *Server) fetchReceipt(ctx context.Context, c *call, in *struct {
	OfPayout
	Keyed
},
) (*read[types.Attachments], error) {
	if s.o.FetchReceipt == nil {
		return nil, notFound("this server does not fetch receipts")
	}
	h, err := s.attachmentHistory(ctx, c, in.Payout)
	if err != nil {
		return nil, err
	}
	complete := h.Last(domain.AttachmentReceipt) != nil && h.Last(domain.AttachmentStatementLine) != nil
	if underWay := h.Requested && h.Pending(domain.AttachmentReceipt); !underWay && !(complete && h.Requested) { // else polling would fill the log
		if _, err := s.change(ctx, c, in.Key, domain.RequestReceipt{Payout: h.Record.Payout, RequestedBy: h.Record.RequestedBy}); err != nil {
			return nil, err
		}
	}
	if err := s.o.FetchReceipt(ctx, c.merchant, h.Record.Payout); err != nil {
		return nil, err
	}
	return s.listAttachments(ctx, c, in.Payout)
}
