package sim

import (
	"fmt"
	"reflect"
	"strings"
)

// Stats is what runs tried, for people.
type Stats struct {
	Seeds, Steps, Events int

	Commands, Over, Acknowledged, Refused, Nothing      int
	Retries, Repeated, Duplicates, KeyReused            int
	Unavailable, Invalid, GivenUp                       int
	Payments, Callbacks, Texts                          int
	Kills, PowerLosses, CleanStops                      int
	CrashesInRecovery, HalfWrites, Truncated            int
	SyncErrors, OtherDiskErrors, Stalls                 int
	FullDisk, ClockJumps, RailOutages                   int
	SMSOutages, KeysDeleted, CursorsDeleted             int
	ViewsDeleted, SnapshotsDeleted                      int
	Corruptions, CorruptionsRefused                     int
	CorruptionsHarmless, CorruptionsRepaired, OldCopies int
	Reads, ReadsLate, Checks, Checkpoints               int
	ManualOutcomes, DifferencesNamed                    int
	Claims, ClaimsRefused, RejectedAccounts             int
	Lost, FalseRefusals                                 int
	RollbacksUnderNode, RollbacksInPayout               int
	RollbacksWhileStopped, Restores                     int
	Hints, WorkerCalls, WorkerKills                     int
}

// Add adds other to s.
func (s *Stats) Add(other Stats) {
	to, from := reflect.ValueOf(s).Elem(), reflect.ValueOf(other)
	for i := range to.NumField() {
		to.Field(i).SetInt(to.Field(i).Int() + from.Field(i).Int())
	}
}

// String lists every figure by name.
func (s Stats) String() string {
	var b strings.Builder
	v := reflect.ValueOf(s)
	for i := range v.NumField() {
		if i > 0 {
			b.WriteString(", ")
		}
		fmt.Fprintf(&b, "%s %d", words(v.Type().Field(i).Name), v.Field(i).Int())
	}
	return b.String()
}

// words splits a Go name: "PowerLosses" is "power losses".
func words(name string) string {
	var b strings.Builder
	for i, c := range name {
		upper := c >= 'A' && c <= 'Z'
		if upper && i > 0 && !(name[i-1] >= 'A' && name[i-1] <= 'Z') {
			b.WriteByte(' ')
		}
		if upper && (i+1 >= len(name) || !(name[i+1] >= 'A' && name[i+1] <= 'Z')) {
			c += 'a' - 'A'
		}
		b.WriteRune(c)
	}
	return b.String()
}
