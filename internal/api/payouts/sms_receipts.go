package payouts

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"io"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/route"
	"github.com/amends-ledger/amends/ledger"
	"github.com/amends-ledger/amends/projections"
	"github.com/amends-ledger/amends/projections/records"
	"github.com/amends-ledger/amends/sms"
)

const (
	// ReceiptsPath is where providers of texts tell whether these arrived.
	ReceiptsPath = "/v1/sms/callbacks"
	// MaxReceipts bounds one message of them: providers gather some hundred, of 300 bytes each.
	MaxReceipts = 256 << 10
)

// WithSMSReceipts takes what providers of texts tell. Like rails' they have no token.
func (s *Handlers) WithSMSReceipts(next http.Handler) http.Handler {
	if s.Texts == nil {
		return next
	}
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path != ReceiptsPath || r.Method != http.MethodPost {
			next.ServeHTTP(w, r)
			return
		}
		began := time.Now()
		status := s.receive(w, r)
		s.router.Latency("sms-callback", status).Observe(time.Since(began).Seconds())
	})
}

// A receipt can be here before the ledger has recorded that the text was sent. Providers that
// get their answer do not tell again, so it is looked for a little longer.
const (
	receiptTries = 4
	receiptPause = 250 * time.Millisecond
)

// receive answers a provider. Its body has phone numbers: nothing of it is logged.
func (s *Handlers) receive(w http.ResponseWriter, r *http.Request) (status int) {
	route.NameSpan(r, "sms-callback")
	c := &route.Call{Actor: domain.Actor{Role: domain.RoleSender}, Lang: route.DefaultLanguage, RequestID: r.Header.Get(route.RequestHeader)}
	refuse := func(p *route.Problem) int {
		p.RequestID = c.RequestID
		p.Write(w)
		return p.Status
	}
	s.router.HoldBody(w, r, MaxReceipts+1)
	body, err := io.ReadAll(io.LimitReader(r.Body, MaxReceipts+1))
	if err != nil || len(body) > MaxReceipts {
		return refuse(route.NewProblem(http.StatusRequestEntityTooLarge, "BODY_TOO_LARGE", "the delivery receipt body is too large or incomplete", ""))
	}
	if s.router.Gate != nil {
		if s.router.Gate.Enter(r.Context()) != nil {
			return refuse(route.Overloaded())
		}
		defer s.router.Gate.Leave()
	}
	ctx, cancel := context.WithTimeout(r.Context(), s.router.Timeout)
	defer cancel()
	query, _ := url.ParseQuery(r.URL.RawQuery) // what can't be read has no key
	all, answer, err := s.Texts.Listen(r.Header, query, body)
	switch {
	case errors.Is(err, sms.ErrForged):
		s.Log.InfoContext(ctx, "api: SMS delivery receipts rejected: authentication failed", "request_id", c.RequestID)
		return refuse(route.NewProblem(http.StatusUnauthorized, "UNAUTHENTICATED", err.Error(), ""))
	case err != nil:
		s.Log.ErrorContext(ctx, "api: cannot parse SMS delivery receipts", "request_id", c.RequestID, "error", err)
		return refuse(route.NewProblem(http.StatusUnprocessableEntity, "MESSAGE_NOT_UNDERSTOOD", err.Error(), "see the server log"))
	}
	for try := 0; len(all) > 0; try++ {
		if all, err = s.receivedAll(ctx, c, all); err != nil {
			return refuse(s.Failed(ctx, c, err)) // it comes again, and what was recorded counts once
		}
		if len(all) == 0 || try == receiptTries {
			break
		}
		time.Sleep(receiptPause) // once for all: an account that texts for others too tells hundreds of theirs
	}
	if len(all) > 0 && answer == "" {
		return refuse(s.Failed(ctx, c, route.NotFound("no matching SMS was sent")))
	}
	if len(all) > 0 {
		s.Log.InfoContext(ctx, "api: SMS delivery receipts match no message of this ledger", "request_id", c.RequestID, "texts", len(all))
	}
	if answer == "" {
		w.WriteHeader(http.StatusNoContent)
		return http.StatusNoContent
	}
	w.Header().Set("Content-Type", "application/json")
	_, _ = io.WriteString(w, answer) // who is gone asks again
	return http.StatusOK
}

