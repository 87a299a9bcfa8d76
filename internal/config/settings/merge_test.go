package settings

import (
	"cmp"
	"context"
	"errors"
	"io"
	"os"
	"path/filepath"
	"testing"

	"github.com/amends-ledger/amends/internal/config/connection"
	"github.com/amends-ledger/amends/internal/problem"
)

func must(t *testing.T, errs ...error) {
	t.Helper()
	if err := errors.Join(errs...); err != nil {
		t.Fatal(err)
	}
}

func TestMerge(t *testing.T) {
	const none, removed = "(no file)", "(not in the file)"
	for name, c := range map[string]struct {
		before, stored, own string // the node's value at its last start, the shared one, and the node's now
		want, code          string
	}{
		"first node":             {before: none, stored: removed, own: "30", want: "30"},
		"new node":               {before: none, stored: "30", own: none, want: "30"},
		"same on both":           {before: none, stored: "30", own: "30", want: "30"},
		"new node that differs":  {before: none, stored: "30", own: "90", want: "30", code: CodeDiffer},
		"edited":                 {before: "30", stored: "30", own: "90", want: "90"},
		"outdated node restarts": {before: "30", stored: "90", own: "30", want: "90"},
		"removed":                {before: "30", stored: "30", own: removed},
		"outdated value removed": {before: "30", stored: "90", own: removed, want: "90"},
		"file deleted":           {before: "30", stored: "30", own: none, want: "30"},
	} {
		for _, s := range []Setting{Named("nats.megabytes"), Named("privacy.retention_days")} {
			t.Run(name+"/"+s.Name, func(t *testing.T) {
				dir := t.TempDir()
				write := func(file, value string) {
					if value == removed {
						must(t, writeShared(file, nil))
					} else if value != none {
						must(t, writeShared(file, map[string]given{s.Name: {Value: value}}))
					}
				}
				start := func(value string) *Config {
					file := filepath.Join(t.TempDir(), NodeFile)
					write(file, value)
					own, err := Embedded(file, nil)
					must(t, err)
					return own
				}
				if c.before != none {
					must(t, start(c.before).Export(dir, true))
				}
				write(filepath.Join(dir, s.File), c.stored)
				own := start(c.own)
				if err := own.Export(dir, true); (err != nil) != (c.code != "") || err != nil && problem.Of(err).Code != c.code {
					t.Errorf("got %v, want the code %q", err, c.code)
				}
				shared, err := readShared(dir, s.Rule, nil)
				must(t, err, own.Inherit(Load(dir), true, nil))
				uses := cmp.Or(c.want, s.Default)
				if s.Scope == Cluster && c.own != none && c.own != removed {
					uses = c.own
				}
				if got := shared.Values[s.Name].Value; got != c.want || own.Text(s.Name) != uses {
					t.Errorf("%q is shared and the node uses %q, want %q and %q", got, own.Text(s.Name), c.want, uses)
				}
				if must(t, start("7").Export(dir, false)); s.Scope == Ledger && Load(dir).ledger.Values[s.Name].Value != "7" {
					t.Error("a single node's value does not replace the ledger's")
				}
			})
		}
	}
}

func TestSharedFilesRefuseOtherSettings(t *testing.T) {
	for _, s := range []Setting{Named("audit.detect"), Named("claims.url")} {
		for _, text := range []string{"serve: {listen: 'localhost:1'}", "lang: en", "audit: {detect: on}\nprivacy: {retention_days: 1}"} {
			dir := t.TempDir()
			if must(t, os.WriteFile(filepath.Join(dir, s.File), []byte(text), 0o600)); s.Validate(dir) == nil {
				t.Errorf("%s accepts %q", s.File, text)
			}
		}
	}
}

func TestUnrecordedChangeIsNotSaved(t *testing.T) {
	c := &connection.Connection{Kind: "claims", Settings: map[string]string{"url": "https://pay.shop.example"}}
	err := Save(t.Context(), c, Change{
		Dir: t.TempDir(), Sync: func(context.Context) error { return nil },
		Prepare: func(*connection.Connection) error { return nil }, Record: func(string) error { return io.ErrClosedPipe },
	})
	if _, absent := os.Stat(c.File); !errors.Is(err, io.ErrClosedPipe) || absent == nil {
		t.Errorf("got %v; the file: %v", err, absent)
	}
}
