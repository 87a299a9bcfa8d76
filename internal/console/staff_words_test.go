package console

import (
	"strings"
	"testing"

	"github.com/amends-ledger/amends/internal/api/apitest"
)

func TestAgentIsCalledByHerAccount(t *testing.T) {
	t.Parallel()
	s := &formSite{site: newSite(t)}
	boss := s.ownerLogin()
	amy, _ := s.join(s.shownText(boss.post(Root+"/team/amy", "do", "invite"), "link"), "xiaolan")
	page := amy.act(Root+"/pay", "ask", "order", "o1", "amount", "3.00", "reason", "shipping")
	amy.expect(page, Root+"/records/P", "¥3.00")
	page.has(t, "<span>amy<small>")
	page.lacks(t, "xiaolan")

	replay := boss.get(page.at + "/replay")
	replay.has(t, "amy (agent)", "agent amy, as login xiaolan", "<span>wang<small>")
	replay.lacks(t, "xiaolan (agent)")
	s.session(apitest.Auditor).get(page.at+"/replay?merchant=m1").has(t, "xiaolan (agent)")
}

func TestStatementsCauseIsInWords(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	no := s.pay("o1", "14.10")
	b := s.upToDate(apitest.Finance)
	file := "reference,outcome,amount,settled_at,code\n" + no + ",returned,14.10," + s.today() + ",name_mismatch\n"
	preview := b.upload("/upload/statement", "bank.csv", []byte(file), "rail", "sandbox")
	imported := b.pressOn(preview, "import")
	replay := s.upToDate(apitest.Owner).get(payoutAddress(no) + "/replay")
	for _, page := range []shown{preview, imported, replay} {
		text := staffText(readDocument(t, page).root)
		if strings.Contains(text, "name_mismatch") || !strings.Contains(text, "the name is not the account holder") {
			t.Errorf("%s says: %s", page.at, text)
		}
	}
}
