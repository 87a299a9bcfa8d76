package main

import (
	"archive/tar"
	"bytes"
	"cmp"
	"compress/gzip"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
)

// target is a system that is built for.
type target struct {
	system, processor string
	binary            string // where it is
}

// build compiles the program. It has no paths, no times and no build id in it, and is
// made for the oldest processors of their kind, whatever the surroundings say.
func (r *release) build(ctx context.Context, name string) (*target, error) {
	system, processor, ok := strings.Cut(name, "/")
	if !ok {
		return nil, errors.New("a target is SYSTEM/PROCESSOR, such as linux/amd64")
	}
	t := &target{system: system, processor: processor, binary: filepath.Join(r.work, system+"-"+processor, "amends")}
	cmd := exec.CommandContext(ctx, cmp.Or(os.Getenv("GO"), "go"), "build", "-trimpath", "-buildvcs=false", "-pgo=cmd/amends/service.pgo",
		"-ldflags", "-s -w -buildid= -X main.version="+r.version, "-o", t.binary, "./cmd/amends")
	cmd.Dir = r.source
	cmd.Env = append(os.Environ(), "CGO_ENABLED=0", "GOOS="+system, "GOARCH="+processor, "GOAMD64=v1", "GOARM64=v8.0", "GOFLAGS=", "GOEXPERIMENT=", "GOWORK=off")
	cmd.Stderr = os.Stderr
	return t, cmd.Run()
}

// item is a file or, without a source, a folder of an archive.
type item struct {
	name, source string
	mode         int64
	owner        int
}

// archive packs the program with its licence and what operators need.
func (r *release) archive(t *target) error {
	top := fmt.Sprintf("amends-%s-%s-%s", r.version, t.system, t.processor)
	items := []item{{name: top + "/amends", source: t.binary, mode: 0o755}}
	for _, name := range []string{
		"LICENSE", "CHANGELOG.md", "deploy/amends.service", "deploy/amends.yaml", "deploy/nginx.conf", "deploy/Caddyfile", "deploy/haproxy.cfg", "deploy/grafana-dashboard.json", "deploy/prometheus-rules.yml",
	} {
		items = append(items, item{name: top + "/" + name, source: filepath.Join(r.source, name), mode: 0o644})
	}
	shops, err := os.ReadDir(filepath.Join(r.source, "deploy", "shops"))
	if err != nil {
		return err
	}
	for _, file := range shops {
		name, mode := "deploy/shops/"+file.Name(), int64(0o644)
		if filepath.Ext(name) == "" { // the script
			mode = 0o755
		}
		items = append(items, item{name: top + "/" + name, source: filepath.Join(r.source, name), mode: mode})
	}
	return r.file(top+".tar.gz", func(w io.Writer) error {
		packed := gzip.NewWriter(w)
		return errors.Join(writeTar(packed, items), packed.Close())
	})
}

// writeTar writes an archive that depends on the items alone.
func writeTar(w io.Writer, items []item) error {
	out := tar.NewWriter(w)
	for _, i := range items {
		h := &tar.Header{Typeflag: tar.TypeDir, Name: i.name, Mode: i.mode, Uid: i.owner, Gid: i.owner, ModTime: made, Format: tar.FormatPAX}
		var content []byte
		if i.source != "" {
			var err error
			if content, err = os.ReadFile(i.source); err != nil {
				return err
			}
			h.Typeflag, h.Size = tar.TypeReg, int64(len(content))
		}
		if err := out.WriteHeader(h); err != nil {
			return err
		}
		if _, err := io.Copy(out, bytes.NewReader(content)); err != nil {
			return err
		}
	}
	return out.Close()
}
