package console

import (
	"net/http"
	"slices"
	"testing"

	"github.com/amends-ledger/amends/domain"
)

func TestStaleFormChangesOnlyWhatWasEdited(t *testing.T) {
	t.Parallel()
	s := NewClearingSite(t)
	stale := s.Wang.Get(StandardPolicy)
	s.Wang.Confirmed(s.Wang.Act(StandardPolicy, "limits", "amount_max", "250", "firm", "yes"))
	s.Wang.Confirmed(s.Wang.Act(StandardPolicy, "reasons", "new_reason", "Crushed parcel"))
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
