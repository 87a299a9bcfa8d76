package claimpage

import (
	"net/http"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/app/claims"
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
