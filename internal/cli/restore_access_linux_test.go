package cli

import (
	"encoding/base32"
	"encoding/json"
	"net/url"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/auth/totp"
	"github.com/amends-ledger/amends/internal/backup/fileset"
	"github.com/amends-ledger/amends/internal/config/connection"
	"github.com/amends-ledger/amends/internal/problem"
)

func TestManualRestoreLocksLoginsWithoutIdentity(t *testing.T) {
	s := newStaffedShop(t, "on")
	s.logInAndPay("amy", "before")
	s.run(0, "backup", s.path("manual"))
	s.loseMachine()
	sets, err := fileset.Sets(s.path("manual"))
	check(t, err)

	p := inTerminal(t, "restore", sets[0].Dir+"0", "--secrets", s.path("key.json"), "--home", s.home, "--lang", "zh-Hans")
	requireTexts(t, p.exits(problem.ExitNotFound), map[string]bool{"请检查路径": true})
	s.run(0, "restore", sets[0].Dir, "--secrets", s.path("key.json"))
	s.run(0, "recover", "--resume", "--force")
	s.service = s.serve()
	if _, err := s.logIn("amy"); err == nil {
		t.Error("a password is still valid")
	}
	if _, tasks := s.health(); !slices.Contains(tasks, "logins") {
		t.Errorf("tasks: %v", tasks)
	}
}

// It follows docs/zh/recover.md.
func TestGuidedRestoreWithLostSecondFactors(t *testing.T) {
	s := newStaffedShop(t, "on")
	s.logInAndPay("amy", "before")
	var factor struct{ Secret string }
	check(t, json.Unmarshal([]byte(s.run(0, "totp", "enroll", "--merchant", "m1", "-o", "json")), &factor))
	secret, err := base32.StdEncoding.DecodeString(factor.Secret)
	check(t, err)
	s.run(0, "totp", "confirm", totp.Code(secret, time.Now()), "--merchant", "m1")
	s.run(0, "backup", s.path("manual"))
	s.loseMachine()

	s.run(0, "restore", s.path("manual"), "--secrets", s.path("key.json"))

	p := inTerminal(t, "restore", "--home", s.home, "--merchant", "m1")
	p.answer("y", "y")
	requireTexts(t, p.exits(problem.ExitIntegrity), map[string]bool{"IDENTITY_LOST": true, "amends anew identity.json": true})
	s.run(0, "anew", "identity.json")
	p = inTerminal(t, "restore", "--home", s.home, "--merchant", "m1")
	p.answer("y", "y")
	p.exits(0)

	s.service = s.serve()
	if _, err := s.logIn("amy"); err == nil {
		t.Error("a password is still valid")
	}
	s.run(0, "totp", "enroll", "--merchant", "m1")
}

// saveBucket saves a connection as the console does, and returns its file.
func (s *staffedShop) saveBucket(networks, secret string) string {
	address, err := url.Parse(s.bucket.Address("shop"))
	check(s.t, err)
	g := connection.GroupNamed(connection.Backup)
	c := connection.Connection{Name: g.NameOf("s3", ""), Kind: "s3", File: g.File(s.home, g.Name)}
	check(s.t, c.Enter(connection.Entry{Networks: networks, Settings: map[string]string{
		"bucket": "backups", "prefix": "shop", "endpoint": address.Query().Get("endpoint"), "region": "us-east-1",
		"key_id": "test-access-key", "key_secret": secret,
	}}, nil))
	check(s.t, c.Replace())
	return c.File
}

func TestGuidedRestoreWithASavedBucket(t *testing.T) {
	for name, c := range map[string]struct {
		networks, secret string
		renewed, warns   bool
	}{
		"working key": {networks: "127.0.0.0/8", secret: "test-secret-key"},
		"revoked key": {networks: "127.0.0.0/8", secret: "revoked", renewed: true},
		"unreachable": {secret: "revoked", warns: true},
	} {
		t.Run(name, func(t *testing.T) {
			s := newStaffedShop(t, "on")
			before, err := os.ReadFile(s.saveBucket(c.networks, c.secret))
			check(t, err)
			s.logInAndPay("amy", "before")
			s.awaitUpload()
			s.loseMachine()
			p := s.restore()
			p.answer("n")
			requireTexts(t, p.exits(0), map[string]bool{"is unavailable": c.warns})
			g := connection.GroupNamed(connection.Backup)
			after, err := os.ReadFile(g.File(s.home, g.Name))
			check(t, err)
			if slices.Equal(before, after) == c.renewed || strings.Contains(string(after), "test-secret-key") {
				t.Errorf("want renewed: %t, and no plain secret, in:\n%s", c.renewed, after)
			}

			s.service = s.serve()
			if !c.warns {
				s.logInAndPay("amy", "after")
			}
			operator := s.as(s.run(0, "token", "issue", "--role", "platform", "--subject", "ops"))
			s.service.until("Health shows the backup's state", func() bool {
				health, err := operator.Health(t.Context())
				failing := slices.ContainsFunc(health.Conditions, func(c types.Condition) bool { return c.Name == "backup_failing" })
				return err == nil && failing == c.warns
			})
		})
	}
}
