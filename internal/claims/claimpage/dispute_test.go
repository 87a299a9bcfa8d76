package claimpage

import (
	"net/http"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/claims"
)

func TestComplaintAndReply(t *testing.T) {
	s := newSite(t)
	s.view.Status, s.view.CanDispute = claims.Failed, true
	b := s.browser("")
	want := func(got reply, status int, parts ...string) {
		t.Helper()
		if got.location != "" {
			got = b.get(got.location)
		}
		for _, part := range parts {
			if got.status != status || !strings.Contains(got.body, part) {
				t.Errorf("status %d, want %d and %s in:\n%s", got.status, status, part, got.body)
			}
		}
	}
	want(b.get(link), http.StatusOK, `name="kind" required>`, `<option value="">`, `value="not_received">`)
	want(b.post("do", "dispute", "kind", "underpaid", "claimed", "a lot", "text", "kept"),
		http.StatusUnprocessableEntity, `id="problem-claimed"`, `value="underpaid" selected`, ">kept</textarea>")
	want(b.post("do", "dispute", "kind", "underpaid", "claimed", "￥１２.５", "text", "<b>more</b>"),
		http.StatusOK, `id="reply"`, "¥12.50", "&lt;b&gt;more")
	longest := strings.Repeat("😀", domain.MaxReplyChars-2)
	want(b.post("do", "reply", "text", longest+"\r\n!"), http.StatusOK, longest)
	want(b.post("do", "reply", "text", longest+"!!!"), http.StatusUnprocessableEntity, `id="problem-text"`, "!!!</textarea>")

	s.with(func() {
		s.view.Case = &claims.Case{Outcome: domain.DisputeUpheld, Reason: "owed", FollowUp: &domain.Money{Minor: 750, Currency: "CNY"}}
	})
	want(b.post("do", "reply", "text", "late"), http.StatusOK, `id="problem-closed"`, `id="outcome"`, ">owed<", "¥7.50")
}

func TestUpload(t *testing.T) {
	s := newSite(t)
	s.view.Status, s.view.Case = claims.Paid, &claims.Case{CanAttach: true}
	b := s.browser("")
	b.header.Set("Content-Type", "multipart/form-data; boundary=X")
	upload := func(content string) reply {
		return b.send(http.MethodPost, link+"/files", "--X\r\nContent-Disposition: form-data; name=file; filename=\"<b>.png\"\r\n\r\n"+content+"\r\n--X--\r\n")
	}
	const png = "\x89PNG\r\n\x1a\n"
	for want, content := range map[string]string{
		"&lt;b&gt;.png": png, `id="problem-file_type"`: "<svg/>", `id="problem-file_size"`: png + strings.Repeat("x", domain.MaxAttachmentBytes),
	} {
		if got := b.get(upload(content).location); !strings.Contains(got.body, want) {
			t.Errorf("no %s in:\n%s", want, got.body)
		}
	}
	for range 20 {
		upload(png)
	}
	if got := upload(png); got.status != http.StatusTooManyRequests {
		t.Errorf("status %d after many uploads", got.status)
	}
}

func TestOpeningIgnoresPreviews(t *testing.T) {
	s := newSite(t)
	s.view.Opened = false
	for agent, want := range map[string]int{
		"TelegramBot (like TwitterBot)": 0, "Slackbot-LinkExpanding 1.0": 0, "facebookexternalhit/1.1": 0, "WhatsApp/2.23": 0,
		"Mozilla/5.0 (iPhone) Mobile MicroMessenger/8.0": 1, "Mozilla/5.0 (Linux; Android 12; CUBOT X50) Mobile": 1,
	} {
		b := s.browser(agent)
		b.send(http.MethodHead, link, "")
		status := b.get(link).status
		s.with(func() {
			if status != http.StatusOK || s.openings != want {
				t.Errorf("%s: status %d and %d openings, want %d", agent, status, s.openings, want)
			}
			s.openings = 0
		})
	}
}
