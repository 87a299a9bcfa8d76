//go:build long

package cli

import (
	"bytes"
	"encoding/base32"
	"encoding/json"
	"os"
	"path/filepath"
	"reflect"
	"runtime"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/auth/totp"
)

// accessCommands run in this order, without a server. $name is a field of an earlier command's output.
var accessCommands = []struct {
	command, args string
	action        domain.AccessAction
}{
	{"token issue", "--role auditor --subject eve", domain.AccessTokenIssued},
	{"token revoke", "$id", domain.AccessTokenRevoked},
	{"token revoke", "--subject eve", domain.AccessAllRevoked},
	{"token keys rotate", "", domain.AccessKeyRotated},
	{"token keys revoke", "$key", domain.AccessKeyRevoked},
	{"totp enroll", "--merchant m1", domain.AccessFactorStarted},
	{"totp confirm", "--merchant m1 $code", domain.AccessFactorEnrolled},
	{"totp rm", "--merchant m1", domain.AccessFactorRemoved},
	{"user invite", "auditor eve", domain.AccessInvited},
	{"user rm", "auditor eve", domain.AccessRoleRemoved},
	{"backup key", "$recovery", domain.AccessRecoveryKeyShown},
}

// commandsOutsideTheLog says why the other commands that open the data directory themselves need no
// event. All remaining commands call routes, which TestEveryDecisionNamesItsPerson in package api covers.
var commandsOutsideTheLog = map[string][]string{
	"it only reads":                    {"token ls", "token check", "token keys ls", "totp ls", "totp verify", "config check", "config reference", "config show"},
	"it checks data or connections":    {"fsck", "doctor", "rails test", "audit witness", "backup ls", "backup verify", "notices ls", "notices test", "sms show", "sms test"},
	"it maintains derived data":        {"projections ls", "projections rebuild", "projections verify"},
	"it runs the service":              {"serve", "worker", "clock confirm"},
	"it moves or resets the whole log": {"anew", "restore", "history accept", "store copy"},
	"it pays nobody":                   {"backfill", "bench", "demo", "simulate"},
	"it edits settings, which choose providers but no payee, amount or role": {"config push", "config rm", "notices add", "rails add", "sms add", "backup confirm"},
}

func TestEveryAccessCommandNamesTheOperator(t *testing.T) {
	if testing.Short() {
		t.Skip("long: several processes")
	}
	var listed []string
	for _, names := range commandsOutsideTheLog {
		listed = append(listed, names...)
	}
	home, values := filepath.Join(t.TempDir(), "ledger"), map[string]string{}
	run := func(line string) []byte {
		t.Helper()
		code, out, errs := amends(t, 0, append(strings.Fields(os.Expand(line, func(name string) string { return values[name] })), "--home", home)...)
		if code != 0 {
			t.Fatalf("%s: exit code %d: %s", line, code, errs)
		}
		return out
	}
	values["recovery"] = filepath.Join(t.TempDir(), "recovery-key.json")
	values["policy"] = filepath.Join(t.TempDir(), "policy.yaml")
	if err := os.WriteFile(values["policy"], run("policy show --template"), 0o600); err != nil {
		t.Fatal(err)
	}
	run("policy publish $policy") // creates the ledger
	for _, c := range accessCommands {
		listed = append(listed, c.command)
		_ = json.Unmarshal(run(c.command+" -o json "+c.args), &values) // only string fields are needed
		secret, _ := base32.StdEncoding.DecodeString(values["secret"])
		values["code"] = totp.Code(secret, time.Now())
	}
	events := slices.Collect(bytes.Lines(run("events ls --type AccessChanged -o jsonl")))
	if len(events) != len(accessCommands) {
		t.Fatalf("%d commands made these events:\n%s", len(accessCommands), events)
	}
	for i, c := range accessCommands {
		var e struct {
			Person string
			Data   domain.AccessChanged
		}
		if err := json.Unmarshal(events[i], &e); err != nil || e.Person != domain.PersonOperator || e.Data.Action != c.action || e.Data.Interface != "cli" {
			t.Errorf("%s: want %s by the operator, got %s (%v)", c.command, c.action, events[i], err)
		}
	}
	for _, cmd := range withSubcommands(helpTree()) {
		name := strings.TrimPrefix(cmd.CommandPath(), "amends ")
		if !cmd.HasSubCommands() && strings.Contains(runtime.FuncForPC(reflect.ValueOf(cmd.RunE).Pointer()).Name(), "/operate.") && !slices.Contains(listed, name) {
			t.Errorf("add %q to accessCommands or to commandsOutsideTheLog", name)
		}
	}
}
