package pgsql

import "time"

// SetLease shortens holdLease.
func (s *Shared) SetLease(d time.Duration) { s.lease = d }

// Committing marks a statement as Write does.
var Committing = committing
