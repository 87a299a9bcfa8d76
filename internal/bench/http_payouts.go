package bench

import (
	"fmt"
	"net/http"
	"strconv"
	"sync/atomic"
	"time"
)

// httpLoad asks for payouts over HTTP: a platform that acts for agents of one
// merchant and states each order's facts, the account of its customer among them.
// Each order is another one, and every tenth payout has a customer who had none; the
// others go to customers who had their last one some hundreds of payouts ago.
type httpLoad struct {
	conns  httpConns
	heads  [][]byte
	next   atomic.Int64
	run    string
	placed string
	ended  string
	alipay bool // the orders name Alipay accounts
	bufs   []loadBuffers
}

type loadBuffers struct {
	key, body []byte
	_         [64]byte // its own cache line
}

func newHTTPLoad(addr, token string, conns, agents int) (*httpLoad, error) {
	var heads [][]byte
	for i := range agents {
		heads = append(heads, payoutHead("", token, MerchantName(0), AgentName(i)))
	}
	return newLoad(addr, conns, heads)
}

// newLoad asks with so many headers in turn: each names a merchant and an agent.
func newLoad(addr string, conns int, heads [][]byte) (*httpLoad, error) {
	all, err := dialAll(addr, conns)
	if err != nil {
		return nil, err
	}
	placed := time.Now().Add(-3 * day).UTC().Truncate(time.Second)
	l := &httpLoad{
		conns: all, heads: heads, bufs: make([]loadBuffers, conns), run: "h" + strconv.FormatInt(runs.Add(1), 36) + "-",
		placed: placed.Format(time.RFC3339), ended: placed.Add(day).Format(time.RFC3339),
	}
	return l, nil
}

// payoutHead is a request's header but for its key and the length of its body.
func payoutHead(verb, token, merchant, agent string) []byte {
	kind := "application/json"
	if verb == ":batch" {
		kind = "application/x-ndjson"
	}
	return fmt.Appendf(nil, "POST /v1/merchants/%s/payouts%s HTTP/1.1\r\nHost: 127.0.0.1\r\nAuthorization: Bearer %s\r\nAmends-Actor: agent/%s\r\nContent-Type: %s\r\n",
		merchant, verb, token, agent, kind)
}

func (l *httpLoad) close() { l.conns.close() }

// do asks for one payout; it is a function for Run.
func (l *httpLoad) do(caller, _ int) error {
	n, b := l.next.Add(1)-1, &l.bufs[caller]
	b.key = strconv.AppendInt(append(b.key[:0], l.run...), n, 36)
	b.body = l.appendPayout(b.body[:0], n, b.key)
	status, answer, err := l.conns[caller].post(l.heads[n%int64(len(l.heads))], b.key, b.body)
	if err == nil && status != http.StatusCreated {
		err = fmt.Errorf("payout request returned HTTP %d: %s", status, answer)
	}
	return err
}

// customersBetween is how many customers are new between two payouts of one: more than
// callers ask for at a time. Nobody gets ten payouts within a millisecond, and if they
// did, all ten would wait until the vault has the customer.
const customersBetween = 32

// appendPayout appends the n-th request.
func (l *httpLoad) appendPayout(b []byte, n int64, order []byte) []byte {
	turn := n % payoutsPerCustomer
	b = append(b, `{"money":{"amount":"1.0`...)
	b = strconv.AppendInt(b, turn, 10) // another amount each time, or it would be a suspected duplicate
	b = append(b, `","currency":"CNY"},"reason":"shipping","entry":"after_sales_detail","order_no":"`...)
	b = append(b, order...)
	b = append(b, `","order":{"state":"completed","customer_account":"buyer-`...)
	customer := n/payoutsPerCustomer - turn*customersBetween // the first ones are below zero
	b = strconv.AppendInt(append(b, l.run...), customer, 10)
	if l.alipay {
		b = strconv.AppendInt(append(b, `","payee":"alipay:`...), 2088_5000_0000_0000+customer, 10)
	}
	b = append(b, `","total":{"amount":"99.00","currency":"CNY"},"placed_at":"`...)
	b = append(append(b, l.placed...), `","completed_at":"`...)
	return append(append(b, l.ended...), `"}}`...)
}
