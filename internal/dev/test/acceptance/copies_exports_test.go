//go:build long

package acceptance

import (
	"bytes"
	"encoding/json"
	"fmt"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
)

func (s *copiedShop) manualPage(name string) string {
	text, err := os.ReadFile("../../../../docs/" + name)
	s.must(err)
	return string(text)
}

func codeBlocks(page, language string) (all []string) {
	for _, found := range regexp.MustCompile("(?s)```"+language+"\n(.*?)```").FindAllStringSubmatch(page, -1) {
		all = append(all, found[1])
	}
	return all
}

// warehouse takes its commands and the keys of its tables from docs/warehouse.md.
type warehouse struct {
	s       *copiedShop
	scripts []string // the set-up, and last the daily job
	keys    map[string][]string
}

func newWarehouse(s *copiedShop) *warehouse {
	page := s.manualPage("warehouse.md")
	w := &warehouse{s: s, scripts: codeBlocks(page, "sh"), keys: map[string][]string{}}
	for _, row := range regexp.MustCompile("(?m)^\\| `([a-z]+)` \\|.*\\| `(.*)` \\|$").FindAllStringSubmatch(page, -1) {
		w.keys[row[1]] = strings.Split(row[2], "`, `")
	}
	if len(w.keys) != 4 {
		s.t.Fatalf("the page has the keys %v", w.keys)
	}
	s.must(os.Symlink(s.command(s.t.Context()).Path, filepath.Join(s.dir, program)))
	w.setUp()
	return w
}

func (w *warehouse) setUp() { w.shell(strings.Join(w.scripts[:len(w.scripts)-1], "")) }

func (w *warehouse) load() (printed string) { return w.shell(w.scripts[len(w.scripts)-1]) }

func (w *warehouse) shell(script string) string {
	s := w.s
	cmd := exec.CommandContext(s.waiting(), "sh", "-ec", script)
	cmd.Dir = s.dir
	cmd.Env = append(s.command(s.t.Context()).Env, "PATH="+s.dir+":"+os.Getenv("PATH"), "LEDGER_URL="+s.service.url, "FORMAT=jsonl")
	out, err := cmd.CombinedOutput()
	if err != nil {
		s.t.Fatalf("%s: %v\n%s", script, err, out)
	}
	return string(out)
}

func (w *warehouse) merge(table, pattern string) map[string]object {
	files, err := filepath.Glob(filepath.Join(w.s.dir, pattern))
	w.s.must(err)
	rows := map[string]object{}
	for _, file := range files {
		content, err := os.ReadFile(file)
		w.s.must(err)
		for line := range bytes.Lines(content) {
			var row object
			w.s.must(json.Unmarshal(line, &row))
			key := ""
			for _, column := range w.keys[table] {
				key += fmt.Sprint(row[column], " ")
			}
			if table == "wallet" && rows[key] != nil {
				w.s.t.Errorf("%s repeats the entry %s", file, key)
			}
			rows[key] = row
		}
	}
	return rows
}

func (w *warehouse) table(name string) map[string]object { return w.merge(name, name+"/*.jsonl") }

func (w *warehouse) fullExport(table string) map[string]object {
	w.s.run("export", table, "-f", "full.jsonl")
	rows := w.merge(table, "full.jsonl")
	if table == "events" { // an export is an event itself, so the log has grown since the job
		manifests, err := filepath.Glob(filepath.Join(w.s.dir, "events/*.manifest.json"))
		w.s.must(err)
		var loaded struct{ Position float64 }
		w.s.must(json.Unmarshal(w.s.read("events/"+filepath.Base(manifests[len(manifests)-1])), &loaded))
		maps.DeleteFunc(rows, func(_ string, row object) bool { return row["position"].(float64) > loaded.Position })
	}
	return rows
}

func (w *warehouse) figures() copyFigures {
	f := copyFigures{Net: dailyNet{}}
	for _, entry := range w.table("wallet") {
		f.Net.add(entry["day"].(string), entry["net"].(string))
	}
	for _, payout := range w.table("payouts") {
		if payout["unpaid_since"] != nil {
			f.Unpaid = append(f.Unpaid, payout["payout_no"].(string))
		}
	}
	return f
}
