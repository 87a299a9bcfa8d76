package datadir

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

const partsPageHead = `<!-- Written by AMENDS_UPDATE=1 go test ./internal/config/datadir -run DataDirectoryPage. Change parts_table.go, not this page. -->

# Data directory

These are the files in the directory that ` + "`--home`" + ` names. ` + "`amends fsck` and `amends backup`" + ` report any other entry of that directory, and backups omit it.

| class | meaning |
|---|---|
| source of truth | Nothing can rebuild it. It is in every [backup](../operating/backup.md). |
| secret | Nothing can rebuild it. It is backed up only with ` + "`--with-secrets`" + `; otherwise keep a copy elsewhere. |
| configuration | Written by the operator or by a command. Backed up unless it may contain passwords. |
| derived | Rebuilt at the next start. It may be deleted while nothing runs. |
| temporary | Concerns only this machine or process. Except for going-live, it may be deleted while nothing runs. |

When [several nodes](../operating/cluster.md) share a PostgreSQL database, the parts marked "yes" in the last column are stored there, and only the database's own backup has them. Of those marked "replicated", each node also has a copy.

| path | class | contents | in a backup | on going live | check of ` + "`fsck`" + ` | PostgreSQL |
|---|---|---|---|---|---|---|
`

func partsPage() string {
	var parts, resets strings.Builder
	for _, p := range Home("").Parts() {
		backedUp, shared := "no", ""
		switch {
		case p.BackedUp(false):
			backedUp = "yes"
		case p.BackedUp(true):
			backedUp = "with `--with-secrets`"
		case p.Excluded != "":
			backedUp = "no: " + p.Excluded
		}
		if p.Shared {
			shared = "yes"
		}
		if p.Replicated {
			shared = "replicated"
		}
		fmt.Fprintf(&parts, "| `%s` | %s | %s | %s | %s | %s | %s |\n", p.Name, p.Class, p.About, backedUp, p.Live, p.Check, shared)
		if p.Reset.Name != "" {
			fmt.Fprintf(&resets, "| `amends anew %s` | %s |\n", p.Reset.Name, p.Reset.Cost)
		}
	}
	return partsPageHead + parts.String() + "\n## Reinitialize a lost part\n\nUse these only if no backup has the part.\n\n| command | consequence |\n|---|---|\n" + resets.String()
}

func TestDataDirectoryPage(t *testing.T) {
	const name = "../../../docs/reference/data-directory.md"
	want := partsPage()
	if os.Getenv("AMENDS_UPDATE") != "" {
		if err := os.WriteFile(name, []byte(want), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	if got, err := os.ReadFile(name); err != nil || string(got) != want {
		t.Errorf("%s is stale (%v): AMENDS_UPDATE=1 go test ./internal/config/datadir -run DataDirectoryPage", name, err)
	}
}

func TestEveryPartStatesItsFate(t *testing.T) {
	for _, p := range Relative.Parts() {
		if p.Live == "" || p.Class == Derived && p.Name != "nats" && p.Live != Deleted { // NATS has the durable consumers
			t.Errorf("%s has Live %q: state what going live does with it; a derived part is Deleted", p.Name, p.Live)
		}
	}
}

func TestGoingLiveDeletesWhatTheTableStates(t *testing.T) {
	h := Home(t.TempDir())
	file := func(p Part) string { return h.Path(strings.ReplaceAll(p.Name, "*", "x")) }
	for _, p := range h.Parts() {
		if err := errors.Join(os.MkdirAll(filepath.Dir(file(p)), 0o700), os.WriteFile(file(p), nil, 0o600)); err != nil {
			t.Fatal(err)
		}
	}
	if err := h.removeSandboxParts(); err != nil {
		t.Fatal(err)
	}
	for _, p := range h.Parts() {
		if exists := PathExists(file(p)); exists == (p.Live == Deleted) {
			t.Errorf("%s is %s, but exists: %t", p.Name, p.Live, exists)
		}
	}
}
