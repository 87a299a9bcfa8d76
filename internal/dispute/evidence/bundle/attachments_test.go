package bundle_test

import (
	"bytes"
	"crypto/sha256"
	"encoding/base64"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/uuid"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/dispute/evidence/bundle"
)

// attach records that a file was attached to a payout.
func (w *world) attach(t testing.TB, of [2]string, content []byte) bundle.Attachment {
	t.Helper()
	a := bundle.Attachment{SHA256: fmt.Sprintf("%x", sha256.Sum256(content)), Status: bundle.AttachmentIncluded, Content: content}
	at := time.Date(2026, 12, 1, 0, 0, 0, 0, time.UTC)
	stored, err := domain.Encode(
		domain.FileAttached{Payout: of[1], Kind: domain.AttachmentUpload, SHA256: a.SHA256, Bytes: int64(len(content)), MediaType: "image/png"},
		domain.Meta{Actor: domain.Actor{Role: domain.RolePlatform}, EffectiveAt: at}, 0, 1)
	if err != nil {
		t.Fatal(err)
	}
	head, _ := w.log.Head(t.Context(), of[0])
	e := eventstore.Event{ID: uuid.NewSHA1(uuid.Nil, content), Type: stored.Type, Version: stored.Version, RecordedAt: at, Data: stored.Data, Meta: stored.Meta}
	if _, err := w.log.Append(t.Context(), eventstore.Write{Stream: of[0], Expect: eventstore.At(head), Events: []eventstore.Event{e}}); err != nil {
		t.Fatal(err)
	}
	for rec := range w.log.ReadStream(t.Context(), of[0], head+1, eventstore.ReadOptions{}) {
		w.all = append(w.all, rec)
	}
	if _, err := w.checkpoints.Sign(t.Context()); err != nil {
		t.Fatal(err)
	}
	return a
}

// attachmentCase is a signed bundle, and the verdict that both verifiers must reach.
type attachmentCase struct {
	name, verdict string
	file          []byte
}

// attachmentCases starts with the bundle that includes both of the payout's files.
func (w *world) attachmentCases(t *testing.T, chatContent []byte) []attachmentCase {
	t.Helper()
	all := w.payouts()
	slices.SortStableFunc(all, func(a, b [2]string) int { return strings.Compare(a[0], b[0]) })
	for all[0][0] != all[1][0] { // two payouts of one merchant
		all = all[1:]
	}
	of, sibling := all[0], all[1]
	foreign := w.attach(t, sibling, []byte("another payout's file"))
	chat, receipt := w.attach(t, of, chatContent), w.attach(t, of, []byte("the receipt"))
	b := w.bundle(t, of[0], of[1])
	b.Summary = []bundle.Line{{Lang: "en", Text: "The <b>summary</b>."}}
	with := func(files ...bundle.Attachment) []byte {
		b.Attachments = files
		return w.seal(t, b)
	}
	content := func(a bundle.Attachment, content []byte) bundle.Attachment { a.Content = content; return a }
	status := func(a bundle.Attachment, status string) bundle.Attachment {
		return bundle.Attachment{SHA256: a.SHA256, Status: status}
	}
	good, small := with(chat, receipt), with(receipt)
	line := []byte("content " + base64.StdEncoding.EncodeToString(receipt.Content) + "\n")
	edited := func(old, replacement []byte) []byte { return bytes.Replace(small, old, replacement, 1) }
	return []attachmentCase{
		{"included", "good", good},
		{"erased and withheld", "good", with(status(chat, bundle.AttachmentErased), status(receipt, bundle.AttachmentWithheld))},
		{"not listed", "good", with()},
		{"changed", "seal", edited(line, []byte("content AAAA\n"))},
		{"changed and signed again", "proof", with(content(receipt, []byte("the receipT")))},
		{"emptied", "proof", with(content(receipt, nil))},
		{"swapped", "proof", with(content(chat, receipt.Content))},
		{"of another payout", "proof", with(foreign)},
		{"twice", "proof", with(receipt, receipt)},
		{"included without content", "form", w.resealed(t, textOf(edited(line, nil)))},
		{"erased with content", "form", w.resealed(t, textOf(edited([]byte(" included\n"), []byte(" erased\n"))))},
		{"an unknown status", "form", w.resealed(t, textOf(edited(append([]byte(" included\n"), line...), []byte(" fine\n"))))},
		{"version 1", "form", w.resealed(t, textOf(edited([]byte("evidence 2"), []byte("evidence 1"))))},
	}
}

func TestAttachments(t *testing.T) {
	w := newWorld(t, 60)
	cases := w.attachmentCases(t, []byte("the chat"))
	verdicts := map[string]error{"seal": bundle.ErrSeal, "form": bundle.ErrForm, "proof": bundle.ErrProof}
	for _, c := range cases {
		if err := w.judge(c.file); !errors.Is(err, verdicts[c.verdict]) {
			t.Errorf("%s: %v, want %s", c.name, err, c.verdict)
		}
	}
	for i, want := range []string{"included:the chat included:the receipt", "erased: withheld:", "withheld: withheld:"} {
		b, err := bundle.Open(cases[i].file, w.key.Public)
		if err != nil {
			t.Fatal(err)
		}
		c, err := b.Check()
		if err != nil {
			t.Fatal(err)
		}
		var got []string
		proven, not := b.Claims(c, "en")
		for _, a := range c.Attachments {
			got = append(got, a.Status+":"+string(a.Content))
			names := func(claim string) bool { return strings.Contains(claim, a.SHA256) }
			if included := i == 0; slices.ContainsFunc(proven, names) != included || slices.ContainsFunc(not, names) == included {
				t.Errorf("%s: proven %q, not %q", cases[i].name, proven, not)
			}
		}
		if strings.Join(got, " ") != want {
			t.Errorf("%s: %q, want %q", cases[i].name, got, want)
		}
	}
}
