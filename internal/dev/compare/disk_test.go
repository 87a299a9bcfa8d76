package compare

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"time"

	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/internal/bench"
)

// disk is the growth of the whole data directory. The log and the feed's stream compress their
// files only when they are full, so a short run would mostly measure how full the last ones are.
// Under full load the log's compression falls behind, so the directory is measured twice.
func (s *side) disk(ctx context.Context) ([]figure, error) {
	before, err := diskBytes(s.home())
	if err != nil {
		return nil, err
	}
	r, err := s.underLoad(ctx, load{payouts: s.payouts})
	if err != nil {
		return nil, err
	}
	loaded, err := diskBytes(s.home())
	if err != nil {
		return nil, err
	}
	if err := s.settle(ctx); err != nil {
		return nil, fmt.Errorf("wait for background work: %w", err)
	}
	compressed, err := diskBytes(s.home())
	perPayout := func(size int64) float64 { return float64(size-before) / float64(r.payouts) }
	return []figure{{"disk_per_payout", perPayout(compressed), "bytes"}, {"disk_per_payout_after_load", perPayout(loaded), "bytes"}}, err
}

// compressedSegment is half of a full log file, and more than twice a compressed one.
const compressedSegment = 32 << 20

// settle runs the idle service until it has built the replay points and compressed the full log files.
func (s *side) settle(ctx context.Context) (err error) {
	service := &bench.Service{Home: s.home(), Token: s.token}
	defer func() { err = errors.Join(err, service.Stop()) }()
	c, err := s.start(ctx, service)
	if err != nil {
		return err
	}
	m := c.Merchant(bench.MerchantName(0))
	newest, err := m.PayoutsPage(ctx, client.PayoutFilter{}, client.Page{})
	if err != nil {
		return err
	}
	if _, err := m.Replay(ctx, newest.Payouts[0].PayoutNo); err != nil {
		return err
	}
	ctx, cancel := context.WithTimeout(ctx, idleTimeout)
	defer cancel()
	full, err := filepath.Glob(filepath.Join(s.home(), "log", "*.idx")) // only full files have an index
	for err == nil && len(full) > 0 {
		var info fs.FileInfo
		if info, err = os.Stat(strings.TrimSuffix(full[0], ".idx") + ".seg"); err == nil && info.Size() < compressedSegment {
			full = full[1:]
		} else if err == nil {
			time.Sleep(idlePause)
			err = ctx.Err()
		}
	}
	return err
}

// diskBytes is the size of all files in a directory, without the zeros that the log writes ahead
// of its end.
func diskBytes(dir string) (total int64, err error) {
	err = filepath.WalkDir(dir, func(name string, d fs.DirEntry, err error) error {
		if err != nil || !d.Type().IsRegular() {
			return err
		}
		if filepath.Dir(name) == filepath.Join(dir, "log") {
			content, err := os.ReadFile(name)
			total += int64(len(bytes.TrimRight(content, "\x00")))
			return err
		}
		info, err := d.Info()
		if err == nil {
			total += info.Size()
		}
		return err
	})
	return total, err
}
