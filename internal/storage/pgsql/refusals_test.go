package pgsql

import (
	"testing"

	"github.com/jackc/pgx/v5/pgconn"
)

func TestPoolerRefusals(t *testing.T) {
	for message, want := range map[string]error{
		"SASL authentication failed": ErrUnusable, "no such database: ledger": ErrUnusable,
		"no more connections allowed (max_client_conn)": ErrUnreachable, "query_wait_timeout": ErrUnreachable,
	} {
		if got := whyNot(&pgconn.PgError{Code: "08P01", Message: message}); got != want {
			t.Errorf("%s: %v, want %v", message, got, want)
		}
	}
}
