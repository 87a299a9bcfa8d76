package books

import (
	"cmp"
	"context"
	"errors"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/route"
	"github.com/amends-ledger/amends/internal/payout/raildispatch"
	"github.com/amends-ledger/amends/rails"
)

const (
	// notReturned is the outcome that takes back a return.
	notReturned = "not_returned"
	// arrived is the outcome that takes back a case's finding that the customer lacks the money.
	arrived = "arrived"
	// byHandCode is the code of a failure that somebody recorded without one.
	byHandCode = "BY_HAND"
	// providerTimeout limits the calls to the provider for one manual outcome: a person is waiting.
	providerTimeout = 8 * time.Second
	// cancelPoll is the interval between queries while the provider is cancelling a transfer.
	cancelPoll = 250 * time.Millisecond
	// cancelQueries limits those queries. The dispatcher records a cancellation that takes longer.
	cancelQueries = 8
)

// resolvePayout records an outcome that a person has entered. The provider is asked first, and for
// a failure it is told to cancel a transfer that the customer could still confirm.
func (s *Handlers) resolvePayout(ctx context.Context, c *route.Call, in *route.PayoutChange[types.Outcome]) (*route.Written[types.Changed], error) {
	no, b := strings.ToUpper(in.Payout), in.Body
	if b.BankDate != "" && b.Outcome != domain.LineReturned {
		return nil, route.BadRequest("body.bank_date", "applies only to the outcome returned")
	}
	if b.Outcome == arrived { // the provider has said all along that it is paid
		return s.Commit(ctx, c, http.StatusOK, in.Key, domain.RecordArrival{Payout: no, Evidence: b.Evidence})
	}
	if b.Outcome == notReturned {
		provider, err := s.askAboutEnded(ctx, c, no, domain.Returned)
		if err != nil {
			return nil, err
		}
		return s.Commit(ctx, c, http.StatusOK, in.Key, domain.ReverseReturn{Payout: no, Evidence: b.Evidence, Provider: provider})
	}
	transfer := 0 // that the provider is asked about: the customer may start another meanwhile
	command := func(provider domain.ProviderState) domain.Command {
		code := cmp.Or(b.Code, byHandCode)
		switch b.Outcome {
		case domain.LinePaid:
			return domain.RecordPaid{Payout: no, Transfer: transfer, RailID: b.RailID, Evidence: b.Evidence, Provider: provider}
		case domain.LineFailed:
			return domain.RecordFailed{Payout: no, Transfer: transfer, Code: code, Evidence: b.Evidence, Provider: provider}
		}
		return domain.RecordReturned{Payout: no, Transfer: transfer, RailID: b.RailID, Code: code, Evidence: b.Evidence, Provider: provider, BankDate: b.BankDate}
	}
	if b.Outcome == domain.LinePaid && in.Key != "" && c.Actor.Role == domain.RolePlatform {
		if booked, err := s.bookFromBreak(ctx, c, no, b.Evidence); booked != nil || err != nil {
			return booked, err
		}
	}
	rail, ordered, err := s.orderIn(ctx, c, no, domain.Submitted, domain.Unknown)
	if err != nil {
		return nil, err
	}
	if ordered.Reference != "" {
		_, transfer = domain.ParseReference(ordered.Reference)
	}
	provider := domain.ProviderNoAnswer
	if ordered.Reference == "" && b.Outcome == domain.LineReturned {
		if provider, err = s.askAboutEnded(ctx, c, no, domain.Paid); err != nil {
			return nil, err
		}
	}
	if rail != nil && in.Key != "" {
		agreeing := domain.ProviderPaid
		if b.Outcome == domain.LineFailed {
			agreeing = domain.ProviderNotFound
		}
		// Nothing is cancelled for a request that is invalid or was answered before.
		if tried, err := s.DryRun(ctx, c, in.Key, command(agreeing)); err == nil && !tried.Repeated {
			is := askProvider(ctx, rail, ordered.Reference, b.Outcome == domain.LineFailed)
			if is.State == rails.NotFound && rails.CredentialsChanged(rail, ordered.Settings) {
				is = rails.Result{}
			}
			provider = providerState(is)
			if m, differs := raildispatch.Mismatch(rail, ordered, is); differs {
				if err := s.recordMismatch(ctx, c, rail.Name(), m); err != nil {
					return nil, err
				}
			}
		}
	}
	return s.Commit(ctx, c, http.StatusOK, in.Key, command(provider))
}

