package team

import (
	"net/http"
	"slices"
	"testing"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
)

func TestStaleFormChangesOnlyWhatWasEdited(t *testing.T) {
	t.Parallel()
	s := consoletest.NewClearingSite(t)
	stale := s.Wang.Get(consoletest.StandardPolicy)
	s.Wang.Confirmed(s.Wang.Act(consoletest.StandardPolicy, "limits", "amount_max", "250", "firm", "yes"))
	s.Wang.Confirmed(s.Wang.Act(consoletest.StandardPolicy, "reasons", "new_reason", "Crushed parcel"))
	reasons := s.LatestPolicy().ReasonsAllowed

	mistyped := s.Wang.PressOn(stale, "limits", "order_count_max", "x").HasStatus(t, http.StatusUnprocessableEntity)
	s.Wang.Confirmed(s.Wang.PressOn(mistyped, "limits", "order_count_max", "7"))
	s.Wang.Confirmed(s.Wang.PressOn(stale, "reasons", "label.quality", "Defect"))

	p := s.LatestPolicy()
	if p.OrderCountMax != 7 || p.ReasonLabels["quality"] != "Defect" {
		t.Errorf("the edits were lost: %+v", p)
	}
	if p.AmountMax.Minor != 250_00 || slices.Contains(p.ApprovalRules, domain.RuleAmountAboveMax) || !slices.Equal(p.ReasonsAllowed, reasons) {
		t.Errorf("the other tab's changes were reverted: %+v", p)
	}
}
