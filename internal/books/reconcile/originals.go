package reconcile

import (
	"context"
	"encoding/json"
	"errors"
	"io/fs"
	"slices"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/storage/archive"
	"github.com/amends-ledger/amends/internal/workflow"
)

// Originals stores the files that statements were imported from.
type Originals struct {
	Dir  string                      // "": none are stored
	Key  []byte                      // encrypts the files; nil: they are not encrypted
	Sync func(context.Context) error // exchanges files with other nodes; nil: there are none
}

// open returns the archive, with what other nodes have stored.
func (o Originals) open(ctx context.Context) (archive.Store, error) {
	if o.Dir == "" {
		return archive.Store{}, &workflow.NotFound{Message: "this server does not store statement files"}
	}
	return archive.Dir(o.Dir).Encrypted(o.Key), o.sync(ctx)
}

func (o Originals) sync(ctx context.Context) error {
	if o.Sync == nil {
		return nil
	}
	return o.Sync(ctx)
}

// EncryptAll encrypts the files that an earlier release stored unencrypted.
func (o Originals) EncryptAll(ctx context.Context) error {
	if o.Dir == "" {
		return nil
	}
	dir, err := o.open(ctx)
	if err != nil {
		return err
	}
	return errors.Join(dir.EncryptAll(), o.sync(ctx))
}

// Chunk returns a part of a file.
func (o Originals) Chunk(ctx context.Context, hash string) ([]byte, error) {
	dir, err := o.open(ctx)
	if err != nil {
		return nil, err
	}
	content, err := dir.Chunk(hash)
	if errors.Is(err, fs.ErrNotExist) {
		err = &workflow.NotFound{Message: "chunk " + hash + " not found"}
	}
	return content, err
}

// PutChunk stores a part of a file.
func (o Originals) PutChunk(ctx context.Context, content []byte) (hash string, err error) {
	if n := len(content); n == 0 || n > archive.ChunkBytes {
		return "", &domain.Invalid{Field: "content", Why: "must have between 1 byte and 1 MiB"}
	}
	dir, err := o.open(ctx)
	if err == nil {
		hash, err = dir.PutChunk(content)
	}
	if err != nil {
		return "", err
	}
	return hash, o.sync(ctx)
}

// FileRecord is a file's record in the archive, which adds the time.
type FileRecord struct {
	types.StatementFileUpload
	Bytes int64 `json:"bytes"`
	// MovementChunks hold the movements as JSON, so that they are encrypted and the record stays small.
	MovementChunks []string `json:"movement_chunks,omitempty"`
	// Withdrawals makes a new record of a file that is imported again after it was withdrawn.
	Withdrawals int `json:"withdrawals,omitempty"`
}

func fileID(record []byte) string { return newID(archive.Hash(record)) }

// Put stores a file whose chunks are stored already.
func (o Originals) Put(ctx context.Context, upload types.StatementFileUpload, now time.Time, decided Decisions) (file types.StatementFile, err error) {
	dir, err := o.open(ctx)
	if err != nil {
		return file, err
	}
	record := FileRecord{StatementFileUpload: upload}
	for _, hash := range upload.Chunks {
		size, err := dir.Size(hash)
		if errors.Is(err, fs.ErrNotExist) {
			err = &domain.Invalid{Field: "chunks", Why: "has a chunk that was not uploaded"}
		}
		if err != nil {
			return file, err
		}
		record.Bytes += size
	}
	if err := record.storeMovements(dir); err != nil {
		return file, err
	}
	content, err := json.Marshal(record)
	for err == nil && decided.withdrawn[fileID(content)] {
		record.Withdrawals++
		content, err = json.Marshal(record)
	}
	if err != nil {
		return file, err
	}
	stored, err := dir.PutRecord(content, now)
	if err != nil {
		return file, err
	}
	return types.StatementFile{StatementFileUpload: record.StatementFileUpload, Bytes: record.Bytes, StoredAt: stored.StoredAt, ID: fileID(content)}, o.sync(ctx)
}

// List returns all files, without the notes of quiet days.
func (o Originals) List(ctx context.Context, decided Decisions) ([]types.StatementFile, error) {
	dir, err := o.open(ctx)
	if err != nil {
		return nil, err
	}
	records, err := dir.Records()
	records = slices.DeleteFunc(records, func(stored archive.Record) bool {
		var r FileRecord
		return json.Unmarshal(stored.Content, &r) == nil && r.isQuietDay()
	})
	files := make([]types.StatementFile, len(records))
	listed := map[string]bool{} // rails
	for i, r := range records {
		id := fileID(r.Content)
		files[i] = types.StatementFile{StoredAt: r.StoredAt, ID: id, Withdrawn: decided.withdrawn[id]}
		err = errors.Join(err, json.Unmarshal(r.Content, &files[i]))
		// The next import continues from a rail's newest file, for which earlier releases stored no period.
		var old FileRecord
		if f := &files[i]; !listed[f.Rail] && f.Period == nil && json.Unmarshal(r.Content, &old) == nil && old.loadMovements(dir) == nil {
			if p := old.period(); p.Balances != nil {
				f.Period = &p
			}
		}
		listed[files[i].Rail] = true
	}
	return files, err
}
