package disputes

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"mime"
	"net/http"
	"net/url"
	"slices"
	"strings"

	"github.com/danielgtaylor/huma/v2"
	"github.com/danielgtaylor/huma/v2/adapters/humago"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/query"
	"github.com/amends-ledger/amends/internal/api/route"
	"github.com/amends-ledger/amends/internal/dispute/attachment"
	"github.com/amends-ledger/amends/internal/privacy"
	"github.com/amends-ledger/amends/internal/text/explain"
	"github.com/amends-ledger/amends/internal/workflow"
	"github.com/amends-ledger/amends/projections/records"
)

const attachmentsPath = "/v1/merchants/{merchant}/payouts/{payout}/attachments"

// attachmentErrors are the responses to errors of package attachment.
var attachmentErrors = []route.ErrorResponse{
	route.On(attachment.ErrType, http.StatusUnsupportedMediaType, "ATTACHMENT_TYPE", "attach a screenshot, or print the document to PDF"),
	route.On(attachment.ErrHEIC, http.StatusUnsupportedMediaType, "ATTACHMENT_HEIC", "export it as JPEG, or attach a screenshot of it"),
	route.On(attachment.ErrLimit, http.StatusConflict, "ATTACHMENT_LIMIT", ""),
	route.On(attachment.ErrErased, http.StatusGone, "ATTACHMENT_ERASED", "the log still has its SHA-256"),
	route.On(attachment.ErrNotFound, http.StatusConflict, "ATTACHMENT_DAMAGED", "ask the operator to run amends fsck"),
	route.On(attachment.ErrCorrupt, http.StatusConflict, "ATTACHMENT_DAMAGED", "ask the operator to run amends fsck"),
}

