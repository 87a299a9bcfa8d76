package attachment

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/dev/test/projtest"
	"github.com/amends-ledger/amends/internal/storage/lite"
	"github.com/amends-ledger/amends/internal/storage/pgsql"
)

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// document fills several database pages with a marker.
func document(marker string) File {
	return File{marker + ".pdf", []byte("%PDF-" + strings.Repeat(marker, 2000))}
}

func sharedStore(t *testing.T) (*Store, *pgsql.Shared) {
	t.Helper()
	db, err := pgsql.OpenShared(t.Context(), projtest.PostgresURL(t))
	check(t, err)
	t.Cleanup(func() { db.Close() })
	s, err := OpenShared(db, []byte("thirty-two bytes are a good key!"))
	check(t, err)
	return s, db
}

func onBoth(t *testing.T, test func(*testing.T, *Store)) {
	t.Run("sqlite", func(t *testing.T) { test(t, Open(filepath.Join(t.TempDir(), "attachments.db"))) })
	t.Run("postgres", func(t *testing.T) {
		if testing.Short() {
			t.Skip("starts PostgreSQL")
		}
		s, _ := sharedStore(t)
		test(t, s)
	})
}

func TestErasureAffectsOnlyItsPayouts(t *testing.T) {
	onBoth(t, func(t *testing.T, s *Store) {
		ctx, file := t.Context(), document("chat")
		hash := Hash(file.Content)
		if _, err := s.Get(ctx, "m1", "P1", hash); !errors.Is(err, ErrNotFound) {
			t.Fatalf("an empty store returns %v", err)
		}
		for _, at := range [][2]string{{"m1", "P1"}, {"m1", "P1"}, {"m1", "P2"}, {"m2", "P1"}} {
			check(t, s.Put(ctx, at[0], at[1], domain.RoleOwner, file))
		}
		payouts := append(make([]string, 2*eraseBatch), "P1")
		for _, want := range []int{1, 0} {
			if n, err := s.Erase(ctx, "m1", payouts...); err != nil || n != want {
				t.Fatalf("erased %d files, want %d: %v", n, want, err)
			}
		}
		if _, err := s.Get(ctx, "m1", "P1", hash); !errors.Is(err, ErrErased) {
			t.Errorf("Get returns %v", err)
		}
		if err := s.Put(ctx, "m1", "P1", domain.RoleOwner, file); !errors.Is(err, ErrErased) {
			t.Errorf("Put returns %v", err)
		}
		if all, err := s.Describe(ctx, "m1", "P1"); err != nil || len(all) != 1 || all[hash] != (Info{Erased: true}) {
			t.Errorf("Describe returns %v, %v", all, err)
		}
		for _, at := range [][2]string{{"m1", "P2"}, {"m2", "P1"}} {
			if got, err := s.Get(ctx, at[0], at[1], hash); err != nil || !cmp.Equal(got, file) {
				t.Errorf("%v has %q: %v", at, got.Name, err)
			}
		}
	})
}

func TestEachSideHasItsLimit(t *testing.T) {
	onBoth(t, func(t *testing.T, s *Store) {
		put := func(payout string, by domain.Role, f File) error { return s.Put(t.Context(), "m1", payout, by, f) }
		for i := range domain.MaxAttachments {
			check(t, put("P1", domain.RoleAgent, File{Content: fmt.Append(nil, "%PDF-", i)}))
		}
		if err := put("P1", domain.RoleOwner, document("more")); !errors.Is(err, ErrLimit) {
			t.Errorf("one file too many: %v", err)
		}
		check(t, put("P1", domain.RoleAgent, File{Content: []byte("%PDF-0")})) // a retry
		check(t, put("P1", domain.RoleAuditor, document("auditor")))
		check(t, put("P1", domain.RoleProcessor, document("receipt")))
		if err := put("P1", domain.RoleAuditor, File{Content: make([]byte, domain.MaxAttachmentTotalBytes)}); !errors.Is(err, ErrLimit) {
			t.Errorf("too many bytes: %v", err)
		}
	})
}

func TestErasureLeavesNoCopyOnDisk(t *testing.T) {
	dir := t.TempDir()
	path := filepath.Join(dir, "attachments.db")
	s := Open(path)
	if _, err := s.Erase(t.Context(), "m1", "P1"); err != nil || contains(t, dir, "SQLite") {
		t.Fatalf("erasing nothing creates the database: %v", err)
	}
	check(t, s.Put(t.Context(), "m1", "P2", domain.RoleOwner, document("kept")))
	backup, err := lite.OpenDB(path, lite.ReadWrite) // like the continuous backup, it keeps the write-ahead log from being removed
	check(t, err)
	defer backup.Close()
	_, err = backup.Exec(`SELECT count(*) FROM attachments`)
	check(t, err)
	check(t, s.Put(t.Context(), "m1", "P1", domain.RoleOwner, document("secret")))
	if !contains(t, dir, "secret") {
		t.Fatal("the search does not find a stored file")
	}
	_, err = s.Erase(t.Context(), "m1", "P1")
	check(t, err)
	if contains(t, dir, "secret") || !contains(t, dir, "kept") {
		t.Error("the erased file is still on disk, or the other one is gone")
	}
}

