package fsck

import (
	"errors"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/dev/test/projtest"
	"github.com/amends-ledger/amends/internal/dev/test/testpolicy"
	"github.com/amends-ledger/amends/internal/feed/bus/natstest"
	"github.com/amends-ledger/amends/internal/node"
	"github.com/amends-ledger/amends/internal/privacy/vault"
	"github.com/amends-ledger/amends/internal/storage/pgsql"
	"github.com/amends-ledger/amends/ledger"
)

func TestMain(m *testing.M) {
	natstest.Serve()
	code := m.Run()
	projtest.StopPostgres()
	os.Exit(code)
}

// What nodes share in a database is looked at there: an event that names somebody whom the
// vault does not have is found, and nothing is called lost that the folder need not have. Nor is
// any of it begun anew in the folder.
func TestSharedVault(t *testing.T) {
	if testing.Short() {
		t.Skip("long: large input")
	}
	address := projtest.PostgresURL(t)
	h := datadir.Home(t.TempDir())
	m, err := node.Open(t.Context(), h, node.Options{Store: datadir.Engine{Address: natstest.New(t).URL}, Views: address})
	if err != nil {
		t.Fatal(err)
	}
	defer func() {
		if err := m.Close(); err != nil {
			t.Error(err)
		}
	}()
	owner, err := m.Vault.Issue(t.Context(), vault.Phone, "13812345678")
	if err != nil {
		t.Fatal(err)
	}
	do(t, m, "", domain.PublishPolicy{Name: "one", Policy: testpolicy.Plain("CNY")})
	do(t, m, "m1", domain.RegisterMerchant{
		Profile: domain.Profile{Zone: "Asia/Shanghai", Currency: "CNY", Policy: "one"}, Owner: domain.Operator{ID: "boss", Phone: owner[0]},
	})
	look := func() *Report {
		t.Helper()
		name, err := m.Backups(h).FreezeWithin(t.Context(), false)
		if err != nil {
			t.Fatal(err)
		}
		r, err := Inspect(t.Context(), datadir.Home(string(h)+"/"+name), h, Options{Quick: true})
		if err != nil {
			t.Fatal(err)
		}
		return r
	}
	vaultOf := func(r *Report) Check {
		i := slices.IndexFunc(r.Checks, func(c Check) bool { return c.Check == "vault" })
		if i < 0 {
			t.Fatalf("nothing is said of the vault: %+v", r.Checks)
		}
		return r.Checks[i]
	}
	if r := look(); !r.OK || !strings.HasPrefix(vaultOf(r).What, "1 pseudonyms") {
		t.Errorf("a sound ledger: %+v", r.Checks)
	}
	db, err := pgsql.OpenShared(t.Context(), address)
	if err != nil {
		t.Fatal(err)
	}
	defer db.Close()
	if err := db.Make(t.Context(), `DELETE FROM ~persons`); err != nil {
		t.Fatal(err)
	}
	if r := look(); r.OK || vaultOf(r).State != Damaged {
		t.Errorf("a vault that has lost somebody: %+v", r.Checks)
	}
	for _, part := range h.Parts() {
		if !slices.Contains([]string{"vault.db", "orders.db", "webhooks.db", "totp.json", "identity.json"}, part.Name) {
			continue
		}
		if err := h.Reinitialize(t.Context(), part); !errors.Is(err, datadir.ErrShared) {
			t.Errorf("%s is begun anew: %v", part.Name, err)
		}
	}
}

func do(t *testing.T, m *node.Node, merchant string, c domain.Command) {
	t.Helper()
	r, err := m.Ledger.Do(t.Context(), ledger.Request{Merchant: merchant, Key: "k", Actor: domain.Actor{Role: domain.RolePlatform}, Command: c})
	if err != nil || len(r.Events) == 0 {
		t.Fatalf("%+v, %v", r, err)
	}
}
