package cli

import (
	"cmp"
	"context"
	"errors"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/cli/call"
	"github.com/amends-ledger/amends/internal/cli/print"
	"github.com/amends-ledger/amends/internal/problem"
	"github.com/amends-ledger/amends/internal/text/explain"
	"github.com/amends-ledger/amends/projections/records"
)

const (
	// shortAttachmentHash is how much of a SHA-256 a table shows.
	shortAttachmentHash = 12
	// receiptPoll is how often attachments receipt asks for a receipt that is being generated.
	receiptPoll = 2 * time.Second
)

func (a *app) attachmentsCommand() *cobra.Command {
	return call.Group("attachments", "Manage the files of payouts and disputes", a.attachmentsAdd(), a.attachmentsList(), a.attachmentsGet(), a.attachmentsReceipt())
}

func (a *app) attachmentsAdd() *cobra.Command {
	var upload types.AttachmentUpload
	cmd := &cobra.Command{
		Use: "add PAYOUT FILE", Short: "Attach an image or a PDF to a payout or a dispute", Args: cobra.ExactArgs(2),
		Long: "Attach a PNG, JPEG, GIF or WebP image or a PDF of at most " + strconv.Itoa(domain.MaxAttachmentBytes>>20) + " MiB. FILE may be - for standard input.\n" +
			"The log records the file's SHA-256. Its name and content are erased with the customer's personal data.",
	}
	f := cmd.Flags()
	f.StringVar(&upload.Dispute, "dispute", "", "attach the file to the dispute with this `ID`")
	f.BoolVar(&upload.CustomerVisible, "customer-visible", false, "allow the file to be shown to the customer")
	d := a.Action(cmd, domain.RoleOwner)
	cmd.RunE = func(cmd *cobra.Command, args []string) (err error) {
		if upload.Content, err = a.readAttachment(args[1]); err != nil {
			return err
		}
		upload.Name = filepath.Base(args[1])
		return d.Give(cmd.Context(), func(ctx context.Context, s *call.Session) (call.Command, error) {
			no, _, err := s.AtPayout(ctx, args[0])
			return call.Command{Type: domain.AttachFile{}, Payout: no, Tells: true, Send: func(ctx context.Context, o ...client.Option) (call.Result, error) {
				attached, err := s.ThisMerchant.Attach(ctx, no, upload, o...)
				if err == nil {
					err = a.showAttachments([]types.Attachment{attached})
				}
				return call.Result{}, err
			}}, err
		})
	}
	return cmd
}

func (a *app) readAttachment(name string) ([]byte, error) {
	in := a.In
	if name != "-" {
		f, err := os.Open(name)
		if err != nil {
			return nil, problem.Usage("read %s: %v", name, errors.Unwrap(err))
		}
		defer f.Close()
		in = f
	}
	content, err := io.ReadAll(io.LimitReader(in, domain.MaxAttachmentBytes+1))
	switch {
	case err != nil:
		return nil, problem.Usage("%v", err)
	case len(content) > domain.MaxAttachmentBytes:
		return nil, &problem.Problem{
			Exit: problem.ExitUsage, Code: "ATTACHMENT_TOO_LARGE", Message: name + " is larger than " + strconv.Itoa(domain.MaxAttachmentBytes>>20) + " MiB",
			Try: "attach a screenshot or a smaller copy",
		}
	}
	return content, nil
}

// withAttachments calls use with the attachments of a payout.
func (a *app) withAttachments(ctx context.Context, payout string, use func(context.Context, *call.Session, types.Attachments) error) error {
	return a.Dial(ctx, call.Needs{Views: []string{records.Name}}, func(ctx context.Context, s *call.Session) error {
		no, _, err := s.AtPayout(ctx, payout)
		if err != nil {
			return err
		}
		all, err := s.ThisMerchant.Attachments(ctx, no)
		if err != nil {
			return err
		}
		return use(ctx, s, all)
	})
}

func (a *app) attachmentsList() *cobra.Command {
	return &cobra.Command{
		Use: "ls PAYOUT", Short: "List the attachments of a payout and its disputes", Args: cobra.ExactArgs(1),
		RunE: func(cmd *cobra.Command, args []string) error {
			return a.withAttachments(cmd.Context(), args[0], func(_ context.Context, _ *call.Session, all types.Attachments) error {
				for _, r := range receiptStatuses(all) {
					if r.Status == types.ReceiptPending || r.Status == types.ReceiptUnavailable {
						a.Note("%s: %s", a.TableLabel(explain.AttachmentKind, r.Kind), cmp.Or(r.Why, a.Words.Say("receipt.status."+r.Status)))
					}
				}
				return a.showAttachments(all.Attachments)
			})
		},
	}
}

func (a *app) attachmentHash(hash string) string {
	if a.Format == print.AsTable {
		return hash[:min(len(hash), shortAttachmentHash)]
	}
	return hash
}

func (a *app) showAttachments(all []types.Attachment) error {
	return print.Listing[types.Attachment]{
		Name: "attachments", Rows: print.Each(all), Empty: a.Words.Say("none.attachments"),
		Columns: []print.Column[types.Attachment]{
			{Key: "sha256", Title: "SHA-256", Value: func(f types.Attachment) string { return a.attachmentHash(f.SHA256) }},
			{Key: "kind", Title: "kind", Value: func(f types.Attachment) string { return a.TableLabel(explain.AttachmentKind, f.Kind) }},
			{Key: "name", Title: "name", Value: func(f types.Attachment) string {
				if f.Erased && a.Format == print.AsTable {
					return a.Words.Say("attachment.erased")
				}
				return f.Name
			}},
			{Key: "bytes", Title: "bytes", Right: true, Value: func(f types.Attachment) string { return strconv.FormatInt(f.Bytes, 10) }},
			{Key: "dispute", Title: "dispute", Value: func(f types.Attachment) string { return f.Dispute }},
			{Key: "customer_visible", Title: "for customer", Value: func(f types.Attachment) string { return a.Bool(f.CustomerVisible) }},
			{Key: "erased", Wide: true, Value: func(f types.Attachment) string { return strconv.FormatBool(f.Erased) }},
			{Key: "attached_by", Title: "by", Value: func(f types.Attachment) string { return f.AttachedBy }},
			{Key: "attached_at", Title: "attached", Wide: true, Value: func(f types.Attachment) string { return print.Moment(f.AttachedAt) }},
		},
	}.Show(&a.Printer)
}

