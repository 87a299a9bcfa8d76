package cli

import (
	"errors"
	"fmt"
	"os"
	"syscall"
	"testing"

	sqlite3 "modernc.org/sqlite/lib"

	"github.com/amends-ledger/amends/internal/problem"
	"github.com/amends-ledger/amends/internal/storage/lite"
)

// What the disk says is told as what it means, wherever it comes up.
func TestProblemsOfDisks(t *testing.T) {
	for want, errs := range map[string][]error{
		"DISK_FULL": {syscall.ENOSPC, syscall.EDQUOT, &lite.Error{Code: sqlite3.SQLITE_FULL}, &lite.Error{Code: sqlite3.SQLITE_IOERR_SHMSIZE}},
		"READ_ONLY": {syscall.EROFS},
		"DATABASE_DAMAGED": {
			&lite.Error{Code: sqlite3.SQLITE_CORRUPT}, &lite.Error{Code: sqlite3.SQLITE_NOTADB}, &lite.Error{Code: sqlite3.SQLITE_CORRUPT_INDEX},
		},
		"FAULT": {errors.New("something else"), &lite.Error{Code: sqlite3.SQLITE_IOERR_READ}},
	} {
		for _, err := range errs {
			if p := problem.Of(fmt.Errorf("write: %w", &os.PathError{Op: "write", Path: "file", Err: err})); p.Code != want {
				t.Errorf("%v is told as %s, not %s", err, p.Code, want)
			}
		}
	}
}
