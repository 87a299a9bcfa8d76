package display

import (
	"fmt"
	"html/template"
	"net/url"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/text/explain"
	"github.com/amends-ledger/amends/internal/text/railtext"
)

// KnownCodes are the choices of forms. A policy may name further modes and entity types.
var KnownCodes = map[string][]string{
	"mode":         {domain.ModePOPSOP, domain.ModeFBP, domain.ModeLOC, domain.ModeCard, domain.ModeSCF, domain.ModeFCS},
	"entity":       {domain.EntityJingxiEnterprise, domain.EntityJingxiSoleTrader, domain.EntitySmallShopSoleTrader, domain.EntityNaturalPerson},
	"payee_source": domain.PayeeSources(),
}

// recordColumns are the columns of the list, by the names that exports have.
var recordColumns = []string{"order_no", "customer_account", "amount", "status", "reason", "requested_at", "requested_by"}

// StateGroups are what people ask for: by the state, in the order of the tabs.
var StateGroups = []struct {
	Name   string
	States []string
}{
	{"all", nil},
	{"open", []string{"REQUESTED", "AWAITING_SMS", "AWAITING_APPROVAL", "AUTHORIZED", "SUBMITTED", "UNKNOWN"}},
	{"paid", []string{"PAID"}},
	{"ended", []string{"FAILED", "RETURNED", "CANCELLED", "EXPIRED", "REJECTED"}},
	{"refused", []string{"REFUSED"}},
}

// Functions are what templates can call. assets are the addresses of the static files, by name.
func Functions(lang explain.Lang, assets map[string]string) template.FuncMap {
	return template.FuncMap{
		"t":          func(name string, pairs ...any) string { return Say(lang, name, pairs...) },
		"label":      func(kind, code string) string { return Capital(lang, explain.Label(lang, explain.Kind(kind), code)) },
		"isZeroSum":  func(s types.Sum) bool { return MinorOf(s) == 0 },
		"head":       func(listing, key string) string { return explain.Header(lang, listing, key) },
		"account":    func(payee string) string { return AccountText(lang, payee) },
		"customer":   func(account string) string { return CustomerText(lang, account) },
		"stateLabel": func(code string) string { return StateLabel(lang, code) },
		"rail":       func(name string) string { return railtext.Name(string(lang), name) },
		"cause":      func(cause string) string { return railtext.Cause(string(lang), cause) },
		"trouble":    func(text string) string { return troubleText(lang, text) },
		"lack":       func(text string) string { return railtext.ExplainLack(string(lang), text) },
		"expiry":     func(text string) string { return railtext.ExplainExpiry(string(lang), text) },
		"unverified": unverified,
		"trialName":  trialName,
		"split":      strings.Split,
		"languages":  explain.Langs,
		"money":      ShowMoney,
		"rows":       PageHead,
		"tone":       tone,
		"icon":       icon,
		"asset":      func(name string) string { return assets[name] },
		"field":      newField,
		"lang":       func() explain.Lang { return lang },
		"seg":        Escape,
		"actor":      func(who string) string { return explain.Actor(lang, domain.ParseActor(who)) },
		"parseActor": domain.ParseActor,
		"state":      func(service string) string { return strings.TrimPrefix(service, "none") },
		"sign":       func(m *types.Money) string { return SignOf(m) },
		"reason": func(code, label string) string {
			return ReasonLabel(lang, code, label)
		},
		"orderTail": func(no string) string { return orderTail(lang, no) },
		"duration":  func(minutes int) string { return duration(lang, minutes) },
		"isZero":    IsZero,
		"states": func() []string {
			return slices.Concat(StateGroups[1].States, StateGroups[2].States, StateGroups[3].States, StateGroups[4].States)
		},
		"resolutions": func() []string { return []string{"matched_later", "rail_corrected", "our_error", "written_off"} },
		"dict":        dict,
		"columns":     func() []string { return recordColumns },
		"codes":       func(kind string) []string { return KnownCodes[kind] },
	}
}

// dict is several things for a part that takes one: pairs of names and values.
func dict(pairs ...any) (map[string]any, error) {
	all := map[string]any{}
	for i := 0; i+1 < len(pairs); i += 2 {
		name, ok := pairs[i].(string)
		if !ok {
			return nil, fmt.Errorf("a name that is a %T", pairs[i])
		}
		all[name] = pairs[i+1]
	}
	return all, nil
}

// Escape is a text as one part of an address.
func Escape(text string) string { return url.PathEscape(text) }

// tone is the colour of a state: good, bad, wait or none.
func tone(state string) string {
	switch state {
	case "PAID", "open", "enabled", "done":
		return "good"
	case "FAILED", "RETURNED", "REFUSED", "REJECTED", "UNKNOWN", "suspended", "failed":
		return "bad"
	case "AWAITING_SMS", "AWAITING_APPROVAL", "AUTHORIZED", "SUBMITTED", "REQUESTED", "waiting", "running":
		return "wait"
	}
	return "none"
}
