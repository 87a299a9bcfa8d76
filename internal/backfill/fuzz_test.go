package backfill

import (
	"bytes"
	"os"
	"path/filepath"
	"testing"
)

// FuzzPlan reads any text as a plan: it is one, or there are mistakes with places in
// the text, and never both or neither.
func FuzzPlan(f *testing.F) {
	plans, err := filepath.Glob(filepath.Join("..", "demo", "dataset", "plans", "*.yaml"))
	if err != nil || len(plans) == 0 {
		f.Fatalf("no plans: %v", err)
	}
	for _, name := range plans {
		text, err := os.ReadFile(name)
		if err != nil {
			f.Fatal(err)
		}
		f.Add(text)
	}
	for _, text := range []string{"", "payouts:", "payouts: []", "payouts: {file: a.csv, id: {value: 1}}", "a: &a [*a]", "merchant: {id: M, id: N}", "\xff"} {
		f.Add([]byte(text))
	}
	f.Fuzz(func(t *testing.T, text []byte) {
		var mistakes Mistakes
		p := readPlan("plan.yaml", bytes.NewReader(text), &mistakes)
		if p == nil && mistakes.Count() == 0 {
			t.Fatal("no plan, and no mistake")
		}
		lines := bytes.Count(text, []byte("\n")) + 1
		for _, m := range mistakes.First {
			if m.Place.File != "plan.yaml" || m.Place.Line < 1 || m.Place.Line > lines+1 || m.Place.Col < 1 {
				t.Errorf("a mistake at %+v of a text of %d lines: %+v", m.Place, lines, m)
			}
		}
	})
}
