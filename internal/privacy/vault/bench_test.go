package vault

import (
	"fmt"
	"path/filepath"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/amends-ledger/amends/internal/dev/test/postgres"
	"github.com/amends-ledger/amends/internal/storage/pgsql"
)

// BenchmarkIssue is the cost of a value that was issued before, and of new ones that
// so many callers ask for at a time.
func BenchmarkIssue(b *testing.B) {
	open := func(b *testing.B) *Vault {
		v, err := Open(filepath.Join(b.TempDir(), "vault.db"), []byte("thirty-two bytes are a good key!"), nil)
		if err != nil {
			b.Fatal(err)
		}
		b.Cleanup(func() { v.Close() })
		return v
	}
	benchmarkIssue(b, open)
}

func benchmarkIssue(b *testing.B, open func(*testing.B) *Vault) {
	b.Run("known", func(b *testing.B) {
		v := open(b)
		b.ReportAllocs()
		for b.Loop() {
			if _, err := v.Issue(b.Context(), Customer, "buyer"); err != nil {
				b.Fatal(err)
			}
		}
	})
	var n atomic.Int64
	for _, callers := range []int{1, 6, 64} {
		b.Run(fmt.Sprint("new-", callers), func(b *testing.B) {
			v := open(b)
			end := n.Load() + int64(b.N)
			var all sync.WaitGroup
			b.ReportAllocs()
			b.ResetTimer()
			for range callers {
				all.Go(func() {
					for {
						i := n.Add(1)
						if i > end {
							n.Add(-1)
							return
						}
						if _, err := v.Issue(b.Context(), Customer, fmt.Sprint("buyer-", i)); err != nil {
							b.Error(err)
							return
						}
					}
				})
			}
			all.Wait()
		})
	}
}

// BenchmarkShared is the same of a vault in a database on this machine, whose commits are
// durable.
func BenchmarkShared(b *testing.B) {
	server, err := postgres.Start(b.Context(), "")
	if err != nil {
		b.Skip(err)
	}
	defer server.Close()
	db, err := pgsql.OpenShared(b.Context(), server.URL)
	if err != nil {
		b.Fatal(err)
	}
	v, err := OpenShared(b.Context(), SharedOptions{DB: db, Owned: true, Key: testKey, New: true})
	if err != nil {
		b.Fatal(err)
	}
	defer v.Close()
	benchmarkIssue(b, func(*testing.B) *Vault { return v })
}

func BenchmarkIssueNew(b *testing.B) {
	v, err := Open(filepath.Join(b.TempDir(), "vault.db"), testKey, nil)
	if err != nil {
		b.Fatal(err)
	}
	defer v.Close()
	values := make([]string, b.N)
	for i := range values {
		values[i] = fmt.Sprint("customer ", i)
	}
	b.ResetTimer()
	for len(values) > 0 {
		n := min(len(values), 5_000)
		if _, err := v.Issue(b.Context(), Customer, values[:n]...); err != nil {
			b.Fatal(err)
		}
		values = values[n:]
	}
}

func BenchmarkReveal(b *testing.B) {
	v, err := Open(filepath.Join(b.TempDir(), "vault.db"), testKey, nil)
	if err != nil {
		b.Fatal(err)
	}
	defer v.Close()
	s, err := v.Issue(b.Context(), Phone, "13812345678")
	if err != nil {
		b.Fatal(err)
	}
	for b.Loop() {
		if _, _, err := v.Reveal(b.Context(), s[0].Pseudonym); err != nil {
			b.Fatal(err)
		}
	}
}
