package main

import (
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/internal/dev/test/heavy"
)

func TestChoose(t *testing.T) {
	t.Parallel()
	found := selection{"a": {"TestCheap", "TestCostly", "TestSearch"}, "b": {"TestKept", "TestSlow"}, "c": {"TestCluster"}}
	const list = "# comment\n\none a TestCostly TestSearch -TestSearch/small\ntwo b * -TestKept\nthree c *\n"
	for _, c := range []struct{ list, groups, want, refused string }{
		{list: list, want: "-run=^(TestCheap|TestKept)$|^TestSearch$/^small$ ./a ./b"},
		{list: list, groups: "all", want: "-run=^(TestCheap|TestCluster|TestCostly|TestKept|TestSearch|TestSlow)$ ./a ./b ./c"},
		{list: list, groups: "one,two", want: "-run=^(TestCostly|TestSearch|TestSlow)$ ./a ./b"},
		{list: list, groups: "one,four", refused: `"four"`},
		{list: "one a TestRenamed", refused: "TestRenamed"},
		{list: "one a * -TestRenamed/small", refused: "TestRenamed/small"},
		{list: "one moved *", refused: "moved"},
	} {
		chosen, err := found.choose(heavy.Parse(c.list), c.groups)
		if c.refused != "" {
			if err == nil || !strings.Contains(err.Error(), c.refused) {
				t.Errorf("%+v: got %v", c, err)
			}
			continue
		}
		if got := strings.Join(chosen.arguments(), " "); got != c.want || err != nil {
			t.Errorf("%+v: got %s, %v", c, got, err)
		}
	}
}

func TestProjectList(t *testing.T) {
	t.Parallel()
	const root = "../../../.."
	found, err := find(os.DirFS(root))
	if err != nil {
		t.Fatal(err)
	}
	list := heavy.Listed()
	inCI, err := found.choose(list, "")
	if err != nil {
		t.Fatal(err)
	}
	// One -run flag applies to all packages, so a namesake would bring a heavy test back into CI.
	for dir := range inCI {
		for other, tests := range inCI {
			for _, test := range tests {
				_, isHeavy := list.Find(dir, test)
				if isHeavy && slices.Contains(found[dir], test) {
					t.Errorf("%s is heavy in %s, but not in %s; rename one", test, dir, other)
				}
			}
		}
	}
	guide, err := os.ReadFile(root + "/CONTRIBUTING.md")
	if err != nil {
		t.Fatal(err)
	}
	for _, entry := range list {
		if !strings.Contains(string(guide), "| `"+entry.Group+"`") {
			t.Errorf("CONTRIBUTING.md does not say when to run the group %s", entry.Group)
		}
	}
}
