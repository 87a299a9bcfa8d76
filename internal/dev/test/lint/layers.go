package lint

import (
	"slices"
	"strings"
)

// The folders of each layer, written as in a layerRule.
const (
	tools      = "internal/dev"
	programs   = "root cmd internal/cli internal/server internal/demo internal/bench"
	node       = "internal/node internal/config internal/problem internal/claims internal/backup internal/restore internal/cluster internal/health"
	interfaces = "internal/api internal/console"
	subjects   = "internal/payout internal/orders internal/policy internal/books internal/dispute internal/audit " +
		"internal/privacy internal/auth internal/feed internal/report internal/importer internal/backfill"
	core      = "ledger eventstore projections rails sms audit internal/eventlog internal/derive internal/workflow"
	ground    = "internal/storage internal/sheet internal/text internal/account internal/network internal/clock"
	contracts = "domain api client docs deploy"
)

type layer struct{ name, folders string }

// layers are those of the architecture page, from the top. A package imports its own layer and those below it.
var layers = []layer{
	{"tools", tools},
	{"programs", programs},
	{"node", node},
	{"interfaces", interfaces},
	{"subjects", subjects},
	{"core", core},
	{"ground", ground},
	{"contracts", contracts},
}

// layerOf returns the index of a package's layer, or -1.
func layerOf(dir string) int {
	return slices.IndexFunc(layers, func(l layer) bool { return under(l.folders, dir) })
}

const architecturePage = "docs/internals/architecture.md"

// checkArchitecture requires each top-level folder with Go code, and each of internal, to be in a layer.
// Its doc.go and its row on the architecture page must name that layer.
func checkArchitecture(t *Tree) (out []Finding) {
	rows := slices.Collect(strings.Lines(strings.ToLower(t.textOf(architecturePage))))
	for _, folder := range t.mainFolders() {
		i, doc := layerOf(folder), folder+"/doc.go"
		if i < 0 {
			out = append(out, Finding{doc, 1, "add " + folder + " to a layer in internal/dev/test/lint/layers.go"})
			continue
		}
		name := layers[i].name
		if overview := strings.ReplaceAll(t.textOf(doc), "\n//", ""); !strings.Contains(overview, "the layer "+name) {
			out = append(out, Finding{doc, 1, "say what the folder is for, where to start, and what it may import in the layer " + name})
		}
		lists := func(row string) bool {
			cells := strings.Split(row, "|")
			if len(cells) < 4 || strings.TrimSpace(cells[1]) != name {
				return false
			}
			if below, ok := strings.CutPrefix(folder, "internal/"); ok {
				return strings.Contains(cells[3], "`"+below+"`")
			}
			return strings.Contains(cells[2], "`"+folder+"`")
		}
		if !slices.ContainsFunc(rows, lists) {
			out = append(out, Finding{architecturePage, 1, "list " + folder + " in the layer " + name})
		}
	}
	return out
}

// mainFolders are the top-level folders with Go code, and in place of internal those below it.
func (t *Tree) mainFolders() (folders []string) {
	for _, p := range t.Packages {
		top, rest, _ := strings.Cut(p.Dir, "/")
		below, _, _ := strings.Cut(rest, "/")
		switch {
		case top == "." || p.Dir == "internal":
		case top == "internal":
			folders = append(folders, top+"/"+below)
		default:
			folders = append(folders, top)
		}
	}
	slices.Sort(folders)
	return slices.Compact(folders)
}

func (t *Tree) textOf(name string) string {
	if i := slices.IndexFunc(t.Files, func(f *File) bool { return f.Name == name }); i >= 0 {
		return string(t.Files[i].Text)
	}
	return ""
}
