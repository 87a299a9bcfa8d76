package compare

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"syscall"
	"testing"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/eventstore/segment"
	"github.com/amends-ledger/amends/internal/bench"
)

// upgradedLarge is copyLarge, after which the service has rebuilt the views that its release has changed.
func (s *side) upgradedLarge(ctx context.Context) error {
	if err := s.copyLarge(ctx); err != nil {
		return err
	}
	service := &bench.Service{Home: s.home()}
	if err := service.Start(ctx, s.binary); err != nil {
		return errors.Join(err, service.Stop())
	}
	return errors.Join(service.CatchUp(ctx), service.Stop())
}

// export writes all payouts of the large ledger as CSV.
func (s *side) export(ctx context.Context) ([]figure, error) {
	if err := s.upgradedLarge(ctx); err != nil {
		return nil, err
	}
	name := filepath.Join(s.home(), "payouts.csv")
	done, err := s.timed(ctx, "export", "payouts", "-f", name)
	if err != nil {
		return nil, err
	}
	file, err := os.Open(name)
	if err != nil {
		return nil, err
	}
	defer file.Close()
	return done.costs("export"), readLines(file, o.largePayouts)
}

func (s *side) rebuild(ctx context.Context) ([]figure, error) {
	if err := s.upgradedLarge(ctx); err != nil {
		return nil, err
	}
	done, err := s.timed(ctx, "projections", "rebuild")
	if err != nil {
		return nil, err
	}
	return done.costs("rebuild"), nil
}

// feed reads all events of the large ledger over HTTP, in each format from a new process.
func (s *side) feed(ctx context.Context) (figures []figure, err error) {
	if err := s.upgradedLarge(ctx); err != nil {
		return nil, err
	}
	token, err := s.issueToken(ctx, s.home())
	if err != nil {
		return nil, err
	}
	for _, format := range []struct{ name, query string }{{"feed", ""}, {"feed_cloudevents", "?format=cloudevents"}} {
		service := &bench.Service{Home: s.home(), Token: token}
		s.meet()
		if err := service.Start(ctx, s.binary); err != nil {
			return nil, errors.Join(err, service.Stop())
		}
		if err := errors.Join(readFeed(ctx, service, format.query), service.Stop()); err != nil {
			return nil, err
		}
		figures = append(figures, finished{process: service.Process()}.costs(format.name)...)
	}
	return figures, nil
}

func readFeed(ctx context.Context, service *bench.Service, query string) error {
	const eventsPerPayout = 4
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, "http://"+service.Addr+"/v1/events"+query, nil)
	if err != nil {
		return err
	}
	request.Header.Set("Authorization", "Bearer "+service.Token)
	request.Header.Set("Accept-Encoding", "identity")
	response, err := http.DefaultClient.Do(request)
	if err != nil {
		return err
	}
	defer response.Body.Close()
	if response.StatusCode != http.StatusOK {
		return fmt.Errorf("read the feed: %s", response.Status)
	}
	return readLines(response.Body, eventsPerPayout*o.largePayouts)
}

// readLines reads to the end, so that output which stops early does not count as fast.
func readLines(r io.Reader, atLeast int) error {
	lines, n := bufio.NewScanner(r), 0
	for lines.Scan() {
		n++
	}
	if lines.Err() == nil && n < atLeast {
		return fmt.Errorf("the output has %d lines, want at least %d", n, atLeast)
	}
	return lines.Err()
}

// BenchmarkReadLog reads and decodes the large ledger's log: the least that a reader of all events does.
func BenchmarkReadLog(b *testing.B) {
	if o.largeDir == "" {
		b.Skip("set -large-dir to where a comparison has left the large ledger")
	}
	b.Chdir("../../..")
	log, err := segment.Open(b.Context(), segment.Options{Dir: filepath.Join(largeHome(o.largeDir), "log"), MustExist: true})
	if err != nil {
		b.Fatal(err)
	}
	defer log.Close()
	events, before := 0, ownCPU(b)
	for b.Loop() {
		for e, err := range log.ReadAll(b.Context(), 0, eventstore.Filter{}, 0) {
			_, _, metaErr := domain.DecodeMeta(e.Meta)
			_, dataErr := domain.Decode(e.Type, e.Version, e.Data)
			if err := errors.Join(err, metaErr, dataErr); err != nil {
				b.Fatal(err)
			}
			events++
		}
	}
	b.ReportMetric(float64(events)/(ownCPU(b)-before).Seconds(), "events/CPU-s")
}

func ownCPU(b *testing.B) time.Duration {
	var usage syscall.Rusage
	if err := syscall.Getrusage(syscall.RUSAGE_SELF, &usage); err != nil {
		b.Fatal(err)
	}
	return time.Duration(usage.Utime.Nano() + usage.Stime.Nano())
}
