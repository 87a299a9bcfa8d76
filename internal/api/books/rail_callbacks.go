package books

import (
	"context"
	"errors"
	"io"
	"net/http"
	"strings"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/route"
	"github.com/amends-ledger/amends/internal/payout/raildispatch"
	"github.com/amends-ledger/amends/ledger"
	"github.com/amends-ledger/amends/rails"
)

const (
	// MaxNotice bounds what a provider tells of one payment: some KB.
	MaxNotice = 64 << 10
	// noticeTimeout is less than any provider waits: WeChat does for 5 s, and sends it again.
	noticeTimeout = 4 * time.Second
)

// WithCallbacks takes what providers tell by themselves. They have no token and no Idempotency-Key:
// they sign, and repeat themselves.
func (s *Handlers) WithCallbacks(next http.Handler) http.Handler {
	if s.Rail == nil {
		return next
	}
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if name, ok := callbackOf(r); ok {
			rail := s.Rail(name)
			if listener, ok := rails.As[rails.Listener](rail); ok {
				began := time.Now()
				status := s.notice(w, r, rail, listener)
				s.router.Latency("rail-callback", status).Observe(time.Since(began).Seconds())
				return
			}
		}
		next.ServeHTTP(w, r)
	})
}

// callbackOf is the rail that a request without a token is for.
func callbackOf(r *http.Request) (rail string, ok bool) {
	if r.Method != http.MethodPost || r.Header.Get("Authorization") != "" {
		return "", false
	}
	rail, ok = strings.CutPrefix(r.URL.Path, "/v1/rails/")
	if !ok {
		return "", false
	}
	rail, ok = strings.CutSuffix(rail, "/callbacks")
	return rail, ok && rail != "" && !strings.Contains(rail, "/")
}

// notice answers a provider. Anything but a 2xx brings the message again.
func (s *Handlers) notice(w http.ResponseWriter, r *http.Request, rail rails.Rail, listener rails.Listener) (status int) {
	route.NameSpan(r, "rail-callback")
	c := &route.Call{Actor: domain.Actor{Role: domain.RoleProcessor, ID: rail.Name()}, Lang: route.DefaultLanguage, RequestID: r.Header.Get(route.RequestHeader)}
	refuse := func(p *route.Problem) int {
		p.RequestID = c.RequestID
		p.Write(w)
		return p.Status
	}
	s.router.HoldBody(w, r, MaxNotice+1)
	body, err := io.ReadAll(io.LimitReader(r.Body, MaxNotice+1))
	if err != nil || len(body) > MaxNotice {
		return refuse(route.NewProblem(http.StatusRequestEntityTooLarge, "BODY_TOO_LARGE", "the callback body is too large or incomplete", ""))
	}
	if s.router.Gate != nil {
		if s.router.Gate.Enter(r.Context()) != nil {
			return refuse(route.Overloaded())
		}
		defer s.router.Gate.Leave()
	}
	ctx, cancel := context.WithTimeout(r.Context(), noticeTimeout)
	defer cancel()
	n, err := listener.Listen(ctx, r.Header, body)
	switch {
	case errors.Is(err, rails.ErrForged):
		s.Log.InfoContext(ctx, "api: rail callback rejected: invalid signature", "request_id", c.RequestID, "rail", rail.Name())
		return refuse(route.NewProblem(http.StatusUnauthorized, "UNAUTHENTICATED", "invalid provider signature", ""))
	case err != nil:
		s.Log.ErrorContext(ctx, "api: cannot parse rail callback", "request_id", c.RequestID, "rail", rail.Name(), "error", err)
		return refuse(route.NewProblem(http.StatusUnprocessableEntity, "MESSAGE_NOT_UNDERSTOOD", err.Error(), "see the server log"))
	}
	if n.Reference != "" {
		if err := s.told(ctx, c, rail, n, func(meant rails.Listener) (rails.Notice, error) { return meant.Listen(ctx, r.Header, body) }); err != nil {
			return refuse(s.Failed(ctx, c, err))
		}
	}
	if n.Answer == "" {
		w.WriteHeader(http.StatusNoContent)
		return http.StatusNoContent
	}
	w.Header().Set("Content-Type", "text/plain; charset=utf-8")
	_, _ = io.WriteString(w, n.Answer)
	return http.StatusOK
}

