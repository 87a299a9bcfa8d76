// Package books is the folder of reconciliation: it compares the ledger with the statements of banks and
// payment providers.
//
//   - statementfile downloads and reads a statement, and statementparts checks a long one before its import.
//   - reconcile matches its rows with payouts, suggests how to settle breaks, and closes days. Start there.
//   - bankwords says what the words in a bank's row mean, and counterparty compares its account with a payee.
//   - funds checks that each provider account holds the money of its wallets.
//
// This folder is in the layer subjects, and may import other subjects, the core, the ground and the contracts.
package books
