// Package claims is the back end of the public claim page. It derives and verifies claim links,
// reports what a link's payout waits for, and issues the customer's commands. It reads the ledger,
// and a view only for disputes. It keeps no state, so any node can serve any link.
//
// Start with claims.go. The subpackage claimpage has the pages on which a customer claims a payout and reads
// its receipt, and weixin is their WeChat client.
//
// This folder is in the layer node, and may import everything but the programs and internal/dev.
package claims
