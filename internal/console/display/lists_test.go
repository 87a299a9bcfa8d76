package display

import (
	"testing"

	"github.com/amends-ledger/amends/internal/text/explain"
)

func TestReasonsHaveEverydayWords(t *testing.T) {
	t.Parallel()
	for label, want := range map[string]string{"": "Promotion", "活动补偿": "Promotion", "Activity compensation": "Promotion", "Lucky draw": "Lucky draw"} {
		if got := ReasonLabel(explain.English, "activity", label); got != want {
			t.Errorf("the policy's label %q is shown as %q, want %q", label, got, want)
		}
	}
}
