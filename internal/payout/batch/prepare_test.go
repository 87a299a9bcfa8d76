package batch

import (
	"context"
	"errors"
	"strconv"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/payout"
	"github.com/amends-ledger/amends/ledger"
)

func TestRowsTakeTurnsFromTheFirstThatStoresSomething(t *testing.T) {
	s := openShop(t)
	const size, unreadable = 3 * atOnce, 1
	for _, storing := range []int{0, atOnce + 1, size - 1, size} { // the last is no row
		var rows []Row
		var want, wantInTurn, inTurn []string
		for i := range size {
			rows = append(rows, row(strconv.Itoa(i), "5"))
			if i == unreadable {
				continue
			}
			want = append(want, rows[i].OrderNo)
			if i >= storing {
				wantInTurn = append(wantInTurn, rows[i].OrderNo)
			}
		}
		rows[unreadable].Err, rows[2].Order = errors.New("unreadable"), &types.OrderFacts{State: "paid"}
		prepare := func(_ context.Context, _ string, asked payout.Request) ledger.Request {
			r := ledger.Request{Command: domain.RequestPayout{PayoutTerms: asked.Terms}}
			if !asked.Tentative {
				inTurn = append(inTurn, asked.Terms.OrderNo)
			} else if asked.Terms.OrderNo == strconv.Itoa(storing) {
				r.Veto = payout.ErrOutOfTurn
			}
			return r
		}
		var got []string
		for _, r := range s.runner.prepare(s.ctx, &Batch{Merchant: "m1", Key: "k", Rows: rows, Read: read, Prepare: prepare}) {
			s.must(r.Veto)
			got = append(got, r.Command.(domain.RequestPayout).OrderNo)
		}
		s.equal("requests", got, want)
		s.equal("rows that were prepared in their turn", inTurn, wantInTurn)
	}
}

func TestAPanicAboutARowReachesTheCaller(t *testing.T) {
	s := openShop(t)
	prepare := func(context.Context, string, payout.Request) ledger.Request { panic("a fault") }
	defer func() { s.equal("panic", recover(), any("a fault")) }()
	s.runner.prepare(s.ctx, &Batch{Merchant: "m1", Key: "k", Rows: []Row{row("1", "5"), row("2", "5")}, Read: read, Prepare: prepare})
}
