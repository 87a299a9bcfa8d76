package receipts

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"log/slog"
	"maps"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/books/statementfile"
	"github.com/amends-ledger/amends/internal/dispute/attachment"
	"github.com/amends-ledger/amends/internal/sheet/codepage"
	"github.com/amends-ledger/amends/internal/storage/archive"
	"github.com/amends-ledger/amends/rails"
)

// excerpt is the content of a statement line's attachment.
type excerpt struct {
	Payout    string `json:"payout_no"`
	Rail      string `json:"rail"`
	Statement string `json:"statement"`
	// Outcome is what the statement was reconciled as; omitted if its line opened a break.
	Outcome string `json:"outcome,omitempty"`
	// FileSHA256 identifies the original for amends statement download. Without one, as for a
	// statement that was sent to the API line by line, there are no Lines.
	FileSHA256 string                      `json:"file_sha256,omitempty"`
	Lines      []statementfile.ExcerptLine `json:"lines,omitempty"`
}

// look adds the statements that only the merchant's state links to the payout.
func (j *job) look(m *domain.Merchant) {
	no, statements := j.history.Record.Payout, j.history.Statements
	j.currency = m.Profile.Currency
	p := m.Payouts[no]
	if p == nil { // a refused request
		return
	}
	j.inFlight = p.IsOpen()
	if p.Statement != "" && statements[p.Statement] == "" {
		statements[p.Statement] = domain.LinePaid
	}
	for id, b := range m.Breaks {
		if of := id[:max(strings.LastIndex(id, "-B"), 0)]; b.Payout == no && of != no && statements[of] == "" { // see domain.BreakID
			statements[of] = ""
		}
	}
}

// attachStatementLines attaches a file for each statement that has the payout, and reports whether
// there is any.
func (j *job) attachStatementLines(ctx context.Context) (found bool, err error) {
	const kind = domain.AttachmentStatementLine
	h := j.history
	if j.erased {
		return false, j.unavailable(ctx, kind, rails.NoReceipt{Reason: domain.NoReceiptErased})
	}
	for _, statement := range slices.Sorted(maps.Keys(h.Statements)) {
		attached, err := j.attachStatementLine(ctx, statement)
		if err != nil {
			return false, err
		}
		found = found || attached
	}
	switch {
	case found:
		return true, nil
	case h.Paid == nil:
		return false, j.unavailable(ctx, kind, rails.NoReceipt{Reason: domain.NoReceiptNotPaid})
	}
	return false, j.unavailable(ctx, kind, rails.NoReceipt{Reason: domain.NoReceiptNoStatement})
}

func (j *job) attachStatementLine(ctx context.Context, statement string) (attached bool, err error) {
	r := &j.history.Record
	key := domain.AttachmentStatementLine + ":" + r.Payout + ":" + attachment.Hash([]byte(statement))[:16] // its ID may be longer than a key
	if known, err := j.Ledger.Lookup(ctx, domain.MerchantStream(r.Merchant), key); err != nil || known.Repeated {
		return known.Repeated, err
	}
	dir, err := j.Statements(ctx)
	if err != nil {
		return false, err
	}
	e := excerpt{Payout: r.Payout, Rail: r.Rail, Statement: statement, Outcome: j.history.Statements[statement]}
	if err := e.readOriginal(dir, j.currency); err != nil {
		return false, fmt.Errorf("read the original of statement %s: %w", statement, err)
	}
	if e.Outcome == "" && len(e.Lines) == 0 { // a break for a line that is missing
		return false, nil
	}
	maskLines(e.Lines, j.account, r.Payout)
	content, err := json.MarshalIndent(e, "", "  ")
	if err == nil && len(content) > domain.MaxAttachmentBytes {
		slog.Warn("receipts: the statement lines are too large to attach", "payout", r.Payout, "statement", statement)
		e.Lines = nil
		content, err = json.MarshalIndent(e, "", "  ")
	}
	if err != nil {
		return false, err
	}
	return true, j.attach(ctx, key, domain.AttachmentStatementLine, attachment.File{Name: "statement-line-" + r.Payout + ".json", Content: append(content, '\n')})
}

// readOriginal finds the payout's lines in the first file that was stored for the statement.
func (e *excerpt) readOriginal(dir archive.Store, currency domain.Currency) error {
	records, err := dir.Records()
	if err != nil {
		return err
	}
	whole := e.Statement // the parts of a long statement are ID/1, ID/2, …
	if i := strings.LastIndexByte(whole, '/'); i > 0 && strings.Trim(whole[i+1:], "0123456789") == "" {
		whole = whole[:i]
	}
	for _, record := range slices.Backward(records) {
		var f types.StatementFile
		if err := json.Unmarshal(record.Content, &f); err != nil {
			return err
		}
		if !slices.Contains(f.Statements, e.Statement) && !slices.Contains(f.Statements, whole) {
			continue
		}
		page := cmp.Or(f.Encoding, codepage.Of(string(currency)), "windows-1252") // a file of 0.11.0 names none
		if e.Lines, err = statementfile.Excerpt(&chunks{dir: dir, left: f.Chunks}, e.Payout, page); err != nil || len(e.Lines) > 0 {
			e.FileSHA256 = f.SHA256
			return err
		}
	}
	return nil
}

// chunks reads a file of the archive.
type chunks struct {
	dir     archive.Store
	left    []string
	current bytes.Reader
}

// Read implements io.Reader.
func (c *chunks) Read(p []byte) (int, error) {
	if c.current.Len() == 0 && len(c.left) > 0 {
		content, err := c.dir.Chunk(c.left[0])
		if err != nil {
			return 0, err
		}
		c.left = c.left[1:]
		c.current.Reset(content)
	}
	return c.current.Read(p)
}
