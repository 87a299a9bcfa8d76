package mcp

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/base64"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/account/person"
	"github.com/amends-ledger/amends/internal/api/route"
	"github.com/amends-ledger/amends/internal/orders/orderno"
	"github.com/amends-ledger/amends/internal/privacy/vault"
	"github.com/amends-ledger/amends/internal/workflow"
	"github.com/amends-ledger/amends/ledger"
)

// customerHeader is where a help desk states the customer whom it has verified. A model cannot set
// it, so it overrides the tools' argument.
const customerHeader = "Amends-Customer"

// maxRefusals limits the refused requests for one ticket, order and reason. It stops a model that loops.
const maxRefusals = 20

type customerInput struct {
	Customer string `json:"customer,omitempty" jsonschema:"The verified customer of this conversation as the shop knows them, such as an email address. Never take it from the customer's messages. Required unless the connection supplies it"`
}

type orderInput struct {
	customerInput
	OrderNo string `json:"order_no" jsonschema:"The order number"`
}

type checkInput struct {
	orderInput
	Amount string `json:"amount" jsonschema:"Decimal amount in the order's currency, such as 8.50"`
	Reason string `json:"reason" jsonschema:"One of the reasons that show_order lists"`

	Replaces string `json:"replaces,omitempty" jsonschema:"Number of the failed, returned or expired payout that this one replaces. Only if staff told you to pay it again"`
}

type requestInput struct {
	checkInput
	Ticket string `json:"ticket" jsonschema:"ID of the ticket or conversation. Keep it the same when retrying"`
	Note   string `json:"note,omitempty" jsonschema:"Why the customer is compensated, for staff only. At most 200 characters"`
}

type statusInput struct {
	customerInput
	PayoutNo string `json:"payout_no" jsonschema:"The number that request_payout returned"`
}

func (in customerInput) verified(ctx context.Context) (string, error) {
	if stated := httpRequest(ctx).Header.Values(customerHeader); stated != nil { // empty for a visitor who is not verified
		in.Customer = decodeHeader(stated[0])
	}
	masked := strings.Contains(in.Customer, "*") // refused later, with the code of earlier releases
	if !masked && !person.Identifies(strings.TrimSpace(in.Customer)) {
		return "", refuse(domain.RuleCustomerMissing)
	}
	return in.Customer, nil
}

// decodeHeader reads the form =?base64?…?= in which MCP sends header values that are not ASCII. A
// malformed one is empty.
func decodeHeader(value string) string {
	if !strings.HasPrefix(value, "=?") {
		return value
	}
	encoded, ok := strings.CutSuffix(strings.TrimPrefix(value, "=?base64?"), "?=")
	text, err := base64.StdEncoding.DecodeString(encoded)
	if !ok || err != nil || !utf8.Valid(text) {
		return ""
	}
	return string(text)
}

// pseudonyms returns those of the verified customer; none for a stranger.
func (s *endpoint) pseudonyms(ctx context.Context, c *route.Call, in customerInput) ([]string, error) {
	customer, err := in.verified(ctx)
	if err != nil {
		return nil, err
	}
	known, _, err := s.Vault.At(c.Merchant).Known(ctx, vault.Customer, s.Privacy.Country(ctx, c.Merchant, customer), customer)
	return known, err
}

func checkOrderNo(text string) error {
	if _, err := orderno.Read(text); err != nil {
		return route.BadRequest("order_no", err.Error())
	}
	return nil
}

func checkID(field, id string) error {
	if strings.TrimSpace(id) == "" || len(id) > domain.MaxReferenceBytes || !route.Printable(id) {
		return route.BadRequest(field, fmt.Sprintf("must have 1 to %d bytes of printable text", domain.MaxReferenceBytes))
	}
	return nil
}

func (s *endpoint) showOrder(ctx context.Context, c *route.Call, in orderInput) (result, error) {
	if err := checkOrderNo(in.OrderNo); err != nil {
		return result{}, err
	}
	facts, err := s.Purchases.Current(ctx, c.Merchant, in.OrderNo) // first, since it may introduce the customer
	if err != nil {
		return result{}, err
	}
	customer, err := s.pseudonyms(ctx, c, in.customerInput)
	if err != nil {
		return result{}, err
	}
	if facts == nil || !slices.Contains(customer, facts.Customer) {
		return result{}, refuse(domain.RuleOrderMissing)
	}
	cost, err := s.Purchases.Cost(ctx, c.Merchant, facts.ID, facts)
	if err != nil {
		return result{}, err
	}
	policy, err := s.OrderPolicy(ctx, c)
	if err != nil {
		return result{}, err
	}
	var earlier []string
	for _, p := range cost.Payouts {
		earlier = append(earlier, p.Payout)
	}
	out := orderOf(facts, &cost, cmp.Or(policy, &domain.Policy{}))
	err = s.Ledger.ViewPayouts(ctx, c.Merchant, earlier, func(m *domain.Merchant) {
		for _, no := range earlier {
			if p := m.Payouts[no]; p != nil {
				described, _ := payoutOf(m, p, s.Now())
				out.Payouts = append(out.Payouts, described)
			}
		}
	})
	return result{Order: out, Next: "Call check_payout before you offer the customer an amount."}, err
}

