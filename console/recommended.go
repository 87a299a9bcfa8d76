package console

import (
	"slices"
	"strings"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/workflow/recommended"
)

// recommendedSettings are those of the condition, if the person may decide on them.
func (v *visit) recommendedSettings(found []types.Condition) ([]types.RecommendedSetting, error) {
	present := slices.ContainsFunc(found, func(c types.Condition) bool { return c.Name == "settings_recommended" })
	if !present || !v.can("decide-recommended-settings") {
		return nil, nil
	}
	offered, err := v.api.RecommendedSettings(v.Context())
	return offered.Settings, err
}

// decideRecommended accepts the ticked settings, and declines the others that the form showed. Those
// that were decided meanwhile stay as they are.
func (v *visit) decideRecommended() error {
	offered, err := v.api.RecommendedSettings(v.Context())
	if err != nil {
		return err
	}
	shown := strings.Fields(v.PostFormValue("offered"))
	var choice types.SettingsChoice
	for _, s := range offered.Settings {
		if slices.Contains(v.PostForm["accept"], s.Name) {
			choice.Accept = append(choice.Accept, s.Name)
		} else if slices.Contains(shown, s.Name) {
			choice.Decline = append(choice.Decline, s.Name)
		}
	}
	_, err = v.api.DecideRecommendedSettings(v.Context(), choice)
	return err
}

// declineLimits ends the warning that a policy lacks limits.
func (v *visit) declineLimits() error {
	policy := v.text("policy")
	if err := v.confirm(confirmation{Action: "decline_limits", Danger: true, Everywhere: true, Facts: []keyValue{v.fact("policy", policy)}}); err != nil {
		return err
	}
	_, err := v.api.DecideRecommendedSettings(v.Context(), types.SettingsChoice{Decline: []string{recommended.MissingLimitsPrefix + policy}})
	return err
}

// voidTests voids the tests of a merchant that is live already.
func (v *visit) voidTests() error {
	merchant := v.text("subject")
	if err := v.confirm(confirmation{Action: "void_tests", Danger: true, Everywhere: true, Facts: []keyValue{v.fact("merchant", merchant)}}); err != nil {
		return err
	}
	_, err := v.api.Merchant(merchant).VoidTests(v.Context())
	return err
}
