package intake

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/cli/call"
	"github.com/amends-ledger/amends/internal/importer"
	"github.com/amends-ledger/amends/internal/problem"
	"github.com/amends-ledger/amends/internal/text/explain"
	"github.com/amends-ledger/amends/ledger"
)

// batch is a file's rows on their way.
type batch struct {
	*call.Session
	key   string // that those of the rows begin with
	by    string // who asks; "" where the server knows it
	who   []client.Option
	rows  []importer.BatchRow
	asked []types.BatchRequest
}

// prepare gives each row its key. Unless they are asked for again, the server compares them with earlier batches.
func (b *batch) prepare(ctx context.Context, again bool) error {
	keys, err := rowKeys(ctx, b.Session, b.key, b.rows, again)
	if err != nil {
		return err
	}
	for i, r := range b.rows {
		b.asked = append(b.asked, types.BatchRequest{Key: keys[i], PayoutRequest: r.Request})
	}
	if !again {
		b.who = append(b.who, client.SkipDoubtful())
	}
	return nil
}

// send hands the rows in, waits for what they started, and tells each answer.
func (b *batch) send(ctx context.Context, dry bool) ([]rowResult, error) {
	if dry {
		answers, err := b.ThisMerchant.CheckBatch(ctx, b.asked, b.who...)
		if err != nil {
			return nil, err
		}
		return b.results(ctx, answers, nil, dry)
	}
	whole, _, _ := strings.Cut(strings.TrimPrefix(b.key, "batch:"), ":") // the file's hash
	key := "batch:" + whole
	out, err := b.ThisMerchant.Batch(ctx, b.asked, append(b.who, client.WithKey(key))...)
	if err != nil {
		if b.Own {
			err = problem.Here(err)
		}
		p := *problem.Of(err)
		if p.Key = key; p.Exit == problem.ExitUnknown || p.Exit == problem.ExitUnavailable {
			p.Try = "import the same file again; accepted rows are not submitted twice"
		}
		return nil, &p
	}
	now := b.settled(ctx, out.Value, out.Position)
	if err := b.refreshCodes(ctx, out.Value, now); err != nil {
		return nil, err
	}
	if err := b.tellCodes(ctx, out.Value, now); err != nil {
		return nil, err
	}
	return b.results(ctx, out.Value, now, dry)
}

// settled are where the payouts stand when they have come to rest, or when patience is over.
// What can't be learnt is left out: the rows were answered already.
func (b *batch) settled(ctx context.Context, rows []types.BatchRow, position int64) (now map[string]string) {
	ctx, cancel := b.Patience(ctx)
	defer cancel()
	moving := []string{string(domain.Requested), string(domain.Authorized), string(domain.Submitted)}
	_ = b.Poll(ctx, func() (bool, error) {
		var unclaimed map[string]bool
		now, unclaimed = b.stands(ctx, rows, position)
		return !slices.ContainsFunc(rows, func(r types.BatchRow) bool {
			return slices.Contains(moving, now[r.PayoutNo]) && r.Unsent == nil && !unclaimed[r.PayoutNo]
		}), nil
	})
	return now
}

// stands looks the rows' payouts up among the latest, page by page. unclaimed are those that
// wait for their customers' accounts.
func (b *batch) stands(ctx context.Context, rows []types.BatchRow, position int64) (now map[string]string, unclaimed map[string]bool) {
	wanted, now, unclaimed := map[string]bool{}, map[string]string{}, map[string]bool{}
	for _, r := range rows {
		if r.Problem == nil && r.Status != types.RowSkipped {
			wanted[r.PayoutNo] = true
		}
	}
	const most = 10 * client.MaxBatch // a batch that was sent before may lie far back
	seen := 0
	for p, err := range b.ThisMerchant.Payouts(ctx, client.PayoutFilter{}, client.MinPosition(position)) {
		if len(now) == len(wanted) || err != nil || seen == most {
			break
		}
		if seen++; wanted[p.PayoutNo] {
			now[p.PayoutNo], unclaimed[p.PayoutNo] = p.Status, p.Status == string(domain.Authorized) && p.Claim == types.ClaimRequired
		}
	}
	return now, unclaimed
}

