package client

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strconv"

	"github.com/amends-ledger/amends/api/types"
)

// MaxBatch is how many rows a batch may have.
const MaxBatch = 1_000

// Batch asks for many payouts at once: an answer for each row, in order, with
// independent outcomes. A row without a key of its own has the batch's, a slash and its
// number, so the same batch sent again with the same key pays nothing twice. Rows with an
// unknown outcome are retried twice; send the batch again while any row's Problem.NeedsRetry.
func (m Merchant) Batch(ctx context.Context, rows []types.BatchRequest, opts ...Option) (Answer[[]types.BatchRow], error) {
	return m.batch(ctx, rows, false, opts)
}

// SkipDoubtful makes Batch and CheckBatch leave out a row that may repeat a payout of another batch, or whose
// account has bounced. Its status is types.RowSkipped.
func SkipDoubtful() Option { return func(c *call) { c.skipDoubtful = true } }

// CheckBatch decides each row as if those before it had been taken, and records nothing.
func (m Merchant) CheckBatch(ctx context.Context, rows []types.BatchRequest, opts ...Option) ([]types.BatchRow, error) {
	out, err := m.batch(ctx, rows, true, opts)
	return out.Value, err
}

func (m Merchant) batch(ctx context.Context, rows []types.BatchRequest, dry bool, opts []Option) (Answer[[]types.BatchRow], error) {
	c := m.call("batch of payouts", http.MethodPost, opts, fixed("/payouts:batch")).asCommand()
	if dry {
		c.query.Set("dry_run", "true")
	}
	if c.skipDoubtful {
		c.query.Set("skip_doubtful", "true")
	}
	if len(rows) == 0 || len(rows) > MaxBatch {
		c.err = fmt.Errorf("%w: a batch must have 1 to %d rows, got %d", ErrInvalid, MaxBatch, len(rows))
	}
	var body bytes.Buffer
	enc := json.NewEncoder(&body)
	enc.SetEscapeHTML(false)
	for i := range rows {
		if err := enc.Encode(&rows[i]); err != nil && c.err == nil {
			c.err = fmt.Errorf("%w: row %d: %w", ErrInvalid, i+1, err)
		}
	}
	c.body, c.media = body.Bytes(), ndjson
	out := Answer[[]types.BatchRow]{Key: c.key}
	responses := 0
	a, err := m.c.send(ctx, c, func(a *answer) error {
		latest, err := batchRows(a.body, len(rows)) // an answer that was cut off lacks rows
		if err != nil {
			return err
		}
		responses++
		out.Value = mergeRows(out.Value, latest)
		open := slices.IndexFunc(out.Value, outcomeOpen)
		if open < 0 || dry || responses == maxFaults {
			return nil
		}
		return out.Value[open].Problem
	})
	unknown, gaveUp := errors.AsType[*OutcomeUnknown](err)
	switch {
	case err == nil:
		out.Tries = a.tries
	case gaveUp && responses > 0: // each row says whether it is decided
		out.Tries = unknown.Tries
	default:
		return out, err
	}
	out.Replayed = true
	for i := range out.Value {
		out.Position = max(out.Position, out.Value[i].Position)
		out.Replayed = out.Replayed && out.Value[i].Replayed
	}
	return out, nil
}

// outcomeOpen reports whether a row may have been applied although it has a problem.
func outcomeOpen(row types.BatchRow) bool {
	return row.Problem != nil && row.Problem.NeedsRetry() && !row.Problem.Unprocessed()
}

// mergeRows combines the responses to two attempts at a batch. A row stays open until it is decided,
// and does not count as replayed merely because another row was retried.
func mergeRows(earlier, latest []types.BatchRow) []types.BatchRow {
	decided := func(row types.BatchRow) bool { return row.Problem == nil || decidesKey(row.Problem) }
	for i, row := range earlier {
		switch {
		case decided(row) && decided(latest[i]):
			latest[i].Replayed = row.Replayed
		case decided(row), outcomeOpen(row) && !decided(latest[i]):
			latest[i] = row
		}
	}
	return latest
}

// BatchStands is where the payouts of a batch stand, in its order, by its key and the
// number of its rows. Rows with keys of their own are not among them.
func (m Merchant) BatchStands(ctx context.Context, key string, rows int, opts ...Option) (types.Payouts, error) {
	c := m.call("get batch", http.MethodGet, opts, fixed("/batches"), named("the batch", key))
	c.set("rows", strconv.Itoa(rows))
	return ask[types.Payouts](ctx, m.c, c)
}

// ndjson is JSON with one value per line.
const ndjson = "application/x-ndjson"

func batchRows(body []byte, want int) ([]types.BatchRow, error) {
	rows := make([]types.BatchRow, 0, want)
	for line := range bytes.Lines(body) {
		if len(bytes.TrimSpace(line)) == 0 {
			continue
		}
		var row types.BatchRow
		if err := json.Unmarshal(line, &row); err != nil {
			return nil, fmt.Errorf("read the response for row %d: %w", len(rows)+1, err)
		}
		if row.Row != len(rows)+1 {
			return nil, fmt.Errorf("read the response for row %d: got row %d instead", len(rows)+1, row.Row)
		}
		rows = append(rows, row)
	}
	if len(rows) != want {
		return nil, fmt.Errorf("read the response: got %d of %d rows", len(rows), want)
	}
	return rows, nil
}