func contains(t *testing.T, dir, marker string) bool {
	t.Helper()
	entries, err := os.ReadDir(dir)
	check(t, err)
	for _, e := range entries {
		content, err := os.ReadFile(filepath.Join(dir, e.Name()))
		if check(t, err); bytes.Contains(content, []byte(marker)) {
			return true
		}
	}
	return false
}

func TestChangedContentIsFound(t *testing.T) {
	path, file := filepath.Join(t.TempDir(), "attachments.db"), document("chat")
	s, found := Open(path), 0
	check(t, s.Put(t.Context(), "m1", "P1", domain.RoleOwner, file))
	check(t, Inspect(t.Context(), path, func(_, _, _ string) { found++ }))
	check(t, lite.Exec(t.Context(), path, `UPDATE attachments SET content = ?`, document("else").Content))
	_, err := s.Get(t.Context(), "m1", "P1", Hash(file.Content))
	if inspected := Inspect(t.Context(), path, func(_, _, _ string) { found++ }); found != 1 || !errors.Is(err, ErrCorrupt) || !errors.Is(inspected, ErrCorrupt) {
		t.Errorf("found %d files; Get returns %v, Inspect %v", found, err, inspected)
	}
}

func TestImportEncryptsAndKeepsErasures(t *testing.T) {
	if testing.Short() {
		t.Skip("starts PostgreSQL")
	}
	ctx, path, file := t.Context(), filepath.Join(t.TempDir(), "attachments.db"), document("secret")
	local := Open(path)
	for _, payout := range []string{"P1", "P2", "P3"} {
		check(t, local.Put(ctx, "m1", payout, domain.RoleOwner, file))
	}
	_, err := local.Erase(ctx, "m1", "P1")
	check(t, err)
	shared, db := sharedStore(t)
	check(t, shared.Import(ctx, path))
	_, err = shared.Erase(ctx, "m1", "P2")
	check(t, err)
	check(t, shared.Import(ctx, path))
	for payout, want := range map[string]error{"P1": ErrErased, "P2": ErrErased, "P3": nil} {
		if _, err := shared.Get(ctx, "m1", payout, Hash(file.Content)); !errors.Is(err, want) {
			t.Errorf("%s: got %v, want %v", payout, err, want)
		}
	}
	var stored, plain int
	check(t, db.Read(ctx, func(ctx context.Context, l pgsql.Look) error {
		_, err := l.One(ctx, []any{&stored, &plain}, `SELECT count(content), count(*) FILTER (WHERE position('secret'::bytea IN name || content) > 0) FROM ~attachments`)
		return err
	}))
	if stored != 1 || plain != 0 {
		t.Errorf("PostgreSQL has %d files, %d of them unencrypted", stored, plain)
	}
}

func TestCheckUpload(t *testing.T) {
	for content, want := range map[string]any{
		"\x89PNG\r\n\x1a\n....": "image/png",
		"\xff\xd8\xff\xe0....":  "image/jpeg",
		"GIF89a....":            "image/gif",
		"RIFF....WEBPVP8 ":      "image/webp",
		"%PDF-1.7":              PDF,
		"\x00\x00\x00\x18ftypheic\x00\x00\x00\x00":  ErrHEIC,
		"<!DOCTYPE html><script>alert(1)</script>":  ErrType,
		`<svg xmlns="http://www.w3.org/2000/svg"/>`: ErrType,
		"<html>%PDF-1.7": ErrType,
		`{"statement": "looks like the ledger's own"}`: ErrType,
		"PK\x03\x04": ErrType,

		"\xef\xbb\xbf%PDF-1.4":              PDF,
		"\r\n\x00%PDF-1.4":                  PDF,
		"Content-Length: 8\r\n\r\n%PDF-1.4": PDF,
		"PK\x03\x04a.pdf%PDF-1.4":           ErrType,
		"<svg>%PDF-1.4":                     ErrType,
		strings.Repeat(" ", 1024) + "%PDF-": ErrType,
	} {
		if got, err := CheckUpload([]byte(content)); got != want && err != want {
			t.Errorf("%q: got %q, %v; want %v", content, got, err, want)
		}
	}
}

func TestSafeName(t *testing.T) {
	for name, want := range map[string]string{
		"聊天记录 1.PNG":              "聊天记录 1.PNG",
		"":                        "attachment.png",
		"-":                       "attachment.png",
		"../../.bashrc":           "bashrc.png",
		`C:\fakepath\chat.png`:    "chat.png",
		"page.html":               "page.html.png",
		"a\r\nb\"\u202egnp.exe":   "a__b__gnp.exe.png",
		strings.Repeat("长", 1000): strings.Repeat("长", maxNameChars) + ".png",
	} {
		if got := SafeName(name, "image/png"); got != want {
			t.Errorf("%q: got %q, want %q", name, got, want)
		}
	}
}
