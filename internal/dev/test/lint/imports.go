package lint

import (
	"path"
	"slices"
	"strconv"
	"strings"
)

// A layerRule forbids some imports. Its lists hold folders, separated by spaces: each stands for
// itself and everything below it, "." for the whole module, and "root" for the package at its root.
type layerRule struct {
	from, except string // the packages that the rule applies to
	deny, allow  string // what they may not import, and the exceptions
	tests        bool   // it applies to test files too
	why          string
}

const adapters = "eventstore/segment eventstore/jetstream eventstore/kurrent " +
	"rails/sandbox rails/alipay rails/bank rails/wechat sms/aliyun sms/tencent sms/webhook sms/inbox"

const components = "internal/app/backups internal/app/claims internal/app/clockwatch internal/app/datadir internal/app/feedlag internal/app/history internal/app/level internal/app/live " +
	"internal/app/logcopy internal/app/replication internal/app/rollback internal/app/settings"

// layerRules are the layers of docs/internals/architecture.md. The first rule that an import breaks is reported.
var layerRules = []layerRule{
	{from: "domain", deny: ".", tests: true, why: "a decision must be replayable from the domain alone"},
	{from: ".", except: "internal/dev", deny: "internal/dev", why: "development tools are not part of the product"},
	{from: ".", except: "internal/dev", deny: "root", why: "the root package is the entry point of other programs"},
	{from: ".", except: "root cmd internal/app internal/dev", deny: "internal/app", tests: true, why: "libraries do not import the application"},
	{
		from: "internal", except: "internal/app internal/dev internal/sample internal/workflow", deny: ".", allow: "internal eventstore",
		why: "storage, format and system packages know nothing of payouts",
	},
	{from: components, deny: "internal/app/node internal/app/server internal/app/cli", why: "a node assembles its components, which know nothing of it"},
	{from: "internal/workflow", deny: "api console", allow: "api/types api/identity api/totp", why: "a workflow knows nothing of its callers"},
	{from: "eventstore", deny: ".", allow: "eventstore internal", why: "an event store deals in bytes"},
	{from: "ledger", deny: ".", allow: "ledger domain eventstore internal", why: "the ledger does not depend on what reads or reports to it"},
	{from: ".", except: "cmd internal/app internal/dev", deny: adapters, why: "only the application chooses an adapter"},
	{from: "client api/types deploy", deny: ".", allow: "api/types", why: "clients know only the wire format"},
	{
		from: "console", deny: "api eventstore ledger orders projections vault", allow: "api/types api/access",
		why: "the console works through the API and its authorization",
	},
	{
		from: "internal/workflow/importer internal/workflow/statementfile", deny: "api eventstore ledger orders projections vault", allow: "api/types",
		why: "the console imports files with it, so it works through the API too",
	},
}

// checkImports applies layerRules. Test helper packages (NAMEtest) may import anything.
func checkImports(t *Tree) (out []Finding) {
	for _, p := range t.Packages {
		for _, f := range p.Files {
			if strings.HasSuffix(path.Base(p.Dir), "test") && !f.Test() {
				continue
			}
			for _, spec := range f.Go.Imports {
				imported, _ := strconv.Unquote(spec.Path.Value)
				if !f.Test() && under("internal/workflow", p.Dir) && under("github.com/danielgtaylor/huma github.com/spf13/cobra", imported) {
					out = append(out, t.at(spec.Pos(), "%s may not import %s: a workflow knows neither HTTP nor the command line", p.Dir, imported))
				}
				dir, ours := t.ours(imported)
				if !ours || dir == p.Dir {
					continue
				}
				if i := slices.IndexFunc(layerRules, func(r layerRule) bool { return (r.tests || !f.Test()) && r.forbids(p.Dir, dir) }); i >= 0 {
					out = append(out, t.at(spec.Pos(), "%s may not import %s: %s", p.Dir, dir, layerRules[i].why))
				}
			}
		}
	}
	return out
}

func (r layerRule) forbids(importer, imported string) bool {
	return under(r.from, importer) && !under(r.except, importer) && under(r.deny, imported) && !under(r.allow, imported)
}

func under(folders, dir string) bool {
	return slices.ContainsFunc(strings.Fields(folders), func(folder string) bool {
		return folder == "." || folder == "root" && dir == "." || strings.HasPrefix(dir+"/", folder+"/")
	})
}
