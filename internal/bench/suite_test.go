package bench

import (
	"context"
	"encoding/json"
	"errors"
	"math"
	"os"
	"slices"
	"strings"
	"testing"
)

// Every row that runs in this process can be measured, in a folder that is empty afterwards, and
// its figures follow from its rounds. How fast it was is not for a test.
func TestRows(t *testing.T) {
	if testing.Short() {
		t.Skip("long: runs a benchmark")
	}
	dir := t.TempDir()
	var said []string
	rep, err := Suite(t.Context(), Measurements(), Options{
		Dir: dir, Size: Tiny, Only: []string{"callers", "http"}, Say: func(s string) { said = append(said, s) },
	})
	if err != nil {
		t.Fatal(err)
	}
	var got []string
	for _, r := range rep.Rows {
		got = append(got, r.Name)
		checkRow(t, r)
		if r.Ratio == nil {
			t.Errorf("%s has no ceiling of the same run", r.Name)
		}
	}
	if want := []string{"hot_64", "single", "http_64", "http_cpu_us"}; !slices.Equal(got, want) {
		t.Errorf("rows %v, want %v", got, want)
	}
	if len(said) == 0 {
		t.Error("nobody was told what is going on")
	}
	checkEmpty(t, dir)
}

// checkRow compares a row with its rounds.
func checkRow(t *testing.T, r Row) {
	t.Helper()
	if r.Name == "" || r.Unit == "" || r.What == "" || len(r.Rounds) == 0 || !(r.Ours > 0) {
		t.Errorf("row %+v says too little", r)
	}
	if (r.Ceiling == nil) != (r.Ratio == nil) || r.Ceiling != nil && math.Abs(*r.Ratio-r.Ours/(*r.Ceiling)) > 1e-9 {
		t.Errorf("row %s: %v by %v is not %v", r.Name, r.Ours, r.Ceiling, r.Ratio)
	}
	if r.Ceiling != nil && r.Against == "" {
		t.Errorf("row %s does not say what its ceiling is", r.Name)
	}
	if (r.Goal == nil) != (r.Reached == nil) || r.Goal != nil && *r.Reached != r.Goal.Met(r) {
		t.Errorf("row %s: goal %+v, reached %v", r.Name, r.Goal, r.Reached)
	}
	if !slices.ContainsFunc(r.Rounds, func(round Round) bool { return round.Ours <= r.Ours }) ||
		!slices.ContainsFunc(r.Rounds, func(round Round) bool { return round.Ours >= r.Ours }) {
		t.Errorf("row %s: %v is not the median of %+v", r.Name, r.Ours, r.Rounds)
	}
}

func checkEmpty(t *testing.T, dir string) {
	t.Helper()
	if left, err := os.ReadDir(dir); err != nil || len(left) > 0 {
		t.Errorf("left in the folder: %v, %v", left, err)
	}
}

// fake is a measurement with figures that are known.
func fake(name string, full []string, rows ...string) Measurement {
	return Measurement{Name: name, Rows: rows, Full: full, Measure: func(ctx context.Context, e *Env) (out []Row, err error) {
		for _, n := range rows {
			if !e.Wants(n) {
				continue
			}
			r, err := e.Row(ctx, Row{Name: n, Unit: "acks/s", What: "made up", Against: "made up"}, func(i int) (Round, error) {
				return Round{Ours: float64(10 + i), Ceiling: 22}, nil
			})
			if err != nil {
				return nil, err
			}
			out = append(out, r)
		}
		return out, nil
	}}
}

func TestSuiteChooses(t *testing.T) {
	all := []Measurement{fake("one", []string{"b"}, "a", "b"), fake("two", nil, "c")}
	for _, c := range []struct {
		size Size
		only []string
		want string
	}{
		{Quick, nil, "a c"},
		{Usual, nil, "a c"},
		{Full, nil, "a b c"},
		{Quick, []string{"b"}, "b"},
		{Quick, []string{"c", "one"}, "a b c"},
		{Full, []string{"two"}, "c"},
	} {
		dir := t.TempDir()
		rep, err := Suite(context.Background(), all, Options{Dir: dir, Size: c.size, Only: c.only, lend: func(int64) {}})
		if err != nil {
			t.Fatal(err)
		}
		var got []string
		for _, r := range rep.Rows {
			got = append(got, r.Name)
			if len(r.Rounds) != c.size.Rounds() || r.Ours != 10+float64(c.size.Rounds()/2) || *r.Ceiling != 22 || *r.Ratio != r.Ours/22 {
				t.Errorf("%s at size %s: %+v", r.Name, c.size, r)
			}
		}
		if strings.Join(got, " ") != c.want {
			t.Errorf("size %s, only %v: rows %v, want %s", c.size, c.only, got, c.want)
		}
		if m := rep.Machine; m.CPUs < 1 || m.System == "" || m.Size != c.size.String() || m.Rounds != c.size.Rounds() {
			t.Errorf("machine %+v", m)
		}
		checkEmpty(t, dir)
	}
	if _, err := Suite(context.Background(), all, Options{Dir: t.TempDir(), Only: []string{"d"}}); !errors.Is(err, ErrUnknownRow) {
		t.Errorf("a row that is not there: %v", err)
	}
}

