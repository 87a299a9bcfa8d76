package statementfile

import (
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/importer"
)

// fingerprint derives the IDs and idempotency keys of a file's statements. Ledgers have recorded
// them, so they must never change.
type fingerprint struct {
	rail           string
	content, first []byte // first is the content for the first release
	id, firstID    string
	ids            map[[2]int64]string // by period
	keys           map[keyInput]string
}

type keyInput struct {
	statement string
	from, to  int64
}

// maxKeyedRows was the limit of releases up to 0.5.0. Their keys hash all rows once for each part, so
// those of longer files hash a digest.
const maxKeyedRows = 30_000

func (b *Statement) fingerprint() *fingerprint {
	f := &fingerprint{rail: b.Rail, content: b.content(), ids: map[[2]int64]string{}, keys: map[keyInput]string{}}
	if len(b.Rows) > maxKeyedRows {
		digest := sha256.Sum256(f.content)
		f.content, f.first = digest[:], digest[:]
	} else {
		f.first = b.firstContent()
	}
	f.id, f.firstID = f.number(f.content), f.number(f.first)
	return f
}

func (f *fingerprint) number(content []byte) string {
	sum := sha256.Sum256(content)
	return f.rail + "-" + hex.EncodeToString(sum[:6])
}

// idFor is the ID of a statement that its payouts alone do not identify.
func (f *fingerprint) idFor(from, to time.Time) string {
	period := [2]int64{from.Unix(), to.Unix()}
	if f.ids[period] == "" {
		f.ids[period] = f.number(fmt.Appendf(slices.Clip(f.content), "%d %d", period[0], period[1]))
	}
	return f.ids[period]
}

// key is statementKey, which is the same for all merchants with the same period.
func (f *fingerprint) key(c domain.ImportStatement) string {
	input := keyInput{c.Statement, c.From.UnixNano(), c.To.UnixNano()}
	if f.keys[input] == "" {
		f.keys[input] = statementKey(c, f.content)
	}
	return f.keys[input]
}

// statementKey is of one part: the same part of the same file gets the same answer.
func statementKey(c domain.ImportStatement, content []byte) string {
	h := sha256.New()
	fmt.Fprintf(h, "%s\x00%s\x00%s\x00%s\x00", c.Statement, c.Rail, c.From.Format(time.RFC3339Nano), c.To.Format(time.RFC3339Nano))
	h.Write(content)
	return "statement:" + hex.EncodeToString(h.Sum(nil))
}

// content is what the file says of payouts: the same for one that was saved again, with its
// columns in another order, or dates and amounts in another form.
func (b *Statement) content() []byte {
	all := [][]string{{b.Rail}}
	for _, r := range b.Rows {
		amount, settled := r.Text(r.amount), r.Text("settled_at")
		if a, err := r.Amount(r.amount, "", 2); err == nil {
			amount = importer.ShortAmount(a.Text)
		}
		if at, wall, err := r.Time("settled_at", time.UTC); err == nil {
			settled = at.Format(time.RFC3339) + wall.Format("/"+time.DateTime)
		}
		all = append(all, []string{
			r.reference, r.outcome, amount, r.Cell("currency").Currency(), r.Text("merchant"), r.Text("rail_id"), r.Text("code"), settled,
		})
	}
	return importer.Canonical(all)
}

// firstContent is what the first release took the same file for: statements that it imported
// have their number and their key by it.
func (b *Statement) firstContent() []byte {
	names := slices.DeleteFunc(b.File.Named(), func(name string) bool { return strings.HasPrefix(name, "counterparty_") })
	if b.isStandard() { // these had no such column
		names = slices.DeleteFunc(names, func(name string) bool { return name == "own_account" })
	}
	all := [][]string{names}
	for _, r := range b.Rows {
		cells := make([]string, len(names))
		for i, name := range names {
			cells[i] = r.Text(name)
			if name == "amount" {
				cells[i] = importer.ShortAmount(cells[i])
			}
		}
		all = append(all, cells)
	}
	return importer.Canonical(all)
}
