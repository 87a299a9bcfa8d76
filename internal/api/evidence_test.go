package api

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"net/http/httptest"
	"os"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/audit"
	"github.com/amends-ledger/amends/internal/dispute/attachment"
	"github.com/amends-ledger/amends/internal/dispute/evidence/bundle"
	"github.com/amends-ledger/amends/internal/storage/vfs"
	"github.com/amends-ledger/amends/ledger"
)

// signingWorld is an open shop whose ledger signs checkpoints.
func signingWorld(t *testing.T, changes ...func(*Options)) *world {
	t.Helper()
	w := newWorldWith(t, func(o *Options) {
		secret, err := audit.NewKey(rand.NewChaCha8([32]byte{1}))
		if err != nil {
			t.Fatal(err)
		}
		key, err := audit.ParseKey(secret)
		if err == nil {
			o.Checkpoints, err = audit.Open(t.Context(), audit.Options{Store: o.Store, FS: vfs.NewMem(), Dir: "/checkpoints", Tree: "/merkle", Key: key})
		}
		if err != nil {
			t.Fatal(err)
		}
		for _, change := range changes {
			change(o)
		}
		t.Cleanup(sync.OnceFunc(func() { _ = o.Past.Close() })) // releases the server: see openMetered
	})
	w.open()
	return w
}

// evidence downloads and verifies a bundle, and counts its attachments by status.
func (w *world) evidence(token, method, no, suffix string, body any) map[string]int {
	w.t.Helper()
	var keys types.Checkpoints
	w.want(w.send(asAuditor, "GET", "/v1/audit/checkpoints", nil), 200, &keys)
	key, err := audit.ParsePublic(keys.PublicKey)
	if err != nil {
		w.t.Fatal(err)
	}
	file := w.want(w.send(token, method, m1+"/payouts/"+no+"/evidence"+suffix, body), 200, nil).body
	b, err := bundle.Open(file, key)
	if err != nil {
		w.t.Fatal(err)
	}
	c, err := b.Check()
	if err != nil {
		w.t.Fatal(err)
	}
	statuses := map[string]int{}
	for _, a := range c.Attachments {
		statuses[a.Status]++
	}
	return statuses
}

func TestEvidenceAttachmentsFollowTheRole(t *testing.T) {
	t.Parallel()
	w := signingWorld(t)
	no := w.paid("o1")
	w.must(asOwner, "POST", attachmentsOf(no), "%PDF-chat")
	recorded := 0
	check := func(token, method, query string, body any, status string) {
		t.Helper()
		if method == "GET" {
			query = "?min_position=" + w.tail() + query
		}
		if got := w.evidence(token, method, no, query, body); !maps.Equal(got, map[string]int{status: 1}) {
			t.Errorf("%s %s: %v, want %s", token, query, got, status)
		}
		if status == bundle.AttachmentIncluded {
			recorded++
		}
		events := w.want(w.send(asAuditor, "GET", m1+"/events", nil), 200, nil).body
		if got := strings.Count(string(events), `"what":"attachments"`); got != recorded {
			t.Errorf("%s %s: %d disclosures are recorded, want %d", token, query, got, recorded)
		}
	}
	check(asAuditor, "GET", "", nil, bundle.AttachmentWithheld)
	check("finance:m1:fred", "GET", "&attachments=true", nil, bundle.AttachmentWithheld)
	check(asOwner, "GET", "&attachments=true", nil, bundle.AttachmentIncluded)
	check(asAuditor, "POST", ":reveal", types.Reason{Why: "a court asks"}, bundle.AttachmentIncluded)
	if _, err := w.options.Attachments.Erase(t.Context(), "m1", no); err != nil {
		t.Fatal(err)
	}
	check(asOwner, "GET", "", nil, bundle.AttachmentErased)
	check(asOwner, "GET", "&attachments=true", nil, bundle.AttachmentErased)
}

