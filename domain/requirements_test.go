package domain

import (
	"os"
	"path/filepath"
	"regexp"
	"strconv"
	"testing"
)

// requirements are what the product must do, by the number that scripts cite as "Statement N".
// Number 16, records and their export, is tested with the views.
var requirements = map[int]string{
	1:  "eligibility",
	2:  "after-sales and wallet prerequisites",
	3:  "agreement accepted before use",
	4:  "owner-only settings",
	5:  "gradual rollout",
	6:  "history keeps its labels",
	7:  "permissions before quota",
	8:  "quota lifecycle",
	9:  "phone changes",
	10: "SMS required unless exempt",
	11: "entry point recorded",
	12: "unpayable order states",
	13: "configurable reasons",
	14: "amount, time and count limits",
	15: "balance and arrears",
	17: "duplicate detection",
	18: "complete refusals and dry runs",
	19: "one reference, one payment",
	20: "approval",
	21: "order exposure",
	22: "refusals are events",
}

func TestEveryRequirementHasAScript(t *testing.T) {
	scripts, err := filepath.Glob(filepath.Join("testdata", "scripts", "*.txt"))
	if err != nil {
		t.Fatal(err)
	}
	citation := regexp.MustCompile(`(?m)^# Statements? ([0-9]+)(?: and ([0-9]+))?`)
	cited := map[string]bool{}
	for _, script := range scripts {
		text, err := os.ReadFile(script)
		if err != nil {
			t.Fatal(err)
		}
		for _, m := range citation.FindAllStringSubmatch(string(text), -1) {
			cited[m[1]], cited[m[2]] = true, true
		}
	}
	for number, requirement := range requirements {
		if !cited[strconv.Itoa(number)] {
			t.Errorf("no script cites statement %d (%s)", number, requirement)
		}
	}
}
