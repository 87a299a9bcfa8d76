package cli

import (
	"archive/tar"
	"compress/gzip"
	"errors"
	"io"
	"maps"
	"os"
	"path/filepath"
	"testing"

	"github.com/rogpeppe/go-internal/testscript"
)

// The stories in testdata/released go on with ledgers that an earlier release wrote.
func TestReleasedLedgers(t *testing.T) {
	if testing.Short() {
		t.Skip("long: several processes")
	}
	t.Parallel()
	cmds := maps.Clone(actingCmds)
	folder, err := filepath.Abs(filepath.Join("testdata", "released"))
	if err != nil {
		t.Fatal(err)
	}
	cmds["ledger"] = func(ts *testscript.TestScript, neg bool, args []string) {
		if neg || len(args) != 2 {
			ts.Fatalf("usage: ledger NAME CLOCK")
		}
		ts.Check(unpack(filepath.Join(folder, args[0]+".tgz"), ts.MkAbs(".")))
		ts.Setenv(testClock, args[1])
	}
	testscript.Run(t, testscript.Params{
		Dir: folder, RequireExplicitExec: true, RequireUniqueNames: true, ContinueOnError: true, Cmds: cmds,
		Setup: func(env *testscript.Env) error {
			env.Setenv("AMENDS_HOME", filepath.Join(env.WorkDir, "home"))
			return nil
		},
	})
}

// unpack writes the files of an archive below folder, with their modes.
func unpack(archive, folder string) (err error) {
	file, err := os.Open(archive)
	if err != nil {
		return err
	}
	defer file.Close()
	plain, err := gzip.NewReader(file)
	if err != nil {
		return err
	}
	for entries := tar.NewReader(plain); ; {
		h, err := entries.Next()
		if errors.Is(err, io.EOF) {
			return nil
		}
		if err != nil {
			return err
		}
		path := filepath.Join(folder, filepath.FromSlash(h.Name))
		if h.FileInfo().IsDir() {
			err = os.MkdirAll(path, h.FileInfo().Mode().Perm())
		} else {
			var content []byte
			if content, err = io.ReadAll(entries); err == nil {
				err = os.WriteFile(path, content, h.FileInfo().Mode().Perm())
			}
		}
		if err != nil {
			return err
		}
	}
}
