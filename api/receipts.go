package api

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"io"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/ledger"
	"github.com/amends-ledger/amends/projections"
	"github.com/amends-ledger/amends/projections/records"
	"github.com/amends-ledger/amends/sms"
)

// Texts is what texts codes, for what its provider tells of them later.
type Texts interface {
	sms.Listener
	// SentTo lists whose codes went to a number lately; see sms.Dispatcher.
	SentTo(ctx context.Context, number string) ([]domain.PhoneSendCounted, error)
}

const (
	// receiptsPath is where providers of texts tell whether these arrived.
	receiptsPath = "/v1/sms/callbacks"
	// maxReceipts bounds one message of them: providers gather some hundred, of 300 bytes each.
	maxReceipts = 256 << 10
)

// receipts takes what providers of texts tell. Like rails' they have no token.
func (s *Server) receipts(next http.Handler) http.Handler {
	if s.o.Texts == nil {
		return next
	}
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path != receiptsPath || r.Method != http.MethodPost {
			next.ServeHTTP(w, r)
			return
		}
		began := time.Now()
		status := s.receive(w, r)
		s.seconds.WithLabelValues("sms-callback", strconv.Itoa(status)).Observe(time.Since(began).Seconds())
	})
}

// A receipt can be here before the ledger has recorded that the text was sent. Providers that
// get their answer do not tell again, so it is looked for a little longer.
const (
	receiptTries = 4
	receiptPause = 250 * time.Millisecond
)

// receive answers a provider. Its body has phone numbers: nothing of it is logged.
func (s *Server) receive(w http.ResponseWriter, r *http.Request) (status int) {
	nameSpan(r, "sms-callback")
	c := &call{actor: domain.Actor{Role: domain.RoleSender}, lang: unasked, requestID: r.Header.Get(requestHeader)}
	refuse := func(p *problem) int {
		p.RequestID = c.requestID
		p.write(w)
		return p.Status
	}
	s.holdBody(w, r, maxReceipts+1)
	body, err := io.ReadAll(io.LimitReader(r.Body, maxReceipts+1))
	if err != nil || len(body) > maxReceipts {
		return refuse(newProblem(http.StatusRequestEntityTooLarge, "BODY_TOO_LARGE", "the delivery receipt body is too large or incomplete", ""))
	}
	if s.o.Gate != nil {
		if s.o.Gate.Enter(r.Context()) != nil {
			return refuse(overloaded())
		}
		defer s.o.Gate.Leave()
	}
	ctx, cancel := context.WithTimeout(r.Context(), s.o.Timeout)
	defer cancel()
	query, _ := url.ParseQuery(r.URL.RawQuery) // what can't be read has no key
	all, answer, err := s.o.Texts.Listen(r.Header, query, body)
	switch {
	case errors.Is(err, sms.ErrForged):
		s.o.Log.InfoContext(ctx, "api: SMS delivery receipts rejected: authentication failed", "request_id", c.requestID)
		return refuse(newProblem(http.StatusUnauthorized, "UNAUTHENTICATED", err.Error(), ""))
	case err != nil:
		s.o.Log.ErrorContext(ctx, "api: cannot parse SMS delivery receipts", "request_id", c.requestID, "error", err)
		return refuse(newProblem(http.StatusUnprocessableEntity, "MESSAGE_NOT_UNDERSTOOD", err.Error(), "see the server log"))
	}
	for try := 0; len(all) > 0; try++ {
		if all, err = s.receivedAll(ctx, c, all); err != nil {
			return refuse(s.failed(ctx, c, err)) // it comes again, and what was recorded counts once
		}
		if len(all) == 0 || try == receiptTries {
			break
		}
		time.Sleep(receiptPause) // once for all: an account that texts for others too tells hundreds of theirs
	}
	if len(all) > 0 && answer == "" {
		return refuse(s.failed(ctx, c, notFound("no matching SMS was sent")))
	}
	if len(all) > 0 {
		s.o.Log.InfoContext(ctx, "api: SMS delivery receipts match no message of this ledger", "request_id", c.requestID, "texts", len(all))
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
func (s *Server) receivedAll(ctx context.Context, c *call, all []sms.Receipt) (unknown []sms.Receipt, err error) {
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
func (s *Server) received(ctx context.Context, c call, r sms.Receipt) error {
	sent, err := s.textOf(ctx, r)
	if err != nil {
		return err
	}
	c.merchant = sent.merchant
	outcome := "delivered"
	if !r.Delivered {
		outcome = "lost"
	}
	for _, no := range sent.payouts {
		key := "sms-receipt:" + outcome + ":" + sent.challenge + ":" + no
		receipt, err := s.o.Ledger.Do(ctx, c.request(key, domain.RecordSMSReceipt{
			Payout: no, Challenge: sent.challenge, Send: sent.send, Provider: sent.provider, Delivered: r.Delivered, Why: r.Why,
		}))
		if err != nil && !errors.Is(err, ledger.ErrKeyReused) { // the same was told in other words
			return err
		}
		if refusal := receipt.Refusal(); refusal != nil {
			s.o.Log.ErrorContext(ctx, "api: ledger refused an SMS delivery receipt", "request_id", c.requestID, "payout", no, "refusal", refusal.Error())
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
func (s *Server) textOf(ctx context.Context, r sms.Receipt) (text, error) {
	if err := s.reader.WaitForTail(ctx, records.Name); err != nil {
		return text{}, err
	}
	if r.Reference != "" {
		challenge, _, _ := strings.Cut(r.Reference, ":")
		no := challenge[:max(0, strings.LastIndexByte(challenge, '-'))]
		page, err := records.Find(ctx, s.o.Views, records.Filter{Payout: no}, projections.PageOptions{Limit: 1})
		if err != nil {
			return text{}, err
		}
		if no == "" || len(page.Rows) == 0 {
			return text{}, errNoSMS
		}
		return s.textIn(ctx, page.Rows[0].Merchant, no, func(d *records.Details) bool { return d.Challenge == challenge })
	}
	sent, err := s.o.Texts.SentTo(ctx, r.Number)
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
func (s *Server) textIn(ctx context.Context, merchant, no string, is func(*records.Details) bool) (found text, err error) {
	story, err := records.Show(ctx, s.o.Views, merchant, no)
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
		case "SMSChallengeIssued":
			issued[d.Challenge] = step.Revision
		case "SMSSent":
			if is(&d) {
				found = text{merchant: merchant, challenge: d.Challenge, provider: d.Provider, send: d.Send}
			}
		}
	}
	if found.challenge == "" {
		return found, errNoSMS
	}
	found.payouts = []string{no}
	e, err := s.reader.EventAt(ctx, merchant, issued[found.challenge])
	if e, ok := e.(domain.SMSChallengeIssued); ok {
		found.payouts = slices.Concat(found.payouts, domain.Each(e.Others))
	}
	return found, err
}

var errNoSMS = errors.New("no such SMS")
