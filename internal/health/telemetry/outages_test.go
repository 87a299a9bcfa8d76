package telemetry

import (
	"context"
	"errors"
	"testing"
	"testing/synctest"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/eventlog/follow"
	"github.com/amends-ledger/amends/rails"
	"github.com/amends-ledger/amends/sms"
)

var (
	errGateway = errors.New("502")
	errToken   = &rails.Trouble{Code: "unauthorized", Cause: domain.CauseSettings}
	errNumber  = httpStatus(400)
)

type httpStatus int

func (s httpStatus) Error() string   { return "bad status" }
func (s httpStatus) StatusCode() int { return int(s) }

// provider is a rail, and a node that calls it.
type provider struct {
	rails.Rail
	*Outages
	files                Files
	queryErr, balanceErr error
}

func newProvider() *provider {
	p := &provider{files: Files{Own: &follow.Memory{}, SMSTest: &follow.Memory{}}}
	p.restart()
	return p
}

func (p *provider) restart() {
	p.Outages = &Outages{}
	p.Restore(p.files)
	p.change("bank", func(s *railState) { s.rail = p })
}

func (p *provider) Name() string { return "bank" }

func (p *provider) Query(context.Context, string) (rails.Result, error) {
	return rails.Result{State: rails.NotFound}, p.queryErr
}

func (p *provider) Balances(context.Context) ([]domain.Money, error) { return nil, p.balanceErr }

// after lets time pass, and makes the probes that are due.
func (p *provider) after(t *testing.T, d time.Duration) {
	time.Sleep(d) // simulated
	for due := p.due(); len(due) > 0; due = p.due() {
		p.probe(t.Context(), due[0])
	}
}

func (p *provider) want(t *testing.T, when, want string) {
	t.Helper()
	got := p.Refusals()["bank"].Code
	if len(p.Rails()) > 0 {
		got += "unreachable"
	}
	if _, failing := p.SMS(); failing {
		got += "sms"
	}
	if got != want {
		t.Errorf("%s: %q, want %q", when, got, want)
	}
}

func TestFailingOrders(t *testing.T) {
	for name, end := range map[string]func(*testing.T, *provider){
		"an order": func(_ *testing.T, p *provider) {
			p.railCalled("bank", "P3", true, rails.Result{State: rails.Pending}, nil)
		},
		"it had arrived": func(_ *testing.T, p *provider) {
			p.railCalled("bank", "P2", false, rails.Result{State: rails.Paid}, nil)
		},
		"a probe, once nothing is retried": func(t *testing.T, p *provider) {
			p.queryErr = errGateway
			p.after(t, time.Hour)
			p.want(t, "time alone", "unreachable")
			p.queryErr = nil
			p.after(t, time.Minute)
		},
	} {
		synctest.Test(t, func(t *testing.T) {
			p := newProvider()
			for range 3 {
				p.railCalled("bank", "P2", true, rails.Result{}, errGateway)
				p.railCalled("bank", "P1", false, rails.Result{State: rails.Pending}, nil)
			}
			p.want(t, "beside a pending payout", "unreachable")
			time.Sleep(48 * time.Hour)
			p.restart()
			p.railCalled("bank", "P2", false, rails.Result{State: rails.NotFound}, nil)
			p.want(t, "after a restart", "unreachable")
			p.railCalled("bank", "P2", true, rails.Result{}, errGateway)
			end(t, p)
			p.restart()
			p.want(t, name, "")
		})
	}
}

func TestFailedBalanceIsProbed(t *testing.T) {
	for want, c := range map[string]struct{ balance, query error }{
		"unauthorized": {errToken, errToken},
		"unreachable":  {errGateway, errGateway},
		"":             {errToken, nil}, // only the permission for balances is missing
	} {
		synctest.Test(t, func(t *testing.T) {
			p := newProvider()
			p.balanceErr, p.queryErr = c.balance, c.query
			balancer, _ := rails.As[rails.Balancer](p.Outages.Balances(p))
			if _, err := balancer.Balances(t.Context()); !errors.Is(err, c.balance) {
				t.Errorf("balance: %v", err)
			}
			p.after(t, time.Second)
			p.restart()
			p.want(t, "after a restart", want)
			p.queryErr = nil
			p.Tested(t.Context(), "bank", true)
			p.want(t, "after a passed test", "")
		})
	}
}

func TestRefusalLastsUntilAPayment(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p, other, shared := newProvider(), newProvider(), &follow.Memory{}
		p.railCalled("bank", "P1", true, rails.Result{State: rails.Failed, Code: "NOT_ENOUGH", Cause: domain.CauseFunds}, nil)
		for range 3 {
			p.smsCalled(&sms.Message{Reference: "one"}, errGateway)
		}
		p.restart()
		p.after(t, time.Hour)
		p.want(t, "after a restart", "NOT_ENOUGHsms")
		other.railCalled("bank", "P2", true, rails.Result{State: rails.Paid}, nil)
		other.smsCalled(&sms.Message{}, nil)
		for _, node := range []*provider{other, p} {
			node.ShareSuccesses(shared)
			node.tidy()
		}
		p.want(t, "after another node's successes", "")
	})
}

func TestSMSOutage(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := newProvider()
		NoteSMSTest(p.files.SMSTest)
		for range 5 {
			p.smsCalled(&sms.Message{Reference: "one"}, errNumber)
		}
		p.want(t, "one rejected code", "")
		p.smsCalled(&sms.Message{Reference: "two"}, errNumber)
		p.smsCalled(&sms.Message{Reference: "three"}, sms.ErrRejected)
		time.Sleep(48 * time.Hour)
		p.restart()
		p.want(t, "three, and a restart", "sms")
		NoteSMSTest(p.files.SMSTest)
		p.want(t, "after a test SMS", "")
	})
}
