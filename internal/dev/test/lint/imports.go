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
	"rails/sandbox rails/alipay rails/bank rails/wechat sms/aliyun sms/tencent sms/webhook internal/payout/inbox"

// application is the layers that assemble a ledger.
const application = tools + " " + programs + " " + node

// layerRules add to the order of the layers. The first rule that an import breaks is reported.
var layerRules = []layerRule{
	{from: "domain", deny: ".", tests: true, why: "a decision must be replayable from the domain alone"},
	{from: ".", except: tools, deny: "root", why: "the root package is the entry point of other programs"},
	{from: ".", except: application, deny: programs + " " + node, allow: "root", tests: true, why: "libraries do not import the application"},
	{from: ground, except: "internal/text/explain", deny: ".", allow: ground, why: "the ground knows nothing of payouts"},
	{from: "eventstore internal/eventlog", deny: ".", allow: "eventstore internal/eventlog " + ground, why: "an event store deals in bytes"},
	{
		from: "ledger", deny: ".", allow: "domain eventstore internal/eventlog " + ground,
		why: "the ledger does not depend on what reads or reports to it",
	},
	{from: ".", except: application, deny: adapters, why: "only the application chooses an adapter"},
	{from: contracts, deny: ".", allow: "api/types", why: "clients know only the wire format"},
	{
		from: "internal/console internal/importer internal/books/statementfile",
		deny: "internal/api eventstore ledger projections internal/orders internal/privacy/vault", allow: "internal/orders/article internal/orders/orderno internal/orders/shop",
		why: "the console and its imports work through the API and its authorization",
	},
	{
		from: "internal/console/screens internal/console/parts", deny: "internal/console/screens", tests: true,
		why: "what two screens share belongs in internal/console/parts",
	},
}

// checkImports applies layerRules and the order of the layers. Test helper packages (NAMEtest) may import anything.
func checkImports(t *Tree) (out []Finding) {
	for _, p := range t.Packages {
		for _, f := range p.Files {
			if strings.HasSuffix(path.Base(p.Dir), "test") && !f.Test() {
				continue
			}
			for _, spec := range f.Go.Imports {
				imported, _ := strconv.Unquote(spec.Path.Value)
				if !f.Test() && under(subjects+" "+core, p.Dir) && under("github.com/danielgtaylor/huma github.com/spf13/cobra", imported) {
					out = append(out, t.at(spec.Pos(), "%s may not import %s: a workflow knows neither HTTP nor the command line", p.Dir, imported))
				}
				dir, ours := t.ours(imported)
				if !ours || dir == p.Dir {
					continue
				}
				if i := slices.IndexFunc(layerRules, func(r layerRule) bool { return (r.tests || !f.Test()) && r.forbids(p.Dir, dir) }); i >= 0 {
					out = append(out, t.at(spec.Pos(), "%s may not import %s: %s", p.Dir, dir, layerRules[i].why))
				} else if from, to := layerOf(p.Dir), layerOf(dir); !f.Test() && to >= 0 && to < from {
					out = append(out, t.at(spec.Pos(), "%s may not import %s: the layer %s is below %s", p.Dir, dir, layers[from].name, layers[to].name))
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
