package recovery

import (
	"testing"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/books/statementfile"
)

func TestUndatedFileCoversAnyDayUnlessItWasDownloaded(t *testing.T) {
	given, downloaded := &statementfile.Statement{Rail: "first"}, &statementfile.Statement{Rail: "second"}
	r := &run{given: map[*statementfile.Statement]period{given: {}}}
	for file, want := range map[*statementfile.Statement]bool{given: true, downloaded: false} {
		r.notePeriod(file, []domain.StatementLine{{Outcome: domain.LinePaid}}, time.UTC)
		if got := r.fileMayCover(file.Rail, backedUp); got != want {
			t.Errorf("rail %s is covered: %t", file.Rail, got)
		}
	}
}