// refreshCodes updates repeated rows that still wait for a code. Their stored answers describe
// the first code, and another may have been asked for since.
func (b *batch) refreshCodes(ctx context.Context, rows []types.BatchRow, now map[string]string) error {
	waiting := map[string]*types.Waiting{} // by payout
	for i := range rows {
		r := &rows[i]
		if !r.Replayed || now[r.PayoutNo] != string(domain.AwaitingSMS) {
			continue
		}
		if waiting[r.PayoutNo] == nil {
			record, err := b.ThisMerchant.Payout(ctx, r.PayoutNo)
			if err != nil {
				return err
			}
			if record.Waiting == nil {
				continue
			}
			if len(record.Waiting.Payouts) == 0 {
				record.Waiting.Payouts = []string{r.PayoutNo}
			}
			for _, no := range record.Waiting.Payouts {
				waiting[no] = record.Waiting
			}
		}
		if w := waiting[r.PayoutNo]; w != nil {
			r.Challenge, r.Unsent = w.Payouts[0], w.Unsent // the first payout stands for the code that they share
		}
	}
	return nil
}

// tellCodes says which codes were texted for the payouts of a batch, and what to type.
func (b *batch) tellCodes(ctx context.Context, rows []types.BatchRow, now map[string]string) error {
	told, amounts := map[string]bool{}, map[string]types.Money{}
	for i, r := range rows {
		amounts[r.PayoutNo] = b.asked[i].Money
	}
	for _, r := range rows {
		if r.Challenge == "" || r.Unsent != nil || told[r.Challenge] || now[r.PayoutNo] != string(domain.AwaitingSMS) {
			continue
		}
		told[r.Challenge] = true
		p, _, err := b.Follow(ctx, r.PayoutNo, r.Position, nil)
		if err != nil {
			return err
		}
		all, total, err := b.sharers(ctx, r.PayoutNo, amounts)
		if err != nil {
			return err
		}
		key := "now.together"
		if len(all) == 1 {
			key = "now.AWAITING_SMS"
		}
		if p.ReachesNoPhone() {
			key += ".inbox"
		}
		b.Call.Note("%s", b.Call.Words.Say(key, "n", fmt.Sprint(len(all)), "payout", r.PayoutNo, "order", p.Order, "money", total.String(),
			"phone", p.Phone, "expires", b.Local(p.Expires)))
		b.Call.Note("  %s %s", b.Call.Words.Say("next"), b.Call.Hint("confirm", all[0], "CODE"))
	}
	return nil
}

// sharers returns the payouts that a payout's code confirms, and their total. amounts lacks those that an earlier import
// requested and this one leaves out.
func (b *batch) sharers(ctx context.Context, no string, amounts map[string]types.Money) (all []string, total domain.Money, _ error) {
	record, err := b.ThisMerchant.Payout(ctx, no)
	if err != nil {
		return nil, total, err
	}
	all = []string{no}
	if record.Waiting != nil && len(record.Waiting.Payouts) > 0 {
		all = record.Waiting.Payouts
	}
	for _, other := range all {
		money, isKnown := amounts[other]
		if !isKnown {
			if record, err = b.ThisMerchant.Payout(ctx, other); err != nil {
				return nil, total, err
			}
			money = record.Money
		}
		m, err := domain.ParseMoney(money.Amount, domain.Currency(money.Currency))
		if err != nil {
			return nil, total, err
		}
		total = domain.Money{Minor: total.Minor + m.Minor, Currency: m.Currency}
	}
	return all, total, nil
}

