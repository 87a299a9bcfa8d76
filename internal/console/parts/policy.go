package parts

import (
	"bytes"
	"html/template"
	"maps"
	"net/http"
	"strings"

	"github.com/yuin/goldmark/v2/parser"
	"github.com/yuin/goldmark/v2/renderer/html"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/console/display"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/importer"
	"github.com/amends-ledger/amends/internal/payout/outstanding"
	"github.com/amends-ledger/amends/internal/policy"
	"github.com/amends-ledger/amends/internal/text/explain"
	"github.com/amends-ledger/amends/internal/text/texts"
)

// codesIn are the kinds of codes that lists of a policy have.
var codesIn = map[string]explain.Kind{
	"eligible_modes": explain.Mode, "ineligible_modes": explain.Mode, "eligible_entity_types": explain.EntityType, "ineligible_entity_types": explain.EntityType,
	"order_states_denied": explain.OrderState, "reasons_allowed": explain.Reason, "reasons_denied": explain.Reason, "allowance_reason": explain.Reason,
	"payee_not_on_order": explain.PayeeMode,
}

// Values are the lines of a policy, in words: what changes from one that says nothing.
func Values(v *shell.Visit, p *domain.Policy) (lines []display.KeyValue) {
	for _, c := range policy.Diff(string(v.Lang), domain.Policy{}, *p) {
		line := display.KeyValue{Key: c.Key, Value: strings.Trim(c.Is, `"`)}
		codes := strings.Split(line.Value, ", ")
		for i, code := range codes {
			if kind, ok := codesIn[c.Key]; kind == explain.Reason {
				codes[i] = explain.ReasonLabel(v.Lang, code, p.ReasonLabels[code])
			} else if ok {
				codes[i] = v.Label(kind, code)
			} else if c.Key == "payee_source" {
				codes[i] = v.Say("policy.source." + code)
			} else if c.Key == "owner_self_approval" {
				codes[i] = v.Say("policy.self." + code)
			} else if c.Key == "approval_rules" {
				codes[i] = explain.Title(v.Lang, domain.Rule(code))
			}
		}
		line.Value = strings.Join(codes, ", ")
		if policy.KeyNamed(c.Key).Approvable(p) {
			line.Value += " · " + v.Say("pay.room.approvable")
		}
		lines = append(lines, line)
	}
	return lines
}

// ReasonName is the label of a reason code under the merchant's policy. On a page about all merchants, it is
// the label that their policies agree on.
func ReasonName(v *shell.Visit, code string) string {
	if v.ReasonLabels == nil {
		v.ReasonLabels = fetchReasonLabels(v)
	}
	return display.ReasonLabel(v.Lang, code, v.ReasonLabels[code])
}

// fetchReasonLabels ignores errors: the catalog's label is better than no page.
func fetchReasonLabels(v *shell.Visit) map[string]string {
	labels := map[string]string{}
	if v.Merchant.ID() != "" {
		if p, err := v.NextPolicy(); err == nil {
			maps.Copy(labels, p.ReasonLabels)
		}
		return labels
	}
	all, _ := v.API.Policies(v.Context())
	for _, published := range all.Policies {
		p, _ := shell.PolicyIn(&published)
		for code, label := range p.ReasonLabels {
			if other, seen := labels[code]; seen && other != label {
				label = ""
			}
			labels[code] = label
		}
	}
	return labels
}

// ReasonOption is a reason in a form.
type ReasonOption struct{ Code, Label string }

// ReasonOptions labels reason codes for a form.
func ReasonOptions(v *shell.Visit, codes []string) (all []ReasonOption) {
	for _, code := range codes {
		all = append(all, ReasonOption{code, ReasonName(v, code)})
	}
	return all
}

// AllowedReasons are the codes that the merchant's policy accepts.
func AllowedReasons(v *shell.Visit) ([]string, error) {
	policy, err := v.NextPolicy()
	if err != nil {
		return nil, err
	}
	return importer.ReasonsOf(policy), nil
}

// RuleName is the title of a rule.
func RuleName(v *shell.Visit, code string) string {
	return display.Capital(v.Lang, explain.Title(v.Lang, domain.Rule(code)))
}

// LeavingWarning says what the merchant's customers still wait for; "" if nothing.
func LeavingWarning(v *shell.Visit) string {
	left, err := v.Merchant.Outstanding(v.Context())
	if err != nil {
		v.Console.Options.Log.InfoContext(v.Context(), "console: cannot add up outstanding work", "error", err)
		return outstanding.Warning(texts.In(string(v.Lang)), nil, nil)
	}
	return outstanding.Warning(texts.In(string(v.Lang)), &left, func(m types.Money) string {
		text, _ := display.ShowMoney(m) // it fails only for other types
		return text
	})
}

// Obstacles are the rules that stand between the merchant and any payout, as a refusal. There may be none.
func Obstacles(v *shell.Visit) (*types.Problem, error) {
	limits, err := v.Merchant.PayoutLimits(v.Context(), "", "")
	return &types.Problem{Status: http.StatusUnprocessableEntity, Failures: limits.Obstacles}, err
}

// Markdown is a text as HTML. What looks like HTML in it stays text, and links lead to the
// web or nowhere.
func Markdown(text string) (template.HTML, error) {
	var b bytes.Buffer
	source := []byte(text)
	if err := html.New().Render(&b, source, parser.New().Parse(source)); err != nil {
		return "", err
	}
	return template.HTML(b.String()), nil //nolint:gosec // goldmark escapes it
}
