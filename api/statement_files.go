package api

import (
	"context"
	"encoding/json"
	"errors"
	"io/fs"
	"net/http"

	"github.com/danielgtaylor/huma/v2"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/storage/archive"
)

// statementFileRoutes store the originals of statements. Files travel in chunks, so that no request
// is large and any node of a cluster can take the next one.
func (s *Server) statementFileRoutes() {
	const files, chunks = "/v1/statement-files", "/v1/statement-chunks"
	tags := []string{"statements"}
	register(s, huma.Operation{
		OperationID: "store-statement-chunk", Method: http.MethodPost, Path: chunks, DefaultStatus: http.StatusCreated, MaxBodyBytes: 2 * archive.ChunkBytes,
		Summary: "Upload a chunk of a statement file", Tags: tags, Description: "Chunks are identified by their content, so a retry changes nothing.",
	}, s.storeStatementChunk)
	register(s, huma.Operation{
		OperationID: "store-statement-file", Method: http.MethodPost, Path: files, DefaultStatus: http.StatusCreated, MaxBodyBytes: maxStatementBytes,
		Summary: "Store the original file of a statement as evidence", Tags: tags,
		Description: "Upload its chunks first. Stored files cannot be changed or deleted, and a retry changes nothing.",
	}, s.storeStatementFile)
	register(s, huma.Operation{
		OperationID: "list-statement-files", Method: http.MethodGet, Path: files, Summary: "List the original statement files, newest first", Tags: tags,
	}, s.listStatementFiles)
	register(s, huma.Operation{
		OperationID: "get-statement-chunk", Method: http.MethodGet, Path: chunks + "/{chunk}", Summary: "Download a chunk of a statement file", Tags: tags,
		Description: "Concatenate a file's chunks in order, and compare the result with its sha256. " +
			"Statements name payees in full, so each download is recorded as a PersonalDataExported event.",
	}, func(ctx context.Context, c *call, in *struct {
		SHA256 string `path:"chunk" doc:"SHA-256 of the chunk" maxLength:"64"`
	},
	) (*bodyOf[types.StatementChunk], error) {
		dir, err := s.statementArchive(ctx)
		if err != nil {
			return nil, err
		}
		content, err := dir.Chunk(in.SHA256)
		if errors.Is(err, fs.ErrNotExist) {
			return nil, notFound("chunk " + in.SHA256 + " not found")
		}
		if err == nil {
			err = s.recordExport(ctx, c, domain.RecordExport{What: "statement-file", Bytes: int64(len(content)), SHA256: in.SHA256})
		}
		return &bodyOf[types.StatementChunk]{types.StatementChunk{Content: content}}, err
	})
}

// statementArchive returns the archive, with what other nodes have stored.
func (s *Server) statementArchive(ctx context.Context) (archive.Store, error) {
	if s.o.StatementFiles == "" {
		return archive.Store{}, notFound("this server does not store statement files")
	}
	return archive.Dir(s.o.StatementFiles).Encrypted(s.o.StatementKey), s.syncFiles(ctx)
}

func (s *Server) syncFiles(ctx context.Context) error {
	if s.o.SyncFiles == nil {
		return nil
	}
	return s.o.SyncFiles(ctx)
}

func (s *Server) storeStatementChunk(ctx context.Context, _ *call, in *struct{ Body types.StatementChunk }) (*bodyOf[types.StatementChunkHash], error) {
	if n := len(in.Body.Content); n == 0 || n > archive.ChunkBytes {
		return nil, &domain.Invalid{Field: "content", Why: "must have between 1 byte and 1 MiB"}
	}
	dir, err := s.statementArchive(ctx)
	if err != nil {
		return nil, err
	}
	hash, err := dir.PutChunk(in.Body.Content)
	if err != nil {
		return nil, err
	}
	return &bodyOf[types.StatementChunkHash]{types.StatementChunkHash{SHA256: hash}}, s.syncFiles(ctx)
}

// statementRecord is a file's record in the archive, which adds the time.
type statementRecord struct {
	types.StatementFileUpload
	Bytes int64 `json:"bytes"`
}

func (s *Server) storeStatementFile(ctx context.Context, _ *call, in *struct{ Body types.StatementFileUpload }) (*bodyOf[types.StatementFile], error) {
	dir, err := s.statementArchive(ctx)
	if err != nil {
		return nil, err
	}
	record := statementRecord{StatementFileUpload: in.Body}
	for _, hash := range in.Body.Chunks {
		size, err := dir.Size(hash)
		if errors.Is(err, fs.ErrNotExist) {
			return nil, &domain.Invalid{Field: "chunks", Why: "has a chunk that was not uploaded"}
		}
		if err != nil {
			return nil, err
		}
		record.Bytes += size
	}
	content, err := json.Marshal(record)
	if err != nil {
		return nil, err
	}
	stored, err := dir.PutRecord(content, s.o.Clock.Now())
	if err != nil {
		return nil, err
	}
	return &bodyOf[types.StatementFile]{types.StatementFile{StatementFileUpload: in.Body, Bytes: record.Bytes, StoredAt: stored.StoredAt}}, s.syncFiles(ctx)
}

func (s *Server) listStatementFiles(ctx context.Context, _ *call, _ *struct{}) (*bodyOf[types.StatementFiles], error) {
	dir, err := s.statementArchive(ctx)
	if err != nil {
		return nil, err
	}
	records, err := dir.Records()
	files := make([]types.StatementFile, len(records))
	for i, r := range records {
		files[i].StoredAt = r.StoredAt
		err = errors.Join(err, json.Unmarshal(r.Content, &files[i]))
	}
	return &bodyOf[types.StatementFiles]{types.StatementFiles{Files: files}}, err
}
