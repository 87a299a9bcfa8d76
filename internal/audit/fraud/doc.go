// Package fraud looks through events for what honest work seldom leaves behind: amounts just
// below a limit, payouts that were split, an agent who pays one customer again and again. A
// hit is no proof. It names payouts for somebody to look at.
//
// A Watch is handed the events in order, of all history or as they come, and remembers
// MaxSeries things at the most, whatever the log's length: beyond that it forgets those that
// nothing happened to for longest, and may miss a case that is spread over them.
package fraud
