// Package backup makes manual and continuous backups of a ledger, and holds payments until they are uploaded.
//
// Start with manual.go or uploader.go.
//
//   - fileset is the format of a manual backup: a folder with a signed manifest.
//   - continuous is the format of the backup in a bucket.
//
// This folder is in the layer node, and may import everything but the programs and internal/dev.
package backup
