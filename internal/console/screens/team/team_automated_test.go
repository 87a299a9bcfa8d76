package team

import (
	"testing"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/console/parts"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
)

func TestAutomatedAgent(t *testing.T) {
	t.Parallel()
	s, ctx := consoletest.NewClearingSite(t), t.Context()
	s.Must(s.Owner().GrantPermissions(ctx, "amy", []string{"view", "approve"}))
	s.Wang.Get("/console/team?developer=yes").Has(t, `<option value="amy">`)
	added := s.Wang.Post("/console/team", "key", client.NewKey(), "do", "add_automated", "program", "bot", "program_daily", "100", "approver", "amy")
	s.Wang.Expect(added, "/console/team", "/v1/merchants/m1/mcp")
	bot := s.As(client.Token(s.ShownText(added, "link"))).Merchant("m1")
	request := types.PayoutRequest{OrderNo: "o1", Customer: "buyer-o1", Money: apitest.CNY("30.00"), Reason: "shipping"}
	asked, err := bot.RequestPayout(ctx, request)
	s.Must(nil, err)
	no := asked.Value.PayoutNo

	s.Amy.Expect(s.Amy.Get("/console/todo"), "/console/todo", no)
	s.Amy.Expect(s.Amy.Get("/console/records/"+no), "/console/records/", `value="approve"`)
	approved := s.Amy.PressOn(s.Amy.Get(shell.TodoAddress), "approve") // leads to the code
	s.Amy.Expect(s.Amy.Get("/console/todo"), "/console/todo", no)
	if c := s.ConclusionOf(s.EnterCode(s.Amy, approved)); c.Approved == nil || c.Confirmed == nil || c.Confirmed.By != "agent/amy" {
		t.Errorf("conclusion: %+v", c)
	}
	for _, path := range []string{"/console/records", "/console/records/" + no} {
		s.Wang.Expect(s.Wang.Get(path), path, "bot (automated)")
	}
	month := asked.Value.EffectiveAt.UTC().Add(8 * time.Hour).Format("2006-01") // in Shanghai
	s.Wang.Expect(s.Wang.Get(shell.Root+shell.ReportPage.Path+"?by=agent&month="+month), shell.Root+shell.ReportPage.Path, "bot (automated)")
	s.Wang.Expect(s.Wang.Get("/console/records/"+no+"/replay"), "/console/records/", "· automated agent")

	const mark = `"entry":"automated"`
	s.Audited(domain.PayoutRequested{},
		[2]string{mark, `"entry":"api"`}, [2]string{mark, mark + `,"earlier":"P1"`}, [2]string{mark, mark + `,"payee":"pa_1"`},
		[2]string{`"confirm":"approval"`, `"confirm":"sms"`})
	s.Audited(domain.AgentAutomated{}, [2]string{`"approver":"amy"`, `"approver":"sue"`})
	s.Audited(domain.SMSChallengeIssued{}, [2]string{`"phone":"`, `"phone":"x`})

	s.Wang.Confirmed(s.Wang.Post("/console/team", "key", client.NewKey(), "do", "stop_agent", "agent", "bot"))
	if _, err := bot.RequestPayout(ctx, request); parts.ProblemCode(err) != "UNAUTHENTICATED" {
		t.Errorf("after the stop: %v", err)
	}
}
