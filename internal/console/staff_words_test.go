package console

import (
	"strings"
	"testing"

	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
)

func TestAgentIsCalledByHerAccount(t *testing.T) {
	t.Parallel()
	s := &consoletest.FormSite{Site: consoletest.NewSite(t)}
	boss := s.OwnerLogin()
	amy, _ := s.Join(s.ShownText(boss.Post(shell.Root+"/team/amy", "do", "invite"), "link"), "xiaolan")
	page := amy.Act(shell.Root+"/pay", "ask", "order", "o1", "amount", "3.00", "reason", "shipping")
	amy.Expect(page, shell.Root+"/records/P", "¥3.00")
	page.Has(t, "<span>amy<small>")
	page.Lacks(t, "xiaolan")

	replay := boss.Get(page.At + "/replay")
	replay.Has(t, "amy (agent)", "agent amy, as login xiaolan", "<span>wang<small>")
	replay.Lacks(t, "xiaolan (agent)")
	s.Session(apitest.Auditor).Get(page.At+"/replay?merchant=m1").Has(t, "xiaolan (agent)")
}

func TestStatementsCauseIsInWords(t *testing.T) {
	t.Parallel()
	s := consoletest.NewSite(t)
	no := s.Pay("o1", "14.10")
	b := s.UpToDate(apitest.Finance)
	file := "reference,outcome,amount,settled_at,code\n" + no + ",returned,14.10," + s.Today() + ",name_mismatch\n"
	preview := b.Upload("/upload/statement", "bank.csv", []byte(file), "rail", "sandbox")
	imported := b.PressOn(preview, "import")
	replay := s.UpToDate(apitest.Owner).Get(shell.PayoutAddress(no) + "/replay")
	for _, page := range []consoletest.Shown{preview, imported, replay} {
		text := consoletest.StaffText(consoletest.ReadDocument(t, page).Root)
		if strings.Contains(text, "name_mismatch") || !strings.Contains(text, "the name is not the account holder") {
			t.Errorf("%s says: %s", page.At, text)
		}
	}
}
