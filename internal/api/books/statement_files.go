package books

import (
	"context"
	"net/http"

	"github.com/danielgtaylor/huma/v2"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/route"
	"github.com/amends-ledger/amends/internal/books/reconcile"
	"github.com/amends-ledger/amends/internal/storage/archive"
)

// maxFileRecordBytes leaves each of the 200,000 movements of a file 330 bytes.
const maxFileRecordBytes = 64 << 20

// statementFileRoutes store the originals of statements. Files travel in chunks, so that no request
// is large and any node of a cluster can take the next one.
func (s *Handlers) statementFileRoutes() {
	const files, chunks = "/v1/statement-files", "/v1/statement-chunks"
	tags := []string{"statements"}
	route.Add(s.router, huma.Operation{
		OperationID: "store-statement-chunk", Method: http.MethodPost, Path: chunks, DefaultStatus: http.StatusCreated, MaxBodyBytes: 2 * archive.ChunkBytes,
		Summary: "Upload a chunk of a statement file", Tags: tags, Description: "Chunks are identified by their content, so a retry changes nothing.",
	}, func(ctx context.Context, _ *route.Call, in *struct{ Body types.StatementChunk }) (*route.Body[types.StatementChunkHash], error) {
		hash, err := s.Originals.PutChunk(ctx, in.Body.Content)
		return route.OK(types.StatementChunkHash{SHA256: hash}), err
	})
	route.Add(s.router, huma.Operation{
		OperationID: "store-statement-file", Method: http.MethodPost, Path: files, DefaultStatus: http.StatusCreated, MaxBodyBytes: maxFileRecordBytes,
		Summary: "Store the original file of a statement as evidence", Tags: tags,
		Description: "Upload its chunks first. Stored files cannot be changed or deleted, and a retry changes nothing. " +
			"If the file gives an assigned credit the number of another payout, the assignment is undone.",
	}, func(ctx context.Context, c *route.Call, in *struct{ Body types.StatementFileUpload }) (*route.Body[types.StatementFile], error) {
		q := reconcile.BankQuery{SameAccount: s.SameAccount}
		file, err := s.Books.StoreFile(ctx, s.Originals, q, c.Request("", nil), in.Body)
		return route.OK(file), err
	})
	route.Add(s.router, huma.Operation{
		OperationID: "list-statement-files", Method: http.MethodGet, Path: files, Summary: "List the original statement files, newest first", Tags: tags,
	}, func(ctx context.Context, _ *route.Call, _ *struct{}) (*route.Body[types.StatementFiles], error) {
		decided, err := s.Books.Decisions(ctx)
		if err != nil {
			return nil, err
		}
		files, err := s.Originals.List(ctx, decided)
		return route.OK(types.StatementFiles{Files: files}), err
	})
	route.Add(s.router, huma.Operation{
		OperationID: "get-statement-chunk", Method: http.MethodGet, Path: chunks + "/{chunk}", Summary: "Download a chunk of a statement file", Tags: tags,
		Description: "Concatenate a file's chunks in order, and compare the result with its sha256. " +
			"Statements name payees in full, so each download is recorded as a PersonalDataExported event.",
	}, func(ctx context.Context, c *route.Call, in *struct {
		SHA256 string `path:"chunk" doc:"SHA-256 of the chunk" maxLength:"64"`
	},
	) (*route.Body[types.StatementChunk], error) {
		content, err := s.Originals.Chunk(ctx, in.SHA256)
		if err == nil {
			err = s.RecordExport(ctx, c, domain.RecordExport{What: "statement-file", Bytes: int64(len(content)), SHA256: in.SHA256})
		}
		return route.OK(types.StatementChunk{Content: content}), err
	})
}
