package main

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/amends-ledger/amends/internal/dev/test/heavy"
	"github.com/amends-ledger/amends/internal/dev/test/torture"
)

// TestCaught plants some bugs of all rooms; `make planted` and `make torture` plant every
// one. -v prints who caught what. That the tests pass without the bugs is what every other
// package's run tells.
func TestCaught(t *testing.T) {
	if testing.Short() {
		t.Skip("compiles each package once for each bug")
	}
	bugs := all()
	some := make([]bug, torture.Of(2, len(bugs)))
	for i := range some {
		some[i] = bugs[i*len(bugs)/len(some)]
	}
	found, err := run(some, true)
	if err != nil {
		t.Fatal(err)
	}
	var table strings.Builder
	if err := report(&table, found); err != nil {
		t.Errorf("%v:\n%s", err, table.String())
		return
	}
	t.Logf("%d planted bugs, all caught:\n%s", len(found), table.String())
}

// The list has what a store of money is known to get wrong, under names of their own.
func TestList(t *testing.T) {
	const least = 12
	names := map[string]bool{}
	for _, b := range all() {
		if b.name == "" || b.dir == "" || b.test == "" || b.says == "" || len(b.edits) == 0 {
			t.Errorf("half a bug: %+v", b)
		}
		if names[b.name] {
			t.Errorf("%q is there twice", b.name)
		}
		names[b.name] = true
	}
	if len(names) < least {
		t.Errorf("%d bugs, want %d at least", len(names), least)
	}
}

func TestBugsAreFoundWithoutHeavyTests(t *testing.T) {
	for _, b := range all() {
		if entry, listed := heavy.Listed().Find(b.dir, b.test); listed {
			t.Errorf("%q needs %s, which heavy.txt lists in the group %s", b.name, b.test, entry.Group)
		}
	}
}

// Each patch fits the code of today. This is quick, and says so before anything is
// compiled.
func TestPatchesFit(t *testing.T) {
	for _, b := range all() {
		if _, err := b.apply(filepath.Join("..", "..", "..", "..")); err != nil {
			t.Errorf("%s: %v", b.name, err)
		}
	}
}

func TestApply(t *testing.T) {
	root := t.TempDir()
	write := func(name, content string) {
		t.Helper()
		if err := os.WriteFile(filepath.Join(root, name), []byte(content), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	write("a.go", "one two three")
	write("b.go", "two two")
	for name, c := range map[string]struct {
		edits []edit
		want  map[string]string
		err   string
	}{
		"once":             {edits: []edit{{"a.go", "two", "2"}}, want: map[string]string{"a.go": "one 2 three"}},
		"one on the other": {edits: []edit{{"a.go", "two", "2"}, {"a.go", "2 three", ""}}, want: map[string]string{"a.go": "one "}},
		"nowhere":          {edits: []edit{{"a.go", "four", "4"}}, err: "has 0 times"},
		"twice":            {edits: []edit{{"b.go", "two", "2"}}, err: "has 2 times"},
		"no such file":     {edits: []edit{{"c.go", "two", "2"}}, err: "c.go"},
		"nothing":          {err: "is empty"},
	} {
		got, err := (&bug{edits: c.edits}).apply(root)
		if c.err == "" && err != nil || c.err != "" && (err == nil || !strings.Contains(err.Error(), c.err)) {
			t.Errorf("%s: %v, want %q", name, err, c.err)
		}
		if diff := cmp.Diff(c.want, got); diff != "" {
			t.Errorf("%s: %s", name, diff)
		}
	}
}

// A module of its own, with bugs that are caught and such that are not: the lab must
// tell one from the other.
func TestLab(t *testing.T) {
	if testing.Short() {
		t.Skip("long: compiles and runs tests")
	}
	root := t.TempDir()
	for name, content := range map[string]string{
		"go.mod": "module example.com/m\n\ngo 1.27\n",
		"m.go":   "package m\n\n// Sum adds.\nfunc Sum(a, b int) int { return a + b }\n\n// Zero is 0.\nconst Zero = 0\n",
		"m_test.go": `package m

import "testing"

func TestSum(t *testing.T) {
	if got := Sum(1, 2); got != 3 {
		t.Errorf("1 and 2 are %d", got)
	}
}

func TestLazy(t *testing.T) { _ = Sum(1, 2) }

func TestBroken(t *testing.T) { t.Error("always") }

`,
	} {
		if err := os.WriteFile(filepath.Join(root, name), []byte(content), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	minus := []edit{{"m.go", "a + b", "a - b"}}
	l := newLab(root, t.TempDir())
	for n, c := range []struct {
		bug
		said, err string
	}{
		{bug: bug{edits: minus, test: "TestSum", says: "are -1"}, said: "m_test.go:7: 1 and 2 are -1"},
		{bug: bug{edits: minus, test: "TestSum", says: "are 17"}, err: "but not with"},
		{bug: bug{edits: minus, test: "TestLazy", says: "x"}, err: "NOT CAUGHT"},
		{bug: bug{edits: minus, test: "TestBroken", says: "always"}, err: "without the bug as well"},
		{bug: bug{edits: minus, test: "TestNobody", says: "x"}, err: "has no test TestNobody"},
		{bug: bug{edits: []edit{{"m.go", "a + b", "a / (b - b)"}}, test: "TestSum", says: "x"}, err: "falls over"},
		{bug: bug{edits: []edit{{"m.go", "a + b", "a + c"}}, test: "TestSum", says: "x"}, err: "do not compile"},
		{bug: bug{edits: []edit{{"m.go", "a * b", "a"}}, test: "TestSum", says: "x"}, err: "the code has moved on"},
	} {
		c.dir = "."
		f := l.try(n, &c.bug)
		if f.said != c.said && c.err == "" || c.err == "" && f.err != nil || c.err != "" && (f.err == nil || !strings.Contains(f.err.Error(), c.err)) {
			t.Errorf("%d: says %q, %v; want %q, %q", n, f.said, f.err, c.said, c.err)
		}
	}
}
