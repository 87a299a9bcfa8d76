package api

import (
	"bufio"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/url"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/dispute/attachment"
)

const screenshot = "\x89PNG\r\n\x1a\n<script>alert(1)</script>"

func attachmentsOf(no string) string { return m1 + "/payouts/" + no + "/attachments" }

func TestAttachmentIsServedAsAFileAndErased(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.open()
	no := w.newPayout("o1", "1.00")
	w.texted(no) // or that event could move the tail below
	path := attachmentsOf(no)
	upload := func() reply {
		return w.send(asAgent, "POST", path+"?customer_visible=true", screenshot, "Content-Type", "text/html", "Amends-File-Name", url.PathEscape("../王小茶 13900000077.html"))
	}
	var got types.Attachment
	w.want(upload(), 201, &got)
	tail := w.tail()
	if w.want(upload(), 201, nil); w.tail() != tail {
		t.Error("a retry without a key was recorded again")
	}
	if got.SHA256 != attachment.Hash([]byte(screenshot)) || got.MediaType != "image/png" || got.Bytes != int64(len(screenshot)) || !got.CustomerVisible {
		t.Errorf("attached %+v", got)
	}
	file := w.want(w.send(asOwner, "GET", path+"/"+got.SHA256, nil), 200, nil)
	for name, want := range map[string]string{
		"Content-Type": "image/png", "X-Content-Type-Options": "nosniff", "Content-Security-Policy": "default-src 'none'; sandbox", "Cache-Control": "private, no-store",
		"Content-Disposition": "attachment; filename*=utf-8''" + url.PathEscape("王小茶 13900000077.html.png"),
	} {
		if file.Header.Get(name) != want || string(file.body) != screenshot {
			t.Errorf("%s is %q, want %q; body %q", name, file.Header.Get(name), want, file.body)
		}
	}
	events := string(w.want(w.send(asPlatform, "GET", m1+"/events", nil), 200, nil).body)
	if !strings.Contains(events, got.SHA256) || strings.Contains(events+w.log.String(), "13900000077") {
		t.Error("the events lack the hash, or the file's name was logged")
	}

	if _, err := w.options.Attachments.Erase(t.Context(), "m1", got.PayoutNo); err != nil {
		t.Fatal(err)
	}
	w.refusedWith(w.send(asOwner, "GET", path+"/"+got.SHA256, nil), 410, "ATTACHMENT_ERASED")
	w.refusedWith(upload(), 410, "ATTACHMENT_ERASED")
	var all types.Attachments
	w.want(w.send(asOwner, "GET", path, nil), 200, &all)
	if f := all.Attachments[0]; len(all.Attachments) != 1 || !f.Erased || f.Readable || f.Name != "" {
		t.Errorf("after the erasure: %+v", all.Attachments)
	}
}

func TestLatestUploadDecidesVisibility(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.open()
	no := w.paid("o1")
	w.must(asOwner, "POST", m1+"/payouts/"+no+"/disputes", nil)
	id, hash := domain.DisputeID(no, 1), attachment.Hash([]byte(screenshot))
	for i, upload := range []struct {
		token, dispute string
		visible        bool
	}{{asOwner, id, true}, {asOwner, id, false}, {asOwner, id, true}, {asAuditor, id, false}, {asOwner, "", true}, {asOwner, id, false}} {
		w.must(upload.token, "POST", fmt.Sprintf("%s?dispute=%s&customer_visible=%t", attachmentsOf(no), upload.dispute, upload.visible), screenshot)
		var all types.Attachments
		w.want(w.send(asOwner, "GET", attachmentsOf(no), nil), 200, &all)
		if len(all.Attachments) != 1 || all.Attachments[0].CustomerVisible != upload.visible {
			t.Errorf("after upload %d: %+v", i, all.Attachments)
		}
		copied := w.want(w.send(asOwner, "GET", m1+"/disputes/"+id+"/document?for_customer=true", nil), 200, nil)
		if n := strings.Count(string(copied.body), hash); n > 1 || (n == 1) != upload.visible {
			t.Errorf("after upload %d, the customer's copy has the file %d times", i, n)
		}
	}
}

