package api

import (
	"bytes"
	"testing"

	"github.com/amends-ledger/amends/api/types"
)

// TestCrawl in package acceptance checks all routes. These are the ones that filter what they return.
func TestAgentsDoNotReadCasesOrFindings(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.open()
	payout := m1 + "/payouts/" + w.paid("o1")
	w.must(asPlatform, "POST", payout+"/disputes", types.DisputeOpen{Why: "suspicion"})
	w.must(asAuditor, "POST", m1+"/findings", types.FindingRaise{Finding: "F-1", About: "agent/amy", Why: "suspicion"})
	fresh := "?min_position=" + w.tail()
	for _, path := range []string{payout + "/events" + fresh, payout + "/replay" + fresh, m1 + "/past?since=2020-01-01"} {
		for token, want := range map[string]bool{asOwner: true, asAgent: false} {
			if got := bytes.Contains(w.want(w.send(token, "GET", path, nil), 200, nil).body, []byte("suspicion")); got != want {
				t.Errorf("%s shows the text to %s: %t, want %t", path, token, got, want)
			}
		}
	}
}

func TestRefusalHidesRecordsFromAgentsWithoutView(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.open()
	request := w.payoutOf("o1", "5000.00")
	for permission, want := range map[string]bool{"view": true, "initiate": false} {
		w.must(asOwner, "PATCH", m1+"/agents/amy", types.AgentPatch{Permissions: []string{permission}})
		p := w.refusedWith(w.send(asAgent, "POST", m1+"/payouts:check", request), 403, "PERMISSION_MISSING")
		if got := len(p.Failures) > 1; got != want {
			t.Errorf("with the %s permission, the refusal lists %+v", permission, p.Failures)
		}
	}
}