// receivedAll records receipts, and leaves those of texts that it does not know.
func (s *Handlers) receivedAll(ctx context.Context, c *route.Call, all []sms.Receipt) (unknown []sms.Receipt, err error) {
	for _, receipt := range all {
		err := s.received(ctx, *c, receipt)
		if errors.Is(err, errNoSMS) {
			unknown = append(unknown, receipt)
			continue
		}
		if err != nil {
			return nil, err
		}
	}
	return unknown, nil
}

// received records a receipt with every payout that the text had a code for.
func (s *Handlers) received(ctx context.Context, c route.Call, r sms.Receipt) error {
	sent, err := s.textOf(ctx, r)
	if err != nil {
		return err
	}
	c.Merchant = sent.merchant
	outcome := "delivered"
	if !r.Delivered {
		outcome = "lost"
	}
	for _, no := range sent.payouts {
		key := "sms-receipt:" + outcome + ":" + sent.challenge + ":" + no
		receipt, err := s.Ledger.Do(ctx, c.Request(key, domain.RecordSMSReceipt{
			Payout: no, Challenge: sent.challenge, Send: sent.send, Provider: sent.provider, Delivered: r.Delivered, Why: r.Why,
		}))
		if err != nil && !errors.Is(err, ledger.ErrKeyReused) { // the same was told in other words
			return err
		}
		if refusal := receipt.Refusal(); refusal != nil {
			s.Log.ErrorContext(ctx, "api: ledger refused an SMS delivery receipt", "request_id", c.RequestID, "payout", no, "refusal", refusal.Error())
		}
	}
	return nil
}

// text is one that was sent.
type text struct {
	merchant, challenge, provider string
	send                          int
	payouts                       []string // that its code is for
}

// textOf finds the text that a receipt is about; errNoSMS if there is none.
func (s *Handlers) textOf(ctx context.Context, r sms.Receipt) (text, error) {
	if err := s.WaitForTail(ctx, records.Name); err != nil {
		return text{}, err
	}
	if r.Reference != "" {
		challenge, _, _ := strings.Cut(r.Reference, ":")
		no := challenge[:max(0, strings.LastIndexByte(challenge, '-'))]
		page, err := records.Find(ctx, s.Views, records.Filter{Payout: no}, projections.PageOptions{Limit: 1})
		if err != nil {
			return text{}, err
		}
		if no == "" || len(page.Rows) == 0 {
			return text{}, errNoSMS
		}
		return s.textIn(ctx, page.Rows[0].Merchant, no, func(d *records.Details) bool { return d.Challenge == challenge })
	}
	sent, err := s.Texts.SentTo(ctx, r.Number)
	if err != nil {
		return text{}, err
	}
	for _, one := range sent {
		found, err := s.textIn(ctx, one.Merchant, one.Payout, func(d *records.Details) bool { return d.MessageID == r.MessageID })
		if !errors.Is(err, errNoSMS) {
			return found, err
		}
	}
	return text{}, errNoSMS
}

// textIn looks for a text in the story of a payout.
func (s *Handlers) textIn(ctx context.Context, merchant, no string, is func(*records.Details) bool) (found text, err error) {
	story, err := records.Show(ctx, s.Views, merchant, no)
	if errors.Is(err, records.ErrNotFound) {
		return found, errNoSMS
	}
	if err != nil {
		return found, err
	}
	issued := map[string]int64{} // challenges by the revision of their event
	for _, step := range story.Steps {
		var d records.Details
		if err := json.Unmarshal([]byte(cmp.Or(step.Details, "{}")), &d); err != nil {
			return found, err
		}
		switch step.Type {
		case domain.TypeName(domain.SMSChallengeIssued{}):
			issued[d.Challenge] = step.Revision
		case domain.TypeName(domain.SMSSent{}):
			if is(&d) {
				found = text{merchant: merchant, challenge: d.Challenge, provider: d.Provider, send: d.Send}
			}
		}
	}
	if found.challenge == "" {
		return found, errNoSMS
	}
	found.payouts = []string{no}
	e, err := s.EventAt(ctx, merchant, issued[found.challenge])
	if e, ok := e.(domain.SMSChallengeIssued); ok {
		found.payouts = slices.Concat(found.payouts, domain.Each(e.Others))
	}
	return found, err
}

var errNoSMS = errors.New("no such SMS")
