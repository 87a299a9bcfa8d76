package settings

import (
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/internal/config/connection"
)

const pageHead = `<!-- Written by AMENDS_UPDATE=1 go test ./internal/config/settings -run ConfigurationPage. Change table.go, not this page. -->

# Settings

Flags override environment variables, which override the configuration file, which overrides the defaults. The file is ~amends.yaml~ in the
data directory, or the one that ~--config~ names; each dot in a setting's name is a level of nesting. ~amends config show --source~ prints the
source of each value, and ~amends config check~ validates them. [Configure](../operating/configure.md) has examples.

A setting belongs to one node, to the [cluster](../operating/cluster.md#shared-settings) or to the [ledger](../operating/configure.md#settings-of-the-ledger).
"At once" is about the ledger's own file: a node reads its configuration file only when it starts.
Rows that name a file are connections: they apply on [saving in the console](connections.md#saving-in-the-console), and otherwise at a restart.
Their secrets are references, or encrypted with ~secrets.json~.

| setting | flag | environment | default | description | belongs to | secret | applies | in a backup | on going live |
|---|---|---|---|---|---|---|---|---|---|
`

func TestConfigurationPage(t *testing.T) {
	const file = "../../../docs/reference/configuration.md"
	page := pageHead
	yes, live := map[bool]string{true: "yes", false: "no"}, map[bool]string{true: "applied", false: "kept"}
	for _, s := range Table {
		if s.Applies == OnSave {
			s.Name = "~" + s.File + "~"
		}
		page += fmt.Sprintf("| %s | ~%s~ | ~%s~ | %s | %s | %s | %s | %s | %s | %s |\n",
			s.Name, s.Flag, s.Env, s.Default, s.Meaning, s.Scope, yes[s.Secret], s.Applies, yes[s.BackedUp], live[s.Staged])
	}
	page = strings.NewReplacer("~~", "", "~", "`").Replace(page)
	if os.Getenv("AMENDS_UPDATE") != "" {
		must(t, os.WriteFile(file, []byte(page), 0o644))
	}
	if got, err := os.ReadFile(file); err != nil || string(got) != page {
		t.Errorf("%s is stale (%v): AMENDS_UPDATE=1 go test ./internal/config/settings -run ConfigurationPage", file, err)
	}
}

func TestTableIsComplete(t *testing.T) {
	for _, s := range Table {
		if s.Scope == "" || s.File == "" || s.Applies == "" {
			t.Errorf("%s has no rule", s.Name)
		}
		if s.Secret && s.Applies != OnSave && (s.BackedUp || strings.Contains(s.Redact("nats://user:hunter2@host"), "hunter2")) {
			t.Errorf("the password of %s is backed up or shown", s.Name)
		}
	}
	for _, g := range connection.Groups() {
		if Named(g.Name).File != g.File("", "*") {
			t.Errorf("the group %s has no row with its file", g.Name)
		}
	}
}