func (a *app) attachmentsGet() *cobra.Command {
	var to string
	cmd := &cobra.Command{
		Use: "get PAYOUT SHA256|receipt|statement_line", Short: "Download an attachment", Args: cobra.ExactArgs(2),
		Long: "Download an attachment and check it against its SHA-256. The start of the hash is enough, as\n" +
			"amends attachments ls prints it. An existing file is never overwritten.",
	}
	cmd.Flags().StringVarP(&to, "file", "f", "", "output `file`, or - for standard output (default the attachment's name)")
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		return a.withAttachments(cmd.Context(), args[0], func(ctx context.Context, s *call.Session, all types.Attachments) error {
			found, err := a.findAttachment(all.Attachments, args[0], args[1])
			if err != nil {
				return err
			}
			file, err := s.ThisMerchant.DownloadAttachment(ctx, found.PayoutNo, found.SHA256)
			if err != nil {
				return err
			}
			if to == "-" {
				_, err = a.Out.Write(file.Content)
				return err
			}
			name := cmp.Or(to, file.Name)
			if err = call.WriteNewFile(name, func(w io.Writer) error { _, err := w.Write(file.Content); return err }); err == nil {
				a.Note("%s", a.Words.Say("attachment.written", "file", name))
			}
			return err
		})
	}
	return cmd
}

// findAttachment finds a file by the start of its hash, or the newest one of a kind.
func (a *app) findAttachment(all []types.Attachment, payout, name string) (found types.Attachment, err error) {
	for _, f := range slices.Backward(all) {
		switch {
		case f.Kind == name && name != domain.AttachmentUpload:
			return f, nil
		case name == "" || !strings.HasPrefix(f.SHA256, strings.ToLower(name)):
		case found.SHA256 != "" && found.SHA256 != f.SHA256:
			return found, problem.Usage("several attachments start with %s: give more of the SHA-256", name)
		default:
			found = f
		}
	}
	if found.SHA256 == "" {
		err = problem.NotFound("attachment "+strconv.Quote(name)+" not found", a.Hint("attachments ls "+payout))
	}
	return found, err
}

// receiptFacts is the status of a receipt or a statement line as scripts read it.
type receiptFacts struct {
	Kind string `json:"kind" col:"kind,label=attachment"`
	types.ReceiptStatus
}

func receiptStatuses(all types.Attachments) []receiptFacts {
	return []receiptFacts{{domain.AttachmentReceipt, all.Receipt}, {domain.AttachmentStatementLine, all.StatementLine}}
}

func (a *app) attachmentsReceipt() *cobra.Command {
	var wait time.Duration
	cmd := &cobra.Command{
		Use: "receipt PAYOUT", Short: "Fetch and attach a payout's electronic receipt and statement line", Args: cobra.ExactArgs(1),
		Long: "Fetch the provider's electronic receipt (电子回单) and attach it, with the payout's statement line, or\n" +
			"report why there is none. If the receipt is still pending, amends serve attaches it later; without a\n" +
			"running server, repeat this command. Opening a dispute requests both too.",
	}
	cmd.Flags().DurationVar(&wait, "wait", 10*time.Second, "wait this `duration` for the provider to generate the receipt")
	d := a.Action(cmd, domain.RoleOwner)
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		return d.Give(cmd.Context(), func(ctx context.Context, s *call.Session) (call.Command, error) {
			no, _, err := s.AtPayout(ctx, args[0])
			return call.Command{Type: domain.RequestReceipt{}, Payout: no, Tells: true, Send: func(ctx context.Context, o ...client.Option) (call.Result, error) {
				for until := time.Now().Add(wait); ; {
					all, err := s.ThisMerchant.FetchReceipt(ctx, no, o...)
					if err != nil {
						return call.Result{}, err
					}
					if all.Receipt.Status != types.ReceiptPending || time.Until(until) < receiptPoll {
						return call.Result{}, a.showReceipts(all)
					}
					select {
					case <-time.After(receiptPoll):
					case <-ctx.Done():
						return call.Result{}, a.showReceipts(all)
					}
				}
			}}, err
		})
	}
	return cmd
}

func (a *app) showReceipts(all types.Attachments) error {
	return print.Listing[receiptFacts]{
		Name: "receipts", Rows: print.Each(receiptStatuses(all)),
		Columns: []print.Column[receiptFacts]{
			{Key: "status", Title: "status", Value: func(r receiptFacts) string {
				if a.Format == print.AsTable {
					return a.Words.Say("receipt.status." + r.Status)
				}
				return r.Status
			}},
			{Key: "sha256", Title: "SHA-256", Value: func(r receiptFacts) string { return a.attachmentHash(r.SHA256) }},
			{Key: "reason", Wide: true, Value: func(r receiptFacts) string { return r.Reason }},
			{Key: "why", Title: "reason", Value: func(r receiptFacts) string { return r.Why }},
			{Key: "code", Title: "code", Value: func(r receiptFacts) string { return r.Code }},
		},
	}.Show(&a.Printer)
}