// A suite that is stopped, or fails, leaves nothing and says why.
func TestSuiteStops(t *testing.T) {
	dir := t.TempDir()
	ctx, stop := context.WithCancel(context.Background())
	stopping := Measurement{Name: "stopping", Rows: []string{"x"}, Measure: func(ctx context.Context, e *Env) ([]Row, error) {
		if err := os.WriteFile(e.Dir+"/file", []byte("x"), 0o600); err != nil {
			t.Error(err)
		}
		stop()
		_, err := e.Row(ctx, Row{Name: "x"}, func(int) (Round, error) { return Round{Ours: 1}, nil })
		return nil, err
	}}
	if _, err := Suite(ctx, []Measurement{stopping, fake("two", nil, "c")}, Options{Dir: dir, Size: Usual}); !errors.Is(err, context.Canceled) {
		t.Errorf("stopped: %v", err)
	}
	checkEmpty(t, dir)
	bad := errors.New("bad")
	failing := Measurement{Name: "failing", Rows: []string{"x"}, Measure: func(context.Context, *Env) ([]Row, error) { return nil, bad }}
	if _, err := Suite(context.Background(), []Measurement{failing}, Options{Dir: dir}); !errors.Is(err, bad) {
		t.Errorf("failed: %v", err)
	}
	checkEmpty(t, dir)
	if _, err := Suite(context.Background(), nil, Options{Dir: dir + "/missing"}); !errors.Is(err, os.ErrNotExist) {
		t.Errorf("a folder that is not there: %v", err)
	}
}

func TestGoals(t *testing.T) {
	half := 0.5
	for _, c := range []struct {
		goal *Goal
		row  Row
		want bool
	}{
		{RatioAtLeast(0.5), Row{Ratio: &half}, true},
		{RatioAtLeast(0.51), Row{Ratio: &half}, false},
		{RatioAtLeast(0.1), Row{}, false},
		{AtLeast(7), Row{Ours: 7}, true},
		{AtLeast(7), Row{Ours: 6.9}, false},
		{AtMost(7), Row{Ours: 7}, true},
		{AtMost(7), Row{Ours: 7.1}, false},
	} {
		if got := c.goal.Met(c.row); got != c.want {
			t.Errorf("goal %+v with ours %v, ratio %v: %v", *c.goal, c.row.Ours, c.row.Ratio, got)
		}
	}
	if m := median([]float64{4, 1, 3, 2}); m != 2.5 {
		t.Errorf("median %v", m)
	}
}

// The five members that scripts rely on are always there.
func TestRowAsJSON(t *testing.T) {
	r := Row{Name: "x", Unit: "s", Rounds: []Round{{Ours: 2}}}
	if err := r.finish(); err != nil {
		t.Fatal(err)
	}
	b, err := json.Marshal(r)
	if err != nil {
		t.Fatal(err)
	}
	if !strings.HasPrefix(string(b), `{"name":"x","ours":2,"ceiling":null,"ratio":null,"unit":"s"`) {
		t.Errorf("%s", b)
	}
	if (&Row{Name: "x"}).finish() == nil {
		t.Error("a row without rounds was finished")
	}
}

func TestMeasurementsAreOneTable(t *testing.T) {
	seen := map[string]bool{}
	for _, m := range Measurements() {
		for _, name := range append([]string{m.Name}, m.Rows...) {
			if seen[name] {
				t.Errorf("two rows or measurements are called %s", name)
			}
			seen[name] = true
		}
		for _, name := range m.Full {
			if !slices.Contains(m.Rows, name) {
				t.Errorf("%s is in full runs only, and no row of %s", name, m.Name)
			}
		}
	}
}
