package client

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"mime"
	"net/http"
	"net/url"
	"path"
	"strings"
	"time"

	"github.com/amends-ledger/amends/api/types"
)

// Attach attaches an image or a PDF to a payout or one of its disputes. Attaching the same file
// again adds no second copy; the latest upload decides whether the customer may see it.
func (m Merchant) Attach(ctx context.Context, payoutNo string, file types.AttachmentUpload, opts ...Option) (types.Attachment, error) {
	c := m.payout("attach file", http.MethodPost, payoutNo, opts, fixed("/attachments"))
	c.body, c.media, c.fileName = file.Content, "application/octet-stream", url.PathEscape(file.Name)
	c.uploadTime = time.Duration(len(file.Content)/(512<<10)) * 10 * time.Second // as much as the server allows
	c.set("dispute", file.Dispute)
	if file.CustomerVisible {
		c.set("customer_visible", "true")
	}
	out, err := give[types.Attachment](ctx, m.c, c)
	return out.Value, err
}

// Attachments lists the files of a payout and its disputes, and the status of its receipt.
func (m Merchant) Attachments(ctx context.Context, payoutNo string, opts ...Option) (types.Attachments, error) {
	return ask[types.Attachments](ctx, m.c, m.payout("list attachments", http.MethodGet, payoutNo, opts, fixed("/attachments")))
}

// DownloadAttachment returns the file with this SHA-256, after checking its content.
func (m Merchant) DownloadAttachment(ctx context.Context, payoutNo, hash string, opts ...Option) (types.AttachmentFile, error) {
	c := m.payout("get attachment", http.MethodGet, payoutNo, opts, fixed("/attachments"), named("the SHA-256", hash))
	a, err := m.c.send(ctx, c, func(a *answer) error {
		if sum := sha256.Sum256(a.body); !strings.EqualFold(hex.EncodeToString(sum[:]), hash) {
			return errors.New("the content does not match its SHA-256")
		}
		return nil
	})
	if err != nil {
		return types.AttachmentFile{}, err
	}
	file := types.AttachmentFile{Name: "attachment", MediaType: a.header.Get("Content-Type"), Content: a.body}
	if _, params, err := mime.ParseMediaType(a.header.Get("Content-Disposition")); err == nil {
		if name := strings.TrimLeft(path.Base(strings.ReplaceAll(params["filename"], `\`, "/")), "./"); name != "" {
			file.Name = name
		}
	}
	return file, nil
}

// FetchReceipt asks the provider once for a payout's electronic receipt, and attaches it and the
// statement line. While the receipt is pending, a running server keeps asking.
func (m Merchant) FetchReceipt(ctx context.Context, payoutNo string, opts ...Option) (types.Attachments, error) {
	out, err := give[types.Attachments](ctx, m.c, m.payout("fetch receipt", http.MethodPost, payoutNo, opts, fixed(":fetch-receipt")))
	return out.Value, err
}
