package api

import (
	"context"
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
	}, func(ctx context.Context, _ *call, in *struct{ Body types.StatementChunk }) (*bodyOf[types.StatementChunkHash], error) {
		hash, err := s.originals.PutChunk(ctx, in.Body.Content)
		return &bodyOf[types.StatementChunkHash]{types.StatementChunkHash{SHA256: hash}}, err
	})
	register(s, huma.Operation{
		OperationID: "store-statement-file", Method: http.MethodPost, Path: files, DefaultStatus: http.StatusCreated, MaxBodyBytes: maxStatementBytes,
		Summary: "Store the original file of a statement as evidence", Tags: tags,
		Description: "Upload its chunks first. Stored files cannot be changed or deleted, and a retry changes nothing.",
	}, func(ctx context.Context, _ *call, in *struct{ Body types.StatementFileUpload }) (*bodyOf[types.StatementFile], error) {
		file, err := s.originals.Put(ctx, in.Body, s.o.Clock.Now())
		return &bodyOf[types.StatementFile]{file}, err
	})
	register(s, huma.Operation{
		OperationID: "list-statement-files", Method: http.MethodGet, Path: files, Summary: "List the original statement files, newest first", Tags: tags,
	}, func(ctx context.Context, _ *call, _ *struct{}) (*bodyOf[types.StatementFiles], error) {
		files, err := s.originals.List(ctx)
		return &bodyOf[types.StatementFiles]{types.StatementFiles{Files: files}}, err
	})
	register(s, huma.Operation{
		OperationID: "get-statement-chunk", Method: http.MethodGet, Path: chunks + "/{chunk}", Summary: "Download a chunk of a statement file", Tags: tags,
		Description: "Concatenate a file's chunks in order, and compare the result with its sha256. " +
			"Statements name payees in full, so each download is recorded as a PersonalDataExported event.",
	}, func(ctx context.Context, c *call, in *struct {
		SHA256 string `path:"chunk" doc:"SHA-256 of the chunk" maxLength:"64"`
	},
	) (*bodyOf[types.StatementChunk], error) {
		content, err := s.originals.Chunk(ctx, in.SHA256)
		if err == nil {
			err = s.recordExport(ctx, c, domain.RecordExport{What: "statement-file", Bytes: int64(len(content)), SHA256: in.SHA256})
		}
		return &bodyOf[types.StatementChunk]{types.StatementChunk{Content: content}}, err
	})
}
