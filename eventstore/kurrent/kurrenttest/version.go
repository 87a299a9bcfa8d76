package kurrenttest

import "golang.org/x/mod/semver"

// SetVersion changes the version that the servers report. Before 24, they also reject a position or
// a subscription as EventStoreDB 23.10.8 did, and before 23.10 they never send "caught up".
func (f *Fake) SetVersion(version string) {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.version = version
}

// before reports whether the servers are older than a series. The caller holds f.mu.
func (f *Fake) before(series string) bool { return semver.Compare("v"+f.version, "v"+series) < 0 }
