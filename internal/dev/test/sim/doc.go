// Package sim runs the whole product in one process under seeded faults, and
// checks after each of them that nothing that was promised is broken.
//
// One seed is one story: a few merchants and the people around them give
// commands, texts and payments go out, time passes, clocks jump, disks fill, the
// process is killed and the power fails. The log, the key index and the cursors
// live on a simulated disk, the rail and the SMS carrier are simulated, and
// testing/synctest makes the time. Everything else is the code that runs in
// production, put together as internal/node does it.
//
// # Why a seed repeats itself
//
// Goroutines run as they like, so two runs of the same code differ. Here
// everything that could change the log's content by its order waits at a gate
// first: a request at the ledger's door, a call of the file system, a call of the
// rail, the comparison of a code (see gate). When nothing moves any more, the
// simulation lets one of those that wait go on, picked by the seed, and waits
// again until nothing moves. All randomness is derived from the seed by purpose,
// not by order of use across goroutines. The same seed therefore gives the same
// log, byte for byte, and the same story up to the violation that it found.
//
// # What is checked
//
// An observer follows the log as any subscriber does, and a judge holds every event of it
// against plain sums (judge.go), so that limits, money and order of events hold at
// every prefix. After each fault: what was acknowledged is there once with its
// answer, what was once shown is there as it was, the rail's book and the log
// agree, and a witness outside recomputes the root of the checkpoint. At the end the faults stop, and within a simulated minute nothing may
// hang, be open, or lag, and every payout is judged by the provider's book (checkMoney); then the views are compared with a replay and with their
// own evaluators. Each seed then restores and rolls back the remote store of a second ledger (rollback.go).
//
// The invariants of the log are numbered in internal/audit/violation.go. The simulation adds these:
//
//   - I7: each view equals one that is rebuilt from the events.
//   - I10: a reader never sees an older state than it saw before.
//   - I11: no SMS code, phone, account or secret leaks.
//   - I12: a minute after the last fault, nothing hangs or lags.
//   - I13: after a restore or a rollback of the event store, nothing is paid until the ledger has recorded
//     that restore or rollback. The log positions of the lost events are known exactly.
//   - I14: a claim link is tied to one account at a time, and accepts an account only before its deadline.
//     A payout never has two active transfers.
//
// Each run uses a random subset of the policy's keys and of the commands. TestSeeds fails if some key,
// command or event occurs in no run: add it, or give a reason in notSimulated.
package sim
