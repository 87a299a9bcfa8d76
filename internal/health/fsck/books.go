package fsck

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"iter"
	"os"

	"github.com/google/uuid"

	"github.com/amends-ledger/amends/internal/audit"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/eventlog/keyindex"
	"github.com/amends-ledger/amends/internal/privacy/vault"
	"github.com/amends-ledger/amends/internal/storage/runs"
	"github.com/amends-ledger/amends/projections"
	"github.com/amends-ledger/amends/rails/sandbox"
)

// otherBooks are what the events are compared with.
type otherBooks struct {
	rail     *audit.Rail // nil: there is none, or it can't be read
	keys     *audit.KeyIndex
	subjects *audit.Subjects

	payments int
	known    int // pseudonyms
	entries  int // keys
	index    *keyindex.Index
	railFile string
	dropped  error // why files of the index cannot be used
}

func (f *inspection) openBooks(ctx context.Context) (b *otherBooks, err error) {
	b = &otherBooks{}
	if err := b.openVault(ctx, f); err != nil {
		return nil, err
	}
	if err := b.openRail(ctx, f); err != nil {
		return nil, err
	}
	return b, b.openKeys(f)
}

func (b *otherBooks) close() {
	if b.index != nil {
		_ = b.index.Close() // on the overlay: nothing is written
	}
}

// openVault reads every row of the vault, and checks each by itself.
func (b *otherBooks) openVault(ctx context.Context, f *inspection) error {
	if f.secrets == nil {
		return nil // told already
	}
	if f.shares {
		return b.openShared(ctx, f)
	}
	const try = "restore vault.db from a backup: it cannot be rebuilt"
	info, err := os.Stat(f.home.Vault())
	if errors.Is(err, fs.ErrNotExist) || err == nil && info.Size() == 0 {
		what := "the file is missing"
		if err == nil {
			what = "the file is empty"
		}
		f.found(Check{"vault", Damaged, f.home.Vault(), what, try})
		return nil
	}
	path, err := datadir.SettledSQLite(ctx, f.home.Vault(), f.temp)
	subjects := audit.NewSubjects("cu_", "ph_")
	if err == nil {
		err = vault.Inspect(ctx, path, f.secrets.Vault, b.know(subjects))
	}
	if err := keptFrom(ctx, err); err != nil {
		return err
	}
	if err != nil {
		f.found(Check{"vault", Damaged, f.home.Vault(), err.Error(), try})
		return nil
	}
	b.subjects = subjects
	return nil
}

// know counts what a vault has, and tells subjects of it.
func (b *otherBooks) know(subjects *audit.Subjects) func(vault.Known) error {
	return func(k vault.Known) error {
		b.known++
		subjects.Know(k.Pseudonym, k.Commitment)
		if k.Hidden {
			subjects.KnowHidden(k.Pseudonym)
		}
		return nil
	}
}

// openShared reads the vault that nodes share, which may go on meanwhile: it has at least what
// the log names.
func (b *otherBooks) openShared(ctx context.Context, f *inspection) error {
	db, err := f.of.OpenShared(ctx, f.o.Views)
	if errors.Is(err, datadir.ErrSharedWhere) {
		f.found(Check{"vault", Noted, "", err.Error(), "amends fsck --views postgres://…"})
		return nil
	}
	subjects := audit.NewSubjects("cu_", "ph_")
	if err == nil {
		err = errors.Join(vault.InspectShared(ctx, db, f.secrets.Vault, b.know(subjects)), db.Close())
	}
	if ctx.Err() != nil || errors.Is(err, projections.ErrUnreachable) {
		return err
	}
	if err != nil {
		f.found(Check{"vault", Damaged, "", err.Error(), "restore the database from its own backup"})
		return nil
	}
	f.sound("shared", "orders, webhooks, tokens and second factors are in the shared database, which must be backed up separately")
	b.subjects = subjects
	return nil
}

