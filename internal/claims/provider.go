package claims

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/google/uuid"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/payout/raildispatch"
	"github.com/amends-ledger/amends/ledger"
	"github.com/amends-ledger/amends/rails"
)

const (
	// queryTimeout limits the queries of one request: a customer is waiting.
	queryTimeout = 10 * time.Second
	// afterRestore is how long a restore affects new requests: a client that retries a lost request
	// gets the lost payout's number and link again.
	afterRestore = 30 * 24 * time.Hour
)

// unusedTransfer is the number of the transfer that a claim may make. A restore can lose a claim
// whose transfer was made, and another rail would not recognize its reference. So after a restore
// every rail is asked about every reference that the log does not have.
func (s *Service) unusedTransfer(ctx context.Context, f *found) (int, error) {
	next := f.payout.Claim.Transfer
	recovery, err := s.o.Ledger.Recovery(ctx)
	if err != nil || recovery.StartedAt.IsZero() || f.payout.RequestedAt.After(recovery.StartedAt.Add(afterRestore)) {
		return next, err
	}
	ctx, cancel := context.WithTimeout(ctx, queryTimeout)
	defer cancel()
	for n := next; n <= domain.MaxTransfers; n++ {
		for _, rail := range s.o.Used(f.merchant) {
			is, err := rail.Query(ctx, domain.TransferReference(f.payout.No, n))
			switch {
			case err != nil:
				return 0, fmt.Errorf("%w: query rail %s: %s", ErrUnavailable, rail.Name(), rails.PlainText(err.Error()))
			case is.State == rails.NotFound:
			case is.State == rails.Failed || is.State == rails.Paid && is.Returned:
				next = n + 1
			case is.State == rails.Paid:
				if err := s.recordPaid(ctx, f, rail, n, is); err != nil {
					return 0, err
				}
				return 0, ErrTaken
			default:
				return 0, fmt.Errorf("%w: rail %s has a pending transfer for payout %s", ErrUnavailable, rail.Name(), f.payout.No)
			}
		}
	}
	if next > domain.MaxTransfers {
		return 0, ErrTaken
	}
	return next, nil
}

func (s *Service) recordPaid(ctx context.Context, f *found, rail rails.Rail, transfer int, is rails.Result) error {
	paid := domain.RecordPaid{Payout: f.payout.No, Rail: rail.Name(), RailID: is.RailID, FundID: is.FundID, Money: is.Money, Transfer: transfer}
	_, err := s.o.Ledger.Do(ctx, ledger.Request{
		Merchant: f.merchant, Key: "claim-query:" + uuid.NewString(), Actor: domain.Actor{Role: domain.RoleProcessor}, Command: paid,
	})
	return err
}

// Refresh is Lookup after one query of the provider, for a customer who has just confirmed a
// transfer: the dispatcher may not ask again for minutes. It records only a payment that agrees
// with the order, and leaves every other answer to the dispatcher.
func (s *Service) Refresh(ctx context.Context, token string) (View, error) {
	f, err := s.find(ctx, token)
	if err != nil {
		return View{}, err
	}
	p := &f.payout
	for _, rail := range s.o.Used(f.merchant) {
		if !p.Confirming || rail.Name() != p.Rail {
			continue
		}
		call, cancel := context.WithTimeout(ctx, queryTimeout)
		is, unanswered := rail.Query(call, p.Reference())
		cancel()
		if unanswered != nil || is.State != rails.Paid || is.Returned {
			break
		}
		account, err := s.account(ctx, f.merchant, p)
		if err != nil {
			return View{}, err
		}
		if _, differs := raildispatch.Mismatch(rail, rails.Payment{Reference: p.Reference(), Money: p.Money, Note: p.Note, Account: account}, is); differs {
			break
		}
		if err := s.recordPaid(ctx, f, rail, p.Claim.Transfer, is); err != nil {
			return View{}, errors.Join(ErrUnavailable, err)
		}
		return s.Lookup(ctx, token)
	}
	return s.describe(ctx, f)
}
