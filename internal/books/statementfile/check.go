package statementfile

import (
	"cmp"
	"context"
	"errors"
	"net/http"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/books/statementparts"
)

// BreakLimitError reports that a file would take a merchant over the limit of open breaks.
type BreakLimitError struct {
	Message string // in the file's language
}

func (e *BreakLimitError) Error() string { return e.Message }

func (b *Statement) tooManyBreaks(p *Part) error {
	return &BreakLimitError{b.File.Say("bill.too_many_breaks", "merchant", p.Merchant.ID(), "limit", domain.MaxOpenBreaks)}
}

// isBreakLimit reads the message, because the API has one code for all invalid requests.
func isBreakLimit(err error) bool {
	said, ok := errors.AsType[*client.Problem](err)
	return ok && slices.ContainsFunc(said.Errors, func(m types.Mistake) bool { return strings.Contains(m.Message, "number of open breaks") })
}

// check is the dry run of all parts. It returns their results, or the first part that would fail.
func (b *Statement) check(ctx context.Context, s *Session, parts []Part) (all []LineResult, failed *Part, err error) {
	var forecast statementparts.Forecast
	for i := range parts {
		p := &parts[i]
		out, err := p.Send(ctx, s, true)
		if isBreakLimit(err) {
			return nil, nil, b.tooManyBreaks(p)
		}
		if err != nil {
			return nil, p, err
		}
		if i == 0 || parts[i-1].Merchant.ID() != p.Merchant.ID() {
			forecast, err = p.startForecast(ctx)
			if err != nil {
				return nil, nil, err
			}
		}
		events, fits := decoded(out.Value.Events...), true
		if !out.Replayed {
			events, fits = forecast.Add(events)
		}
		if !fits {
			return nil, nil, b.tooManyBreaks(p)
		}
		all = append(all, p.results(b.File, s.Actor, events, out.Replayed, true)...)
	}
	return all, nil, nil
}

func (p *Part) startForecast(ctx context.Context) (statementparts.Forecast, error) {
	if p.Statement == p.whole { // the merchant's only part, whose dry run has checked the limit
		return statementparts.Forecast{}, nil
	}
	open, err := p.Merchant.Breaks(ctx)
	return statementparts.Forecast{OpenBreaks: len(open.Breaks)}, err
}

// refuseAll refuses the lines of all parts, because the dry run of one has failed.
func (b *Statement) refuseAll(ctx context.Context, s *Session, parts []Part, failed *Part, cause error, dry bool) (all []LineResult, _ error) {
	refused := len(failuresOf(cause)) > 0 || hasStatus(cause, http.StatusForbidden)
	if refused && !dry {
		_, err := failed.Send(ctx, s, false) // so that the log has the refusal
		b.Incomplete = err == nil            // its reason has just ended
		cause = cmp.Or(err, cause)
	}
	failures := failuresOf(cause)
	if len(failures) == 0 || len(failed.Lines) == 0 {
		return nil, &PartError{failed.Key, cause}
	}
	for _, p := range parts {
		all = append(all, p.refused(failures)...)
	}
	return all, nil
}

func failuresOf(err error) []types.Failure {
	if said, ok := errors.AsType[*client.Problem](err); ok {
		return said.Failures
	}
	return nil
}
