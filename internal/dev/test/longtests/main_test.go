package main

import (
	"strings"
	"testing"
	"testing/fstest"
)

func source(code string) *fstest.MapFile { return &fstest.MapFile{Data: []byte("package p\n" + code)} }

func TestArguments(t *testing.T) {
	t.Parallel()
	ignored := source("func TestIgnored() { testing.Short() }")
	found, err := find(fstest.MapFS{
		"a/a_test.go":          source("func TestQuick() { cmd.Short = 1 }\nfunc TestSkips() { testing.Short() }\nfunc FuzzShrinks() { w.fill() }"),
		"a/world_test.go":      source("func (w world) fill() { size() }\nvar size = func() { testing.Short() }"),
		"a/browser_test.go":    {Data: []byte("//go:build linux && long\n\npackage p\nfunc TestTagged() {}")},
		"a/testdata/a_test.go": ignored,
		"main/a_test.go":       source("func TestMain() { testing.Short() }\nfunc TestAfterMain() {}"),
		"other/go.mod":         {},
		"other/a_test.go":      ignored,
		"quick/a_test.go":      source("func TestSameHelperName() { size() }"),
	})
	const want = "-run=^(FuzzShrinks|TestAfterMain|TestMain|TestSkips|TestTagged)$ ./a ./main"
	if got := strings.Join(found.arguments(), " "); got != want || err != nil {
		t.Errorf("got %s, %v; want %s", got, err, want)
	}
}

func TestShortOutsideTestFilesIsRefused(t *testing.T) {
	t.Parallel()
	_, err := find(fstest.MapFS{"suite/suite.go": source("func Run() { testing.Short() }")})
	if err == nil || !strings.Contains(err.Error(), "suite/suite.go") {
		t.Errorf("got %v, want an error that names the file", err)
	}
}
