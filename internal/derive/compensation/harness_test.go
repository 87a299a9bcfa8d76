package compensation

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
)

var start = time.Date(2026, 10, 24, 9, 0, 0, 0, time.UTC)

type events = []domain.Event

func yuan(n int64) domain.Money { return domain.Money{Minor: 100 * n, Currency: "CNY"} }

type change = func(*domain.PayoutTerms)

func terms(n int64, changes []change) domain.PayoutTerms {
	t := domain.PayoutTerms{Money: yuan(n), OrderNo: "o1", Reason: "quality", Customer: &domain.Subject{Pseudonym: "cu_1"}}
	for _, change := range changes {
		change(&t)
	}
	return t
}

func of(customer string) change {
	return func(t *domain.PayoutTerms) { t.Customer.Pseudonym = customer }
}
func nameless(t *domain.PayoutTerms) { t.Customer = nil }
func replacing(no string) change     { return func(t *domain.PayoutTerms) { t.Replaces = no } }

func onTopOf(no string) change {
	return func(t *domain.PayoutTerms) { t.AdditionalTo = &[]string{no} }
}

func to(account string, origin domain.PayeeOrigin) change {
	return func(t *domain.PayoutTerms) { t.Account = &domain.PayeeAccount{Pseudonym: account, Origin: origin} }
}

func refused(no string, n int64, changes ...change) events {
	return events{domain.PayoutRefused{Payout: no, PayoutTerms: terms(n, changes)}}
}

func asked(no string, n int64, changes ...change) events {
	t := terms(n, changes)
	all := events{domain.PayoutRequested{Payout: no, PayoutTerms: t}}
	if t.Replaces != "" {
		all = append(all, domain.PayoutReplaced{Payout: t.Replaces, By: no, State: domain.Failed})
	}
	return all
}

func sent(no string, n int64, changes ...change) events {
	return append(asked(no, n, changes...), domain.PayoutSubmitted{Payout: no, Money: yuan(n)})
}

func paid(no string, n int64, changes ...change) events {
	return append(sent(no, n, changes...), domain.PayoutPaid{Payout: no, Money: yuan(n), RailID: "T" + no})
}

func failed(no string, n int64, changes ...change) events {
	return append(sent(no, n, changes...), domain.PayoutFailed{Payout: no, Money: yuan(n), Code: "CLOSED"})
}

func complaint(no, kind string, claimed int64) events {
	e := domain.DisputeOpened{Payout: no, Dispute: no + "-D1", Kind: kind, Side: domain.SideCustomer, Why: "secret complaint"}
	if claimed > 0 {
		e.Claimed = new(yuan(claimed))
	}
	return events{e}
}

func upheld(no, kind string, claimed int64) events {
	return append(complaint(no, kind, claimed), domain.DisputeResolved{
		Payout: no, Dispute: no + "-D1", Outcome: domain.DisputeUpheld, Reason: "secret ruling", RestOwed: kind == domain.DisputeUnderpaid,
	})
}

func short(claimed int64) events {
	return append(paid("P1", 40), upheld("P1", domain.DisputeUnderpaid, claimed)...)
}

var restClosed = events{domain.DisputeSettled{Payout: "P1", Dispute: "P1-D1", Why: "secret coupon"}}

var restPaidElsewhere = events{domain.DisputeSettled{Payout: "P1", Dispute: "P1-D1", Why: "red packet", PaidElsewhere: &[]string{"E1"}}}

func closed(no string) events { return events{domain.UnpaidClosed{Payout: no, Why: "in cash"}} }

func packet(n int64) events {
	return events{domain.PaidElsewhereRecorded{Number: "E1", OrderNo: "o1", Money: yuan(n), Note: "red packet"}}
}

// repaid is the pair of events of one command.
func repaid(id, by string, n int64) events {
	no := domain.PayoutOfDispute(id)
	return events{
		domain.DisputeOpened{Payout: no, Dispute: id},
		domain.DisputeResolved{Payout: no, Dispute: id, Outcome: domain.DisputeUpheld, Recovered: new(yuan(n)), RepaidBy: by},
	}
}

// logOf puts a minute between the steps.
func logOf(t *testing.T, steps ...events) (log []eventstore.Recorded) {
	t.Helper()
	for i, step := range steps {
		for _, e := range step {
			meta := domain.Meta{Actor: domain.Actor{Role: domain.RoleAgent, ID: "amy"}, EffectiveAt: start.Add(time.Duration(i) * time.Minute)}
			stored, err := domain.Encode(e, meta, 0, 1)
			if err != nil {
				t.Fatal(err)
			}
			rec := eventstore.Recorded{Revision: int64(10 * (len(log) + 1))}
			rec.Type, rec.Version, rec.Data, rec.Meta = stored.Type, stored.Version, stored.Data, stored.Meta
			log = append(log, rec)
		}
	}
	return log
}

func summary(t *testing.T, payout string, steps ...events) *types.Compensation {
	t.Helper()
	c, err := Summarize(payout, logOf(t, steps...), start.Add(time.Hour))
	if err != nil {
		t.Fatal(err)
	}
	return c
}

// brief has each row's number, what it counts, and its warnings.
func brief(c *types.Compensation) string {
	var rows []string
	for _, r := range c.Rows {
		words := []string{r.Number}
		if r.Total != "" {
			words = append(words, r.Total, fmt.Sprint(Minor(*r.Counted)/100))
		}
		if r.OtherCustomer {
			words = append(words, "other")
		}
		rows = append(rows, strings.Join(append(words, r.Warnings...), " "))
	}
	return strings.Join(rows, ", ")
}

func want[T comparable](t *testing.T, what string, got, want T) {
	t.Helper()
	if got != want {
		t.Errorf("%s: got %v, want %v", what, got, want)
	}
}
