// Package smsdispatch sends an SMS code for each SMSChallengeIssued in the log, and records the result.
//
// Start at [Dispatcher]. phone_limits.go limits the messages to one phone, and [Codebook] derives the
// codes that are still valid, for the sandbox's inbox.
package smsdispatch
