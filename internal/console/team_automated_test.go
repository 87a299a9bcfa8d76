package console

import (
	"testing"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/apitest"
)

func TestAutomatedAgent(t *testing.T) {
	t.Parallel()
	s, ctx := newClearingSite(t), t.Context()
	s.must(s.owner().GrantPermissions(ctx, "amy", []string{"view", "approve"}))
	s.wang.get("/console/team?developer=yes").has(t, `<option value="amy">`)
	added := s.wang.post("/console/team", "key", client.NewKey(), "do", "add_automated", "program", "bot", "program_daily", "100", "approver", "amy")
	s.wang.expect(added, "/console/team", "/v1/merchants/m1/mcp")
	bot := s.As(client.Token(s.shownText(added, "link"))).Merchant("m1")
	request := types.PayoutRequest{OrderNo: "o1", Customer: "buyer-o1", Money: apitest.CNY("30.00"), Reason: "shipping"}
	asked, err := bot.RequestPayout(ctx, request)
	s.must(nil, err)
	no := asked.Value.PayoutNo

	s.amy.expect(s.amy.get("/console/todo"), "/console/todo", no)
	s.amy.expect(s.amy.get("/console/records/"+no), "/console/records/", `value="approve"`)
	approved := s.amy.pressOn(s.amy.get(todoAddress), "approve") // leads to the code
	s.amy.expect(s.amy.get("/console/todo"), "/console/todo", no)
	if c := s.conclusion(s.enterCode(s.amy, approved)); c.Approved == nil || c.Confirmed == nil || c.Confirmed.By != "agent/amy" {
		t.Errorf("conclusion: %+v", c)
	}
	for _, path := range []string{"/console/records", "/console/records/" + no} {
		s.wang.expect(s.wang.get(path), path, "bot (automated)")
	}
	month := asked.Value.EffectiveAt.UTC().Add(8 * time.Hour).Format("2006-01") // in Shanghai
	s.wang.expect(s.wang.get(Root+reportPage.path+"?by=agent&month="+month), Root+reportPage.path, "bot (automated)")
	s.wang.expect(s.wang.get("/console/records/"+no+"/replay"), "/console/records/", "· automated agent")

	const mark = `"entry":"automated"`
	s.audited(domain.PayoutRequested{},
		[2]string{mark, `"entry":"api"`}, [2]string{mark, mark + `,"earlier":"P1"`}, [2]string{mark, mark + `,"payee":"pa_1"`},
		[2]string{`"confirm":"approval"`, `"confirm":"sms"`})
	s.audited(domain.AgentAutomated{}, [2]string{`"approver":"amy"`, `"approver":"sue"`})
	s.audited(domain.SMSChallengeIssued{}, [2]string{`"phone":"`, `"phone":"x`})

	s.wang.confirmed(s.wang.post("/console/team", "key", client.NewKey(), "do", "stop_agent", "agent", "bot"))
	if _, err := bot.RequestPayout(ctx, request); problemCode(err) != "UNAUTHENTICATED" {
		t.Errorf("after the stop: %v", err)
	}
}