// The largest allowed uploads fit. Files beyond the limit are listed, and the bundle still verifies.
func TestEvidenceWithTheLargestAttachments(t *testing.T) {
	if testing.Short() {
		t.Skip("long: a bundle of 64 MiB")
	}
	t.Parallel()
	w := signingWorld(t)
	no, files := w.paid("o1"), 0
	next := func(size int) []byte {
		files++
		head := fmt.Sprint("%PDF-", files)
		return []byte(head + strings.Repeat(" ", size-len(head)))
	}
	check := func(want map[string]int) {
		t.Helper()
		if got := w.evidence(asAuditor, "GET", no, "?attachments=true", nil); !maps.Equal(got, want) {
			t.Errorf("%v, want %v", got, want)
		}
	}
	for _, token := range []string{asOwner, asAuditor} {
		for left := domain.MaxAttachmentTotalBytes; left > 0; left -= domain.MaxAttachmentBytes {
			w.must(token, "POST", attachmentsOf(no), string(next(min(left, domain.MaxAttachmentBytes))))
		}
	}
	check(map[string]int{bundle.AttachmentIncluded: files})
	for range 4 {
		receipt := next(domain.MaxAttachmentBytes)
		if err := w.options.Attachments.Put(t.Context(), "m1", no, domain.RoleProcessor, attachment.File{Content: receipt}); err != nil {
			t.Fatal(err)
		}
		w.process(domain.AttachFile{FileAttached: domain.FileAttached{
			Payout: no, Kind: domain.AttachmentReceipt, SHA256: attachment.Hash(receipt), Bytes: int64(len(receipt)), MediaType: attachment.PDF,
		}}, fmt.Sprint("receipt ", files))
	}
	check(map[string]int{bundle.AttachmentIncluded: files - 1, bundle.AttachmentOmitted: 1})
}

func TestReplayNamesThePlatformAccount(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.open()
	var asked types.PayoutReceipt
	w.want(w.send("platform::backoffice-7", "POST", m1+"/payouts", w.payoutOf("o1", "1.00"), "Amends-Actor", "owner", "Idempotency-Key", "k"), 201, &asked)
	var got struct {
		Conclusion struct{ Requested struct{ By, Via string } }
		Summary    []string
	}
	w.want(w.send(asAuditor, "GET", m1+"/payouts/"+asked.PayoutNo+"/replay", nil), 200, &got)
	if by := got.Conclusion.Requested; !strings.HasPrefix(by.By, "owner") || by.Via != "platform/backoffice-7" || !strings.Contains(strings.Join(got.Summary, "\n"), "backoffice-7") {
		t.Errorf("%+v", got)
	}
}

// A statement that arrives after the payment is no event of the payout, and still proves it.
func TestConclusionNamesTheStatement(t *testing.T) {
	t.Parallel()
	w := signingWorld(t)
	no := w.paid("o1")
	var payout types.Payout
	w.want(w.send(asOwner, "GET", m1+"/payouts/"+no, nil), 200, &payout)
	money, err := domain.ParseMoney(payout.Money.Amount, "CNY")
	if err != nil {
		t.Fatal(err)
	}
	statement := domain.ImportStatement{
		Statement: "S-7", Rail: "sandbox", From: payout.PaidAt.Add(-time.Hour), To: payout.PaidAt.Add(time.Hour), Currency: "CNY",
		Lines: []domain.StatementLine{{Reference: no, Money: money, Outcome: domain.LinePaid}},
	}
	if _, err := w.ledger.Do(t.Context(), ledger.Request{Merchant: "m1", Key: "statement", Actor: domain.Actor{Role: domain.RolePlatform}, Command: statement}); err != nil {
		t.Fatal(err)
	}
	for _, route := range []string{"/replay", "/evidence"} {
		if body := w.want(w.send(asAuditor, "GET", m1+"/payouts/"+no+route, nil), 200, nil).body; !strings.Contains(string(body), `"statement":"S-7"`) {
			t.Errorf("%s does not name the statement:\n%s", route, body)
		}
	}
}

// slowReader is a client that takes 128 KiB before each write deadline passes.
type slowReader struct {
	*httptest.ResponseRecorder
	left int
}

func (r *slowReader) SetWriteDeadline(time.Time) error {
	r.left = 128 << 10
	return nil
}

func (r *slowReader) Write(b []byte) (int, error) {
	if r.left -= len(b); r.left < 0 {
		return 0, os.ErrDeadlineExceeded
	}
	return r.ResponseRecorder.Write(b)
}

func TestLargeDownloadsReachASlowReader(t *testing.T) {
	t.Parallel()
	w := signingWorld(t)
	no, file := w.paid("o1"), "%PDF-"+strings.Repeat(" ", 512<<10)
	w.must(asOwner, "POST", attachmentsOf(no), file)
	for _, path := range []string{attachmentsOf(no) + "/" + attachment.Hash([]byte(file)), m1 + "/payouts/" + no + "/evidence?attachments=true"} {
		request, reader := httptest.NewRequest("GET", path, nil), &slowReader{ResponseRecorder: httptest.NewRecorder()}
		request.Header.Set("Authorization", "Bearer "+asAuditor)
		if w.server.ServeHTTP(reader, request); reader.left < 0 || reader.Body.Len() < len(file) {
			t.Errorf("%s: status %d, cut off after %d bytes", path, reader.Code, reader.Body.Len())
		}
	}
}
