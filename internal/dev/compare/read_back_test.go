package compare

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"strings"
	"time"

	"github.com/amends-ledger/amends/internal/bench"
)

const readBackConnections = 64

// readBack measures a request and the GET of its payout. The release gets min_position, without
// which it may not find the payout; the working tree reads as it does by default.
func (s *side) readBack(ctx context.Context) (_ []figure, err error) {
	service := &bench.Service{Home: s.home(), Token: s.token}
	defer func() { err = errors.Join(err, service.Stop()) }()
	if err := service.Start(ctx, s.binary); err != nil {
		return nil, err
	}
	var conns [readBackConnections]bareConn
	for i := range conns {
		conn, err := net.Dial("tcp", service.Addr)
		if err != nil {
			return nil, err
		}
		defer conn.Close()
		conns[i] = bareConn{conn, bufio.NewReader(conn), s.token}
	}
	payouts, placed := "/v1/merchants/"+bench.MerchantName(0)+"/payouts", time.Now().Add(-time.Hour).Format(time.RFC3339)
	requestAndGet := func(prefix string) func(caller, call int) error {
		return func(caller, call int) error {
			order := fmt.Sprintf("%s-%d-%d", prefix, caller, call)
			headers := "Content-Type: application/json\r\nAmends-Actor: agent/" + bench.AgentName(0) + "\r\nIdempotency-Key: " + order + "\r\n"
			position, receipt, err := conns[caller].send("POST "+payouts, headers, fmt.Sprintf(readBackRequest, order, placed))
			if err != nil {
				return err
			}
			_, rest, found := strings.Cut(receipt, `"payout_no":"`)
			if !found {
				return fmt.Errorf("no payout number in %s", receipt)
			}
			target, _, _ := strings.Cut(rest, `"`)
			if s.name == "release" {
				target += "?min_position=" + position
			}
			_, _, err = conns[caller].send("GET "+payouts+"/"+target, "", "")
			return err
		}
	}
	if _, err := bench.Run(readBackConnections, min(warmUp, s.load), requestAndGet("warm")); err != nil {
		return nil, err
	}
	r, err := bench.Run(readBackConnections, s.load, requestAndGet("read"))
	if err != nil {
		return nil, err
	}
	return []figure{
		{"read_back", r.PerSecond(), "payouts/s"},
		{"read_back_p50", milliseconds(r.Latencies.Quantile(0.5)), "ms"},
		{"read_back_p99", milliseconds(r.Latencies.Quantile(0.99)), "ms"},
	}, nil
}

const readBackRequest = `{"money":{"amount":"1.00","currency":"CNY"},"reason":"shipping","order_no":"%[1]s",` +
	`"order":{"state":"completed","customer_account":"buyer-%[1]s","total":{"amount":"99.00","currency":"CNY"},"placed_at":"%[2]s"}}`

// bareConn is a minimal client, as the other loads have. On two cores, the Go client would take a
// quarter of the CPU time from the server.
type bareConn struct {
	net.Conn
	in    *bufio.Reader
	token string
}

func (c bareConn) send(line, headers, body string) (position, responseBody string, err error) {
	const request = "%s HTTP/1.1\r\nHost: localhost\r\nAuthorization: Bearer %s\r\n%sContent-Length: %d\r\n\r\n%s"
	if _, err := fmt.Fprintf(c, request, line, c.token, headers, len(body), body); err != nil {
		return "", "", err
	}
	response, err := http.ReadResponse(c.in, nil)
	if err != nil {
		return "", "", err
	}
	defer response.Body.Close()
	text, err := io.ReadAll(response.Body)
	if response.StatusCode >= http.StatusMultipleChoices {
		err = fmt.Errorf("%s: %s: %s", line, response.Status, text)
	}
	return response.Header.Get("Ledger-Position"), string(text), err
}
