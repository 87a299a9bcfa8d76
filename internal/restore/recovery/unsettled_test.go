package recovery

import (
	"context"
	"errors"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/config/connection"
	"github.com/amends-ledger/amends/rails"
)

// knownTransfers is a rail that can only be queried.
type knownTransfers struct {
	rails.Rail
	results map[string]rails.Result
}

func (k knownTransfers) Query(_ context.Context, reference string) (rails.Result, error) {
	if is, ok := k.results[reference]; ok {
		return is, nil
	}
	return rails.Result{State: rails.NotFound}, nil
}

func TestPayoutInNoStatement(t *testing.T) {
	const no = "P0BQ7ZK3M5N8R2T4V6X9A"
	money := domain.Money{Minor: 16_00, Currency: "CNY"}
	for name, test := range map[string]struct {
		first, second  rails.Result
		down           error
		absent         bool
		line           string // its outcome in a statement
		unresolved     string
		booked, unpaid int
	}{
		"never received":        {unpaid: 1},
		"failed":                {first: rails.Result{State: rails.Failed}, unpaid: 1},
		"pending":               {first: rails.Result{State: rails.Pending}, unresolved: "is pending on rail bank"},
		"correction is pending": {first: rails.Result{State: rails.Failed}, second: rails.Result{State: rails.Pending}, line: domain.LineFailed, unresolved: "is pending"},
		"paid":                  {first: rails.Result{State: rails.Paid, Money: money}, booked: 1},
		"paid without amount":   {first: rails.Result{State: rails.Paid}, unresolved: "states no amount"},
		"rail is down":          {down: errors.New("timeout"), unresolved: "rail bank cannot be asked: timeout"},
		"program's rail":        {absent: true, unresolved: "may be pending (its rail has no settings here)"},
		"statement fails it":    {absent: true, line: domain.LineFailed},
		"statement pays it":     {absent: true, line: domain.LinePaid},
	} {
		s, _ := newService(t)
		r := &run{o: s.o, session: s.o.Importer, request: Request{DryRun: true}, booked: map[string]bool{}}
		r.noteMaybeSent(no, "m1")
		if test.absent {
			r.absent = map[string][]string{"own": {""}}
		}
		if test.line != "" {
			r.payments = []*payment{{number: no, lines: []domain.StatementLine{{Reference: no, Outcome: test.line}}}}
		}
		bank := knownTransfers{results: map[string]rails.Result{}}
		for i, is := range []rails.Result{test.first, test.second} {
			if is.State != 0 {
				bank.results[domain.TransferReference(no, i+1)] = is
			}
		}
		err := errors.Join(r.catchUp(t.Context()), r.settleAll(t.Context(), []*askedRail{{connection.Connection{Name: "bank"}, bank, test.down}}))
		if len(r.report.Check) != test.unpaid {
			t.Errorf("%s: to check: %q", name, r.report.Check)
		}
		got := strings.Join(r.report.Unresolved, "\n")
		if err != nil || (got == "") != (test.unresolved == "") || !strings.Contains(got, test.unresolved) || len(r.report.Actions) != test.booked {
			t.Errorf("%s: error %v, report %+v", name, err, r.report)
		}
	}
}

func TestSurvivingSubmissionBlocksResuming(t *testing.T) {
	submitted := domain.PayoutSubmitted{Payout: "P1", Rail: "own", Reference: "P1", Money: domain.Money{Minor: 16_00, Currency: "CNY"}}
	s, _ := newService(t)
	r := &run{o: s.o, session: s.o.Importer, request: Request{Events: fileOf(t, submitted, restored), Resume: true}}
	ctx := t.Context()
	err := errors.Join(r.readLedger(ctx), r.catchUp(ctx), r.readEvents(ctx), r.findUnsettled(ctx))
	if err != nil || r.resumes() {
		t.Errorf("error %v, report %+v", err, r.report)
	}
}

func TestSurvivingRequestIsNamed(t *testing.T) {
	requested := domain.PayoutRequested{Payout: "P1", PayoutTerms: domain.PayoutTerms{OrderNo: "o1", Money: domain.Money{Minor: 16_00, Currency: "CNY"}}}
	s, _ := newService(t)
	r := &run{o: s.o, session: s.o.Importer, owners: map[string]owner{}, request: Request{Events: fileOf(t, requested, restored)}}
	ctx := t.Context()
	err := errors.Join(r.readLedger(ctx), r.catchUp(ctx), r.readEvents(ctx), r.findUnsettled(ctx))
	const want = "lost payout P1 for order o1 was not paid: request it again if it is still wanted"
	if err != nil || len(r.report.Check) != 1 || r.report.Check[0] != want {
		t.Errorf("error %v, report %+v", err, r.report)
	}
}
