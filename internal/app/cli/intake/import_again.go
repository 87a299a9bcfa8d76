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

// batchKeyOf is the key that the rows of a file go by: that of the first release where it has
// paid of them, else the one that outlives spreadsheets.
func batchKeyOf(ctx context.Context, s *call.Session, in *importer.Table, rows []importer.Row, asked []types.PayoutRequest) (string, error) {
	key, first := batchKey(in, rows, asked), firstBatchKey(in, rows)
	if first == "" || first == key {
		return key, nil
	}
	const enough = 20 // rows that are looked up: a batch with so many refusals first is one to send anew
	for i := range rows[:min(len(rows), enough)] {
		was, there, err := askedFor(ctx, s, rowKey(first, i+1))
		if err != nil {
			return "", err
		}
		if there && was.Status != string(domain.Refused) {
			return first, nil
		}
	}
	return key, nil
}

// notAgain asks before a batch is paid that looks like one that was paid: every row has a
// payout of an earlier batch for the same order, amount and reason. The file was then saved in
// a way that its key did not outlive.
func notAgain(ctx context.Context, s *call.Session, key string, asked []types.PayoutRequest) error {
	if _, there, err := askedFor(ctx, s, rowKey(key, 1)); there || err != nil {
		return err // the same batch: its rows get their answers
	}
	var used []string
	var first types.Payout
	for i, q := range asked {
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
		Message: say("batch.again", "n", fmt.Sprint(len(asked)), "payout", first.PayoutNo, "at", s.Local(call.TimeOf(first.RequestedAt))),
		Why:     say("batch.again.why"), Try: say("batch.again.try"),
	}
}

// askedLike are payouts of earlier batches that were asked for as this row asks.
func askedLike(ctx context.Context, s *call.Session, q types.PayoutRequest) ([]types.Payout, error) {
	page, err := s.ThisMerchant.PayoutsPage(ctx, client.PayoutFilter{
		OrderNo: q.OrderNo, Reasons: []string{q.Reason}, Entries: []string{batchEntry}, Currency: q.Money.Currency, MinAmount: q.Money.Amount, MaxAmount: q.Money.Amount,
	}, client.Page{Limit: 20}, s.Fresh)
	return slices.DeleteFunc(page.Payouts, func(p types.Payout) bool { return p.Status == string(domain.Refused) }), err
}
