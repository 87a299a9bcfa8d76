package bench

import (
	"os"
	"runtime"
	"strings"
	"time"

	"github.com/amends-ledger/amends/internal/server/tune"
)

// Machine is what the figures were taken on. It names nobody: no host, no folder.
type Machine struct {
	At      time.Time `json:"at"`
	Size    string    `json:"size"` // tiny, quick, usual, full
	Rounds  int       `json:"rounds"`
	System  string    `json:"system"`
	Go      string    `json:"go"`
	CPU     string    `json:"cpu,omitempty"`
	CPUs    int       `json:"cpus"`
	Kernel  string    `json:"kernel,omitempty"`
	Disk    string    `json:"disk,omitempty"` // the file system
	Load    string    `json:"load,omitempty"` // of the last minute when it began: who else was there
	Seconds float64   `json:"seconds"`        // that all rows took
}

// describeMachine looks at the machine; what it can't tell stays empty.
func describeMachine(dir string, size Size) Machine {
	m := Machine{
		At: time.Now().UTC().Truncate(time.Second), Size: size.String(), Rounds: size.Rounds(),
		System: runtime.GOOS + "/" + runtime.GOARCH, Go: runtime.Version(), CPUs: tune.Processors(),
		Disk: fileSystem(dir),
	}
	m.CPU = field("/proc/cpuinfo", "model name")
	if b, err := os.ReadFile("/proc/sys/kernel/osrelease"); err == nil {
		m.Kernel, _, _ = strings.Cut(strings.TrimSpace(string(b)), "-") // the rest is whoever built it
	}
	if b, err := os.ReadFile("/proc/loadavg"); err == nil {
		m.Load, _, _ = strings.Cut(string(b), " ")
	}
	return m
}

// field is the first value of a "name : value" file.
func field(file, name string) string {
	b, err := os.ReadFile(file)
	if err != nil {
		return ""
	}
	for line := range strings.Lines(string(b)) {
		if k, v, ok := strings.Cut(line, ":"); ok && strings.TrimSpace(k) == name {
			return strings.TrimSpace(v)
		}
	}
	return ""
}
