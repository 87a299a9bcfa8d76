package postgres

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"
)

// A server takes its settings, and leaves nothing behind.
func TestStart(t *testing.T) {
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	hidden := filepath.Join(t.TempDir(), "hidden") // where another user may not go
	if err := os.Mkdir(hidden, 0o700); err != nil {
		t.Fatal(err)
	}
	s, err := Start(ctx, hidden, "fsync=off", "max_connections=7")
	if errors.Is(err, ErrNone) {
		t.Skip(err)
	}
	if err != nil {
		t.Fatal(err)
	}
	defer s.Close()
	conn, err := pgx.Connect(ctx, s.URL)
	if err != nil {
		t.Fatal(err)
	}
	var most string
	if err := conn.QueryRow(ctx, "SHOW max_connections").Scan(&most); err != nil || most != "7" {
		t.Errorf("it takes %q connections, %v", most, err)
	}
	if err := conn.Close(ctx); err != nil {
		t.Error(err)
	}
	dir := s.dir
	s.Close()
	if _, err := os.Stat(dir); !errors.Is(err, os.ErrNotExist) {
		t.Errorf("its folder is still there: %v", err)
	}
	if _, err := pgx.Connect(ctx, s.URL); err == nil {
		t.Error("it still answers")
	}
}

func TestStartGivesUp(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	if s, err := Start(ctx, t.TempDir()); err == nil {
		s.Close()
		t.Error("it was started after the time was over")
	}
}
