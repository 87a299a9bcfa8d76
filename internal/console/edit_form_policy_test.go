package console

import (
	"net/http"
	"slices"
	"testing"

	"github.com/amends-ledger/amends/domain"
)

func TestStaleFormChangesOnlyWhatWasEdited(t *testing.T) {
	t.Parallel()
	s := newClearingSite(t)
	stale := s.wang.get(standardPolicy)
	s.wang.confirmed(s.wang.act(standardPolicy, "limits", "amount_max", "250", "firm", "yes"))
	s.wang.confirmed(s.wang.act(standardPolicy, "reasons", "new_reason", "Crushed parcel"))
	reasons := s.latestPolicy().ReasonsAllowed

	mistyped := s.wang.pressOn(stale, "limits", "order_count_max", "x").hasStatus(t, http.StatusUnprocessableEntity)
	s.wang.confirmed(s.wang.pressOn(mistyped, "limits", "order_count_max", "7"))
	s.wang.confirmed(s.wang.pressOn(stale, "reasons", "label.quality", "Defect"))

	p := s.latestPolicy()
	if p.OrderCountMax != 7 || p.ReasonLabels["quality"] != "Defect" {
		t.Errorf("the edits were lost: %+v", p)
	}
	if p.AmountMax.Minor != 250_00 || slices.Contains(p.ApprovalRules, domain.RuleAmountAboveMax) || !slices.Equal(p.ReasonsAllowed, reasons) {
		t.Errorf("the other tab's changes were reverted: %+v", p)
	}
}
