package cli

import (
	"crypto/rand"
	"net/http/httptest"
	"os"
	"path/filepath"
	"testing"

	"github.com/amends-ledger/amends/internal/audit"
	"github.com/amends-ledger/amends/internal/audit/witness"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/config/settings"
	"github.com/amends-ledger/amends/internal/storage/vfs"
)

// countersigned gives a ledger a witness on this machine, and returns the witness's key.
func countersigned(t *testing.T, h datadir.Home) *witness.Key {
	t.Helper()
	secrets, err := h.ReadSecrets()
	if err != nil {
		t.Fatal(err)
	}
	ledger, err := audit.ParseKey(secrets.Checkpoint)
	if err != nil {
		t.Fatal(err)
	}
	secret, err := witness.NewSecret(rand.Reader, "witness.example/w1")
	if err != nil {
		t.Fatal(err)
	}
	signer, err := witness.NewSigner(secret, nil)
	if err != nil {
		t.Fatal(err)
	}
	w, err := witness.New(witness.Options{FS: vfs.NewMem(), Dir: "/", Signer: signer, Logs: []audit.Public{ledger.Public}})
	if err != nil {
		t.Fatal(err)
	}
	server := httptest.NewServer(w)
	t.Cleanup(server.Close)
	config := "audit:\n  witnesses: " + server.URL + " " + signer.Key.String() + "\n"
	if err := os.WriteFile(filepath.Join(string(h), settings.NodeFile), []byte(config), 0o600); err != nil {
		t.Fatal(err)
	}
	return signer.Key
}
