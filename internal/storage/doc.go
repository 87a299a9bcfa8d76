// Package storage is the folder of ways to store bytes. It knows nothing of payouts.
//
//   - lite opens SQLite, and pgsql PostgreSQL. Start with the one that you need.
//   - vfs is a file system that tests can simulate, and safefile, jsonfile and namedfile read and write small
//     files.
//   - archive stores files by their hash, and bucket in S3.
//   - runs is a sorted store of keys, and jobs a queue of background work.
//   - rowlog captures the changed rows of a SQLite database, for the continuous backup.
//
// This folder is in the layer ground, and may import only other folders of the ground.
package storage