// askAboutEnded returns the provider's word on a payout in a final state, which a wrong file or a
// person may have given it. A payout in another state gets no answer.
func (s *Handlers) askAboutEnded(ctx context.Context, c *route.Call, no string, state domain.PayoutState) (domain.ProviderState, error) {
	if c.Actor.Role != domain.RolePlatform { // the command will be refused
		return domain.ProviderNoAnswer, nil
	}
	rail, ordered, err := s.orderIn(ctx, c, no, state)
	if errors.Is(err, errNoPayment) { // it was never submitted, or a restore lost that
		return domain.ProviderNoAnswer, nil
	}
	if err != nil || rail == nil {
		return domain.ProviderNoAnswer, err
	}
	return providerState(askProvider(ctx, rail, ordered.Reference, false)), nil
}

// orderIn is the order of a payout in one of the states, and its rail. The rail is nil for any other
// payout, and where this server is not connected to the account that the payout was submitted from.
func (s *Handlers) orderIn(ctx context.Context, c *route.Call, no string, states ...domain.PayoutState) (rail rails.Rail, ordered rails.Payment, err error) {
	var reference, settings string // of the latest transfer
	err = s.Ledger.ViewPayouts(ctx, c.Merchant, []string{no}, func(m *domain.Merchant) {
		if p := m.Payouts[no]; p != nil && slices.Contains(states, p.State) {
			reference, settings = p.Reference(), p.AttemptsSoFar().Settings
		}
	})
	if err != nil || reference == "" {
		return nil, ordered, err
	}
	given, _, err := s.handedOver(ctx, reference)
	if err != nil {
		return nil, ordered, err
	}
	if s.DemoRail != nil && s.DemoRail.Name() == given.Rail {
		rail = s.DemoRail
	} else if s.Rail != nil {
		rail = s.Rail(given.Rail)
	}
	if rails.CheckSource(rail, given.Source) != nil {
		return nil, ordered, nil
	}
	ordered, err = s.ordered(ctx, c.Merchant, given)
	ordered.Settings = cmp.Or(settings, ordered.Settings) // a retry after refusals may have used other settings
	return rail, ordered, err
}

// askProvider queries a transfer, and tries to cancel a pending one if cancel is set. The zero Result
// means that the provider did not respond.
func askProvider(ctx context.Context, rail rails.Rail, no string, cancel bool) rails.Result {
	ctx, stop := context.WithTimeout(ctx, providerTimeout)
	defer stop()
	is, err := rail.Query(ctx, no)
	if err != nil {
		return rails.Result{}
	}
	canceller, can := rails.As[rails.Canceller](rail)
	if is.State != rails.Pending || !cancel || !can {
		return is
	}
	// A refusal may mean that the customer has just confirmed, so a query follows in any case.
	refused := canceller.Cancel(ctx, no) != nil
	for range cancelQueries {
		if now, err := rail.Query(ctx, no); err == nil && (now.State == rails.Paid || now.State == rails.Failed) {
			return now
		}
		if refused {
			break
		}
		select {
		case <-time.After(cancelPoll):
		case <-ctx.Done():
			return is
		}
	}
	return is
}

func providerState(is rails.Result) domain.ProviderState {
	if is.Returned { // the customer does not have the money
		return domain.ProviderFailed
	}
	return cmp.Or(providerStates[is.State], domain.ProviderNoAnswer)
}

var providerStates = map[rails.State]domain.ProviderState{
	rails.Pending: domain.ProviderPending, rails.Paid: domain.ProviderPaid, rails.Failed: domain.ProviderFailed, rails.NotFound: domain.ProviderNotFound,
}
