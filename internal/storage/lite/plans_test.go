package lite

import (
	"errors"
	"testing"

	sqlite3 "modernc.org/sqlite/lib"
)

func TestStatementIsCompiledOnce(t *testing.T) {
	t.Parallel()
	c, err := Open("file:plans?mode=memory")
	if err != nil {
		t.Fatal(err)
	}
	defer c.Close()
	if err := errors.Join(c.Exec("CREATE TABLE cases (state TEXT)"), c.Exec("CREATE INDEX open ON cases (state) WHERE state = 'open'")); err != nil {
		t.Fatal(err)
	}
	s, err := c.Prepare("DELETE FROM cases WHERE state = ?")
	if err != nil {
		t.Fatal(err)
	}
	defer s.Close()
	for _, state := range []string{"open", "resolved", "open"} {
		if _, err := s.Exec(state); err != nil {
			t.Fatal(err)
		}
	}
	if again := sqlite3.Xsqlite3_stmt_status(c.tls, s.p, sqlite3.SQLITE_STMTSTATUS_REPREPARE, 0); again != 0 {
		t.Errorf("the statement was compiled again %d times", again)
	}
}
