package problem

import (
	"errors"

	"modernc.org/sqlite"

	"github.com/amends-ledger/amends/internal/storage/lite"
	"github.com/amends-ledger/amends/projections"
)

// DamagedSQLite says whether err tells that a file is no whole database.
func DamagedSQLite(err error) bool {
	return lite.Damaged(codeOfSQLite(err))
}

// NoRoom says whether err tells of a full disk.
func NoRoom(err error) bool { return projections.IsFull(err) }

// codeOfSQLite is 0 where err is of something else.
func codeOfSQLite(err error) int {
	if driver := (*sqlite.Error)(nil); errors.As(err, &driver) {
		return driver.Code()
	}
	if engine := (*lite.Error)(nil); errors.As(err, &engine) {
		return engine.Code
	}
	return 0
}
