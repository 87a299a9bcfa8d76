package statementfile

import (
	"cmp"
	"context"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
)

// payout is what an import needs to know of one.
type payout struct {
	merchant, rail string
	state          domain.PayoutState
	money          domain.Money
	sentAt         time.Time // when it was paid, or else confirmed or requested
	byClaim        bool      // its customer chooses the rail, so an earlier transfer may have failed on another one
}

// payoutsPerQuery is the limit of client.PayoutFilter.PayoutNos.
const payoutsPerQuery = 50

// lookUp returns the payouts that the ledger has among some numbers, as far as the caller may see them.
func (s *Session) lookUp(ctx context.Context, numbers []string) (map[string]payout, error) {
	current, err := s.current(ctx)
	if err != nil {
		return nil, err
	}
	found := make(map[string]payout, len(numbers))
	scopes := slices.Compact([]string{"", s.Only})
	for _, merchant := range scopes {
		err = s.lookUpIn(ctx, merchant, numbers, current, found)
		if !hasStatus(err, http.StatusForbidden, http.StatusNotFound) {
			return found, err
		}
	}
	return found, nil // the ledger refuses the import too, and records that
}

func (s *Session) lookUpIn(ctx context.Context, merchant string, numbers []string, current client.Option, found map[string]payout) error {
	for some := range slices.Chunk(numbers, payoutsPerQuery) {
		payouts, err := s.payoutsAmong(ctx, merchant, some, current)
		if err != nil {
			return err
		}
		for _, p := range payouts {
			if p.Status == string(domain.Refused) {
				continue
			}
			money, err := domain.ParseMoney(p.Money.Amount, domain.Currency(p.Money.Currency))
			if err != nil {
				return err
			}
			byClaim := p.Claim != "" && p.Claim != types.ClaimReceipt
			found[p.PayoutNo] = payout{p.Merchant, p.Rail, domain.PayoutState(p.Status), money, *cmp.Or(p.PaidAt, p.ConfirmedAt, p.RequestedAt, &time.Time{}), byClaim}
		}
	}
	return nil
}

func (s *Session) payoutsAmong(ctx context.Context, merchant string, numbers []string, current client.Option) ([]types.Payout, error) {
	page, err := s.scope(merchant).PayoutsPage(ctx, client.PayoutFilter{PayoutNos: numbers}, client.Page{Limit: payoutsPerQuery}, current)
	return page.Payouts, err
}

// number is that of the row's payout; the reference may name the transfer to a corrected account.
func (r StatementRow) number() string {
	no, _ := domain.ParseReference(strings.ToUpper(r.reference))
	return no
}

// findPayouts looks up the payouts of all rows.
func (b *Statement) findPayouts(ctx context.Context, s *Session) (err error) {
	numbers := make([]string, 0, len(b.Rows))
	for _, r := range b.Rows {
		if no := r.number(); domain.IsPayoutNo(no) {
			numbers = append(numbers, no)
		}
	}
	slices.Sort(numbers)
	b.payouts, err = s.lookUp(ctx, slices.Compact(numbers))
	return err
}
