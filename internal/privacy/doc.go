// Package privacy finds, exports and erases a person's data, applies the retention period, and keeps input from
// storing an erased person again.
//
// Start with service.go. The subpackage vault stores the accounts and phones that must never enter the log.
//
// This folder is in the layer subjects, and may import other subjects, the core, the ground and the contracts.
package privacy
