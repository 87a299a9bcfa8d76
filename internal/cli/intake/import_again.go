package intake

import (
	"context"
	"fmt"
	"slices"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/cli/call"
	"github.com/amends-ledger/amends/internal/importer"
	"github.com/amends-ledger/amends/internal/problem"
	"github.com/amends-ledger/amends/internal/sheet/columns"
	"github.com/amends-ledger/amends/ledger"
)

// askedFor is the payout that a key was used for, if it was.
func askedFor(ctx context.Context, s *call.Session, key string) (types.Payout, bool, error) {
	p, err := s.ThisMerchant.Payout(ctx, ledger.PayoutOfKey(s.ThisMerchant.ID(), key), s.Fresh)
	if client.IsNotFound(err) {
		return p, false, nil
	}
	return p, err == nil, err
}

// batchKeyOf is the key of a file's rows: that of an earlier release if it has paid any of them.
// Otherwise the rows are numbered without the examples, so that deleting those changes no key.
func batchKeyOf(ctx context.Context, s *call.Session, in *importer.Table, file *importer.Batch) (string, error) {
	rows := file.Requests // with another answer, or in an earlier release, those that are left out are requested too
	key := batchKey(in.Named(), rows)
	for _, earlier := range earlierBatchKeys(in, rows, file.Examples) {
		if earlier == "" || earlier == key {
			continue
		}
		used, err := keyUsed(ctx, s, earlier, rows, func(p types.Payout) bool { return p.Status != string(domain.Refused) })
		if err != nil || used {
			return earlier, err
		}
	}
	for i := range rows {
		rows[i].Number = i + 1
	}
	// Release 0.5.0 skipped some columns, and 0.10.0 a status column that it did not ask about. If nothing
	// was paid then, the file may have corrected one of them.
	released := [][]string{namedAmong(in, importer.ReleasedBatchFields)}
	if in.Mapping != nil && len(in.Mapping.Columns["status"]) > 0 {
		for _, names := range [][]string{in.Named(), slices.Clone(released[0])} {
			released = append(released, slices.DeleteFunc(names, func(name string) bool { return name == "status" }))
		}
	}
	var keys []string
	for _, names := range released {
		keys = append(keys, batchKey(names, rows))
	}
	mappings := []*columns.Layout{nil}
	if in.Mapping != nil { // release 0.11.0 needed fewer answers
		unanswered := *in.Mapping
		unanswered.Ignored = nil
		mappings = []*columns.Layout{in.Mapping, &unanswered, nil}
	}
	for _, mapping := range mappings {
		if names, old := file.AsReleased(mapping); old != nil {
			keys = append(keys, batchKey(names, old))
		}
	}
	for i, earlier := range keys {
		if earlier == key || slices.Contains(keys[:i], earlier) {
			continue
		}
		used, err := keyUsed(ctx, s, earlier, rows, paysCustomer)
		if err != nil || used {
			return earlier, err
		}
	}
	return key, nil
}

// keyUsed reports whether a row has a payout under a batch key that counts.
func keyUsed(ctx context.Context, s *call.Session, key string, rows []importer.BatchRow, counts func(types.Payout) bool) (bool, error) {
	const enough = 20 // rows that are looked up before the key counts as unused
	for i := range rows {
		was, there, err := askedFor(ctx, s, rowKey(key, rows[i].Number))
		if err != nil {
			return false, err
		}
		if there && counts(was) {
			return true, nil
		}
		if !there && i >= enough {
			break
		}
	}
	return false, nil
}

// paysCustomer reports whether a payout is paid, or still may be.
func paysCustomer(p types.Payout) bool {
	switch domain.PayoutState(p.Status) {
	case domain.Refused, domain.Failed, domain.Returned, domain.Rejected, domain.Cancelled, domain.Expired:
		return false
	}
	return true
}

// allAgain is the answer to a file of which other batches have paid every row. It is nil for any other file.
func allAgain(ctx context.Context, s *call.Session, results []rowResult) error {
	if slices.ContainsFunc(results, func(r rowResult) bool { return r.Status != types.RowSkipped || r.Repeats == "" }) {
		return nil
	}
	first, err := s.ThisMerchant.Payout(ctx, results[0].Repeats, s.Fresh)
	if err != nil {
		return err
	}
	say := s.Call.Words.Say
	return &problem.Problem{
		Exit: problem.ExitUsage, Code: "BATCH_AGAIN",
		Message: say("batch.again", "n", fmt.Sprint(len(results)), "payout", first.PayoutNo, "at", s.Local(call.TimeOf(first.RequestedAt))),
		Why:     say("batch.again.why"), Try: say("batch.again.try"),
	}
}
