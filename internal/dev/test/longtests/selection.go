package main

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/internal/dev/test/heavy"
)

// selection holds the names of tests and subtests by the directory of their package.
type selection map[string][]string

// choose returns what CI runs if groups is empty, everything if it is "all", and otherwise the
// heavy tests of those groups.
func (s selection) choose(list heavy.List, groups string) (selection, error) {
	if err := s.checkList(list); err != nil {
		return nil, err
	}
	switch groups {
	case "":
		return s.without(list), nil
	case "all":
		return s, nil
	}
	return s.inGroups(list, strings.Split(groups, ","))
}

// checkList rejects a list that names a long test that does not exist.
func (s selection) checkList(list heavy.List) error {
	for _, entry := range list {
		tests, found := s[entry.Package]
		if !found {
			return fmt.Errorf("heavy.txt lists %s, which has no long tests", entry.Package)
		}
		for _, name := range slices.Concat(entry.Tests, entry.Kept) {
			top, _, _ := strings.Cut(name, "/")
			if name != heavy.AllTests && !slices.Contains(tests, top) {
				return fmt.Errorf("heavy.txt lists %s, which is no long test of %s", name, entry.Package)
			}
		}
	}
	return nil
}

func (s selection) without(list heavy.List) selection {
	chosen := selection{}
	for dir, tests := range s {
		for _, test := range tests {
			entry, isHeavy := list.Find(dir, test)
			if !isHeavy {
				chosen[dir] = append(chosen[dir], test)
			}
			for _, kept := range entry.Kept {
				if strings.HasPrefix(kept, test+"/") {
					chosen[dir] = append(chosen[dir], kept)
				}
			}
		}
	}
	return chosen
}

func (s selection) inGroups(list heavy.List, groups []string) (selection, error) {
	for _, group := range groups {
		if !slices.ContainsFunc(list, func(e heavy.Entry) bool { return e.Group == group }) {
			return nil, fmt.Errorf("heavy.txt has no group %q; CONTRIBUTING.md lists them", group)
		}
	}
	chosen := selection{}
	for dir, tests := range s {
		for _, test := range tests {
			entry, isHeavy := list.Find(dir, test)
			if isHeavy && slices.Contains(groups, entry.Group) {
				chosen[dir] = append(chosen[dir], test)
			}
		}
	}
	return chosen, nil
}

// arguments returns a -run flag and the packages that it applies to.
func (s selection) arguments() []string {
	names := slices.Concat(slices.Collect(maps.Values(s))...)
	slices.Sort(names)
	var tests, subtests []string
	for _, name := range slices.Compact(names) {
		if strings.Contains(name, "/") {
			subtests = append(subtests, "|^"+strings.ReplaceAll(name, "/", "$/^")+"$")
		} else {
			tests = append(tests, name)
		}
	}
	args := []string{"-run=^(" + strings.Join(tests, "|") + ")$" + strings.Join(subtests, "")}
	for _, dir := range slices.Sorted(maps.Keys(s)) {
		args = append(args, "./"+dir)
	}
	return args
}
