package connection

import (
	"encoding/json"
	"fmt"
	"time"

	"github.com/amends-ledger/amends/internal/eventlog/follow"
)

// MissingBillsCursor is the name of the checkpoint that lists missing statements.
const MissingBillsCursor = "missing-statements"

// MissingBill is a daily statement that could not be fetched or imported.
type MissingBill struct {
	Rail     string    `json:"rail"`
	Day      time.Time `json:"day"` // midnight UTC of the provider's date
	Attempts int       `json:"attempts"`
	Reason   string    `json:"reason"`            // of the last attempt
	Overdue  bool      `json:"overdue,omitempty"` // later than providers usually are

	retryAt time.Time // not stored: a restart often follows a fix, so it retries at once
}

// Date is the day as commands take it.
func (m MissingBill) Date() string { return m.Day.Format(time.DateOnly) }

// ReadMissingBills lists the statements that a BillFetcher still retries, oldest first for each rail.
func ReadMissingBills(k follow.Keeper) (all []MissingBill, err error) {
	data, err := k.Load()
	if err == nil && data != nil {
		err = json.Unmarshal(data, &all)
	}
	if err != nil {
		return nil, fmt.Errorf("read the list of missing statements: %w", err)
	}
	return all, nil
}

func saveMissingBills(k follow.Keeper, all []MissingBill) error {
	data, err := json.Marshal(all)
	if err != nil {
		return err
	}
	return k.Save(data)
}