// results tells what became of each row.
func (b *batch) results(ctx context.Context, rows []types.BatchRow, now map[string]string, dry bool) (all []rowResult, err error) {
	for i, row := range rows {
		q := b.asked[i]
		r := rowResult{
			Row: b.rows[i].Number, Line: b.rows[i].Line, Payout: row.PayoutNo, Order: q.OrderNo, Amount: q.Money.Amount,
			Currency: q.Money.Currency, Repeated: row.Replayed, DryRun: dry, Repeats: row.RepeatsPayout, Bounced: row.BouncedPayout,
		}
		if !dry {
			r.Key = q.Key
		}
		switch p := row.Problem; {
		case row.Status == types.RowSkipped && r.Repeats != "":
			r.Status, r.Words = row.Status, b.Call.Words.Say("batch.before", "payout", r.Repeats)
		case row.Status == types.RowSkipped:
			r.Status, r.Words = row.Status, b.Call.Words.Say("batch.bounced", "payout", r.Bounced)
		case p == nil && dry && row.NeedsApproval:
			r.Status, r.Words, r.Approval = "OK", b.Call.Words.Say("several.approval"), true
		case p == nil && dry:
			r.Status, r.Words = "OK", b.Call.Words.Say("check.ok")
		case p == nil:
			if r.Status = now[row.PayoutNo]; r.Status == "" {
				r.Status = row.Status
			}
			r.Words = explain.Label(b.Call.Lang(), explain.State, r.Status)
			if u := row.Unsent; u != nil && (r.Status == string(domain.AwaitingSMS) || r.Status == string(domain.Requested)) {
				r.unsent, r.Rule, r.Words = notSent(u), u.Code, b.Call.Words.Say("row.unsent", "retry", b.Local(call.TimeOf(u.RetryAt)))
			}
		case len(p.Failures) > 0:
			r.Status, r.Rule = string(domain.Refused), p.Code
			var what []string
			for _, f := range p.Failures {
				r.Failures, what = append(r.Failures, b.Failing(f)), append(what, f.What)
			}
			r.Words = strings.Join(what, "; ")
		case p.Code == "IDEMPOTENCY_KEY_REUSED": // the same row, in another spelling: it has its answer
			if err := b.answered(ctx, &r); err != nil {
				return nil, err
			}
		default:
			r.Status, r.Rule, r.Words, r.safeAgain = "FAULT", p.Code, p.Detail, p.NeedsRetry()
		}
		if row.RefundOpen {
			r.Refund = true
			r.Words += "; " + explain.Label(b.Call.Lang(), explain.OrderState, domain.OrderRefundOpen)
		}
		r.Unpaid = domain.Each(row.Unpaid)
		if r.Unpaid != nil {
			r.Words += "; " + b.Call.Words.Say("several.unpaid", "payouts", strings.Join(r.Unpaid, ", "))
		}
		all = append(all, r)
	}
	return all, nil
}

// answered fills in what became of a row whose key was used before, for a request that says
// the same in another spelling. A key that somebody else used is a fault.
func (b *batch) answered(ctx context.Context, r *rowResult) error {
	was, there, err := askedFor(ctx, b.Session, r.Key)
	if err != nil {
		return err
	}
	if !there || b.by != "" && was.RequestedBy != b.by {
		p := problem.Of(ledger.ErrKeyReused)
		r.Status, r.Rule, r.Words = "FAULT", p.Code, p.Message
		return nil
	}
	r.Payout, r.Status, r.Repeated = was.PayoutNo, was.Status, true
	r.Amount = was.Money.Amount // the cell may have been read otherwise then
	if r.Words = explain.Label(b.Call.Lang(), explain.State, was.Status); was.Status == string(domain.Refused) {
		r.Rule = was.FailureCode
	}
	return nil
}

// notSent is why no code is on its way, as people meet it.
func notSent(u *types.Unsent) *problem.Problem {
	return &problem.Problem{Exit: problem.ExitRefused, Code: u.Code, Message: u.Detail, Try: u.Hint}
}
