package bench

import "time"

// Performance goals for the log and the ledger.
const (
	goalOfGroupCommit = 0.5 // of L1, for one hot merchant and for 10,000
	goalOfSingle      = 0.8 // of a single append and sync
	goalHalfLoadP99   = 4   // times one sync
	goalFold          = 500_000
	goalFsck          = 300_000
	goalReady         = 2.0  // seconds, with readyEvents
	goalDisk          = 1200 // bytes
	goalDiskSMS       = 2400
	goalStreamMemory  = 150
	goalPayoutMemory  = 2000
	goalGrowth        = 0.8 // of the figure of a small ledger
)

// readyEvents is how many events a ledger has for the goals of size to be of meaning.
const readyEvents = 10_000_000

// ledgerMeasurements are the rows of the log and the ledger.
func ledgerMeasurements() []Measurement {
	return []Measurement{
		{
			Name: "callers", Budget: 11 * time.Second, Measure: measureCallers,
			Rows: []string{"hot_64", "hot_1024", "many_64", "many_1024", "zipf_1024", "single", "batch", "p99_half_load"},
		},
		{
			Name: "log", Budget: 6 * time.Second, Measure: measureLog,
			Rows: []string{"fold", "fsck", "ready_seconds", "first_command_seconds", "disk_bytes_per_payout", "grown_1024"},
			Full: []string{"grown_1024"},
		},
		{
			Name: "sms", Budget: 2 * time.Second, Measure: measureSMSDisk,
			Rows: []string{"disk_bytes_per_sms_payout"},
		},
		{
			Name: "memory", Budget: 4 * time.Second, Measure: measureMemory,
			Rows: []string{"memory_bytes_per_open_payout", "memory_bytes_per_stream"},
		},
	}
}
