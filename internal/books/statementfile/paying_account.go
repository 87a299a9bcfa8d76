package statementfile

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/internal/sheet"
	"github.com/amends-ledger/amends/internal/sheet/bank"
	"github.com/amends-ledger/amends/internal/sheet/columns"
	"github.com/amends-ledger/amends/internal/sheet/fault"
)

// hasEnding reports whether an account's number ends in one of the given ways.
func hasEnding(number string, endings []string) bool {
	return slices.ContainsFunc(endings, func(end string) bool {
		end = columns.Fold(strings.TrimLeft(end, "* "))
		return end != "" && strings.HasSuffix(columns.Fold(number), end)
	})
}

// masked lists accounts by as many last digits as tell them apart.
func masked(numbers []string) string {
	var endings []string
	for _, number := range numbers {
		endings = append(endings, "*"+ending(number))
	}
	if len(slices.Compact(slices.Sorted(slices.Values(endings)))) < len(numbers) {
		endings = numbers
	}
	return strings.Join(endings, ", ")
}

// leavesOut reports whether a row belongs to none of the chosen accounts.
func (t *totals) leavesOut(r Row, chosen []string) bool {
	number := cmp.Or(r.Text("own_account"), t.number)
	if len(chosen) == 0 || number == "" || hasEnding(number, chosen) {
		return false
	}
	if r.Text("status") == bank.ClosingBalance || !r.isSummary() { // a total may have its label in this column
		t.number, t.leftOut[number] = number, true
	}
	return true
}

// numbers are those of the accounts that were read, sorted.
func (t *totals) numbers() (all []string) {
	for _, a := range t.accounts {
		if a.number != "" {
			all = append(all, a.number)
		}
	}
	slices.Sort(all)
	return slices.Compact(all)
}

// chooseAccount narrows a file with several accounts to the one that pays, or asks which that is.
func (b *Statement) chooseAccount(ctx context.Context, s *Session) error {
	if b.totals == nil {
		return nil
	}
	numbers := b.totals.numbers()
	if len(numbers) == 0 && len(b.totals.leftOut) > 0 {
		return b.askForAccount(slices.Sorted(maps.Keys(b.totals.leftOut)))
	}
	if len(numbers) < 2 || len(b.Accounts) > 0 {
		return nil
	}
	paying := b.accountsWith(func(p payout, _ bool) bool { return p.rail == b.Rail })
	if len(paying) == 0 { // as after a restore, which has lost the payouts
		paying = b.accountsWith(func(_ payout, known bool) bool { return !known })
	}
	if len(paying) == 0 {
		earlier, err := b.earlierAccounts(ctx, s)
		if err != nil {
			return err
		}
		paying = slices.DeleteFunc(slices.Clone(numbers), func(number string) bool { return !hasEnding(number, earlier) })
	}
	if len(paying) != 1 {
		return b.askForAccount(numbers)
	}
	b.chosen = paying
	if err := b.read(); err != nil {
		return err
	}
	if len(b.totals.numbers()) > 1 { // one number is the end of another
		return b.askForAccount(numbers)
	}
	return nil
}

// accountsWith returns the numbers of the accounts that have a row about a payout of some kind.
func (b *Statement) accountsWith(wanted func(p payout, known bool) bool) []string {
	numbers := map[string]bool{}
	for _, r := range b.Rows {
		if p, known := b.payouts[r.number()]; wanted(p, known) {
			numbers[r.account] = true
		}
	}
	return slices.Sorted(maps.Keys(numbers))
}

// earlierAccounts returns the last digits of the accounts in the rail's newest file that names any.
func (b *Statement) earlierAccounts(ctx context.Context, s *Session) (endings []string, err error) {
	files, err := b.storedFiles(ctx, s)
	for _, f := range files {
		for _, balance := range f.Balances {
			if balance.Account != "" {
				endings = append(endings, balance.Account)
			}
		}
		if endings != nil {
			break
		}
	}
	return endings, err
}

func (b *Statement) askForAccount(numbers []string) error {
	b.Question = WhichAccount
	b.File.AddMistake(sheet.Mistake{Line: b.File.Header[0].Line, Col: 1, Err: fault.New("statement.which_account", "accounts", masked(numbers))})
	return b.File.Err(noStatement)
}