// openRail reads the demo rail's book.
func (b *otherBooks) openRail(ctx context.Context, f *inspection) error {
	if f.shares { // it goes on while the log is read, so that they can't be compared
		f.found(Check{"rail book", Noted, "", "the sandbox rail's book is in the shared database and was not compared", ""})
		return nil
	}
	b.railFile = f.home.BookFile()
	if absent(b.railFile) {
		// Every payment that the log has would be missing: it is a rail that is not there.
		lost, err := f.home.LostBook(ctx, f.store)
		if err == nil && lost {
			f.found(Check{"rail book", Damaged, b.railFile, "the file is missing or empty, but payouts were submitted to the sandbox rail", "restore sandbox/book.db from a backup; or run amends anew sandbox"})
		}
		return err
	}
	path, err := datadir.SettledSQLite(ctx, b.railFile, f.temp)
	if err == nil {
		for _, entryErr := range sandbox.Inspect(ctx, path) {
			if err = entryErr; err != nil {
				break
			}
			b.payments++
		}
	}
	if err := keptFrom(ctx, err); err != nil {
		return err
	}
	if err != nil {
		f.found(Check{"rail book", Damaged, b.railFile, err.Error(), "restore sandbox/book.db from a backup"})
		return nil
	}
	b.rail = &audit.Rail{Name: sandbox.Name, Payments: func(ctx context.Context) iter.Seq2[audit.Payment, error] {
		return func(yield func(audit.Payment, error) bool) {
			for e, err := range sandbox.Inspect(ctx, path) {
				p := audit.Payment{Reference: e.Reference, Merchant: e.Merchant, Money: e.Money, Payee: e.Payee, Note: e.Note, State: e.State}
				if !yield(p, err) {
					return
				}
			}
		}
	}}
	return nil
}

// openKeys opens the key index on the overlay: what it throws away stays.
func (b *otherBooks) openKeys(f *inspection) error {
	if _, err := os.Stat(f.home.Keys()); errors.Is(err, fs.ErrNotExist) {
		return nil // it is made again
	}
	index, err := keyindex.Open(keyindex.Options{FS: f.files, Dir: f.home.Keys(), Inline: true})
	if err != nil {
		return err
	}
	b.index, b.dropped = index, runs.Worst(index.Dropped()...)
	b.keys = &audit.KeyIndex{Position: index.Position(), Each: func(visit func(uuid.UUID, int64) error) error {
		b.entries = 0
		return index.Each(func(e keyindex.Entry) error {
			b.entries++
			return visit(e.ID, e.Revision)
		})
	}}
	return nil
}

// tell reports what came of the comparisons.
func (b *otherBooks) tell(f *inspection, findings *audit.Findings) {
	b.tellRail(f, findings)
	b.tellKeys(f, findings)
	if b.subjects == nil {
		return
	}
	found := b.subjects.Findings()
	for _, v := range found.First {
		f.found(Check{"vault", Damaged, eventPlace(v), v.What + more(&found, v.Invariant), "restore vault.db from a backup that is as recent as the log"})
	}
	if found.Good() {
		f.sound("vault", fmt.Sprintf("%d pseudonyms; all that events refer to are present or erased, and their commitments match", b.known))
	}
}

func (b *otherBooks) tellRail(f *inspection, findings *audit.Findings) {
	for _, v := range findings.First {
		if v.Invariant == audit.I3 {
			f.found(Check{"rail book", Damaged, eventPlace(v), "I3: " + v.What + more(findings, audit.I3), "docs/operating/recover.md"})
			return
		}
	}
	if b.rail != nil {
		f.sound("rail book", fmt.Sprintf("%d payments, each matching a submission and its outcome in the log", b.payments))
	}
}

func (b *otherBooks) tellKeys(f *inspection, findings *audit.Findings) {
	const try = "stop the service and delete the directory: it is rebuilt from the log"
	if errors.Is(b.dropped, runs.ErrOutdated) {
		f.outdated("key index", f.home.Keys())
		return
	}
	if b.dropped != nil {
		f.found(Check{"key index", Spoilt, f.home.Keys(), b.dropped.Error(), try})
		return
	}
	for _, v := range findings.First {
		if v.Invariant == audit.Keys {
			f.found(Check{"key index", Spoilt, f.home.Keys(), v.What + more(findings, audit.Keys), try})
			return
		}
	}
	if b.keys != nil {
		f.sound("key index", fmt.Sprintf("%d keys up to position %d, matching the log", b.entries, b.keys.Position))
	}
}