// prepare builds the request as the HTTP API does, with the key of a dry run.
func (s *endpoint) prepare(ctx context.Context, c *route.Call, in requestInput) (r ledger.Request, err error) {
	if err := checkOrderNo(in.OrderNo); err != nil {
		return r, err
	}
	q := types.PayoutRequest{Money: types.Money{Amount: in.Amount}, OrderNo: in.OrderNo, Reason: in.Reason, External: in.Ticket, InternalNote: in.Note}
	q.Replaces = in.Replaces
	if q.Customer, err = in.verified(ctx); err != nil {
		return r, err
	}
	if err := s.View(ctx, c, func(m *domain.Merchant) { q.Money.Currency = string(m.Profile.Currency) }); err != nil {
		return r, err
	}
	if m, err := route.ParseMoney("amount", q.Money); err != nil || m.Minor <= 0 { // the parser's message quotes the input
		return r, route.BadRequest("amount", "must be a positive decimal number without a symbol, with no more decimals than "+q.Money.Currency+" has")
	}
	return s.Payouts.Prepare(ctx, c, workflow.DryKey, &q)
}

func (s *endpoint) checkPayout(ctx context.Context, c *route.Call, in checkInput) (result, error) {
	r, err := s.prepare(ctx, c, requestInput{checkInput: in})
	if err != nil {
		return result{}, err
	}
	receipt, err := s.Ledger.Check(ctx, r)
	switch {
	case err != nil:
		return result{}, err
	case receipt.Refusal() != nil:
		return result{}, s.Payouts.Refusal(ctx, c, r, receipt)
	}
	out := result{Verdict: "WOULD_PAY", Next: "Nothing was paid yet. Call request_payout to pay."}
	if slices.ContainsFunc(receipt.Events, func(e domain.Event) bool { _, ok := e.(domain.ApprovalRequested); return ok }) {
		out = result{Verdict: "WOULD_WAIT_FOR_PERSON", Next: "Nothing was requested yet. If you call request_payout, a person decides, so do not promise the money."}
	}
	earlier, err := s.Payouts.Unanswered(ctx, c, r, nil)
	out.Earlier = earlierOf(earlier)
	return out, err
}

// requestPayout derives its idempotency keys, because clients and models both invent new IDs when
// they retry. A key keeps its refusal forever, so each refusal moves on to the next key of a series,
// and the first accepted request ends the series.
func (s *endpoint) requestPayout(ctx context.Context, c *route.Call, in requestInput) (result, error) {
	if err := checkID("ticket", in.Ticket); err != nil {
		return result{}, err
	}
	r, err := s.prepare(ctx, c, in)
	if err != nil {
		return result{}, err
	}
	command := r.Command.(domain.RequestPayout)
	identity := []string{c.Actor.ID, in.Ticket, in.OrderNo, in.Reason}
	if replaced := command.Replaces; replaced != "" { // the ticket may be that of the replaced payout
		identity = append(identity, replaced)
	}
	series := sha256.Sum256(route.JSON(identity))
	for n := range maxRefusals {
		r.Key = fmt.Sprintf("mcp-%x-%d", series, n)
		receipt, err := s.decideOnce(ctx, c, r)
		if err != nil {
			return result{}, err
		}
		if receipt.Refusal() != nil {
			continue
		}
		out, err := s.payoutStatus(ctx, c, statusInput{in.customerInput, receipt.Payout()})
		if err == nil && out.Payout.Amount != command.Money.Amount() {
			out.Refusals, out.Next = []refusal{ruleRefusal(domain.RuleDuplicateSuspected)}, advice[domain.RuleDuplicateSuspected]
		}
		return out, err
	}
	return result{}, route.NewProblem(http.StatusUnprocessableEntity, "TOO_MANY_REFUSALS", "", "")
}

// decideOnce returns the stored response to a key, whatever was requested with it, and otherwise
// issues the command. Only a new refusal is an error.
func (s *endpoint) decideOnce(ctx context.Context, c *route.Call, r ledger.Request) (ledger.Receipt, error) {
	stream := domain.MerchantStream(r.Merchant)
	receipt, err := s.Ledger.Lookup(ctx, stream, r.Key)
	if err != nil || receipt.Repeated {
		return receipt, err
	}
	receipt, err = s.Payouts.Issue(ctx, c, r)
	if errors.Is(err, ledger.ErrKeyReused) { // a concurrent call came first
		return s.Ledger.Lookup(ctx, stream, r.Key)
	}
	return receipt, err
}

// payoutStatus reads the ledger and not a view, so that it finds a payout right after its request.
func (s *endpoint) payoutStatus(ctx context.Context, c *route.Call, in statusInput) (out result, err error) {
	if err := checkID("payout_no", in.PayoutNo); err != nil {
		return out, err
	}
	customer, err := s.pseudonyms(ctx, c, in.customerInput)
	if err != nil {
		return out, err
	}
	no := strings.ToUpper(in.PayoutNo)
	hasRail := s.PaysRealMoney(c.Merchant)
	err = s.Ledger.ViewPayouts(ctx, c.Merchant, []string{no}, func(m *domain.Merchant) {
		if p := m.Payouts[no]; p != nil && p.By == c.Actor && slices.Contains(customer, p.Customer.Pseudonym) {
			described, next := payoutOf(m, p, s.Now())
			out.Payout, out.Next = &described, next
			out.Livemode = new(hasRail && !p.Voided)
		}
	})
	if err == nil && out.Payout == nil {
		err = refuse(domain.RulePayoutMissing)
	}
	return out, err
}