// told records what a message proves of a payment. Where it says only that there is news, its
// rail is asked. again has another rail read the message: a provider may have one address for all
// rails of an account, and only a rail's own key proves anything of its payments.
func (s *Handlers) told(ctx context.Context, c *route.Call, rail rails.Rail, n rails.Notice, again func(rails.Listener) (rails.Notice, error)) error {
	no := strings.ToUpper(n.Reference)
	given, merchant, err := s.handedOver(ctx, no)
	if payout, _ := domain.ParseReference(no); errors.Is(err, errNoPayment) && !domain.IsPayoutNo(payout) {
		return nil // another program pays from the same account: there is no need to tell it again
	}
	if err == nil && given.Rail != "" && given.Rail != rail.Name() {
		meant := s.Rail(given.Rail)
		if listener, ok := rails.As[rails.Listener](meant); ok {
			if same, err := again(listener); err == nil && same.Reference == n.Reference {
				rail, n, c.Actor.ID = meant, same, meant.Name()
			}
		}
	}
	if errors.Is(err, errNoPayment) || err == nil && given.Rail != "" && given.Rail != rail.Name() {
		if n.State == rails.Paid {
			line := domain.StatementLine{Reference: no, Money: n.Money, Outcome: domain.LinePaid, RailID: n.RailID}
			if n.Returned {
				line.Outcome = domain.LineReturned
			}
			if _, err := s.unknownPayment(ctx, c, rail.Name(), line); err != nil {
				return err
			}
		}
		return route.NotFound("payment " + no + " was not submitted to this rail")
	}
	if err != nil {
		return err
	}
	c.Merchant = merchant
	if n.State == rails.Pending {
		is, err := rail.Query(ctx, no)
		if err != nil {
			return route.NewProblem(http.StatusServiceUnavailable, "RAIL_UNAVAILABLE", "cannot get the payment's outcome from the rail", "").Retry(60)
		}
		if is.State != rails.Paid && is.State != rails.Failed {
			return nil // the dispatcher goes on asking
		}
		n = rails.Notice{State: is.State, Returned: is.Returned, RailID: is.RailID, FundID: is.FundID, Code: is.Code, Why: is.Why, Cause: is.Cause, Money: is.Money, Record: is.Record}
	}
	ordered, err := s.ordered(ctx, merchant, given)
	if err != nil {
		return err
	}
	if m, differs := raildispatch.Mismatch(rail, ordered, rails.Result{State: n.State, Returned: n.Returned, RailID: n.RailID, Money: n.Money, Record: n.Record}); differs {
		return s.recordMismatch(ctx, c, rail.Name(), m)
	}
	if n.Why = rails.PlainText(ordered.Account.Hide(n.Why)); ordered.Account == (rails.Account{}) || len(n.Why) > domain.MaxWhyChars {
		n.Why = "" // it may name somebody, or be refused for its length; the code stays
	}
	commands := []domain.Command{reported(no, outcomes[n.State], n)}
	if n.Returned {
		commands = append(commands, reported(no, domain.LineReturned, n))
	}
	for _, command := range commands {
		if paid, is := command.(domain.RecordPaid); is && given.Rail == "" {
			paid.Rail = rail.Name()
			command = paid
		}
		receipt, err := s.Ledger.Do(ctx, c.Request("notice:"+no+":"+domain.CommandName(command)+":"+n.RailID, command))
		if err != nil && !errors.Is(err, ledger.ErrKeyReused) { // the same was told in other words
			return err
		}
		if refusal := receipt.Refusal(); refusal != nil {
			s.Log.ErrorContext(ctx, "api: rail outcome conflicts with the ledger", "request_id", c.RequestID, "rail", rail.Name(), "payout", no, "refusal", refusal.Error())
		}
	}
	return nil
}

// outcomes are states that are the end of a payment.
var outcomes = map[rails.State]string{rails.Paid: domain.LinePaid, rails.Failed: domain.LineFailed}
