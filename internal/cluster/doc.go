// Package cluster is the folder of what several nodes need to run one ledger.
//
//   - members knows the running nodes, and assigns their work. Start there.
//   - level keeps an older release from writing to an upgraded ledger, during a rolling upgrade too.
//   - replication and filesync keep the nodes' shared files equal.
//   - lossguard stops a node if the log or the database has lost data.
//   - logcopy copies a log to another event store.
//
// This folder is in the layer node, and may import everything but the programs and internal/dev.
package cluster
