package kurrent

import "time"

// SetArrivalTimeout keeps a slow machine from making a write read its events back.
func (s *Store) SetArrivalTimeout(d time.Duration) { s.recent.timeout = d }

// SetMaxLag sets when a subscription counts as behind.
func (s *Store) SetMaxLag(d time.Duration) { s.recent.maxLag = d }
