package conditions

import (
	"cmp"
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/internal/books/funds"
	"github.com/amends-ledger/amends/internal/feed/notices"
	"github.com/amends-ledger/amends/internal/text/texts"
	"github.com/amends-ledger/amends/rails"
)

func TestRowsAreComplete(t *testing.T) {
	for _, r := range Table {
		if Named(r.Name) != r || r.When == "" || r.Doctor == "" || r.find == nil || !slices.Contains(notices.Kinds(), r.Topic) {
			t.Errorf("%s is a duplicate, or lacks a field", r.Name)
		}
		names := []string{"condition." + r.Name, "condition." + r.Name + ".fix"}
		if r.Stops != "" {
			names = append(names, "condition.stops."+r.Stops)
		}
		for _, lang := range []string{"en", "zh-Hans", "zh-Hant"} {
			for _, name := range names {
				if _, ok := texts.In(lang).Text(name); !ok {
					t.Errorf("%s has no message %s", lang, name)
				}
			}
		}
	}
}

const (
	referenceFile = "../../../docs/reference/conditions.md"
	referenceHead = `<!-- Written by AMENDS_UPDATE=1 go test ./internal/health/conditions. Change the code, not this page. -->

# Conditions

A condition is something that is wrong with the service, or soon will be. Each appears in [Health](../operating/monitor.md#health), in
'amends doctor', in the metric 'amends_condition' and as a [notification](../operating/notices.md#conditions) of its topic. Those marked
under Staff also appear above every page of the console. A failure makes 'doctor' exit 1; a warning does not.

| Condition | Present when | Severity | Stops | Topic | Staff | Remedy |
|---|---|---|---|---|---|---|
`
)

func TestReference(t *testing.T) {
	var page strings.Builder
	page.WriteString(strings.ReplaceAll(referenceHead, "'", "`"))
	for _, r := range Table {
		staff := "no"
		if r.ForStaff() {
			staff = "yes"
		}
		fmt.Fprintf(&page, "| `%s` | %s | %s | %s | `%s` | %s | %s |\n",
			r.Name, r.When, r.Severity(), cmp.Or(r.Stops, "nothing"), r.Topic, staff, texts.In("en").Say("condition."+r.Name+".fix"))
	}
	if os.Getenv("AMENDS_UPDATE") != "" {
		if err := os.WriteFile(referenceFile, []byte(page.String()), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	if stored, err := os.ReadFile(referenceFile); err != nil || string(stored) != page.String() {
		t.Errorf("%s is out of date (%v): run AMENDS_UPDATE=1 go test ./internal/health/conditions", referenceFile, err)
	}
}

type namedRail struct {
	rails.Rail
	name string
}

func (r namedRail) Name() string { return r.name }

// A merchant's channel must not learn the figures of an account that it shares.
func TestOnlyASoleMerchantHearsOfAShortfall(t *testing.T) {
	accounts := []funds.Account{
		{Rails: []rails.Rail{namedRail{name: "own"}}, Merchants: []string{"a"}},
		{Rails: []rails.Rail{namedRail{name: "shared"}}, Merchants: []string{"b", "c"}},
		{Rails: []rails.Rail{namedRail{name: "default"}}, Merchants: []string{"d"}, Default: true},
	}
	for rail, want := range map[string][]string{"own": {"a"}, "shared": nil, "default": nil} {
		if got := soleMerchant(accounts, rail); !slices.Equal(got, want) {
			t.Errorf("%s: %v, want %v", rail, got, want)
		}
	}
}
