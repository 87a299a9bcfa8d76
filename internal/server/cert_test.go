package server

import (
	"os"
	"path/filepath"
	"testing"
	"testing/synctest"
	"time"

	"github.com/amends-ledger/amends/internal/dev/test/selfsigned"
)

// A certificate that was renewed is shown without a restart, and one that can't be read
// is no reason to show none.
func TestRenewedCertificate(t *testing.T) {
	dir := t.TempDir()
	c := &renewedCert{cert: filepath.Join(dir, "cert.pem"), key: filepath.Join(dir, "key.pem")}
	write := func(t *testing.T, at int64) { // files that are written at once may say the same time
		selfsigned.Write(t, c.cert, c.key)
		if err := os.Chtimes(c.cert, time.Time{}, time.Unix(at, 0)); err != nil {
			t.Fatal(err)
		}
	}
	synctest.Test(t, func(t *testing.T) {
		write(t, 1)
		if err := c.read(); err != nil {
			t.Fatal(err)
		}
		first, _ := c.get(nil)
		write(t, 2)
		time.Sleep(certEvery)
		second, _ := c.get(nil)
		if first == nil || second == nil || second.Leaf.Equal(first.Leaf) {
			t.Fatal("the renewed certificate is not shown")
		}
		if err := os.WriteFile(c.cert, []byte("half"), 0o600); err != nil {
			t.Fatal(err)
		}
		time.Sleep(certEvery)
		if third, err := c.get(nil); err != nil || third != second {
			t.Errorf("%v, %v", third, err)
		}
	})
}
