package operate

import (
	"bytes"
	"context"
	"encoding/json"
	"os"
	"regexp"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/internal/bench"
	"github.com/amends-ledger/amends/internal/cli/call"
	"github.com/amends-ledger/amends/internal/cli/print"
)

// known is a measurement whose figures are known: one row that reaches its goal, one
// that does not, one without a ceiling.
func known() []bench.Measurement {
	return []bench.Measurement{{
		Name: "known", Rows: []string{"fast_64", "slow_64", "cost", "elsewhere"}, Full: []string{"elsewhere"},
		Measure: func(_ context.Context, e *bench.Env) (rows []bench.Row, err error) {
			for _, r := range []bench.Row{
				{Name: "fast_64", Unit: "acks/s", Goal: bench.RatioAtLeast(0.5), What: "fast", Against: "bare", Size: "64 callers"},
				{Name: "slow_64", Unit: "acks/s", Goal: bench.RatioAtLeast(0.9), What: "slow", Against: "bare"},
				{Name: "cost", Unit: "bytes", Goal: bench.AtMost(1200), What: "cost | a payout", Note: "of little"},
			} {
				if !e.Wants(r.Name) {
					continue
				}
				round := bench.Round{Ours: 123458, Ceiling: 200_000}
				if r.Unit == "bytes" {
					round = bench.Round{Ours: 1134}
				}
				row, err := e.Once(r, round)
				if err != nil {
					return nil, err
				}
				rows = append(rows, row)
			}
			if e.Wants("elsewhere") {
				e.Skip("elsewhere", "there is no such server here")
			}
			return rows, nil
		},
	}}
}

func benchKnown(t *testing.T, format string, o benchOptions) string {
	t.Helper()
	dir := t.TempDir()
	var out bytes.Buffer
	a := &App{Call: &call.Call{Printer: print.Printer{Out: &out, Err: &bytes.Buffer{}, Format: format, Color: "never", Env: func(string) string { return "" }}}}
	o.dir = dir
	if err := a.bench(t.Context(), o, known()); err != nil {
		t.Fatal(err)
	}
	if left, err := os.ReadDir(dir); err != nil || len(left) > 0 {
		t.Errorf("left in the folder: %v, %v", left, err)
	}
	return out.String()
}

// What scripts read of a row: all five are always there.
func TestBenchJSON(t *testing.T) {
	var got struct {
		Machine map[string]any `json:"machine"`
		Rows    []struct {
			Name    *string  `json:"name"`
			Ours    *float64 `json:"ours"`
			Ceiling *float64 `json:"ceiling"`
			Ratio   *float64 `json:"ratio"`
			Unit    *string  `json:"unit"`
			Reached *bool    `json:"reached"`
		} `json:"rows"`
		Skipped []bench.Skipped `json:"skipped"`
	}
	out := benchKnown(t, print.AsJSON, benchOptions{full: true})
	if err := json.Unmarshal([]byte(out), &got); err != nil {
		t.Fatal(err, out)
	}
	if len(got.Rows) != 3 || got.Machine["cpus"] == nil || got.Machine["size"] != "full" || len(got.Skipped) != 1 {
		t.Fatalf("%s", out)
	}
	for i, want := range []struct {
		name, unit string
		ours       float64
		ceiling    bool
		reached    bool
	}{{"fast_64", "acks/s", 123458, true, true}, {"slow_64", "acks/s", 123458, true, false}, {"cost", "bytes", 1134, false, true}} {
		r := got.Rows[i]
		if *r.Name != want.name || *r.Unit != want.unit || *r.Ours != want.ours || (r.Ceiling != nil) != want.ceiling || *r.Reached != want.reached {
			t.Errorf("row %d: %s", i, out)
		}
		if want.ceiling && (*r.Ceiling != 200_000 || *r.Ratio != want.ours/200_000) {
			t.Errorf("row %d: ratio %v of ceiling %v", i, *r.Ratio, *r.Ceiling)
		}
	}
	if n := strings.Count(out, `"ceiling": null`) + strings.Count(out, `"ratio": null`); n != 2 {
		t.Errorf("a row without a ceiling does not say so: %s", out)
	}
}

func TestBenchForPeople(t *testing.T) {
	out := benchKnown(t, print.AsTable, benchOptions{})
	for _, want := range []string{
		`fast_64 +123,458 +200,000 +0\.62 +acks/s +ratio ≥ 0\.5 +✓ +64 callers`, `slow_64 .*✗`, `cost +1,134 +bytes +≤ 1,200 +✓`,
		`2 of 3 targets met\.`, `✗ slow_64 missed its target: 0\.62 of the baseline, ratio ≥ 0\.9`, `cost: of little`,
	} {
		if !regexp.MustCompile(want).MatchString(out) {
			t.Errorf("no %s in:\n%s", want, out)
		}
	}
	out = benchKnown(t, print.AsTable, benchOptions{markdown: true, only: []string{"cost", "slow_64", "elsewhere"}})
	for _, want := range []string{
		"| `slow_64` | 123,458 | 200,000 | 0.62 | acks/s | ratio ≥ 0.9 | **missed** | slow; baseline: bare |\n",
		"| `cost` | 1,134 |  |  | bytes | ≤ 1,200 | met | cost \\| a payout. of little |\n",
		"`elsewhere` was not measured: there is no such server here.\n",
	} {
		if !strings.Contains(out, want) {
			t.Errorf("no %s in:\n%s", want, out)
		}
	}
	if !regexp.MustCompile(`\d{4}-\d\d-\d\d`).MatchString(out) {
		t.Errorf("no date in:\n%s", out)
	}
	if out := benchKnown(t, print.AsCSV, benchOptions{only: []string{"cost"}}); !strings.Contains(out, "\ncost,1134,,,bytes,") {
		t.Errorf("%s", out)
	}
	if out := benchKnown(t, print.AsJSONL, benchOptions{list: true}); !strings.HasSuffix(out, `{"row":"elsewhere","group":"known","full_only":true}`+"\n") {
		t.Errorf("%s", out)
	}
}

func TestRoundFigure(t *testing.T) {
	for v, want := range map[float64]string{
		0: "0.0000", 0.0149: "0.0149", 0.5: "0.50", 9.994: "9.99", 15.04: "15.0", 999.4: "999", 1000: "1,000", 1234567.8: "1,234,568", -1234.5: "-1,234",
	} {
		if got := roundFigure(v); got != want {
			t.Errorf("%v is written %s, want %s", v, got, want)
		}
	}
}
