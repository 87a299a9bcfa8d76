package manual

import (
	"io/fs"
	"path"
	"slices"
	"strings"
)

//go:generate go test -vet=off -count=1 -run ^TestIndexIsCurrent$ . -update

// readingOrder groups the pages by task, for the sidebar and for docs/README.md. A page belongs to
// the first pattern that it matches, so a new page is listed without an entry here.
var readingOrder = []struct{ title, patterns string }{
	{"manual.start", "start.md concepts.md status.md faq.md"},
	{dailyGroup, "agent.md owner.md books.md audit.md console.md limits.md disputes.md troubleshooting.md"},
	{"manual.live", `operating/install.md operating/configure.md operating/history.md operating/live.md
		operating/rails.md operating/wechat.md operating/alipay.md operating/bank.md operating/sms.md
		operating/claims.md operating/shop-database.md operating/first-day.md operating/backup.md`},
	{"manual.integration", `quickstart.md library.md command-line.md marketplace.md merchant-changes.md pay-panel.md
		order-source.md automated-agents.md webhooks.md events.md analysts.md warehouse.md`},
	{"manual.operating", `operating/README.md operating/monitor.md operating/notices.md operating/recover.md
		operating/upgrade.md changelog.md operating/security.md operating/privacy.md operating/capacity.md
		benchmarks.md operating/workers.md operating/*`},
	{"manual.reference", `reference/rules.md reference/outcomes.md reference/order-numbers.md reference/disputes.md
		reference/console.md reference/files.md reference/accounting.md reference/figures.md
		reference/client.md reference/library.md reference/event-stream.md reference/connections.md
		reference/access.md reference/erasure.md reference/backups.md reference/recovery.md
		reference/costs.md reference/segment-format.md reference/earlier-releases.md
		reference/README.md reference/* *.md`},
	{"manual.internals", "internals/architecture.md internals/*"},
	{chineseGroup, "zh/start.md zh/guide.md zh/faq.md zh/books.md zh/install.md zh/history.md zh/live.md zh/rails.md zh/wechat.md zh/alipay.md zh/sms.md zh/backup.md zh/recover.md zh/*"},
}

const (
	dailyGroup   = "manual.daily"
	chineseGroup = "manual.chinese"
	// previewHeadings fill about three lines below a title in the list of pages.
	previewHeadings = 5
)

type group struct {
	Title string // a message key
	Pages []*page
}

// Has reports whether the named page is in the group.
func (g group) Has(name string) bool {
	return slices.ContainsFunc(g.Pages, func(p *page) bool { return p.Name == name })
}

func groupPages(pages []*page) (groups []group) {
	listed := map[*page]bool{}
	for _, row := range readingOrder {
		g := group{Title: row.title}
		for pattern := range strings.FieldsSeq(row.patterns) {
			for _, p := range pages {
				matches, _ := path.Match(pattern, p.Name) // the patterns are constant and valid
				if matches && !listed[p] {
					listed[p] = true
					g.Pages = append(g.Pages, p)
				}
			}
		}
		groups = append(groups, g)
	}
	return groups
}

// groupsFor puts the pages in the reader's language first.
func (b *book) groupsFor(p *page) []group {
	if !p.inChinese() {
		return b.groups
	}
	i := slices.IndexFunc(b.groups, func(g group) bool { return g.Title == chineseGroup })
	return slices.Concat(b.groups[i:i+1], b.groups[:i], b.groups[i+1:])
}

// Preview returns the headings that describe the page in the list of pages.
func (p *page) Preview() []link { return p.Outline[:min(len(p.Outline), previewHeadings)] }

// Opening describes a page that has no headings.
func (p *page) Opening() string {
	if len(p.sections) == 0 {
		return ""
	}
	return excerpt(p.sections[0].text, 0)
}

// listFolder is the target of a link to a folder, such as that of the schemas.
func listFolder(files fs.FS, name string) (*page, error) {
	entries, err := fs.ReadDir(files, name)
	p := &page{Name: name, Title: name}
	for _, entry := range entries {
		p.Files = append(p.Files, link{entry.Name(), path.Join(Root, name, entry.Name())})
	}
	return p, err
}