// attachmentRoutes store and return the files of payouts and disputes.
func (s *Handlers) attachmentRoutes() {
	tags := []string{"payouts"}
	s.uploadRoute(tags)
	route.Add(s.router, huma.Operation{
		OperationID: "list-attachments", Method: http.MethodGet, Path: attachmentsPath, Tags: tags,
		Summary:     "List the attachments of a payout and its disputes",
		Description: "Also reports whether the provider's receipt and the statement line are attached, or why not. An agent can list only those of its own payouts, and a supervisor also those of other agents.",
	}, func(ctx context.Context, c *route.Call, in *query.PayoutInput) (*query.Result[types.Attachments], error) {
		if err := s.Wait(ctx, in.Fresh, records.Name); err != nil {
			return nil, err
		}
		return s.listAttachments(ctx, c, in.Payout)
	})
	route.Add(s.router, huma.Operation{
		OperationID: "get-attachment", Method: http.MethodGet, Path: attachmentsPath + "/{attachment}", Tags: tags, Errors: []int{http.StatusConflict, http.StatusGone},
		Summary: "Download an attachment",
		Description: "Owners, the platform and auditors can download uploads and statement lines, and finance only statement lines. A file that shows the payee in full, " +
			"such as a provider's receipt, needs an auditor or a token for all merchants, and its download is recorded. An agent can download the uploads of its own payouts, " +
			"and a supervisor also those of other agents, except those that others attached to a dispute. Returns 410 for a file that was erased.",
		Responses: map[string]*huma.Response{"200": {Description: "The file", Content: binaryContent(append(attachment.UploadTypes(), attachment.JSON))}},
	}, s.getAttachment)
	route.Add(s.router, huma.Operation{
		OperationID: "fetch-receipt", Method: http.MethodPost, Path: "/v1/merchants/{merchant}/payouts/{payout}:fetch-receipt", Tags: tags, Errors: route.CommandErrors,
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
// supervisor admits an agent to the payouts of other agents.
func (s *Handlers) attachmentHistory(ctx context.Context, c *route.Call, payout string, supervisor bool) (*attachment.History, error) {
	if s.Attachments == nil {
		return nil, route.NotFound("this server does not store attachments")
	}
	if err := s.WaitForTail(ctx, records.Name); err != nil {
		return nil, err
	}
	h, err := attachment.ReadHistory(ctx, s.Views, s.Store, c.Merchant, strings.ToUpper(payout))
	switch {
	case errors.Is(err, records.ErrNotFound):
		return nil, route.NotFound("payout " + payout + " not found")
	case err == nil && supervisor && domain.ParseActor(h.Record.RequestedBy).Role == domain.RoleAgent:
	case err == nil && c.Actor.Role == domain.RoleAgent && c.Actor.String() != h.Record.RequestedBy:
		return nil, route.NewProblem(http.StatusForbidden, string(domain.RuleRoleForbidden), "an agent can access only the attachments of its own payouts", "")
	}
	return h, err
}

func (s *Handlers) listAttachments(ctx context.Context, c *route.Call, payout string) (*query.Result[types.Attachments], error) {
	reader, err := s.readerOf(ctx, c)
	if err != nil {
		return nil, err
	}
	h, err := s.attachmentHistory(ctx, c, payout, reader.Supervisor)
	if err != nil {
		return nil, err
	}
	stored, err := s.Attachments.Describe(ctx, c.Merchant, h.Record.Payout)
	if err != nil {
		return nil, err
	}
	body := types.Attachments{
		Attachments: []types.Attachment{},
		Receipt:     receiptStatus(c.Lang, h, stored, domain.AttachmentReceipt), StatementLine: receiptStatus(c.Lang, h, stored, domain.AttachmentStatementLine),
	}
	for _, f := range h.Listed() {
		a := attachmentOf(f)
		a.Erased = stored[f.SHA256].Erased
		a.Readable = !a.Erased && h.MayRead(reader, f.SHA256)
		if a.Readable {
			a.Name = stored[f.SHA256].Name
		}
		body.Attachments = append(body.Attachments, a)
	}
	return &query.Result[types.Attachments]{Position: int64(h.AsOf), Body: body}, nil
}

func (s *Handlers) readerOf(ctx context.Context, c *route.Call) (attachment.Reader, error) {
	reader := attachment.Reader{Actor: c.Actor, AllMerchants: c.Principal.Merchant == ""}
	if c.Actor.Role != domain.RoleAgent || !c.May("approve-payout") {
		return reader, nil
	}
	err := s.Ledger.View(ctx, c.Merchant, func(m *domain.Merchant) {
		agent := m.Agents[c.Actor.ID]
		reader.Supervisor = agent != nil && slices.Contains(agent.Permissions, domain.PermissionApprove)
	})
	return reader, err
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

func (s *Handlers) getAttachment(ctx context.Context, c *route.Call, in *struct {
	route.OfPayout
	query.Fresh
	SHA256 string `path:"attachment" maxLength:"64" doc:"SHA-256 of the file"`
},
) (*attachmentFile, error) {
	if err := s.Wait(ctx, in.Fresh, records.Name); err != nil {
		return nil, err
	}
	reader, err := s.readerOf(ctx, c)
	if err != nil {
		return nil, err
	}
	h, err := s.attachmentHistory(ctx, c, in.Payout, reader.Supervisor)
	if err != nil {
		return nil, err
	}
	same := slices.DeleteFunc(h.Listed(), func(f attachment.Attached) bool { return !strings.EqualFold(f.SHA256, in.SHA256) })
	if len(same) == 0 {
		return nil, route.NotFound("attachment " + in.SHA256 + " not found")
	}
	if !h.MayRead(reader, same[0].SHA256) {
		return nil, route.NewProblem(http.StatusForbidden, string(domain.RuleRoleForbidden), "this attachment may contain personal data that your role cannot read", "ask an auditor")
	}
	file, err := s.Attachments.Get(ctx, c.Merchant, h.Record.Payout, same[0].SHA256)
	if err != nil {
		return nil, route.ProblemFor(err, attachmentErrors)
	}
	if f := same[0]; attachment.ShowsPayee(f.FileAttached) {
		if err := s.RecordDisclosure(ctx, c, domain.RecordExport{What: "attachments", Rows: 1, Bytes: f.Bytes, SHA256: f.SHA256}); err != nil {
			return nil, err
		}
	}
	return &attachmentFile{
		ContentType: same[0].MediaType, Disposition: cmp.Or(mime.FormatMediaType("attachment", map[string]string{"filename": file.Name}), "attachment"),
		Policy: "default-src 'none'; sandbox", CacheControl: route.SecretCaching, Body: file.Content,
	}, nil
}

func (s *Handlers) fetchReceipt(ctx context.Context, c *route.Call, in *struct {
	route.OfPayout
	route.Keyed
},
) (*query.Result[types.Attachments], error) {
	if s.FetchReceipt == nil {
		return nil, route.NotFound("this server does not fetch receipts")
	}
	h, err := s.attachmentHistory(ctx, c, in.Payout, false)
	if err != nil {
		return nil, err
	}
	complete := h.Last(domain.AttachmentReceipt) != nil && h.Last(domain.AttachmentStatementLine) != nil
	if underWay := h.Requested && h.Pending(domain.AttachmentReceipt); !underWay && !(complete && h.Requested) { // else polling would fill the log
		if _, err := s.Change(ctx, c, in.Key, domain.RequestReceipt{Payout: h.Record.Payout, RequestedBy: h.Record.RequestedBy}); err != nil {
			return nil, err
		}
	}
	if err := s.FetchReceipt(ctx, c.Merchant, h.Record.Payout); err != nil {
		return nil, err
	}
	return s.listAttachments(ctx, c, in.Payout)
}

func (s *Handlers) uploadRoute(tags []string) {
	route.Add(s.router, huma.Operation{
		OperationID: "attach-file", Method: http.MethodPost, Path: attachmentsPath, DefaultStatus: http.StatusCreated, Tags: tags,
		Errors:  append([]int{http.StatusGone, http.StatusRequestEntityTooLarge, http.StatusUnsupportedMediaType}, route.CommandErrors...),
		Summary: "Attach a file to a payout or one of its disputes",
		Description: fmt.Sprintf("The body is a PNG, JPEG, GIF or WebP image or a PDF of at most %d MiB; its type is detected from the content. "+
			"The merchant's staff can attach %d files and %d MiB to a payout, and so can the platform and auditors. An agent can attach only to its own payouts. "+
			"Attaching the same file again adds no second copy; the latest upload decides whether the customer may see it.", domain.MaxAttachmentBytes>>20, domain.MaxAttachments, domain.MaxAttachmentTotalBytes>>20),
		RequestBody:  &huma.RequestBody{Required: true, Content: binaryContent(append(attachment.UploadTypes(), "application/octet-stream"))},
		MaxBodyBytes: domain.MaxAttachmentBytes + 1, Middlewares: huma.Middlewares{skipOversized},
	}, s.attachFile)
}

type oversizedKey struct{}

// skipOversized keeps a body that is declared too large from being read. The handler refuses the
// request, once the caller is authenticated.
func skipOversized(hc huma.Context, next func(huma.Context)) {
	if r, _ := humago.Unwrap(hc); r.ContentLength > domain.MaxAttachmentBytes {
		r.ContentLength = 0
		hc.SetHeader("Connection", "close") // else net/http waits for the body before it responds
		hc = huma.WithValue(hc, oversizedKey{}, true)
	}
	next(hc)
}

type uploadInput struct {
	route.OfPayout
	route.Keyed
	Name            string `header:"Amends-File-Name" maxLength:"1024" doc:"The file's name, percent-encoded. It is stored with the file, never in the log"`
	Dispute         string `query:"dispute" maxLength:"128" doc:"Attach the file to this dispute of the payout"`
	CustomerVisible bool   `query:"customer_visible" doc:"The file may be shown to the customer"`

	body io.ReadCloser
}

// Resolve implements huma.Resolver. huma itself would read the body before the size is checked.
func (in *uploadInput) Resolve(hc huma.Context) []error {
	r, _ := humago.Unwrap(hc)
	in.body = r.Body
	return nil
}

func (in *uploadInput) file(ctx context.Context) (f attachment.File, err error) {
	tooLarge := route.NewProblem(http.StatusRequestEntityTooLarge, "ATTACHMENT_TOO_LARGE",
		fmt.Sprintf("the file is larger than %d MiB", domain.MaxAttachmentBytes>>20), "attach a screenshot or a smaller copy")
	if ctx.Value(oversizedKey{}) != nil {
		return f, tooLarge
	}
	if in.body != nil {
		defer in.body.Close()
		f.Content, err = io.ReadAll(io.LimitReader(in.body, domain.MaxAttachmentBytes+1))
	}
	switch {
	case err != nil:
		return f, route.FromHuma(http.StatusRequestTimeout, "the file did not arrive completely in time")
	case len(f.Content) > domain.MaxAttachmentBytes:
		return f, tooLarge
	case len(f.Content) == 0:
		return f, route.BadRequest("body", "the file is empty")
	}
	if f.Name, err = url.PathUnescape(in.Name); err != nil {
		f.Name = in.Name // such as 100%.png, sent as it is
	}
	return f, nil
}

func (s *Handlers) attachFile(ctx context.Context, c *route.Call, in *uploadInput) (*route.Written[types.Attachment], error) {
	file, err := in.file(ctx)
	if err != nil {
		return nil, err
	}
	h, err := s.attachmentHistory(ctx, c, in.Payout, false)
	if err != nil {
		return nil, err
	}
	e := domain.FileAttached{
		Payout: h.Record.Payout, Dispute: strings.ToUpper(in.Dispute), Kind: domain.AttachmentUpload,
		SHA256: attachment.Hash(file.Content), Bytes: int64(len(file.Content)), CustomerVisible: in.CustomerVisible,
	}
	if e.MediaType, err = attachment.CheckUpload(file.Content); err != nil {
		return nil, route.ProblemFor(err, attachmentErrors)
	}
	if e.Dispute != "" && !slices.Contains(h.Disputes, e.Dispute) {
		return nil, route.NotFound("payout " + e.Payout + " has no dispute " + in.Dispute)
	}
	describe := func(f attachment.Attached) types.Attachment {
		a := attachmentOf(f)
		a.Name, a.Readable = attachment.SafeName(file.Name, e.MediaType), true
		return a
	}
	command := domain.AttachFile{FileAttached: e, RequestedBy: h.Record.RequestedBy}
	known, err := s.DryRun(ctx, c, in.Key, command) // nothing is stored for somebody who will be refused
	if err != nil {
		return nil, err
	}
	if !known.Repeated {
		if err := s.Privacy.CheckNotErased(ctx, c.Merchant, h.Record.Customer); errors.Is(err, privacy.ErrErased) {
			return nil, route.NewProblem(http.StatusConflict, "PERSON_ERASED", "the customer's personal data was erased, so the payout takes no attachments", "")
		} else if err != nil {
			return nil, err
		}
		if err := s.Attachments.Put(ctx, c.Merchant, e.Payout, c.Actor.Role, file); err != nil {
			return nil, route.ProblemFor(err, attachmentErrors)
		}
		if i := slices.IndexFunc(h.Files, func(f attachment.Attached) bool { return f.FileAttached == e && f.By == c.Actor }); i >= 0 {
			return &route.Written[types.Attachment]{Status: http.StatusCreated, Position: h.Files[i].Position, Replayed: "true", Body: describe(h.Files[i])}, nil
		}
	}
	receipt, err := s.Do(ctx, c, workflow.KeyOrNew(in.Key), command)
	if err != nil {
		return nil, err
	}
	return route.Respond(http.StatusCreated, receipt, describe(attachment.Attached{FileAttached: e, By: c.Actor, At: receipt.EffectiveAt})), nil
}
