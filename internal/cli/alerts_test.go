package cli

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"go.yaml.in/yaml/v4"
)

// Prometheus' own program tries the alert rules: each fires on what it is for, and is
// quiet on something near.
func TestAlertsFire(t *testing.T) {
	if testing.Short() {
		t.Skip("long: several processes")
	}
	t.Parallel()
	promtool, err := exec.LookPath("promtool")
	if err != nil {
		t.Skip("the alert rules are not tried: there is no promtool (Debian's package prometheus)")
	}
	out, err := exec.CommandContext(t.Context(), promtool, "test", "rules", filepath.Join("..", "..", "deploy", "testdata", "alerts.yml")).CombinedOutput()
	if err != nil {
		t.Errorf("%v\n%s", err, out)
	}
}

// Every alert has such a story, and the stories are of what the service shows: its
// metrics, with their labels.
func TestAlertStories(t *testing.T) {
	t.Parallel()
	read := func(name string, into any) {
		t.Helper()
		text, err := os.ReadFile(filepath.Join("..", "..", "deploy", name))
		if err == nil {
			err = yaml.Unmarshal(text, into)
		}
		if err != nil {
			t.Fatal(err)
		}
	}
	var rules struct {
		Groups []struct{ Rules []struct{ Alert string } }
	}
	read("prometheus-rules.yml", &rules)
	var stories struct {
		Tests []struct {
			Series []struct{ Series string } `yaml:"input_series"`
			Alerts []struct {
				Name string `yaml:"alertname"`
				Want []any  `yaml:"exp_alerts"`
			} `yaml:"alert_rule_test"`
		}
	}
	read("testdata/alerts.yml", &stories)
	page, err := os.ReadFile(metricsPage)
	if err != nil {
		t.Fatal(err)
	}
	labels := map[string][]string{"up": nil}
	for _, m := range regexp.MustCompile("(?m)^\\| `(amends_[a-z_]+)` \\| ([a-z]+) \\| ([^|]*) \\|").FindAllStringSubmatch(string(page), -1) {
		own := strings.Fields(strings.ReplaceAll(m[3], "`", ""))
		if labels[m[1]] = own; m[2] == "histogram" {
			labels[m[1]+"_count"], labels[m[1]+"_bucket"] = own, append([]string{"le"}, own...)
		}
	}
	fires, quiet := map[string]bool{}, map[string]bool{}
	for _, story := range stories.Tests {
		for _, a := range story.Alerts {
			fires[a.Name], quiet[a.Name] = fires[a.Name] || len(a.Want) > 0, quiet[a.Name] || len(a.Want) == 0
		}
		for _, s := range story.Series {
			name, rest, _ := strings.Cut(s.Series, "{")
			own, known := labels[name]
			want := append([]string{"instance", "job"}, own...) // those two are Prometheus' own
			var have []string
			for _, m := range regexp.MustCompile(`([a-z_]+)="`).FindAllStringSubmatch(rest, -1) {
				have = append(have, m[1])
			}
			slices.Sort(have)
			slices.Sort(want)
			if !known || !slices.Equal(have, want) {
				t.Errorf("%s has the labels %v, not %v", s.Series, want, have)
			}
		}
	}
	if len(rules.Groups) != 1 || len(rules.Groups[0].Rules) < 10 {
		t.Fatalf("the rules were read as %+v", rules)
	}
	for _, r := range rules.Groups[0].Rules {
		if !fires[r.Alert] || !quiet[r.Alert] {
			t.Errorf("deploy/testdata/alerts.yml has nothing on which %s fires, or nothing near on which it does not", r.Alert)
		}
	}
}
