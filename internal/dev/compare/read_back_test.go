package compare

import (
	"context"
	"errors"
	"fmt"
	"net/http"

	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/internal/app/bench"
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
	transport := &http.Transport{MaxIdleConnsPerHost: readBackConnections}
	defer transport.CloseIdleConnections()
	c, err := client.New("http://"+service.Addr, client.Options{Tokens: client.Token(s.token), Transport: transport, Tries: 1})
	if err != nil {
		return nil, err
	}
	m := c.Merchant(bench.MerchantName(0))
	requestAndGet := func(prefix string) func(caller, call int) error {
		return func(caller, call int) error {
			answer, err := requestPayout(ctx, m, fmt.Sprintf("%s-%d-%d", prefix, caller, call))
			if err != nil {
				return err
			}
			var wait client.Option
			if s.name == "release" {
				wait = client.MinPosition(answer.Position)
			}
			_, err = m.Payout(ctx, answer.Value.PayoutNo, wait)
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
