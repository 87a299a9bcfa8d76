package compat

import (
	"fmt"
	"slices"
	"strings"
	"testing"
)

func namesOf(breaks []Break) (names []string) {
	for _, b := range breaks {
		names = append(names, b.Name)
	}
	return slices.Compact(names)
}

func TestOnlyAnnouncedBreaksPass(t *testing.T) {
	t.Parallel()
	released := []string{"amends pay", "amends pay --fast\tbool", "amends payouts"}
	const (
		next = "# Changelog\n\n## 0.12.0\n\n### Before you upgrade\n\n"
		last = "\n## 0.11.0\n\n### Before you upgrade\n\n"
		step = "- `amends pay` is gone: use `amends request`.\n"
	)
	withoutPay, withoutFlag := []string{"amends payouts"}, []string{"amends pay", "amends payouts"}
	otherType := append([]string{"amends pay --fast\tstring"}, withoutFlag...)
	for _, c := range []struct {
		name      string
		current   []string
		changelog string
		want      string
	}{
		{"an addition", append([]string{"amends request"}, released...), last, ""},
		{"an unlisted removal", withoutPay, next + last, "amends pay"},
		{"a listed removal, with its flags", withoutPay, next + step + last, ""},
		{"listed for the last release", withoutPay, next + last + step, "amends pay"},
		{"listed under another heading", withoutPay, next + "### Changed\n\n" + step + last, "amends pay"},
		{"listed without backquotes", withoutPay, next + strings.ReplaceAll(step, "`", "") + last, "amends pay"},
		{"a longer name is listed", withoutPay, next + "- Run `amends payouts`.\n" + last, "amends pay"},
		{"a similar name goes too", nil, next + step + last, "amends payouts"},
		{"a command that stays is listed", withoutFlag, next + step + last, "amends pay --fast"},
		{"an unlisted change", otherType, next + last, "amends pay --fast"},
		{"a listed change", otherType, next + "- Give `amends pay --fast` a value.\n" + last, ""},
	} {
		got := namesOf(unannounced(c.changelog, "0.11.0", missing(released, c.current)))
		if strings.Join(got, ", ") != c.want {
			t.Errorf("%s: %q fail, want %q", c.name, got, c.want)
		}
	}
}

// failures collects the errors of a test.
type failures struct {
	testing.TB
	all []string
}

func (f *failures) Errorf(format string, args ...any) {
	f.all = append(f.all, fmt.Sprintf(format, args...))
}

func TestRequireFailsAndNamesTheCure(t *testing.T) {
	t.Parallel()
	f := &failures{TB: t}
	Require(f, []Break{{Name: "amends never-announced", What: "it is gone"}})
	if len(f.all) != 1 || !strings.Contains(f.all[0], "`amends never-announced`") {
		t.Errorf("the failures are %q", f.all)
	}
}
