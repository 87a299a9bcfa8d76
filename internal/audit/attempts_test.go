package audit_test

import (
	"strings"
	"testing"

	"github.com/amends-ledger/amends/internal/audit"
)

func TestAttemptsAreCounted(t *testing.T) {
	for story, want := range map[string]string{
		"refuse1 retry2 refuse2 byhand": "",
		"refuse1 retry2 doubt3 refuse0": "",
		"refuse1 refuse1":               "not its only open attempt",
		"refuse0 refuse1":               "not its only open attempt",
		"retry2":                        "may have been accepted",
		"refuse1 retry3":                "out of turn",
		"refuse1 retry2 byhand":         "an attempt has no refusal",
	} {
		w := chainTale()
		w.pending("P1", promise)
		for step := range strings.FieldsSeq(story) {
			attempt := `,"attempt":` + step[len(step)-1:]
			switch step[:len(step)-1] {
			case "refuse":
				w.outcome("TransferRefused", "P1", "5.00", `,"code":"X"`+attempt)
			case "retry":
				w.say("processor", "TransferRetried", `{"payout_no":"P1"`+attempt+`}`)
			case "doubt":
				w.say("processor", "TransferRetried", `{"payout_no":"P1","in_doubt":true`+attempt+`}`)
			default:
				w.outcome("PayoutFailed", "P1", "5.00", `,"code":"X","evidence":"a call","provider":"refused"`)
			}
		}
		found, err := audit.Check(t.Context(), atLevel(4, w.events), audit.CheckOptions{})
		if err != nil || found.Good() != (want == "") || want != "" && !strings.Contains(found.First[0].What, want) {
			t.Errorf("%s: found %v, %v; want %q", story, found.First, err, want)
		}
	}
}
