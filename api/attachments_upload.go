package api

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"slices"
	"strings"

	"github.com/danielgtaylor/huma/v2"
	"github.com/danielgtaylor/huma/v2/adapters/humago"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/workflow"
	"github.com/amends-ledger/amends/internal/workflow/attachment"
	"github.com/amends-ledger/amends/internal/workflow/privacy"
)

func (s *Server) uploadRoute(tags []string) {
	register(s, huma.Operation{
		OperationID: "attach-file", Method: http.MethodPost, Path: attachmentsPath, DefaultStatus: http.StatusCreated, Tags: tags,
		Errors:  append([]int{http.StatusGone, http.StatusRequestEntityTooLarge, http.StatusUnsupportedMediaType}, commandErrors...),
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
	OfPayout
	Keyed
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
	tooLarge := newProblem(http.StatusRequestEntityTooLarge, "ATTACHMENT_TOO_LARGE",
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
		return f, fromHuma(http.StatusRequestTimeout, "the file did not arrive completely in time")
	case len(f.Content) > domain.MaxAttachmentBytes:
		return f, tooLarge
	case len(f.Content) == 0:
		return f, badRequest("body", "the file is empty")
	}
	if f.Name, err = url.PathUnescape(in.Name); err != nil {
		f.Name = in.Name // such as 100%.png, sent as it is
	}
	return f, nil
}

func (s *Server) attachFile(ctx context.Context, c *call, in *uploadInput) (*written[types.Attachment], error) {
	file, err := in.file(ctx)
	if err != nil {
		return nil, err
	}
	h, err := s.attachmentHistory(ctx, c, in.Payout)
	if err != nil {
		return nil, err
	}
	e := domain.FileAttached{
		Payout: h.Record.Payout, Dispute: strings.ToUpper(in.Dispute), Kind: domain.AttachmentUpload,
		SHA256: attachment.Hash(file.Content), Bytes: int64(len(file.Content)), CustomerVisible: in.CustomerVisible,
	}
	if e.MediaType, err = attachment.CheckUpload(file.Content); err != nil {
		return nil, problemFor(err, attachmentErrors)
	}
	if e.Dispute != "" && !slices.Contains(h.Disputes, e.Dispute) {
		return nil, notFound("payout " + e.Payout + " has no dispute " + in.Dispute)
	}
	describe := func(f attachment.Attached) types.Attachment {
		a := attachmentOf(f)
		a.Name, a.Readable = attachment.SafeName(file.Name, e.MediaType), true
		return a
	}
	command := domain.AttachFile{FileAttached: e, RequestedBy: h.Record.RequestedBy}
	known, err := s.dry(ctx, c, in.Key, command) // nothing is stored for somebody who will be refused
	if err != nil {
		return nil, err
	}
	if !known.Repeated {
		if err := s.privacy.CheckNotErased(ctx, c.merchant, h.Record.Customer); errors.Is(err, privacy.ErrErased) {
			return nil, newProblem(http.StatusConflict, "PERSON_ERASED", "the customer's personal data was erased, so the payout takes no attachments", "")
		} else if err != nil {
			return nil, err
		}
		if err := s.o.Attachments.Put(ctx, c.merchant, e.Payout, c.actor.Role, file); err != nil {
			return nil, problemFor(err, attachmentErrors)
		}
		if i := slices.IndexFunc(h.Files, func(f attachment.Attached) bool { return f.FileAttached == e && f.By == c.actor }); i >= 0 {
			return &written[types.Attachment]{Status: http.StatusCreated, Position: h.Files[i].Position, Replayed: "true", Body: describe(h.Files[i])}, nil
		}
	}
	receipt, err := s.do(ctx, c, workflow.KeyOrNew(in.Key), command)
	if err != nil {
		return nil, err
	}
	return answered(http.StatusCreated, receipt, describe(attachment.Attached{FileAttached: e, By: c.actor, At: receipt.EffectiveAt})), nil
}
