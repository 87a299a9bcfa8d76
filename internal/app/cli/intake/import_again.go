package intake

import (
	"context"
	"fmt"
	"slices"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/app/cli/call"
	"github.com/amends-ledger/amends/internal/app/problem"
	"github.com/amends-ledger/amends/internal/workflow/importer"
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
func batchKeyOf(ctx context.Context, s *call.Session, in *importer.Table, rows []importer.BatchRow, examples []importer.Row) (string, error) {
	key := batchKey(in.Named(), rows)
	for _, earlier := range earlierBatchKeys(in, rows, examples) {
		const enough = 20 // rows that are looked up before the key counts as unused
		for i := 0; earlier != "" && earlier != key && i < len(rows); i++ {
			was, there, err := askedFor(ctx, s, rowKey(earlier, rows[i].Number))
			if err != nil || there && was.Status != string(domain.Refused) {
				return earlier, err
			}
			if !there && i >= enough {
				break
			}
		}
	}
	for i := range rows {
		rows[i].Number = i + 1
	}
	return key, nil
}

// notAgain asks before a batch is paid that looks like one that was paid: every row has a
// payout of an earlier batch for the same order, amount and reason. The file was then saved in
// a way that its key did not outlive.
func notAgain(ctx context.Context, s *call.Session, key string, rows []importer.BatchRow) error {
	if _, there, err := askedFor(ctx, s, rowKey(key, rows[0].Number)); there || err != nil {
		return err // the same batch: its rows get their answers
	}
	var used []string
	var first types.Payout
	for i, r := range rows {
		q := r.Request
		before, err := askedLike(ctx, s, q)
		if err != nil {
			return err
		}
		like := slices.IndexFunc(before, func(b types.Payout) bool {
			return !slices.Contains(used, b.PayoutNo) && (resaved(b.External) == resaved(q.External) || b.External == "" || q.External == "")
		})
		if like < 0 {
			return nil
		}
		if used = append(used, before[like].PayoutNo); i == 0 {
			first = before[like]
		}
	}
	say := s.Call.Words.Say
	return &problem.Problem{
		Exit: problem.ExitUsage, Code: "BATCH_AGAIN",
		Message: say("batch.again", "n", fmt.Sprint(len(rows)), "payout", first.PayoutNo, "at", s.Local(call.TimeOf(first.RequestedAt))),
		Why:     say("batch.again.why"), Try: say("batch.again.try"),
	}
}

// askedLike are payouts of earlier batches that were asked for as this row asks.
func askedLike(ctx context.Context, s *call.Session, q types.PayoutRequest) ([]types.Payout, error) {
	page, err := s.ThisMerchant.PayoutsPage(ctx, client.PayoutFilter{
		OrderNo: q.OrderNo, Reasons: []string{q.Reason}, Entries: []string{importer.BatchEntry}, Currency: q.Money.Currency, MinAmount: q.Money.Amount, MaxAmount: q.Money.Amount,
	}, client.Page{Limit: 20}, s.Fresh)
	return slices.DeleteFunc(page.Payouts, func(p types.Payout) bool { return p.Status == string(domain.Refused) }), err
}
