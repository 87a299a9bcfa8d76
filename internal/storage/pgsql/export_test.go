package pgsql

import "time"

// SetLease shortens holdLease.
func (s *Shared) SetLease(d time.Duration) { s.lease = d }
