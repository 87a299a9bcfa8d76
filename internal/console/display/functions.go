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

// icons are drawn on 20 by 20, as lines.
var icons = map[string]string{
	"pay":      `<path d="M3 6.5h14v9H3zM3 9.5h14M6 12.8h3"/><path d="M6 4h8"/>`,
	"records":  `<path d="M5 3h10v14H5zM8 7h4M8 10h4M8 13h2.5"/>`,
	"todo":     `<path d="M4 5.5l1.5 1.5L8 4.5M4 12.5l1.5 1.5L8 11.5M11 6h5M11 13h5"/>`,
	"team":     `<circle cx="7.5" cy="7" r="2.5"/><path d="M3 16c0-2.8 2-4.5 4.5-4.5S12 13.2 12 16M12.5 4.8a2.5 2.5 0 010 4.4M14 11.8c1.8.6 3 2.2 3 4.2"/>`,
	"wallet":   `<path d="M3 6h12.5a1.5 1.5 0 011.5 1.5v7a1.5 1.5 0 01-1.5 1.5H4.5A1.5 1.5 0 013 14.5zM3 6l9-3v3M13.5 11h.5"/>`,
	"report":   `<path d="M4 16V9M8 16V4M12 16v-5M16 16V7"/>`,
	"platform": `<path d="M3 8l1.5-4h11L17 8M4 8v8h12V8M3 8h14M8 16v-4h4v4"/>`,
	"service":  `<path d="M5 3h7l3 3v11H5zM8 11l1.5 1.5L12.5 9"/>`,
	"account":  `<circle cx="10" cy="7" r="3"/><path d="M4 17c0-3.3 2.7-5.5 6-5.5s6 2.2 6 5.5"/>`,
	"doubt":    `<path d="M10 3l7.5 13.5h-15zM10 8v4M10 14.2v.1"/>`,
	"done":     `<circle cx="10" cy="10" r="7"/><path d="M6.5 10.2l2.3 2.3 4.7-4.9"/>`,
	"home":     `<path d="M3 9.5L10 3.5l7 6M5 8.5V16h3.5v-4.5h3V16H15V8.5"/>`,
	"search":   `<circle cx="9" cy="9" r="5"/><path d="M12.8 12.8L17 17"/>`,
	"orders":   `<path d="M3.5 6.5L10 3l6.5 3.5v7L10 17l-6.5-3.5zM3.5 6.5L10 10l6.5-3.5M10 10v7"/>`,
	"finance":  `<path d="M5 3h10v14H5zM7.5 6.5h5M7.5 10h1M11.5 10h1M7.5 13.5h1M11.5 13.5h1"/>`,
	"setup":    `<path d="M5 17V3.5M5 4h10l-2 3 2 3H5"/>`,
	"webhooks": `<path d="M8.5 11.5l3-3M9 6l1-1a3.5 3.5 0 015 5l-1 1M11 14l-1 1a3.5 3.5 0 01-5-5l1-1"/>`,
	"people":   `<circle cx="10" cy="7" r="3"/><path d="M4 17c0-3.2 2.6-5 6-5s6 1.8 6 5"/>`,
	"access":   `<path d="M4.5 9h11v8h-11zM7 9V6.5a3 3 0 0 1 6 0V9"/>`,
	"tokens":   `<circle cx="7" cy="13" r="3"/><path d="M9.2 10.8L16 4M13.5 6.5l2 2"/>`,
	"queues":   `<path d="M3 11l2-7h10l2 7v5H3zM3 11h4l1 2h4l1-2h4"/>`,
	"cases":    `<path d="M3.5 4h13v9H9l-3.5 3v-3h-2zM10 6.5v2.2M10 10.7v.1"/>`,
	"privacy":  `<path d="M10 3l6 2v5c0 3.5-2.5 5.8-6 7-3.5-1.2-6-3.5-6-7V5z"/>`,
	"settings": `<path d="M3 6h7M14 6h3M3 14h3M10 14h7"/><circle cx="12" cy="6" r="2"/><circle cx="8" cy="14" r="2"/>`,
	"limits":   `<path d="M3.5 15a7.5 7.5 0 1113 0M10 11.5l3-4"/>`,
	"policies": `<path d="M3.5 15a7.5 7.5 0 1113 0M10 11.5l3-4"/>`,
	"health":   `<path d="M3 10h3l2-5 4 10 2-5h3"/>`,

	"providers":     `<path d="M7 3v4M13 3v4M5 7h10v2.5a5 5 0 01-10 0zM10 14.5V17"/>`,
	"connections":   `<path d="M7 3v4M13 3v4M5 7h10v2.5a5 5 0 01-10 0zM10 14.5V17"/>`,
	"notifications": `<path d="M4.5 14l1-2V8.5a4.5 4.5 0 019 0V12l1 2zM8.5 16.5h3"/>`,
}

// icon is a picture beside words that say the same, so that nobody has to be told of it.
// A page without one has a dot.
func icon(name string) template.HTML {
	lines, ok := icons[name]
	if !ok {
		lines = `<circle cx="10" cy="10" r="3"/>`
	}
	return template.HTML(`<svg class="icon" viewBox="0 0 20 20" aria-hidden="true" focusable="false">` + lines + `</svg>`) //nolint:gosec // all of it stands above
}
