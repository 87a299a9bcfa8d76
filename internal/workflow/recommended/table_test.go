package recommended

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/format/texts"
	"github.com/amends-ledger/amends/internal/workflow/defaults"
)

// This fails for a new default that has no row.
func TestSettingsLeadFromTheFirstDefaultsToTheCurrent(t *testing.T) {
	got, _ := withSettings(domain.DefaultPolicy("CNY"), Names())
	want := defaults.Policy("CNY")
	defaults.SetSupervisorLimit(&want)              // a new shop has it, but not the released template
	delete(want.ReasonLabels, want.AllowanceReason) // a reason without a label is translated
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("(-new set-up +upgraded):\n%s", diff)
	}
}

func TestChosenValuesStay(t *testing.T) {
	p := defaults.ShopPolicy("CNY")
	p.ExpireApprovalHours, p.ExpireAuthorizedHours = 5, 5
	p.PayeeReviewMax = &domain.Money{Minor: 30_00, Currency: "CNY"}
	defaults.SetAllowance(&p, nil)
	if got, changed := withSettings(p, Names()); changed {
		t.Errorf("(-chosen +changed):\n%s", cmp.Diff(p, got))
	}
	p.PayeeReviewMax.Minor, p.NameUnsettled = 50_00, false
	got, _ := withSettings(p, []string{"payee_review_max"})
	if *got.PayeeReviewMax != *p.AmountMax || got.NameUnsettled {
		t.Errorf("want only the earlier review limit raised:\n%s", cmp.Diff(p, got))
	}
}

func TestInvalidChoice(t *testing.T) {
	known, unknown := []string{StrictBackup}, []string{"strict"}
	for _, choice := range [][2][]string{{unknown, nil}, {nil, unknown}, {known, known}} {
		if checkChoice(choice[0], choice[1]) == nil {
			t.Errorf("%v is accepted", choice)
		}
	}
}

func TestEverySettingHasItsSentence(t *testing.T) {
	for _, name := range Names() {
		if _, ok := texts.In("en").Text("recommended." + name); !ok {
			t.Errorf("%s has no message", name)
		}
	}
}