func TestAttachmentReaders(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.open()
	w.must(asOwner, "POST", m1+"/agents", types.Operator{ID: "bo", Phone: "+8613700137000"})
	w.must(asOwner, "PATCH", m1+"/agents/bo", types.AgentPatch{Permissions: []string{"view", "initiate"}})
	const asOther, asFinance = "agent:m1:bo", "finance:m1:fred"
	no := w.paid("o1")
	w.must(asOwner, "POST", m1+"/payouts/"+no+"/disputes", node{"why": "not received"})
	path, inCase := attachmentsOf(no), "?dispute="+domain.DisputeID(no, 1)
	w.must(asOwner, "POST", path, "%PDF-payout")
	w.must(asAuditor, "POST", path+inCase, "%PDF-case")
	w.must(asAgent, "POST", path+inCase, "%PDF-own")
	for kind, content := range map[string]string{domain.AttachmentReceipt: "%PDF-receipt", domain.AttachmentStatementLine: "{line}"} {
		if err := w.options.Attachments.Put(t.Context(), "m1", no, domain.RoleProcessor, attachment.File{Content: []byte(content)}); err != nil {
			t.Fatal(err)
		}
		w.process(domain.AttachFile{FileAttached: domain.FileAttached{
			Payout: no, Kind: kind, SHA256: attachment.Hash([]byte(content)), Bytes: int64(len(content)), MediaType: attachment.MediaTypeOf([]byte(content)),
		}}, kind)
	}
	const everything = "%PDF-payout %PDF-case %PDF-own %PDF-receipt {line}"
	for token, may := range map[string]string{
		asOwner: "%PDF-payout %PDF-case %PDF-own", asPlatform: everything, asAuditor: everything, asFinance: "", "finance::fay": "{line}", asAgent: "%PDF-payout %PDF-own",
	} {
		var all types.Attachments
		w.want(w.send(token, "GET", path, nil), 200, &all)
		listed := map[string]types.Attachment{}
		for _, f := range all.Attachments {
			listed[f.SHA256] = f
		}
		for content := range strings.FieldsSeq(everything) {
			f, want := listed[attachment.Hash([]byte(content))], strings.Contains(may, content)
			got := w.send(token, "GET", path+"/"+f.SHA256, nil)
			if f.Readable != want || (f.Name != "") != want || (string(got.body) == content) != want || !want && got.StatusCode != 403 {
				t.Errorf("%s and %s: listed as %+v, download %d; readable should be %v", token, content, f, got.StatusCode, want)
			}
		}
	}
	w.refusedWith(w.send(asOther, "GET", path, nil), 403, "ROLE_FORBIDDEN")
	w.refusedWith(w.send(asOther, "GET", path+"/"+attachment.Hash([]byte("%PDF-payout")), nil), 403, "ROLE_FORBIDDEN")
	w.refusedWith(w.send(asOther, "POST", path, screenshot), 403, "ROLE_FORBIDDEN")
	w.refusedWith(w.send("owner:m1:impostor", "POST", path, screenshot), 422, "ROLE_FORBIDDEN")
	if stored, err := w.options.Attachments.Describe(t.Context(), "m1", no); err != nil || len(stored) != 5 {
		t.Errorf("a refused upload was stored: %v, %v", stored, err)
	}
}

func TestAttachmentRefusals(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.open()
	var refused types.Problem // files can be attached to a refused request too
	w.want(w.send(asAgent, "POST", m1+"/payouts", w.payoutOf("o1", "900.00"), "Idempotency-Key", "too much"), 422, &refused)
	path := attachmentsOf(refused.PayoutNo)
	w.refusedWith(w.send(asOwner, "POST", path, "<html>", "Content-Type", "image/png"), 415, "ATTACHMENT_TYPE")
	w.refusedWith(w.send(asOwner, "POST", path, "\x00\x00\x00\x18ftypheic"), 415, "ATTACHMENT_HEIC")
	w.refusedWith(w.send(asOwner, "POST", path, nil), 400, "INVALID_REQUEST")
	w.refusedWith(w.send(asOwner, "POST", path+"?dispute="+domain.DisputeID(refused.PayoutNo, 1), screenshot), 404, "NOT_FOUND")
	w.refusedWith(w.send(asOwner, "POST", attachmentsOf("P2V7K9M4X1QRT8WY6ZJ3N"), screenshot), 404, "NOT_FOUND")

	largest := screenshot + strings.Repeat(".", domain.MaxAttachmentBytes-len(screenshot))
	w.want(w.send(asAgent, "POST", path, largest), 201, nil)
	undeclared, err := http.NewRequest(http.MethodPost, w.http.URL+path, io.MultiReader(strings.NewReader(largest+".")))
	if err != nil {
		t.Fatal(err)
	}
	undeclared.Header.Set("Authorization", "Bearer "+asOwner)
	w.refusedWith(w.done(undeclared), 413, "ATTACHMENT_TOO_LARGE")

	for i := range domain.MaxAttachments - 1 {
		w.want(w.send(asOwner, "POST", path, fmt.Sprint(screenshot, i)), 201, nil)
	}
	w.refusedWith(w.send(asOwner, "POST", path, screenshot), 409, "ATTACHMENT_LIMIT")
	w.want(w.send(asAuditor, "POST", path, screenshot), 201, nil)
}

func TestOversizedAttachmentIsRefusedBeforeItsBody(t *testing.T) {
	t.Parallel()
	w := openWorld(t, false, nil)
	w.open()
	conn, err := net.Dial("tcp", w.http.Listener.Addr().String())
	if err != nil {
		t.Fatal(err)
	}
	defer conn.Close()
	fmt.Fprintf(conn, "POST %s HTTP/1.1\r\nHost: test\r\nAuthorization: Bearer %s\r\nContent-Length: %d\r\nExpect: 100-continue\r\n\r\n",
		attachmentsOf(w.newPayout("o1", "1.00")), asOwner, domain.MaxAttachmentBytes+1)
	response, err := http.ReadResponse(bufio.NewReader(conn), nil)
	if err != nil {
		t.Fatal(err)
	}
	defer response.Body.Close()
	if response.StatusCode != http.StatusRequestEntityTooLarge { // reading the body would send 100 first
		t.Errorf("the status is %d", response.StatusCode)
	}
}
